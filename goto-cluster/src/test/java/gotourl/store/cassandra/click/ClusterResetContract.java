package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.support.ClickResetContract;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resets clicks on one server, and redirects on another whose clock may differ. */
abstract class ClusterResetContract extends ClickResetContract {

  private ClusterServer resetting;
  private ClusterServer redirecting;
  private Duration ahead = Duration.ZERO;
  private Duration waited = Duration.ZERO;

  /** Returns one server's view of the blocks. */
  abstract BlockStore blocks();

  abstract SumStore sums();

  /** Removes the deletions from the log, as the cleanup does after an hour. */
  abstract void cleanUp();

  @BeforeEach
  void start() {
    resetting = new ClusterServer(1, blocks(), sums(), () -> now);
    resetting.pause =
        time -> {
          waited = waited.plus(time);
          now = now.plus(time);
        };
    redirecting = new ClusterServer(2, blocks(), sums(), () -> now.plus(ahead));
  }

  @Override
  protected ClickStore store() {
    return resetting.clicks();
  }

  @Override
  protected void redirect(long link, int visitor) {
    Click click =
        Click.at(link, now.plus(ahead).truncatedTo(ChronoUnit.SECONDS)).visitor(visitor).build();
    if (Orphan.isOrphan(link)) {
      redirecting.record(click);
    } else {
      redirecting.redirect(click);
    }
  }

  @Override
  protected void flush() throws IOException {
    redirecting.clicks().share();
  }

  @ParameterizedTest
  @CsvSource({"-250, 0", "-250, 749", "-250, 750", "250, 749", "250, 750", "250, 999"})
  void clocksMayDifferByAQuarterOfASecond(int aheadMillis, int millis) throws IOException {
    ahead = Duration.ofMillis(aheadMillis);
    now = now.plusMillis(millis);
    redirect(LINK, 1);

    var _ = reset(LINK, ORPHAN);

    redirect(LINK, 2);
    assertThat(visitors(LINK)).containsExactly(2);
    assertThat(waited).isLessThanOrEqualTo(Duration.ofMillis(1_500));
  }

  @Test
  void aPurgeCoversTheClicksOfAFasterClockWithoutWaiting() throws IOException {
    ahead = Duration.ofMillis(250);
    now = now.plusMillis(900);
    redirect(LINK, 1);

    var _ = store().purge(ClickFilter.of(LinkNumbers.of(LINK)));

    assertThat(visitors(LINK)).isEmpty();
    assertThat(waited).isZero();
  }

  /** Each event loop has its own buffer, so a journal is not strictly ordered by time. */
  @Test
  void aLaterClickAtTheStartOfABlockDoesNotProtectAnEarlierOne() throws IOException {
    redirecting.redirect(Click.at(LINK, now.plusSeconds(1)).visitor(2).build());
    redirect(LINK, 1);
    flush();

    var _ = reset(LINK);

    assertThat(visitors(LINK)).doesNotContain(1);
  }

  @Test
  void aServerThatWasCutOffForHoursKeepsOnlyTheLaterClicks() throws IOException {
    for (int visitor = 1; visitor <= 80; visitor++) {
      if (visitor == 4) {
        var _ = reset(LINK, ORPHAN);
      }
      redirect(LINK, visitor);
      redirect(ORPHAN, visitor);
      now = now.plusSeconds(1);
    }
    now = now.plus(Duration.ofHours(3));
    cleanUp();
    assertThat(sums().deletions().byLink()).isEmpty();

    assertThat(visitors(LINK)).hasSize(77).startsWith(4);
    assertThat(visitors(ORPHAN)).hasSize(77).startsWith(4);
    assertThat(store().count(LINK).total()).isEqualTo(77);
  }

  @Test
  void aClickThatWasOnlyCountedIsDeletedEvenIfItIsUploadedHoursLater() throws IOException {
    redirecting.record(Click.withoutDetails(LINK, now));
    var _ = reset(LINK);
    now = now.plus(Duration.ofHours(3));

    assertThat(visitors(LINK)).isEmpty();
  }
}
