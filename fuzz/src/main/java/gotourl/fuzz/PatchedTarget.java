package gotourl.fuzz;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Reads an input as a seed's index, followed by offsets and new bytes for that seed. Most direct
 * mutations move bytes, which a format with fixed offsets rejects at once.
 */
public final class PatchedTarget implements FuzzTarget {
  private final FuzzTarget target;
  private final List<byte[]> originals;

  public PatchedTarget(FuzzTarget target) throws Exception {
    this.target = target;
    this.originals = target.seeds();
  }

  @Override
  public List<byte[]> seeds() {
    Random random = new Random(1);
    List<byte[]> seeds = Stream.generate(() -> new byte[4]).limit(100).toList();
    seeds.forEach(random::nextBytes);
    return seeds;
  }

  @Override
  public void check(byte[] input) throws Exception {
    ByteBuffer patches = ByteBuffer.wrap(input);
    byte[] bytes = originals.get(Byte.toUnsignedInt(patches.get()) % originals.size()).clone();
    while (patches.remaining() > Character.BYTES) {
      bytes[patches.getChar() % bytes.length] = patches.get();
    }
    target.check(bytes);
  }
}
