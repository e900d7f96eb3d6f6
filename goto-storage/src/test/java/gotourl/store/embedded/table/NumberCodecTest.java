package gotourl.store.embedded.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.io.MalformedRecordException;
import gotourl.store.embedded.index.IndexKeys;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.support.Seed;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests how a checkpoint encodes the entries of the number index. */
class NumberCodecTest {

  private static final int COUNT = 1000;

  private final NumberIndex numbers = new NumberIndex();
  private final SplittableRandom random = IndexKeys.random(NumberCodecTest.class);

  @Test
  void numbersRoundTrip() {
    for (int round = 0; round < Seed.rounds(50, 1_000); round++) {
      long first = round * 2L * COUNT;
      long[] entries = someEntries();
      for (int i = 0; i < COUNT; i++) {
        numbers.put(first + i, entries[i]);
      }
      long[] read = new long[COUNT];
      Arrays.fill(read, 7); // Decoding must overwrite stale values.
      NumberCodec.decode(encoded(first, first + COUNT), COUNT, read);
      assertThat(read).isEqualTo(entries);
    }
  }

  /**
   * Returns index entries with ascending positions. Some entries are empty, some have flags, and
   * some differ from the previous entry by about 250, which is the largest difference that is
   * encoded in one byte.
   */
  private long[] someEntries() {
    long[] entries = new long[COUNT];
    long position = 1 + random.nextLong(1L << 39);
    for (int i = 0; i < COUNT; i++) {
      position += random.nextInt(20) == 0 ? random.nextInt(240, 260) : random.nextInt(1, 100);
      entries[i] =
          switch (random.nextInt(12)) {
            case 0 -> NumberEntry.NONE;
            case 1 -> NumberEntry.of(position, random.nextBoolean(), random.nextInt(3));
            default -> position;
          };
    }
    if (random.nextBoolean()) {
      int from = random.nextInt(COUNT);
      Arrays.fill(entries, from, random.nextInt(from, COUNT + 1), NumberEntry.NONE);
    }
    return entries;
  }

  @Test
  void aConsecutiveLinkTakesOneByte() {
    for (int i = 0; i < COUNT; i++) {
      numbers.put(i, 5000 + 80L * i);
    }
    assertThat(encoded(0, COUNT)).hasSize(9 + COUNT - 1);
  }

  @Test
  void truncatedInputAndTooManyNumbersAreRefused() {
    long[] read = new long[10];
    assertThatThrownBy(() -> NumberCodec.decode(new byte[] {1, 1, 1}, 10, read))
        .isInstanceOf(IndexOutOfBoundsException.class);
    assertThatThrownBy(() -> NumberCodec.decode(new byte[] {(byte) 251, 1, 1}, 10, read))
        .isInstanceOf(IndexOutOfBoundsException.class);
    NumberCodec.decode(new byte[] {0, 9}, 10, read);
    assertThatThrownBy(() -> NumberCodec.decode(new byte[] {0, 10}, 10, read))
        .isInstanceOf(MalformedRecordException.class);
  }

  private byte[] encoded(long first, long end) {
    ByteBuffer out = ByteBuffer.allocate((int) NumberCodec.maxBytes(end - first));
    NumberCodec.encode(numbers, first, end, out);
    return Arrays.copyOf(out.array(), out.position());
  }
}
