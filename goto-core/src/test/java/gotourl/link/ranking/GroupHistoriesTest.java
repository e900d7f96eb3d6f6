package gotourl.link.ranking;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.GroupHistory;
import gotourl.click.LinkGroup;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkService;
import gotourl.link.LinkSettings;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Keys;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryStore;
import gotourl.support.TagCounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupHistoriesTest {

  private static final LinkGroup NEWS = LinkGroup.ofTag("news");

  private final MemoryClicks clicks = new MemoryClicks(true);
  private final GroupHistories histories =
      new GroupHistories(
          new LinkClicks(
              new LinkService(
                  new MemoryStore(),
                  new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of()))),
              clicks));

  @Test
  void aLinkIsInATagOnlyWhileItHasItAndTheFirstVersionCoversOlderClicks() {
    GroupHistory history =
        histories.of(List.of(version(4, "news"), version(3), version(2), version(1, "news")));

    assertThat(daysIn(history, NEWS)).containsExactly(0, 1, 4);
    assertThat(daysIn(history, LinkGroup.ofDomain(0))).containsExactly(0, 1, 2, 3, 4);
  }

  @Test
  void aTimeMustLieWithinVersionsThatAllHaveTheTag() {
    GroupHistory history =
        histories.of(List.of(version(3), version(2, "news"), version(1, "news")));

    assertThat(history.has(NEWS, saved(1), saved(3).minusMillis(1))).isTrue();
    assertThat(history.has(NEWS, saved(1), saved(3))).isFalse();
  }

  @Test
  void nothingIsKnownBeforeAMissingVersion() {
    GroupHistory history =
        histories.of(List.of(version(4, "news"), version(3, "news"), version(1, "news")));

    assertThat(daysIn(history, NEWS)).containsExactly(3, 4);
    assertThat(daysIn(history, GroupHistory.PUBLIC)).containsExactly(3, 4);
  }

  @Test
  void aPrivateLinksClicksAreInThePublicPartsUntilThoseWereSplit() {
    clicks.keepPrivatePartsSince(saved(2));

    GroupHistory history =
        histories.of(List.of(with(version(1), LinkSettings.NONE.withIsPrivate(true))));

    assertThat(daysIn(history, GroupHistory.PUBLIC)).containsExactly(0, 1);
  }

  @Test
  void aDomainsPrivacyCanHaveChangedAtAnyTimeBeforeItsLinkWasSavedAgain() {
    LinkSettings withheld = LinkSettings.NONE.withWithheldForDomain(true);

    GroupHistory history =
        histories.of(
            List.of(
                version(4), with(version(3), withheld), with(version(2), withheld), version(1)));

    assertThat(daysIn(history, GroupHistory.PUBLIC)).containsExactly(4);
    assertThat(daysIn(history, GroupHistory.PRIVATE)).containsExactly(2);
  }

  /** Version n is saved at the start of day n, and each day has a click at noon. */
  private static List<Integer> daysIn(GroupHistory history, LinkGroup group) {
    return IntStream.rangeClosed(0, 4)
        .filter(day -> {
          Instant noon = saved(day).plus(Duration.ofHours(12));
          return history.has(group, noon, noon);
        })
        .boxed()
        .toList();
  }

  private static Link version(int number, String... tags) {
    LinkContent plain = LinkContent.to("https://example.org/");
    LinkContent tagged = plain.withMetadata(plain.metadata().withTags(TagCounts.tags(tags)));
    return new Link(1, number, Keys.key("docs"), tagged, saved(1), saved(number));
  }

  private static Link with(Link link, LinkSettings settings) {
    return link.withContent(link.content().withSettings(settings));
  }

  private static Instant saved(int version) {
    return Instant.parse("2026-11-01T00:00:00Z").plus(Duration.ofDays(version));
  }
}
