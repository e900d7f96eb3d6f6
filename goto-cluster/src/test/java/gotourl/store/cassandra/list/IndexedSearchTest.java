package gotourl.store.cassandra.list;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Total;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.ShortUrls;
import gotourl.link.TargetHostFilter;
import gotourl.link.TextFilter;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.TargetHost;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.TestStores;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Listings;
import gotourl.support.TagCounts;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests searches that need the word index. A search reads only the newest {@code WINDOW} links in
 * full, and finds older links through the index.
 */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IndexedSearchTest {

  private static final int WINDOW = 3;

  private final ClusterAddress address = CassandraKeyspaces.empty(false);
  private final CassandraStore store = TestStores.open(address, WINDOW);

  IndexedSearchTest() throws ClusterException {
    add("7", "https://a.test/", "");
    add("Summer", "https://www.example.com/sale", "");
    add("big-summer", "https://docs.example.com/", "Q3 Überblick");
    add("tokyo", "https://xn--bcher-kva.test/", "東京の天気", "travel");
    add("path", "https://a.test/midsummer", "", "travel");
    Link edited = add("edited", "https://a.test/", "Winter");
    join(store.replace(edited.key(), 1, content("https://a.test/", "Summertime sale")));
    Link renamed = add("before", "https://a.test/", "");
    join(store.move(renamed.key(), 1, key("after"), renamed.content(), true));
    add("new1", "https://a.test/", "Midsummer & more");
    add("new2", "https://notexample.org/", "");
    add("new3", "https://a.test/", "");
  }

  @AfterAll
  void close() {
    store.close();
    CassandraKeyspaces.release();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static LinkContent content(String target, String title, String... tags) {
    return LinkContent.to(target).withMetadata(new LinkMetadata(title, "", TagCounts.tags(tags)));
  }

  private Link add(String code, String target, String title, String... tags) {
    return ((Saved) join(store.add(key(code), content(target, title, tags)))).link();
  }

  private TextFilter text(String text) {
    ShortUrls urls = new ShortUrls(BaseUrl.parse("https://go.test"), store.domains());
    return ((TextFilter.Valid) TextFilter.parse(text)).text().withShortUrls(urls);
  }

  /**
   * Returns the codes of the matching links, oldest first. Also checks that the other sort orders
   * return the same links.
   */
  private static String codes(CassandraStore store, Condition... conditions) {
    LinkFilter filter = LinkFilter.of(conditions);
    List<Link> oldest = Listings.all(store, Order.OLDEST, filter, 1);
    assertThat(Listings.all(store, Order.NEWEST, filter, 2)).isEqualTo(oldest.reversed());
    assertThat(Listings.all(store, Order.CREATED, filter, 3))
        .isEqualTo(oldest.stream().sorted(Listings.BY_CREATION).toList());
    return String.join(" ", oldest.stream().map(link -> link.key().code()).toList());
  }

  private Page first(Order order, Condition... conditions) {
    return Listings.page(store, ListRequest.first(order, 1).withFilter(LinkFilter.of(conditions)));
  }

  private Total total(Condition... conditions) {
    return Listings.page(store, ListRequest.count(LinkFilter.of(conditions))).total().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sum                          | Summer big-summer edited new1
          SUMMER                       | Summer big-summer edited new1
          summert                      | edited
          summer big s                 | big-summer
          midsum                       | path new1
          winter                       | ''
          q3                           | big-summer
          u\u0308berb                  | big-summer
          uberb                        | big-summer
          sûmmert                      | edited
          天気                          | tokyo
          rave                         | tokyo path
          exam                         | Summer big-summer new2
          docs.example.com             | big-summer
          https://www.example.com/sale | Summer
          bücher.test                  | tokyo
          7                            | 7
          https://go.test/summer       | Summer
          go.test/before+              | before
          &                            | new1
          """)
  void findsOlderLinksByTheirWordsAndTheNewestByAnyText(String search, String codes) {
    assertThat(codes(store, text(search))).isEqualTo(codes);
  }

  @Test
  void findsAnOlderLinkByItsOtherCodes() {
    assertThat(grouped("befo")).isEqualTo("after");
    assertThat(grouped("before")).isEqualTo("after");
    assertThat(grouped("go.test/before")).isEqualTo("after");
  }

  private String grouped(String search) {
    return codes(store, text(search).withOtherCodes(LinkFilter.ALL), new LinkFilter.PrimaryCode());
  }

  @Test
  void saysThatMatchesMayBeMissing() {
    assertThat(total(text("summer"))).isEqualTo(new Total(4, false));
    for (Order order : Order.values()) {
      assertThat(first(order, text("summer")).isSearchExact()).isFalse();
    }
  }

  @Test
  void isExactIfAnotherConditionSelectsFewLinks() {
    Condition travel = new LinkFilter.Tagged(Set.of(TagCounts.name("travel")), false);
    assertThat(codes(store, text("summer"), travel)).isEqualTo("path");
    assertThat(total(text("summer"), travel)).isEqualTo(new Total(1, true));
    assertThat(first(Order.NEWEST, text("summer"), travel).isSearchExact()).isTrue();
  }

  @Test
  void combinesWordsWithAConditionThatSelectsManyLinks() {
    Condition host = new TargetHostFilter(new TargetHost("a.test"));
    assertThat(codes(store, text("summer"), host)).isEqualTo("edited new1");
  }

  @Test
  void findsAllLinksToAHost() {
    Condition host = new TargetHostFilter(new TargetHost("example.com"));
    assertThat(codes(store, host)).isEqualTo("Summer big-summer");
    assertThat(total(host)).isEqualTo(new Total(2, true));
    assertThat(codes(store, new TargetHostFilter(new TargetHost("org")))).isEqualTo("new2");
  }

  @Test
  void findsPrivateLinksByTheirLabels() throws ClusterException {
    ClusterAddress other = CassandraKeyspaces.empty(false);
    try (CassandraStore opened = TestStores.open(other, 1)) {
      LinkContent open = content("https://a.test/", "", "sale");
      LinkContent hidden = open.withSettings(open.settings().withIsPrivate(true));
      join(opened.add(key("open"), open));
      join(opened.add(key("edited"), open));
      join(opened.replace(key("edited"), 1, hidden));
      Link old = ((Saved) join(opened.add(key("old"), hidden))).link();
      String earlier =
          String.join(
              "','", Labels.of(old.withContent(old.content().withSettings(open.settings()))));
      CassandraKeyspaces.run(
          other,
          "UPDATE numbers SET labels = {'%s'} WHERE bucket = %d AND number = %d"
              .formatted(earlier, Buckets.SHARDED.of(old.number()), old.number()));

      assertPrivateLinks(opened, "edited");
    }
  }

  private static void assertPrivateLinks(CassandraStore store, String codes) {
    for (Condition selection :
        List.of(
            new LinkFilter.NotInTrash(),
            new LinkFilter.OfDomain(store.domain().number()),
            new LinkFilter.Tagged(Set.of(TagCounts.name("sale")), false))) {
      assertThat(codes(store, selection, new LinkFilter.MarkedPrivate())).isEqualTo(codes);
      assertThat(codes(store, selection, new LinkFilter.Shareable())).isEqualTo("open");
    }
  }
}
