package gotourl.api.click;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.api.click.ReportLines.Progress;
import gotourl.click.QueryBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

/** Tests the pace and the progress of a report. */
class ReportJobTest {

  private long nanos;
  private final List<Long> restMillis = new ArrayList<>();
  private final List<Progress> lines = new ArrayList<>();
  private final ReportJob job =
      new ReportJob(
          () -> nanos,
          rest -> {
            restMillis.add(NANOSECONDS.toMillis(rest));
            nanos += rest;
          });
  private final QueryBudget budget = job.begin(10, lines::add);

  private Progress work(long millis, int links) {
    nanos += MILLISECONDS.toNanos(millis);
    budget.advance(links);
    return lines.getLast();
  }

  @Test
  void restsAsLongAsItHasWorkedButAtMostHalfASecond() {
    for (long millis : new long[] {30, 30, 49, 1, 9_000}) {
      var _ = work(millis, 1);
    }
    assertThat(restMillis).containsExactly(60L, 50L, 500L);
  }

  @Test
  void reportsAtOnceAndThenTwiceASecondEvenWithinOneLink() {
    assertThat(lines).containsExactly(new Progress(0, 0, 10));
    while (nanos < MILLISECONDS.toNanos(2_200)) {
      var _ = work(10, 0);
    }
    assertThat(lines).hasSize(5);
  }

  @Test
  void theTotalBecomesUnknownIfMoreLinksAreFound() {
    assertThat(work(500, 10)).isEqualTo(new Progress(0, 10, 10));
    assertThat(work(500, 1)).isEqualTo(new Progress(0, 11, 0));
  }

  @Test
  void readingTheLinksAgainIsAnotherPass() {
    var _ = work(500, 4);
    job.beginReading(4);
    assertThat(work(500, 0)).isEqualTo(new Progress(1, 0, 4));
    assertThat(work(500, 4)).isEqualTo(new Progress(1, 4, 4));
    assertThat(work(500, 1)).isEqualTo(new Progress(2, 1, 4));
  }

  @Test
  void anUnknownTotalHasOnePass() {
    job.beginReading(0);
    assertThat(work(500, 7)).isEqualTo(new Progress(1, 7, 0));
  }

  @Test
  void aCancelledJobStopsWithoutResting() {
    job.cancel();
    assertThatThrownBy(() -> work(100, 1)).isInstanceOf(CancellationException.class);
    assertThat(restMillis).isEmpty();
  }
}
