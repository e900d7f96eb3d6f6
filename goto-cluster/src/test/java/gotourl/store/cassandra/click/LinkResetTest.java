package gotourl.store.cassandra.click;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import gotourl.click.Aggregates;
import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickFilter;
import gotourl.click.Dimension;
import gotourl.click.GroupHistory;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.StatisticsQuery;
import gotourl.click.UnnamedClicks;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests on which days public aggregates may count a link's clicks after their reset. */
class LinkResetTest {

  private static final LinkGroup DOMAIN = LinkGroup.ofDomain(2);
  private static final LinkGroup NEWS = LinkGroup.ofTag("news");

  /** This link is in {@link #DOMAIN} and {@link #NEWS}. */
  private static final long LINK = 6;

  private Instant now = ClusterServer.NOW;
  private final InstantSource clock = () -> now;
  private final MemoryBlocks blocks = new MemoryBlocks(ClusterServer.FULL_DAYS, clock);
  private final ClusterServer server = new ClusterServer(0, blocks, blocks.sums(), clock);
  private GroupHistory history = historyWithoutPrivacy();
  private String campaign = "";

  @Test
  void onlyDaysWithAClickFromWhileTheLinkWasPublicCount() throws IOException {
    click(9, LINK);
    click(7, LINK);
    server.setPrivate(LINK, true);
    click(7, LINK);
    click(5, LINK);
    server.setPrivate(LINK, false);
    click(2, LINK);

    assertThat(reset(LINK)).isEqualTo(5);

    assertThat(countedDaysAgo(DOMAIN, LINK)).containsExactly(2, 7, 9);
    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(2, 7, 9);
    assertThat(countedDaysAgo(LinkGroup.ofTag("added later"), LINK)).isEmpty();
  }

  @Test
  void aLinkCountsAlthoughOthersHaveTakenItsPlaceInTheAggregate() throws IOException {
    clickManyOthers(5, 600, false);
    click(5, LINK);

    assertThat(reset(LINK)).isEqualTo(1);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(5);
  }

  @Test
  void anAggregateThatNamedTheLinkNeedsNoHistory() throws IOException {
    click(40, LINK);
    click(5, LINK);
    history = new GroupHistory();

    assertThat(reset(LINK)).isEqualTo(2);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(5, 40);
  }

  @Test
  void redirectsCountOnlyForTheTimeInWhichTheLinkHadTheTag() throws IOException {
    for (int daysAgo : List.of(7, 5, 3)) {
      clickManyOthers(daysAgo, 600, false);
      redirect(ClusterServer.NOW.minus(daysAgo, DAYS));
    }
    history = publicHistory(ClusterServer.NOW.minus(6, DAYS), ClusterServer.NOW.minus(4, DAYS));

    assertThat(reset(LINK)).isEqualTo(3);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(5);
    assertThat(countedDaysAgo(DOMAIN, LINK)).containsExactly(3, 5, 7);
  }

  @Test
  void importedClicksCountForTheTagsAtTheTimeOfTheImport() throws IOException {
    clickManyOthers(5, 600, false);
    click(5, LINK);
    history = publicHistory(ClusterServer.NOW.minus(1, DAYS), Instant.MAX);

    assertThat(reset(LINK)).isEqualTo(1);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(5);
  }

  @Test
  void anImportOfRecentClicksAlsoCountsForTheTagsAtItsOwnTime() throws IOException {
    Instant time = ClusterServer.NOW.minus(10, MINUTES);
    try (var clicks = server.clicks().beginImport()) {
      for (int i = 0; i < 600; i++) {
        clicks.add(Click.withoutDetails(600 + 6L * (i / 2), time));
      }
      clicks.add(Click.withoutDetails(LINK, time));
    }
    history = publicHistory(time.plus(5, MINUTES), Instant.MAX);

    assertThat(reset(LINK)).isEqualTo(1);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(0);
  }

  @Test
  void anotherLinksPrivateClicksDoNotAccountForAPublicOne() throws IOException {
    clickManyOthers(5, 600, false);
    server.setPrivate(6_000, true);
    click(5, 6_000);
    click(5, LINK);

    assertThat(reset(LINK)).isEqualTo(1);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(5);
  }

  @Test
  void thePrivateAggregateMustAccountForAllClicksOfAnHour() throws IOException {
    clickManyOthers(7, 600, false);
    clickManyOthers(5, 600, false);
    click(7, LINK);
    assertThat(reset(LINK)).isEqualTo(1);
    now = now.plus(1, HOURS);
    server.setPrivate(LINK, true);
    click(7, LINK, LINK);
    click(5, LINK, LINK);

    assertThat(reset(LINK)).isEqualTo(4);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(7);
  }

  @Test
  void onlyTheHistoryCanTellAClickFromThoseThatThePrivateAggregateDoesNotName() throws IOException {
    for (int daysAgo : List.of(7, 5)) {
      clickManyOthers(daysAgo, 600, false);
      clickManyOthers(daysAgo, 6_000, true);
      redirect(ClusterServer.NOW.minus(daysAgo, DAYS));
    }
    history.add(GroupHistory.PUBLIC, ClusterServer.NOW.minus(6, DAYS), Instant.MAX);

    assertThat(reset(LINK)).isEqualTo(2);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(5);
  }

  @Test
  void aPublicClickWithoutTheTagAndAPrivateOneWithItDoNotCount() throws IOException {
    clickManyOthers(5, 600, false);
    clickManyOthers(5, 6_000, true);
    Instant edited = ClusterServer.NOW.minus(5, DAYS).plus(20, MINUTES);
    redirect(edited.minus(10, MINUTES));
    redirect(edited.plus(10, MINUTES));
    history = new GroupHistory();
    history.add(GroupHistory.PUBLIC, Instant.MIN, edited);
    history.add(GroupHistory.PRIVATE, edited, Instant.MAX);
    history.add(NEWS, edited, Instant.MAX);

    assertThat(reset(LINK)).isEqualTo(2);

    assertThat(countedDaysAgo(NEWS, LINK)).isEmpty();
  }

  @Test
  void clicksThatTheResetDoesNotReadCountForTheGroupsThatTheLinkHasKept() throws IOException {
    for (int page = 0; page < 300; page++) {
      Instant time = ClusterServer.NOW.minus(9, DAYS);
      server.record(Click.at(LINK, time).referrerPage("https://a.test/" + page).build());
    }
    campaign = "fall";
    clickManyOthers(5, 600, false);
    campaign = "spring";
    click(5, LINK);

    assertThat(reset(LINK)).isEqualTo(301);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(5, 9);
    assertThat(countedDaysAgo(LinkGroup.ofCampaign("fall"), LINK)).isEmpty();
  }

  @Test
  void aCampaignCountsOnlyTheDaysOfItsOwnClicks() throws IOException {
    campaign = "fall";
    clickManyOthers(7, 600, false);
    clickManyOthers(5, 600, false);
    click(7, LINK);
    campaign = "spring";
    click(5, LINK);

    assertThat(reset(LINK)).isEqualTo(2);

    assertThat(countedDaysAgo(LinkGroup.ofCampaign("fall"), LINK)).containsExactly(7);
    assertThat(countedDaysAgo(LinkGroup.ofCampaign("spring"), LINK)).containsExactly(5);
  }

  @Test
  void onlyTheHoursWithAPersonsClickCount() throws IOException {
    Instant hour = ClusterServer.NOW.minus(5, HOURS);
    server.record(Click.withoutDetails(LINK, hour.plusSeconds(1_800)));
    server.record(Click.at(LINK, hour.plus(1, HOURS)).isBot(true).build());
    server.clicks().share();

    assertThat(reset(LINK)).isEqualTo(2);

    assertThat(isCounted(NEWS, LINK, Periods.one(hour, hour.plus(1, HOURS)))).isTrue();
    assertThat(isCounted(NEWS, LINK, Periods.one(Instant.EPOCH, hour))).isFalse();
    assertThat(isCounted(NEWS, LINK, Periods.one(hour.plus(1, HOURS), ClusterServer.NOW)))
        .isFalse();
  }

  @Test
  void aCampaignCountsEvenIfTheLinkHadManyOthers() throws IOException {
    for (int daysAgo = 40; daysAgo > 0; daysAgo--) {
      campaign = "of day " + daysAgo;
      click(daysAgo, LINK);
    }
    campaign = "today's";
    clickManyOthers(0, 600, false);
    click(0, LINK);

    assertThat(reset(LINK)).isEqualTo(41);

    assertThat(countedDaysAgo(LinkGroup.ofCampaign("today's"), LINK)).containsExactly(0);
  }

  @Test
  void aClickWithoutACampaignAggregateIsNotMistakenForThatOfAnErasedLink() throws IOException {
    long other = 2 * LINK;
    for (int i = 0; i < 256; i++) {
      campaign = "number " + i;
      click(5, other);
    }
    campaign = "beyond this server's limit";
    server.setPrivate(LINK, true);
    click(5, LINK);
    ClusterServer second = new ClusterServer(1, blocks, blocks.sums(), clock);
    Instant time = ClusterServer.NOW.minus(5, DAYS);
    second.record(Click.at(other, time).campaign(new Campaign("", "", campaign)).build());
    second.clicks().share();

    assertThat(reset(other)).isEqualTo(257);
    assertThat(reset(LINK)).isEqualTo(1);

    assertThat(countedDaysAgo(LinkGroup.ofCampaign(campaign), other)).containsExactly(5);
    assertThat(countedDaysAgo(LinkGroup.ofCampaign(campaign), LINK)).isEmpty();
  }

  @Test
  void aCampaignWithoutAnAggregateHasPrivateClicksInItsTotal() throws IOException {
    for (int i = 0; i < 256; i++) {
      campaign = "number " + i;
      click(5, 2 * LINK);
    }
    campaign = "beyond this server's limit";
    server.setPrivate(LINK, true);
    click(5, LINK, LINK, LINK);
    history.add(GroupHistory.PRIVATE, Instant.MIN, Instant.MAX);

    assertThat(reset(LINK)).isEqualTo(3);

    assertThat(countedDaysAgo(LinkGroup.ofCampaign(campaign), LINK)).containsExactly(5);
  }

  @Test
  void aDayStillCountsAfterLaterClicksHaveRewrittenItsAggregate() throws IOException {
    click(5, LINK);
    assertThat(reset(LINK)).isEqualTo(1);

    click(5, 2 * LINK);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(5);
    assertThat(countedDaysAgo(NEWS, 2 * LINK)).isEmpty();
  }

  @Test
  void aClickCountsIfItReachesTheClusterAfterItsReset() throws IOException {
    server.record(Click.withoutDetails(LINK, ClusterServer.NOW.minusSeconds(1)));
    assertThat(reset(LINK)).isZero();

    server.clicks().share();

    assertThat(isCounted(NEWS, LINK, Periods.one(Instant.EPOCH, ClusterServer.NOW))).isTrue();
  }

  @Test
  void theAggregatesKeepNoHoursOfAPermanentlyDeletedLink() throws IOException {
    click(5, LINK);

    assertThat(server.clicks().purge(ClickFilter.of(LinkNumbers.of(LINK)))).isEqualTo(1);

    assertThat(countedDaysAgo(NEWS, LINK)).isEmpty();
  }

  @Test
  void permanentlyDeletingALinkErasesWhatItsResetHasKept() throws IOException {
    click(5, LINK);
    assertThat(reset(LINK)).isEqualTo(1);
    click(5, 2 * LINK);

    assertThat(server.clicks().purge(ClickFilter.of(LinkNumbers.of(LINK)))).isZero();

    assertThat(countedDaysAgo(NEWS, LINK)).isEmpty();
  }

  @Test
  void nothingIsDeletedIfTheLinksHistoryCannotBeRead() throws IOException {
    click(5, LINK);
    var failure = new IllegalStateException("no history");

    assertThatThrownBy(() ->
            server
                .clicks()
                .reset(
                    LinkNumbers.of(LINK),
                    () -> {
                      throw failure;
                    }))
        .isSameAs(failure);

    assertThat(countedDaysAgo(NEWS, LINK)).isEmpty();
    assertThat(reset(LINK)).isEqualTo(1);
  }

  @Test
  void theHistoryIsNotReadIfNoPersonHasClickedTheLink() throws IOException {
    server.record(Click.at(LINK, ClusterServer.NOW.minus(5, HOURS)).isBot(true).build());
    server.clicks().share();

    assertThat(server.clicks().reset(LinkNumbers.of(LINK), () -> fail("the history was read")))
        .isEqualTo(1);
  }

  @Test
  void repeatingAnInterruptedResetGivesTheSameDays() throws IOException {
    click(9, LINK);
    server.setPrivate(LINK, true);
    click(5, LINK);
    blocks.failAfter(0);
    assertThatThrownBy(() -> reset(LINK)).hasMessageContaining("the cluster is away");
    blocks.failAfter(Long.MAX_VALUE);

    assertThat(reset(LINK)).isEqualTo(2);

    assertThat(countedDaysAgo(NEWS, LINK)).containsExactly(9);
  }

  /** Clicks more links of the domain and tag than an aggregate names, and each of them twice. */
  private void clickManyOthers(int daysAgo, long first, boolean arePrivate) throws IOException {
    long[] links = LongStream.range(0, 300).map(i -> first + 6 * i).toArray();
    LongStream.of(links).forEach(link -> server.setPrivate(link, arePrivate));
    click(daysAgo, links);
    click(daysAgo, links);
  }

  private void click(int daysAgo, long... links) throws IOException {
    Instant time = ClusterServer.NOW.minus(daysAgo, DAYS);
    for (long link : links) {
      server.record(Click.at(link, time).campaign(new Campaign("", "", campaign)).build());
    }
    server.clicks().share();
  }

  private long reset(long link) {
    return server.clicks().reset(LinkNumbers.of(link), () -> history);
  }

  private void redirect(Instant time) throws IOException {
    server.redirect(Click.withoutDetails(LINK, time));
    server.clicks().share();
  }

  private static GroupHistory historyWithoutPrivacy() {
    GroupHistory history = new GroupHistory();
    history.add(DOMAIN, Instant.MIN, Instant.MAX);
    history.add(NEWS, Instant.MIN, Instant.MAX);
    return history;
  }

  private static GroupHistory publicHistory(Instant taggedFrom, Instant taggedUntil) {
    GroupHistory history = new GroupHistory();
    history.add(GroupHistory.PUBLIC, Instant.MIN, Instant.MAX);
    history.add(DOMAIN, Instant.MIN, Instant.MAX);
    history.add(NEWS, taggedFrom, taggedUntil);
    return history;
  }

  private List<Integer> countedDaysAgo(LinkGroup group, long link) {
    return IntStream.rangeClosed(0, 50)
        .filter(ago -> isCounted(group, link, day(ago)))
        .boxed()
        .toList();
  }

  private boolean isCounted(LinkGroup group, long link, Periods range) {
    ClickFilter shared = ClickFilter.of(Aggregates.of(group).publicPart());
    if (group.isCampaign()) {
      shared = shared.with(Map.of(Dimension.UTM_CAMPAIGN, Set.of(group.label().split(" ", 2)[1])));
    }
    UnnamedClicks inPublic = unnamed(shared, range);
    UnnamedClicks inPrivate = unnamed(ClickFilter.of(Aggregates.of(group).privatePart()), range);
    return inPublic.resetLinks(range).has(link)
        || server.clicks().showsResetClicks(LinkNumbers.of(link), range, inPublic, inPrivate);
  }

  private UnnamedClicks unnamed(ClickFilter filter, Periods range) {
    UnnamedClicks unnamed = new UnnamedClicks();
    var query = new StatisticsQuery(filter, range.wholeDays(), Set.of(Dimension.LINK), 1);
    var _ = server.clicks().statistics(query, unnamed, QueryBudget.DEFAULT);
    return unnamed;
  }

  private static Periods day(int daysAgo) {
    Instant start = ClusterServer.NOW.truncatedTo(DAYS).minus(daysAgo, DAYS);
    return Periods.one(start, start.plus(1, DAYS));
  }
}
