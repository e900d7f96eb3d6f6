package gotourl.link.code;

/**
 * A keyed permutation of the numbers 0 to size - 1. It is a Feistel network over an a-by-b grid
 * that is just large enough, reapplied until the result is in range (cycle walking).
 *
 * <pre>
 *   x = left + a * right,   0 &lt;= left &lt; a,   0 &lt;= right &lt; b,   a * b &gt;= size
 *   even rounds   left  = (left  + F(round, right)) mod a
 *   odd rounds    right = (right + F(round, left))  mod b
 * </pre>
 *
 * <p>Each round is invertible, so the network permutes the grid, and cycle walking terminates
 * because it starts in range. Since a and b are close to the square root of the size, the grid has
 * less than one spare row, and nearly all numbers need a single step (the worst case is length 1,
 * with 64 cells for 62 numbers).
 */
final class KeyedPermutation {

  /**
   * The number of Feistel rounds, which is ten as in FF1 (NIST SP 800-38G). Four rounds suffice for
   * large inputs (Luby and Rackoff). For code lengths 1 to 3, however, each half of the input has
   * only 8 to 489 values, and attacks on fewer than ten rounds are known for inputs that small. Ten
   * rounds cost a quarter of a microsecond per new link.
   */
  private static final int ROUNDS = 10;

  private final SipHash function;
  private final int length;
  private final long size;
  private final long a;
  private final long b;

  /**
   * Creates the permutation for one code length. The length is part of every hash input, so
   * permutations for different lengths are independent even though they share a secret.
   */
  KeyedPermutation(SipHash function, int length, long size) {
    this.function = function;
    this.length = length;
    this.size = size;
    this.a = rootUp(size);
    this.b = (size + a - 1) / a;
  }

  private static long rootUp(long size) {
    long root = (long) Math.sqrt((double) size);
    while (root * root >= size) {
      root--;
    }
    while (root * root < size) {
      root++;
    }
    return root;
  }

  long size() {
    return size;
  }

  long apply(long number) {
    if (number < 0 || number >= size) {
      throw new IllegalArgumentException(number + " is outside the range 0 to " + (size - 1));
    }
    long x = number;
    do {
      x = permute(x);
    } while (x >= size);
    return x;
  }

  private long permute(long x) {
    long left = x % a;
    long right = x / a;
    for (int round = 0; round < ROUNDS; round += 2) {
      left += below(a, round, right);
      left -= left >= a ? a : 0;
      right += below(b, round + 1, left);
      right -= right >= b ? b : 0;
    }
    return left + a * right;
  }

  long invert(long permuted) {
    if (permuted < 0 || permuted >= size) {
      throw new IllegalArgumentException(permuted + " is outside the range 0 to " + (size - 1));
    }
    long x = permuted;
    do {
      x = permuteBack(x);
    } while (x >= size);
    return x;
  }

  private long permuteBack(long x) {
    long left = x % a;
    long right = x / a;
    for (int round = ROUNDS - 2; round >= 0; round -= 2) {
      right -= below(b, round + 1, left);
      right += right < 0 ? b : 0;
      left -= below(a, round, right);
      left += left < 0 ? a : 0;
    }
    return left + a * right;
  }

  /**
   * The Feistel round function. It packs {@code half} (which is less than 2^30), the code length
   * and the round into one long, hashes that value, and scales the hash to the range [0, bound).
   * The resulting bias of 2^-34 is negligible.
   */
  private long below(long bound, int round, long half) {
    long hash = function.hash(half << 16 | (long) length << 8 | round);
    return Math.unsignedMultiplyHigh(hash, bound);
  }
}
