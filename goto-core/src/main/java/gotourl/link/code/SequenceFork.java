package gotourl.link.code;

import java.util.random.RandomGenerator;

/**
 * Chooses where the code sequences continue in a store that was copied from another, while the
 * original and other copies may still be in use. They all share a secret, so each copy must
 * continue at a different position to avoid generating the same codes.
 *
 * <p>The position is random and far from the original's. Two copies that each generate n codes
 * overlap with a probability of about 2n / {@linkplain CodeGenerator#capacity(int) capacity}, which
 * is one in 16 million for 100,000 seven-character codes.
 */
public final class SequenceFork {

  /**
   * A copied store skips any code length with fewer possible codes than this, because two copies
   * would soon generate the same code.
   */
  private static final long MIN_CAPACITY = 10_000_000;

  /**
   * The minimum distance between the sequence positions of a copied store and its original, as a
   * divisor of the sequence's capacity. A value of 16 means 1/16 of the capacity.
   */
  private static final int CLEARANCE_PARTS = 16;

  /**
   * The minimum count of numbers that a copied store skips when it uses sequential codes. After the
   * skip, the codes are about 6 characters long.
   */
  private static final long SEQUENTIAL_CLEARANCE = 1L << 32;

  private static final long SEQUENTIAL_SPREAD = 1L << 36;

  private SequenceFork() {}

  /**
   * Returns the position at which the copy continues a sequence.
   *
   * @param sequence 0 to {@link CodeGenerator#MAX_LENGTH}
   * @param next the first number that was unclaimed when the copy was taken
   */
  public static long next(int sequence, boolean foldsCase, long next, RandomGenerator random) {
    if (sequence == 0) {
      return next + SEQUENTIAL_CLEARANCE + random.nextLong(SEQUENTIAL_SPREAD);
    }
    long capacity = CodeGenerator.capacity(sequence, foldsCase);
    if (next >= capacity || capacity < MIN_CAPACITY) {
      return Math.max(next, capacity);
    }
    long clearance = capacity / CLEARANCE_PARTS;
    while (true) {
      // Avoid the very end of the sequence, to leave space for later codes.
      long position = random.nextLong(capacity - clearance);
      long ahead = Math.floorMod(position - next, capacity);
      if (ahead >= clearance && ahead <= capacity - clearance) {
        return position;
      }
    }
  }

  /**
   * Returns whether another store with the same secret is only slightly ahead in the sequence, so
   * that this store would soon generate the same codes.
   */
  public static boolean follows(int sequence, boolean foldsCase, long ours, long theirs) {
    long clearance =
        sequence == 0
            ? SEQUENTIAL_CLEARANCE
            : CodeGenerator.capacity(sequence, foldsCase) / CLEARANCE_PARTS;
    return theirs > ours && theirs - ours <= clearance;
  }
}
