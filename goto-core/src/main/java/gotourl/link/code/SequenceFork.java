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

  /** The longest length at which a custom code is likely to look like a generated one. */
  private static final int MAX_CONFUSABLE_LENGTH = 6;

  private SequenceFork() {}

  /**
   * Returns the position at which the copy continues a sequence.
   *
   * @param sequence 0 to {@link CodeGenerator#MAX_LENGTH}
   * @param next the first number that was unclaimed when the copy was taken
   */
  public static long next(int sequence, boolean foldsCase, long next, RandomGenerator random) {
    long position = randomPosition(sequence, foldsCase, next, random);
    boolean isExhausted = sequence > 0 && position >= CodeGenerator.capacity(sequence, foldsCase);
    return !isExhausted && sequence <= MAX_CONFUSABLE_LENGTH && isUnused(sequence, foldsCase, next)
        ? Math.ceilDiv(position, step(sequence, foldsCase)) * step(sequence, foldsCase)
        : position;
  }

  /**
   * Returns whether neither this store nor its originals have generated a code of a sequence. The
   * copy of an unused sequence of short codes continues at a multiple of {@link #step}, which keeps
   * that fact until the first code is generated. A used sequence stops at such a position only by
   * rare chance.
   */
  static boolean isUnused(int sequence, boolean foldsCase, long next) {
    return next == 0
        || (sequence <= MAX_CONFUSABLE_LENGTH
            && next >= clearance(sequence, foldsCase)
            && next % step(sequence, foldsCase) == 0);
  }

  /** Returns the square root of the number of positions, which leaves as many to choose from. */
  private static long step(int sequence, boolean foldsCase) {
    long positions =
        sequence == 0 ? SEQUENTIAL_SPREAD : CodeGenerator.capacity(sequence, foldsCase);
    return (long) Math.sqrt((double) positions) | 1; // Numbers are claimed in blocks of even size.
  }

  private static long clearance(int sequence, boolean foldsCase) {
    return sequence == 0
        ? SEQUENTIAL_CLEARANCE
        : CodeGenerator.capacity(sequence, foldsCase) / CLEARANCE_PARTS;
  }

  private static long randomPosition(
      int sequence, boolean foldsCase, long next, RandomGenerator random) {
    if (sequence == 0) {
      return next + SEQUENTIAL_CLEARANCE + random.nextLong(SEQUENTIAL_SPREAD);
    }
    long capacity = CodeGenerator.capacity(sequence, foldsCase);
    if (next >= capacity || capacity < MIN_CAPACITY) {
      return Math.max(next, capacity);
    }
    long clearance = clearance(sequence, foldsCase);
    while (true) {
      // Avoid the start, where the first store began, and leave space for later codes at the end.
      long position = random.nextLong(capacity - clearance);
      long ahead = Math.floorMod(position - next, capacity);
      if (position >= clearance && ahead >= clearance && ahead <= capacity - clearance) {
        return position;
      }
    }
  }

  /**
   * Returns whether another store with the same secret is only slightly ahead in the sequence, so
   * that this store would soon generate the same codes.
   */
  public static boolean follows(int sequence, boolean foldsCase, long ours, long theirs) {
    return theirs > ours && theirs - ours <= clearance(sequence, foldsCase);
  }
}
