package gotourl.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class ClickRingsTest {

  private static final int LINKS = 1_000;

  private final ClickRings rings = new ClickRings();
  private final Totals totals = new Totals();

  /** Counts the clicks per link, and checks that each click is intact. */
  private static final class Totals implements ClickRings.Reader {
    private final long[] byLink = new long[LINKS];
    private long read;

    @Override
    public void clicked(RecordedClick click) {
      int length = (int) click.millis();
      String letter = String.valueOf((char) ('a' + click.link() % 26));
      if (!click.userAgent().text().equals(letter.repeat(length))
          || click.referrer().length() != length / 2
          || click.address().length() != 4) {
        throw new AssertionError("a click of which parts are another's: " + click.link());
      }
      byLink[(int) click.link()]++;
      read++;
    }

    @Override
    public void counted(LinkCounts clicks) {
      clicks.forEach((link, count) -> byLink[(int) link] += count);
    }
  }

  @Test
  void readsAtMostTheRequestedNumberFromEachRing() {
    ClickRing first = rings.newRing();
    ClickRing second = rings.newRing();
    for (int i = 0; i < 5; i++) {
      record(first, 1, 3);
    }
    record(second, 2, 3);
    assertThat(rings.read(3, totals)).isEqualTo(4);
    assertThat(rings.read(3, totals)).isEqualTo(2);
    assertThat(rings.read(3, totals)).isZero();
    assertThat(totals.byLink[1]).isEqualTo(5);
    assertThat(totals.byLink[2]).isEqualTo(1);
  }

  @Test
  void theNextClickOnAnyRingWakesTheReaderOnce() {
    AtomicInteger wakes = new AtomicInteger();
    ClickRing first = rings.newRing();
    assertThat(rings.wakeOnClick(wakes::incrementAndGet)).isFalse();
    first.handOver();
    assertThat(rings.wakeOnClick(wakes::incrementAndGet)).as("without a click").isTrue();

    record(rings.newRing(), 1, 3);
    record(first, 1, 3);
    assertThat(wakes).hasValue(1);

    assertThat(rings.wakeOnClick(wakes::incrementAndGet)).as("after a click").isFalse();
    first.count(1, 0);
    assertThat(wakes).hasValue(2);
  }

  @Test
  void readRemainingIncludesClicksThatWereOnlyCounted() {
    ClickRing ring = rings.newRing();
    for (int i = 0; i < 100_000; i++) {
      record(ring, i % LINKS, 200);
    }
    rings.readRemaining(totals);
    assertThat(totals.byLink).containsOnly(100_000 / LINKS);
    assertThat(totals.read).isPositive().isLessThan(100_000);
  }

  /**
   * The reader pauses at random, so the ring buffers sometimes fill up. A click that does not fit
   * loses its details, but it must still be counted.
   */
  @Test
  void threadsThatRecordAsFastAsTheyCanLoseNoClick() throws Exception {
    long seed = Seed.next("ClickRingsTest");
    int clicks = Seed.rounds(500_000, 20_000_000);
    long[][] expected = new long[2][LINKS];
    List<Thread> loops = new ArrayList<>();
    for (long[] own : expected) {
      ClickRing ring = rings.newRing();
      Random random = new Random(seed + loops.size());
      loops.add(
          Thread.ofPlatform()
              .start(() -> {
                for (int i = 0; i < clicks; i++) {
                  int link = random.nextInt(LINKS);
                  record(ring, link, random.nextInt(300));
                  own[link]++;
                }
              }));
    }
    Random random = new Random(seed);
    while (loops.stream().anyMatch(Thread::isAlive)) {
      if (rings.read(1 + random.nextInt(2_000), totals) == 0 || random.nextInt(200) == 0) {
        LockSupport.parkNanos(random.nextInt(5_000_000));
      }
    }
    for (Thread loop : loops) {
      loop.join();
    }
    rings.readRemaining(totals);
    long[] sum = new long[LINKS];
    Arrays.setAll(sum, link -> expected[0][link] + expected[1][link]);
    assertThat(totals.byLink).isEqualTo(sum);
    assertThat(totals.read).as("with details").isPositive();
  }

  private static void record(ClickRing ring, int link, int length) {
    if (ring.begin(link, 0, length)) {
      String agent = String.valueOf((char) ('a' + link % 26)).repeat(length);
      ring.field(agent.substring(length - length / 2));
      ring.field(agent);
      ring.field("");
      ring.end(new byte[4]);
    }
  }
}
