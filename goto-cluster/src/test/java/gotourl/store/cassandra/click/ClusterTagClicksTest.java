package gotourl.store.cassandra.click;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Aggregates;
import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics.Value;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.TagClicks;
import gotourl.link.service.LinkService;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryStore;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the breakdown of clicks by tag in a cluster. Every third link has the tag "news". */
class ClusterTagClicksTest {

  private static final Instant TIME = ClusterServer.NOW.minusSeconds(3_600);
  private static final InstantSource CLOCK = InstantSource.fixed(ClusterServer.NOW);

  private final MemoryBlocks blocks = new MemoryBlocks(ClusterServer.FULL_DAYS, CLOCK);
  private final ClusterServer cluster = new ClusterServer(0, blocks, blocks.sums(), CLOCK);
  private final MemoryStore store = new MemoryStore();
  private final LinkService links =
      new LinkService(
          store, new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of())));

  @BeforeEach
  void fill() throws IOException {
    Tags news = Tags.of(List.of(TagName.ofStored("News")));
    for (int i = 0; i < 7; i++) {
      long number = store.nextNumber();
      LinkMetadata metadata = new LinkMetadata("", "", number % 3 == 0 ? news : Tags.NONE);
      var _ = store.add(key("c" + i), LinkContent.to("http://a/").withMetadata(metadata));
    }
    for (long link : new long[] {3, 3, 4, 6}) {
      cluster.record(Click.withoutDetails(link, TIME));
    }
    cluster.clicks().share();
  }

  private List<Value> rows(Links selected) {
    return new TagClicks(new LinkClicks(links, cluster.clicks()), links)
        .breakdown(
            ClickFilter.of(selected), Periods.one(TIME, ClusterServer.NOW), 10, QueryBudget.DEFAULT)
        .values();
  }

  @Test
  void manyLinksAreCountedFromTheAggregatesOfTheirTags() {
    assertThat(rows(Links.All.ALL)).containsExactly(new Value("News", 3));
    assertThat(rows(Aggregates.of(LinkGroup.ofTag("news")))).containsExactly(new Value("News", 3));
  }

  @Test
  void selectingOneTagRevealsNoOther() {
    assertThat(rows(Aggregates.of(LinkGroup.ofTag("shop")))).isEmpty();
  }

  @Test
  void oneLinkIsCountedForItsOwnTags() {
    assertThat(rows(LinkNumbers.of(3))).containsExactly(new Value("News", 2));
    assertThat(rows(LinkNumbers.of(4))).containsExactly(new Value("", 1));
  }

  @Test
  void severalLinksAreCountedForTheirOwnTags() throws IOException {
    for (int i = 0; i < 3; i++) {
      cluster.record(Click.withoutDetails(6, TIME));
    }
    cluster.clicks().share();
    assertThat(rows(LinkNumbers.of(3, 4, 5, 6)))
        .containsExactly(new Value("News", 6), new Value("", 1));
  }

  @Test
  void moreThan500TagsNeedTheLinksOwnClicks() {
    for (int i = 0; i < 500; i++) {
      var _ = store.tags().create(TagName.ofStored("t" + i));
    }
    TagClicks tags = new TagClicks(new LinkClicks(links, cluster.clicks()), links);
    assertThat(tags.canUseAggregates(ClickFilter.ALL)).isFalse();
    assertThat(rows(Aggregates.of(LinkGroup.ofTag("news")))).hasSize(1);
  }
}
