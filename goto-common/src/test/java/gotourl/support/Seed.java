package gotourl.support;

import java.util.Random;

/**
 * The seeds and round counts of random tests. Seeds are fixed, so that a commit always passes or
 * always fails. The Maven profile {@code long} explores new seeds instead.
 */
public final class Seed {

  /** How much more than a quick run this is: 1 is for whoever waits for it. */
  static final int FACTOR = Integer.getInteger("gotourl.factor", 1);

  private Seed() {}

  /** Returns and prints a test's seed. {@code -Dgotourl.seed=…} overrides it. */
  public static long next(String test) {
    long seed =
        Long.getLong(
            "gotourl.seed",
            Boolean.getBoolean("gotourl.long") ? new Random().nextLong() : test.hashCode());
    System.out.println(test + ": -Dgotourl.seed=" + seed);
    return seed;
  }

  /**
   * How many rounds: {@code -Dgotourl.rounds=…}, or the figure of the quick run, {@link #FACTOR}
   * times, or, with the Maven profile {@code long}, that of the long one.
   */
  public static int rounds(int quick, int longRun) {
    return Integer.getInteger(
        "gotourl.rounds",
        Boolean.getBoolean("gotourl.long") ? longRun : Math.min(quick * FACTOR, longRun));
  }
}
