package gotourl.support;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;

/** Something done to each byte of a file: on all processors, since no case knows of another. */
public final class EveryByte {

  /** Files have thousands of bytes, and nothing in them is as short as this. */
  private static final int QUICK_STRIDE = 4;

  private EveryByte() {}

  /** What is done, and what must hold then. */
  public interface Case {
    void at(int offset) throws Exception;
  }

  /**
   * Those that this run takes, from the first to the one before {@code end}: a quick run takes each
   * {@value #QUICK_STRIDE}th, others each time.
   */
  public static IntStream offsets(int first, int end) {
    int stride = Math.max(1, QUICK_STRIDE / Seed.FACTOR);
    int from = first + (stride == 1 ? 0 : new Random(Seed.next("EveryByte")).nextInt(stride));
    int count = Math.max(0, (end - from + stride - 1) / stride);
    return IntStream.range(0, count).map(index -> from + index * stride);
  }

  /**
   * At each of the {@link #offsets}, in any order.
   *
   * @return how many there were
   */
  public static int between(int first, int end, Case each) {
    int[] offsets = offsets(first, end).toArray();
    Arrays.stream(offsets)
        .parallel()
        .forEach(offset -> {
          try {
            each.at(offset);
          } catch (Exception e) {
            throw new AssertionError("at offset " + offset, e);
          }
        });
    return offsets.length;
  }
}
