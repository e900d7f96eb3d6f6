package gotourl.store.clicks;

import static gotourl.support.Keys.key;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics.Value;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Saved;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.TagClicks;
import gotourl.link.service.LinkService;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.IndexedStore;
import gotourl.support.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the breakdown of clicks by tag on the embedded stores. */
@Tag("slow")
class EmbeddedTagClicksTest {

  private static final Instant FIRST = Instant.parse("2026-10-29T00:00:00Z");
  private static final Duration SPAN = Duration.ofDays(6);

  /** Enough links that the clicked ones fill more than one batch. */
  private static final int LINKS = 20_000;

  private static final List<TagName> TAGS =
      Stream.of("deleted", "news", "shop", "food").map(TagName::ofStored).toList();

  private final long seed = Seed.next("EmbeddedTagClicksTest");
  private final Random random = new Random(seed);
  private final EmbeddedClicks clicks = new ClickOracle(seed).open(new SimClickDisks(0).disks());
  private final EmbeddedStore store;
  private final LinkService service;
  private final List<Link> links = new ArrayList<>();
  private final Map<Long, Long> counts = new HashMap<>();

  EmbeddedTagClicksTest(@TempDir Path directory) throws Exception {
    store = IndexedStore.open(directory);
    service =
        new LinkService(
            store, new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("go.test"), Set.of())));
  }

  @AfterEach
  void close() {
    clicks.close();
    store.close();
  }

  @Test
  void theRowsAreExactForAnySelectionCallerAndBudget() throws IOException {
    while (links.size() < LINKS) {
      addLinks(1_000);
    }
    addClicks(2 * LINKS);
    clicks.merge();
    addClicks(LINKS / 10);
    var _ = store.tags().delete(TAGS.getFirst()).toCompletableFuture().join();

    LinkNumbers sparse = LinkNumbers.of(LongStream.range(0, 100).map(n -> 199 * n).toArray());
    LinkFilter shop = LinkFilter.of(new LinkFilter.Tagged(Set.of(TAGS.get(2)), true));
    for (long bytes : new long[] {50_000, 1 << 20}) {
      assertExact(Links.All.ALL, service, bytes);
      assertExact(sparse, service, bytes);
    }
    assertExact(Links.All.ALL, service.restrictedTo(shop), 50_000);
  }

  private void addLinks(int count) {
    List<CompletionStage<Added>> saves =
        IntStream.range(links.size(), links.size() + count)
            .mapToObj(i -> store.add(key("c" + i), randomContent()))
            .toList();
    saves.forEach(save -> links.add(((Saved) save.toCompletableFuture().join()).link()));
  }

  private LinkContent randomContent() {
    Tags tags = Tags.of(TAGS.stream().filter(_ -> random.nextBoolean()).toList());
    return LinkContent.to("http://a/").withMetadata(new LinkMetadata("", "", tags));
  }

  private void addClicks(int count) throws IOException {
    List<Click> more = Stream.generate(this::randomClick).limit(count).toList();
    more.forEach(click -> counts.merge(click.link(), 1L, Long::sum));
    assertThat(clicks.intake().addAll(more)).isTrue();
  }

  private Click randomClick() {
    return Click.withoutDetails(
        links.get(random.nextInt(LINKS)).number(),
        FIRST.plusSeconds(random.nextLong(SPAN.toSeconds())));
  }

  private void assertExact(Links selected, LinkService caller, long bytes) {
    Map<String, Long> expected = new HashMap<>();
    for (Link link : links) {
      long count = counts.getOrDefault(link.number(), 0L);
      if (count > 0 && selected.has(link.number())) {
        rows(link, caller).forEach(row -> expected.merge(row, count, Long::sum));
      }
    }
    List<Value> rows =
        new TagClicks(new LinkClicks(service, clicks), caller)
            .breakdown(
                ClickFilter.of(selected),
                Periods.one(FIRST, FIRST.plus(SPAN)),
                TAGS.size(),
                new QueryBudget(bytes, () -> false))
            .values();
    assertThat(rows.stream().collect(toMap(Value::value, Value::clicks))).isEqualTo(expected);
  }

  /** Returns the rows that a link counts for. A hidden link counts as untagged. */
  private static List<String> rows(Link link, LinkService caller) {
    List<String> tags =
        link.metadata().tags().names().stream()
            .filter(tag -> !tag.equals(TAGS.getFirst()))
            .map(TagName::text)
            .toList();
    return tags.isEmpty() || !caller.canAccess(link) ? List.of("") : tags;
  }
}
