package gotourl.store.clicks;

import gotourl.click.Click;
import java.time.Instant;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The same clicks for every run: in order of time over two years, with a few links that most people
 * click and many that hardly anybody does, 1,000 referrers, 200 countries and a third by bots.
 */
final class ClickGenerator {

  private static final long START = Instant.parse("2024-12-24T00:00:00Z").getEpochSecond();
  private static final long SECONDS = 730L * 24 * 60 * 60;
  private static final String[] BROWSERS = {
    "chrome", "safari", "firefox", "edge", "opera", "samsung", "other"
  };
  private static final String[] SYSTEMS = {"windows", "macos", "linux", "android", "ios"};
  private static final int VISITORS = 1_000_000;

  private final long clicks;
  private final SplittableRandom random = new SplittableRandom(42);
  private final int[] links;
  private final int[] referrers = zipf(1_000, 1 << 16);
  private final int[] countries = zipf(200, 1 << 16);
  private final String[] hosts = new String[1_001];
  private final String[] codes = new String[200];
  private final String[] languages = new String[30];
  private final int linkCount;
  private long next;

  ClickGenerator(long clicks, int linkCount) {
    this.clicks = clicks;
    this.linkCount = linkCount;
    this.links = zipf(linkCount, 1 << 20);
    hosts[0] = "";
    for (int i = 1; i < hosts.length; i++) {
      hosts[i] = "site-" + i + ".example.com";
    }
    for (int i = 0; i < codes.length; i++) {
      codes[i] = "" + (char) ('A' + i / 26) + (char) ('A' + i % 26);
    }
    for (int i = 0; i < languages.length; i++) {
      languages[i] = "" + (char) ('a' + i % 26) + (char) ('a' + (i * 7 + 3) % 26);
    }
  }

  /** A table in which each value has a part that shrinks with its rank. */
  private static int[] zipf(int values, int size) {
    double sum = 0;
    for (int rank = 1; rank <= values; rank++) {
      sum += 1.0 / rank;
    }
    int[] shuffled = new int[values];
    Random order = new Random(7);
    for (int i = 0; i < values; i++) {
      int other = order.nextInt(i + 1);
      shuffled[i] = shuffled[other];
      shuffled[other] = i;
    }
    int[] table = new int[size];
    double until = 0;
    int at = 0;
    for (int rank = 1; rank <= values; rank++) {
      until += size / (rank * sum);
      while (at < until && at < size) {
        table[at++] = shuffled[rank - 1];
      }
    }
    return table;
  }

  boolean hasNext() {
    return next < clicks;
  }

  Click next() {
    long second = START + (long) (SECONDS * ((double) next / clicks));
    long day = second / (24 * 60 * 60);
    next++;
    int link =
        random.nextInt(8) == 0 ? random.nextInt(linkCount) : links[random.nextInt(links.length)];
    int system = random.nextInt(SYSTEMS.length);
    boolean isBot = random.nextInt(1_000) < 300;
    int visitor = (int) (day * VISITORS * 31 + random.nextInt(VISITORS)) * 2 + (isBot ? 1 : 0) | 4;
    return new Click(
        link + 1L,
        Instant.ofEpochSecond(second),
        0,
        isBot,
        random.nextInt(16) < 6 ? "" : hosts[1 + referrers[random.nextInt(referrers.length)]],
        "",
        codes[countries[random.nextInt(countries.length)]],
        languages[random.nextInt(languages.length)],
        BROWSERS[Math.min(6, Integer.numberOfTrailingZeros(random.nextInt() | 64))],
        SYSTEMS[system],
        system >= 3 ? "mobile" : "desktop",
        visitor);
  }
}
