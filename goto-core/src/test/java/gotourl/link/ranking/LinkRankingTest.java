package gotourl.link.ranking;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.LinkNumbers;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.Tags;
import gotourl.link.ranking.LinkRanking.Ranked;
import gotourl.link.ranking.RankCursor.Measure;
import gotourl.support.MemoryStore;
import gotourl.support.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests ranking links by their clicks, including links that have several codes. */
public class LinkRankingTest extends RankingContract {

  protected LinkRankingTest() {
    super(new MemoryStore());
  }

  @Override
  protected Ranked page(LinkFilter filter, RankCursor from, int limit) {
    return (Ranked) new LinkRanking(links, totals).list(filter, from, limit, _ -> {});
  }

  protected LinkRankingTest newTest() {
    return new LinkRankingTest();
  }

  /**
   * Uses so many links that the ranking processes them in several batches and returns several
   * pages.
   */
  @Test
  @Tag("slow")
  void pagesByVisitsMatchSortingAllLinks() {
    Random random = new Random(Seed.next("LinkRankingTest.visits"));
    record Expected(Link link, long visits) {}
    List<Expected> all = new ArrayList<>();
    for (int i = 0; i < 900; i++) {
      int visits = random.nextBoolean() ? 0 : random.nextInt(6);
      int people = random.nextInt(4);
      LinkContent content = imported(random.nextInt(8) == 0 ? TAGGED : PLAIN, visits);
      Link link = add("c" + i, content, people, random.nextInt(2));
      if (random.nextInt(10) == 0) {
        link = move("c" + i, "m" + i);
        int more = random.nextInt(3);
        click(link, more, false);
        people += more;
      }
      all.add(new Expected(link, visits + people));
    }
    all.sort(
        Comparator.comparingLong(Expected::visits)
            .thenComparingLong(each -> each.link.number())
            .reversed());
    LinkFilter tagged = LinkFilter.of(new Tagged(Set.of(TAG), true));
    for (LinkFilter filter : List.of(LinkFilter.ALL, tagged)) {
      List<String> expected =
          all.stream()
              .map(Expected::link)
              .filter(filter::passes)
              .map(link -> link.key().code())
              .toList();
      for (int limit : new int[] {100, 1_000}) {
        assertThat(codes(Measure.VISITS, filter, limit)).isEqualTo(expected);
      }
    }
  }

  @Test
  void aPreviousCodeQueriedDirectlyHasItsOwnClicks() {
    Link first = add("first", 5, 0);
    Link second = move("first", "second");
    click(second, 2, false);
    Link former = store.find(key("first")).toCompletableFuture().join().orElseThrow();
    assertThat(totals.count(former).total()).isEqualTo(5);
    assertThat(totals.numbers(second)).isEqualTo(LinkNumbers.of(first.number(), second.number()));
  }

  @Test
  void allLinksOfATagAreFoundWithTheirPreviousCodes() {
    Link old = add("old", TAGGED, 0, 0);
    Link moved = move("old", "new");
    Link plain = add("plain", 0, 0);
    Link lost = add("lost", TAGGED, 0, 0);
    Link untagged = move("lost", "untagged");
    var _ =
        store.replace(
            untagged.key(),
            untagged.version(),
            untagged.content().withMetadata(untagged.metadata().withTags(Tags.NONE)));
    LinkFilter tagged = LinkFilter.of(new Tagged(Set.of(TAG), true));
    assertThat(new LinkSelection(links, totals, _ -> {}, _ -> true).all(tagged))
        .isEqualTo(new LinkSelection.Selected(LinkNumbers.of(old.number(), moved.number())));
    assertThat(new LinkSelection(links, totals, _ -> {}, _ -> false).all(LinkFilter.ALL))
        .isEqualTo(new LinkSelection.NoMemory());
    assertThat(new LinkSelection(links, totals, _ -> {}, _ -> true).all(LinkFilter.ALL))
        .isInstanceOfSatisfying(
            LinkSelection.Selected.class,
            all -> {
              assertThat(all.numbers().has(plain.number())).isTrue();
              assertThat(all.numbers().has(lost.number())).isTrue();
            });
  }

  @Test
  void concurrentClicksNeverCauseALinkToBeListedTwice() {
    Random random = new Random(Seed.next("LinkRankingTest.meanwhile"));
    for (int round = 0; round < 50; round++) {
      for (Measure measure : Measure.values()) {
        assertThat(newTest().seenWhileClicked(measure, random)).doesNotHaveDuplicates();
      }
    }
  }

  private List<String> seenWhileClicked(Measure measure, Random random) {
    List<Link> all = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      all.add(add("c" + i, imported(PLAIN, random.nextInt(2)), random.nextInt(4), 0));
      if (random.nextInt(3) == 0) {
        all.add(move("c" + i, "m" + i));
        click(all.getLast(), random.nextInt(4), false);
      }
    }
    List<String> seen = new ArrayList<>();
    Optional<RankCursor> next = Optional.of(RankCursor.start(measure));
    while (next.isPresent()) {
      Ranked page = page(LinkFilter.ALL, next.get(), 1 + random.nextInt(4));
      page.links().forEach(link -> seen.add(link.key().code()));
      next = page.next();
      click(all.get(random.nextInt(all.size())), random.nextInt(3), false);
    }
    return seen;
  }

  @Test
  void invalidCursorsAreRefused() {
    RankCursor start = RankCursor.start(Measure.CLICKS);
    String text = start.text();
    assertThat(RankCursor.parse(Measure.CLICKS, text)).contains(start);
    assertThat(RankCursor.parse(Measure.VISITS, text)).isEmpty();
    for (String bad : new String[] {"", "x", text + "A", text.replace('A', 'B'), "=".repeat(28)}) {
      assertThat(RankCursor.parse(Measure.CLICKS, bad)).as(bad).isEmpty();
    }
  }
}
