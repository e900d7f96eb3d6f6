package gotourl.fuzz;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Several targets, of which the first byte of an input selects one. */
public abstract class CombinedTarget implements FuzzTarget {
  private final List<FuzzTarget> targets;

  protected CombinedTarget(FuzzTarget... targets) {
    this.targets = List.of(targets);
  }

  @Override
  public final List<byte[]> seeds() throws Exception {
    List<byte[]> seeds = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      for (byte[] seed : targets.get(i).seeds()) {
        seeds.add(InputParts.tagged(i, ByteBuffer.wrap(seed)));
      }
    }
    return seeds;
  }

  @Override
  public final void check(byte[] input) throws Exception {
    if (input.length > 1) {
      targets.get(Byte.toUnsignedInt(input[0]) % targets.size()).check(InputParts.rest(input));
    }
  }
}
