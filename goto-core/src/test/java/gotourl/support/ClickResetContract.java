package gotourl.support;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a reset deletes every click before its request, and none after its response. */
public abstract class ClickResetContract {

  protected static final long LINK = 6;
  protected static final long ORPHAN = Orphan.UNKNOWN.number(2);
  private static final long PREVIOUS_CODE = 4;
  private static final long OTHER = 12;

  /** The true time, which only the test and a reset's wait advance. */
  protected Instant now = Instant.parse("2026-12-23T12:00:00Z");

  protected abstract ClickStore store();

  /** Records a click at the present time, which may stay in a buffer until {@link #flush}. */
  protected abstract void redirect(long link, int visitor);

  protected abstract void flush() throws IOException;

  protected final long reset(long... links) throws IOException {
    return store().reset(LinkNumbers.of(links)).await();
  }

  /** Returns the distinct visitor IDs of the clicks that remain. */
  protected final List<Integer> visitors(long... links) throws IOException {
    flush();
    List<Integer> visitors = new ArrayList<>();
    store().forEach(ClickFilter.of(LinkNumbers.of(links)), click -> visitors.add(click.visitor()));
    return visitors.stream().distinct().toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 249, 250, 749, 750, 999})
  void bufferedClicksAreSeparatedAtAnyMomentOfASecond(int millis) throws IOException {
    now = now.plusMillis(millis);
    long[] links = {LINK, PREVIOUS_CODE, ORPHAN};
    redirect(OTHER, 1);
    for (long link : links) {
      redirect(link, 1);
    }

    var _ = reset(links);

    for (long link : links) {
      redirect(link, 2);
    }
    for (long link : links) {
      assertThat(visitors(link)).containsExactly(2);
    }
    assertThat(visitors(OTHER)).containsExactly(1);
  }

  @Test
  void onlyTheClicksAfterTheSecondOfTwoResetsRemain() throws IOException {
    redirect(LINK, 1);
    var _ = reset(LINK);
    redirect(LINK, 2);
    var _ = reset(LINK);
    redirect(LINK, 3);

    assertThat(visitors(LINK)).containsExactly(3);
  }

  @Test
  void totalsAndVisitorsStartFromZero() throws IOException {
    Periods day = Periods.one(now, now.plus(Duration.ofDays(1)));
    LinkNumbers link = LinkNumbers.of(LINK);
    redirect(LINK, 1);
    redirect(LINK, 2);
    flush();
    assertThat(store().count(LINK).total()).isEqualTo(2);

    assertThat(reset(LINK)).isEqualTo(2);

    assertThat(store().totals(link)).isEmpty();
    redirect(LINK, 1);
    flush();
    assertThat(store().count(LINK).total()).isOne();
    assertThat(store().statistics(new StatisticsQuery(ClickFilter.of(link), day, Set.of(), 1)))
        .returns(1L, Statistics::clicks)
        .returns(1L, Statistics::visitors);
  }

  @Test
  void noClickOfABurstRemains() throws IOException {
    for (int i = 0; i < 10_000; i++) {
      redirect(LINK, 1);
    }

    var _ = reset(LINK);

    assertThat(visitors(LINK)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {-120, -5, 120})
  void anImportedClickCountsFromItsImportWhateverItsDate(int minutes) throws IOException {
    Instant date = now.plus(Duration.ofMinutes(minutes));
    importClick(Click.at(LINK, date).visitor(1).build());

    var _ = reset(LINK);

    importClick(Click.at(LINK, date).visitor(2).build());
    assertThat(visitors(LINK)).containsExactly(2);
  }

  private void importClick(Click click) throws IOException {
    try (ClickStore.Import clicks = store().beginImport()) {
      clicks.add(click);
    }
  }
}
