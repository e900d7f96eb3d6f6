package gotourl.store.clicks.details;

import gotourl.click.Click;
import gotourl.click.ClickRing;
import gotourl.click.ClickRings;
import gotourl.click.LinkCounts;
import gotourl.click.RecordedClick;
import gotourl.click.RecordedClick.OptionalField;
import gotourl.link.code.SipHash;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.DailyVisitors;
import gotourl.visitor.GeoIpFile;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * What it costs to make the click that is kept from a recorded one: CPU time and garbage of the
 * thread, median of the rounds. Each round reads a full ring buffer; the reading alone is
 * subtracted.
 *
 * <p>Argument: a GeoIP file, or none for no countries.
 */
public final class ClickDetailsBench {

  private static final com.sun.management.ThreadMXBean THREADS =
      (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static final int ROUNDS = 301;

  /** Fits the ring buffer. */
  private static final int CLICKS = 2_000;

  private final ClickRings rings = new ClickRings();
  private final ClickRing ring = rings.newRing();
  private final ClickDetails details;
  private long sink;

  private ClickDetailsBench(CountryLookup countries, Path directory) {
    this.details =
        new ClickDetails(
            countries,
            DailyVisitors.open(directory, InstantSource.system(), key -> new SipHash(key)::hash));
  }

  /** Prints nanoseconds and bytes for each kind of traffic. */
  public static void main(String[] args) throws IOException {
    CountryLookup countries =
        args.length == 0
            ? CountryLookup.UNKNOWN
            : GeoIpFile.open(Path.of(args[0]), List.of(), false);
    ClickDetailsBench bench =
        new ClickDetailsBench(countries, Files.createTempDirectory("click-details"));
    for (int i = 0; i < 2; i++) { // The first time warms up.
      bench.run("one visitor", 0);
      bench.run("400 user agents, 300 referrers, 50,000 networks", 1);
      bench.run("everything new each time", 2);
    }
    System.out.println("(" + bench.sink + ")");
  }

  private void run(String what, int kind) {
    RandomGenerator random = new Random(1);
    double[] nanos = new double[ROUNDS];
    double[] bytes = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      fill(random, kind);
      long[] reading = measure(RecordedClick::link);
      fill(random, kind);
      long[] all = measure(click -> hash(details.of(click)));
      nanos[round] = (double) (all[0] - reading[0]) / CLICKS;
      bytes[round] = (double) (all[1] - reading[1]) / CLICKS;
    }
    Arrays.sort(nanos);
    Arrays.sort(bytes);
    System.out.printf("%-50s %,8.0f ns %,8.0f bytes%n", what, nanos[ROUNDS / 2], bytes[ROUNDS / 2]);
  }

  private static long hash(Click click) {
    return (long) click.visitor() + click.country().length() + click.referrer().length();
  }

  private long[] measure(Function<RecordedClick, Long> work) {
    long bytes = THREADS.getCurrentThreadAllocatedBytes();
    long start = THREADS.getCurrentThreadCpuTime();
    rings.read(
        CLICKS,
        new ClickRings.Reader() {
          @Override
          public void clicked(RecordedClick click) {
            sink += work.apply(click);
          }

          @Override
          public void counted(LinkCounts clicks) {
            throw new IllegalStateException("the ring is too small");
          }
        });
    return new long[] {
      THREADS.getCurrentThreadCpuTime() - start, THREADS.getCurrentThreadAllocatedBytes() - bytes
    };
  }

  private void fill(RandomGenerator random, int kind) {
    long now = System.currentTimeMillis();
    byte[] address = {(byte) 192, 0, 2, 7};
    for (int i = 0; i < CLICKS; i++) {
      int userAgent = kind == 0 ? 7 : kind == 1 ? skewed(random, 400) : random.nextInt();
      int referrer = kind == 0 ? 7 : kind == 1 ? skewed(random, 300) : random.nextInt();
      if (kind > 0) {
        int network = kind == 1 ? skewed(random, 50_000) * 0x9E37_79B1 : random.nextInt();
        address = new byte[] {(byte) (network >> 24), (byte) (network >> 16), (byte) network, 1};
      }
      if (ring.begin(i, 0, now)) {
        field("https://site-" + referrer + ".example/");
        field(
            "Mozilla/5.0 (Linux; Android %d; SM-%04d) AppleWebKit/537.36 (KHTML, like Gecko)"
                    .formatted(userAgent & 15, userAgent)
                + " Chrome/142.0.0.0 Mobile Safari/537.36");
        field("de-CH,de;q=0.9,en-US;q=0.8,en;q=0." + (userAgent & 7));
        ring.optional(
            OptionalField.BRANDS,
            "\"Chromium\";v=\"142\", \"Google Chrome\";v=\"142\", \"Not_A Brand\";v=\"99\"");
        ring.optional(OptionalField.PLATFORM, "\"Android\"");
        ring.optional(OptionalField.MOBILE, "?1");
        ring.optional(OptionalField.QUERY, "utm_source=news&utm_campaign=c" + referrer);
        ring.end(address);
      }
    }
  }

  private void field(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    ring.field(bytes, 0, bytes.length);
  }

  /** Low numbers are more frequent, as with everything that people do. */
  private static int skewed(RandomGenerator random, int bound) {
    return (int) (bound * Math.pow(random.nextDouble(), 3));
  }
}
