package gotourl.store.clicks;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore.LinkCounter;
import gotourl.click.Dimension;
import gotourl.click.Interval;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.support.Seed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the click counts per link, from which the embedded store computes the breakdown by tag. */
class CountByLinkTest {

  private static final Instant FIRST = Instant.parse("2026-10-29T00:00:00Z");
  private static final Duration SPAN = Duration.ofDays(6);
  private static final Periods WHOLE = Periods.one(FIRST, FIRST.plus(SPAN));
  private static final int LINKS = 300;

  private final long seed = Seed.next("CountByLinkTest");
  private final Random random = new Random(seed);
  private final EmbeddedClicks store = new ClickOracle(seed).open(new SimClickDisks(0).disks());
  private final List<Click> clicks = new ArrayList<>();

  CountByLinkTest() throws IOException {}

  private static final class Counts implements LinkCounter {
    final Map<Long, Long> byLink = new HashMap<>();
    final List<Long> order = new ArrayList<>();

    @Override
    public void add(long link, long clicks) {
      byLink.merge(link, clicks, Long::sum);
      order.add(link);
    }
  }

  /** Adds clicks so that some are in two monthly files and the rest are still in memory. */
  @BeforeEach
  void fill() throws IOException {
    add(3_000);
    store.merge();
    add(500);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void add(int count) throws IOException {
    List<Click> more = Stream.generate(this::randomClick).limit(count).toList();
    clicks.addAll(more);
    assertThat(store.intake().addAll(more)).isTrue();
  }

  private Click randomClick() {
    long link = random.nextInt(20) == 0 ? Orphan.UNKNOWN.number(0) : random.nextInt(LINKS);
    return Click.at(link, FIRST.plusSeconds(random.nextLong(SPAN.toSeconds())))
        .isBot(random.nextInt(4) == 0)
        .browser(List.of("chrome", "Chrome", "firefox").get(random.nextInt(3)))
        .build();
  }

  private Counts count(ClickFilter filter, long bytes) {
    return store.countByLink(filter, WHOLE, Counts::new, new QueryBudget(bytes, () -> false));
  }

  @Test
  void theCountsAreExactWithAnyBudget() {
    LinkNumbers even = LinkNumbers.of(LongStream.range(0, 20_000).map(n -> 2 * n).toArray());
    LinkNumbers mixed = LinkNumbers.of(Orphan.UNKNOWN.number(0), 0, 124, 125, LINKS - 1);
    for (Links links :
        List.of(Links.All.ALL, even, LinkNumbers.of(7), Orphan.ofDomains(0), mixed)) {
      ClickFilter all = ClickFilter.of(links);
      ClickFilter some =
          all.by(Audience.PEOPLE)
              .between(FIRST.plusSeconds(3_600), FIRST.plus(Duration.ofDays(4)))
              .with(Map.of(Dimension.BROWSER, Set.of("chrome")));
      for (ClickFilter filter : List.of(all, some)) {
        Map<Long, Long> expected =
            clicks.stream().filter(filter::has).collect(groupingBy(Click::link, counting()));
        for (long bytes : new long[] {1, 100, 1_000, 1 << 20}) {
          assertThat(count(filter, bytes).byLink).isEqualTo(expected);
        }
      }
    }
  }

  @Test
  void allPeriodsAreCountedTogether() {
    Instant from = FIRST.plusSeconds(3_601);
    Instant until = FIRST.plus(Duration.ofDays(4)).plusSeconds(30);
    Periods days = Periods.of(Interval.DAY, ZoneOffset.UTC, from, until);
    QueryBudget budget = new QueryBudget(1_000, () -> false);
    assertThat(store.countByLink(ClickFilter.ALL, days, Counts::new, budget).byLink)
        .isEqualTo(
            clicks.stream()
                .filter(ClickFilter.ALL.between(from, until)::has)
                .collect(groupingBy(Click::link, counting())));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 100, 1_000, 1 << 20})
  void eachLinkArrivesOnceAndInOrder(long bytes) {
    assertThat(count(ClickFilter.ALL, bytes).order).isNotEmpty().isSorted().doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rangesWithoutClicksAreSkipped(boolean isStored) throws IOException {
    long far = 1_000_000;
    assertThat(store.intake().addAll(List.of(Click.withoutDetails(far, FIRST)))).isTrue();
    if (isStored) {
      store.merge();
    }
    AtomicInteger blockScans = new AtomicInteger();
    QueryBudget budget = new QueryBudget(1_000, () -> blockScans.incrementAndGet() > 100);
    assertThat(store.countByLink(ClickFilter.ALL, WHOLE, Counts::new, budget).byLink)
        .containsEntry(far, 1L);
  }
}
