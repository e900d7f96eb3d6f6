package gotourl.link.ranking;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickStore.Count;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.ranking.LinkRanking.Ranked;
import gotourl.link.ranking.RankCursor.Measure;
import gotourl.link.service.LinkService;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryClicks;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the ranking of a few links by clicks and visits. The test class of each storage engine
 * inherits these tests.
 */
public abstract class RankingContract {

  protected static final TagName TAG = ((TagName.Valid) TagName.parse("shop")).name();
  protected static final LinkContent PLAIN = LinkContent.to("http://a/");
  protected static final LinkContent TAGGED =
      LinkContent.to("http://a/").withMetadata(new LinkMetadata("", "", Tags.of(Set.of(TAG))));

  protected final MemoryClicks clicks = new MemoryClicks();
  protected final LinkStore store;
  protected final LinkService links;
  protected final LinkClicks totals;

  protected RankingContract(LinkStore store) {
    this.store = store;
    this.links =
        new LinkService(
            store, new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of())));
    this.totals = new LinkClicks(links, clicks);
  }

  protected Link add(String code, int people, int bots) {
    return add(code, PLAIN, people, bots);
  }

  protected Link add(String code, LinkContent content, int people, int bots) {
    Link link = ((Saved) store.add(key(code), content).toCompletableFuture().join()).link();
    click(link, people, false);
    click(link, bots, true);
    return link;
  }

  protected void click(Link link, int times, boolean isBot) {
    for (int i = 0; i < times; i++) {
      clicks.add(
          new Click(
              link.number(), Instant.ofEpochSecond(i), 0, isBot, "", "", "", "", "", "", "", 0));
    }
  }

  protected Link move(String from, String to) {
    Link link = store.find(key(from)).toCompletableFuture().join().orElseThrow();
    return ((Saved)
            store
                .move(key(from), link.version(), key(to), link.content(), true)
                .toCompletableFuture()
                .join())
        .link();
  }

  protected static LinkContent imported(LinkContent content, long visits) {
    return content.withMetadata(content.metadata().withImportedVisits(visits));
  }

  protected List<String> codes(LinkFilter filter, int limit) {
    return codes(Measure.CLICKS, filter, limit);
  }

  protected List<String> codes(Measure measure, LinkFilter filter, int limit) {
    List<String> codes = new ArrayList<>();
    Optional<RankCursor> next = Optional.of(RankCursor.start(measure));
    while (next.isPresent()) {
      Ranked page = page(filter, next.get(), limit);
      assertThat(page.links()).hasSizeLessThanOrEqualTo(limit);
      page.links().forEach(link -> codes.add(link.key().code()));
      next = page.next().map(cursor -> RankCursor.parse(measure, cursor.text()).orElseThrow());
    }
    return codes;
  }

  protected abstract Ranked page(LinkFilter filter, RankCursor from, int limit);

  @Test
  void linksAreRankedByHumanClicksThenUnclickedLinksNewestFirst() {
    add("none", 0, 0);
    add("few", 1, 0);
    add("bots", 0, 9);
    add("many", 5, 0);
    add("same", 1, 3);
    for (int limit : new int[] {1, 2, 3, 100}) {
      assertThat(codes(LinkFilter.ALL, limit))
          .containsExactly("many", "same", "few", "bots", "none");
    }
  }

  @Test
  void aFilterAppliesToClickedAndUnclickedLinks() {
    add("a", 3, 0);
    add("b", TAGGED, 2, 0);
    add("c", 0, 0);
    add("d", TAGGED, 0, 0);
    assertThat(codes(LinkFilter.of(new Tagged(Set.of(TAG), true)), 1)).containsExactly("b", "d");
  }

  @Test
  void aConditionThatTheEngineDoesNotKnowAppliesToBothOrders() {
    LinkContent secure = LinkContent.to("https://a/");
    add("a", 9, 0);
    add("b", secure, 2, 0);
    add("c", imported(PLAIN, 9), 0, 0);
    add("d", imported(secure, 5), 0, 0);
    add("e", secure, 0, 0);
    LinkFilter filter = LinkFilter.of(link -> link.target().startsWith("https:"));
    assertThat(codes(Measure.CLICKS, filter, 1)).containsExactly("b", "e", "d");
    assertThat(codes(Measure.VISITS, filter, 1)).containsExactly("d", "b", "e");
  }

  @Test
  void aRemovedLinkIsLeftOut() {
    add("a", 3, 0);
    add("b", 2, 0);
    var _ = store.remove(key("a"), LinkStore.ANY_VERSION);
    assertThat(codes(LinkFilter.ALL, 1)).containsExactly("b");
  }

  @Test
  void aLinkWithPreviousCodesIsListedOnceAtTheRankOfAllItsClicks() {
    add("first", 5, 0);
    add("x", 9, 0);
    click(move("first", "second"), 2, false);
    Link third = move("second", "third");
    click(third, 3, false);
    add("y", 3, 0);
    add("untouched", 0, 0);
    move("untouched", "renamed");
    for (int limit : new int[] {1, 2, 100}) {
      assertThat(codes(LinkFilter.ALL, limit)).containsExactly("third", "x", "y", "renamed");
    }
    assertThat(totals.count(third).total()).isEqualTo(10);
    assertThat(totals.totals(List.of(third)).get(third.number()))
        .isEqualTo(new LinkClicks.Total(new Count(10, 0), Optional.of(Instant.ofEpochSecond(4))));
    assertThat(totals.daily(List.of(third), LocalDate.EPOCH, 2, ZoneOffset.UTC))
        .isDeepEqualTo(new int[][] {{0, 10}});
  }

  @Test
  void theClicksOfADeletedCodeStillCountForTheRank() {
    add("meun", 3, 0);
    add("other", 4, 0);
    click(move("meun", "menu"), 3, false);
    var _ = store.remove(key("meun"), LinkStore.ANY_VERSION).toCompletableFuture().join();
    for (Measure measure : Measure.values()) {
      assertThat(codes(measure, LinkFilter.ALL, 1)).containsExactly("menu", "other");
    }
  }

  @Test
  void theOrderByVisitsAddsImportedVisitsAndAllCodes() {
    add("none", 0, 1);
    add("imported", imported(PLAIN, 7), 0, 0);
    add("clicked", 8, 0);
    add("both", imported(PLAIN, 4), 5, 9);
    add("old", imported(PLAIN, 2), 4, 0);
    click(move("old", "renamed"), 4, false);
    add("huge", imported(PLAIN, Long.MAX_VALUE), 1, 0);
    add("tie", 7, 0);
    for (int limit : new int[] {1, 2, 3, 100}) {
      assertThat(codes(Measure.VISITS, LinkFilter.ALL, limit))
          .containsExactly("huge", "renamed", "both", "clicked", "tie", "imported", "none");
    }
  }
}
