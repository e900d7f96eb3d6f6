package gotourl.store.cassandra.click;

import static java.time.temporal.ChronoUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.Click;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests on which days the public aggregates may count a link's clicks after their reset. */
class LinkResetsTest {

  private static final InstantSource CLOCK = InstantSource.fixed(ClusterServer.NOW);

  /** This link is in domain 2 and has the tag "news". */
  private static final long LINK = 6;

  private final MemoryBlocks blocks = new MemoryBlocks(ClusterServer.FULL_DAYS, CLOCK);
  private final ClusterServer server = new ClusterServer(0, blocks, blocks.sums(), CLOCK);

  @Test
  void onlyDaysWithAClickFromWhileTheLinkWasPublicCount() throws IOException {
    click(9, LINK);
    click(7, LINK);
    server.setPrivate(LINK, true);
    click(7, LINK);
    click(5, LINK);

    assertThat(reset()).isEqualTo(4);

    assertThat(countedDaysAgo()).containsExactly(7, 9);
  }

  @Test
  void aLinkThatHasBecomePublicKeepsItsEarlierDaysPrivate() throws IOException {
    server.setPrivate(LINK, true);
    click(5, LINK);
    server.setPrivate(LINK, false);
    click(2, LINK);

    assertThat(reset()).isEqualTo(2);

    assertThat(countedDaysAgo()).containsExactly(2);
  }

  @Test
  void aTagShowsThatClicksWerePrivateIfTheDomainHasTooManyLinksToNameThem() throws IOException {
    long[] untagged = LongStream.range(0, 300).map(i -> 6 * i + 2).toArray();
    LongStream.of(untagged).forEach(link -> server.setPrivate(link, true));
    server.setPrivate(LINK, true);
    click(5, untagged);
    click(5, untagged);
    click(5, LINK);

    assertThat(reset()).isEqualTo(1);

    assertThat(countedDaysAgo()).isEmpty();
  }

  @Test
  void repeatingAnInterruptedResetGivesTheSameDays() throws IOException {
    click(9, LINK);
    server.setPrivate(LINK, true);
    click(5, LINK);
    blocks.failAfter(0);
    assertThatThrownBy(this::reset).hasMessageContaining("the cluster is away");
    blocks.failAfter(Long.MAX_VALUE);

    assertThat(reset()).isEqualTo(2);

    assertThat(countedDaysAgo()).containsExactly(9);
  }

  private void click(int daysAgo, long... links) throws IOException {
    Instant time = ClusterServer.NOW.minus(daysAgo, DAYS);
    LongStream.of(links).forEach(link -> server.record(Click.withoutDetails(link, time)));
    server.clicks().share();
  }

  private long reset() {
    return server.clicks().reset(LinkNumbers.of(LINK));
  }

  private List<Integer> countedDaysAgo() {
    return IntStream.rangeClosed(0, 10).filter(this::isCounted).boxed().toList();
  }

  private boolean isCounted(int daysAgo) {
    Instant start = ClusterServer.NOW.truncatedTo(DAYS).minus(daysAgo, DAYS);
    return server
        .clicks()
        .countsResetClicks(LinkNumbers.of(LINK), Periods.one(start, start.plus(1, DAYS)));
  }
}
