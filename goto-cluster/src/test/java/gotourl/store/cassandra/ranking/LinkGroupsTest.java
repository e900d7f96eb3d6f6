package gotourl.store.cassandra.ranking;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore.Saved;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.support.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which aggregates a link's clicks are added to. */
class LinkGroupsTest {

  private static final LinkGroup DOMAIN = LinkGroup.ofDomain(0);
  private static final LinkGroup SHOP = LinkGroup.ofTag("shop");

  private final MemoryStore store = new MemoryStore();
  private long revision;
  private long nanos;
  private final LinkGroups groups =
      new LinkGroups(store, LinkGroupsTest::groupsOf, () -> revision, () -> nanos);

  private static List<LinkGroup> groupsOf(Link link) {
    Stream<String> tags = link.metadata().tags().names().stream().map(TagName::folded);
    return Stream.concat(Stream.of(DOMAIN), tags.map(LinkGroup::ofTag)).toList();
  }

  private static LinkContent tagged(String... tags) {
    return LinkContent.to("http://a/")
        .withMetadata(
            new LinkMetadata("", "", Tags.of(Stream.of(tags).map(TagName::ofStored).toList())));
  }

  private Link add(String code, LinkContent content) {
    return ((Saved) store.add(key(code), content).toCompletableFuture().join()).link();
  }

  private Map<Long, List<LinkGroup>> of(Link... links) {
    return groups.of(LinkNumbers.of(Stream.of(links).mapToLong(Link::number).toArray()));
  }

  @Test
  void eachLinkGetsItsOwnGroups() {
    Link plain = add("a", tagged());
    Link tagged = add("b", tagged("Shop", "news"));
    assertThat(of(plain, tagged))
        .containsOnlyKeys(plain.number(), tagged.number())
        .containsEntry(plain.number(), List.of(DOMAIN))
        .hasEntrySatisfying(
            tagged.number(),
            own ->
                assertThat(own).containsExactlyInAnyOrder(DOMAIN, SHOP, LinkGroup.ofTag("news")));
    assertThat(groups.of(LinkNumbers.of(1_000))).as("no link").containsEntry(1_000L, List.of());
  }

  @Test
  void aPreviousCodeHasTheTagsOfItsLink() {
    Link former = add("old", tagged());
    var _ =
        store
            .move(key("old"), former.version(), key("new"), tagged("shop"), true)
            .toCompletableFuture()
            .join();
    assertThat(of(former)).containsEntry(former.number(), List.of(DOMAIN, SHOP));
  }

  @Test
  void anEditThroughThisProcessCountsAtOnce() {
    Link link = add("a", tagged("shop"));
    assertThat(of(link)).containsEntry(link.number(), List.of(DOMAIN, SHOP));
    var _ = store.replace(key("a"), link.version(), tagged()).toCompletableFuture().join();
    revision++;
    assertThat(of(link)).containsEntry(link.number(), List.of(DOMAIN));
  }

  @Test
  void resultsAreCachedForAMinute() {
    Link link = add("a", tagged("shop"));
    assertThat(of(link)).containsEntry(link.number(), List.of(DOMAIN, SHOP));
    var _ = store.replace(key("a"), link.version(), tagged()).toCompletableFuture().join();
    assertThat(of(link)).containsEntry(link.number(), List.of(DOMAIN, SHOP));
    nanos += Duration.ofMinutes(1).toNanos() + 1;
    assertThat(of(link)).containsEntry(link.number(), List.of(DOMAIN));
  }
}
