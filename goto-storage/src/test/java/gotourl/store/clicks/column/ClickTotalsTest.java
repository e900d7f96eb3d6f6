package gotourl.store.clicks.column;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Rank;
import gotourl.link.ImportOrigin;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.support.DirectMemory;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClickTotalsTest {

  private static final int BILLION = 1_000_000_000;

  private static final long LATER = 1L << 20;

  private final NumberIndex numbers = new NumberIndex();
  private final ClickTotals totals = new ClickTotals(numbers);

  @Test
  void billionsOfClicksCanBeAddedAndSubtracted() {
    for (int i = 0; i < 5; i++) {
      totals.add(7, BILLION, BILLION / 2);
    }
    totals.add(8, 3, 0);
    assertThat(totals.count(7)).isEqualTo(new Count(5L * BILLION, 5L * BILLION / 2));
    assertThat(totals.ranking(Rank.FIRST, 10))
        .containsExactly(new Rank(5L * BILLION / 2, 7), new Rank(3, 8));
    for (int i = 0; i < 5; i++) {
      totals.add(7, -BILLION, -BILLION / 2);
    }
    assertThat(totals.count(7)).isEqualTo(Count.NONE);
    assertThat(totals.count(8)).isEqualTo(new Count(3, 0));
    assertThat(totals.count()).isEqualTo(new Count(3, 0));
  }

  @Test
  void theTotalsOfManyLinksDoNotCountAsDirectMemory() {
    long links = 8_000_000;
    long direct = DirectMemory.usedBytes();
    for (long link = 0; link < links; link += 1000) {
      totals.add(link, 1, 0);
    }
    assertThat(DirectMemory.usedBytes() - direct).isLessThan(links * Long.BYTES / 2);
    assertThat(totals.count()).isEqualTo(new Count(links / 1000, 0));
  }

  @Test
  void aHighLinkNumberTakesLittleHeap() {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    totals.add(1, 1, 0); // Loads the classes.
    long before = threads.getCurrentThreadAllocatedBytes();

    totals.add(ImportOrigin.MAX_NUMBER, 1, 0);

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1 << 20);
  }

  @Test
  void lowAndHighLinkNumbersAreCountedRankedAndDrainedInOrder() {
    List<Long> links = List.of(5L, (1L << 30) - 1, 1L << 30, ImportOrigin.MAX_NUMBER + 1);
    links.reversed().forEach(link -> totals.addEach(new long[] {link, link}, new boolean[2], 2));

    assertThat(links).map(totals::count).containsOnly(new Count(2, 0));
    assertThat(totals.count(1L << 35)).isEqualTo(Count.NONE);
    assertThat(totals.end()).isEqualTo(links.getLast() + 1);
    assertThat(totals.ranking(Rank.FIRST, 4)).map(Rank::link).isEqualTo(links.reversed());

    List<Long> drained = new ArrayList<>();
    long next = 0;
    while (next >= 0) {
      next = totals.drain(next, 2, (link, _, _) -> drained.add(link));
    }
    assertThat(drained).isEqualTo(links);
    assertThat(totals.end()).isZero();
  }

  @Test
  void anyNumberOfClicksCanBeDrained() {
    totals.add(1, BILLION, 0);
    totals.add(1, BILLION, 1);
    totals.add(100_000, 2, 2);
    List<Count> taken = new ArrayList<>();
    long next = 0;
    while (next >= 0) {
      next =
          totals.drain(next, BILLION, (link, clicks, bots) -> taken.add(new Count(clicks, bots)));
    }
    assertThat(taken.stream().reduce(Count.NONE, Count::plus))
        .isEqualTo(new Count(2L * BILLION + 2, 3));
    assertThat(totals.count()).isEqualTo(Count.NONE);
  }

  @Test
  void theEndIsJustAfterTheLastLinkWithClicks() {
    assertThat(totals.end()).isZero();
    totals.add(0, 1, 0);
    assertThat(totals.end()).isEqualTo(1);
    totals.add(70_000, 1, 0);
    totals.add(200_000, 1, 0);
    totals.add(200_000, -1, 0);
    assertThat(totals.end()).isEqualTo(70_001);
  }

  @Test
  void aReleasedLinkCountsOnlyTowardsTheSum() {
    for (long link : new long[] {5, 6, 7, 10_000}) {
      numbers.put(link, 1);
    }
    totals.add(5, 2, 1);
    totals.add(6, 3, 0);
    totals.add(10_000, 4, 0);
    numbers.put(LATER, 1);
    numbers.put(6, 0);
    numbers.put(10_000, 0);
    numbers.shrink();

    totals.shrink();
    totals.add(7, 9, 0);
    totals.add(6, -1, 0);

    assertThat(totals.count(5)).isEqualTo(new Count(2, 1));
    assertThat(totals.count(6)).isEqualTo(Count.NONE);
    assertThat(totals.ranking(Rank.FIRST, 10)).containsExactly(new Rank(9, 7), new Rank(1, 5));
    assertThat(totals.count()).isEqualTo(new Count(17, 1));
    assertThat(totals.end()).isGreaterThan(10_000);

    totals.add(LATER, 1, 0); // This reuses a page.
    assertThat(totals.ranking(Rank.FIRST, 10)).map(Rank::link).containsExactly(7L, LATER, 5L);
  }
}
