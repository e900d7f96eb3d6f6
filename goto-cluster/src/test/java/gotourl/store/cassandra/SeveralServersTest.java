package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.Cursor;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.VisitCounted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.TagStore;
import gotourl.link.domain.Fallbacks;
import gotourl.store.cassandra.list.LinkDirectory;
import gotourl.store.cassandra.list.LinkHints;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Eventually;
import gotourl.support.Listings;
import gotourl.support.Seed;
import gotourl.support.TagCounts;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how two servers of one cluster see each other's changes. */
@Tag("cluster")
@Tag("long")
class SeveralServersTest {

  @SuppressWarnings("NullAway.Init") // Set by open().
  private ClusterAddress address;

  @SuppressWarnings("NullAway.Init")
  private CassandraStore here;

  @SuppressWarnings("NullAway.Init")
  private CassandraStore there;

  @BeforeEach
  void open() throws Exception {
    address = CassandraKeyspaces.empty(false);
    here = TestStores.open(address);
    // The second server has its own driver instance, and therefore generates its own write
    // timestamps.
    there = open(address, 1);
  }

  @AfterEach
  void close() {
    here.close();
    there.close();
    CassandraKeyspaces.release();
  }

  private static CassandraStore open(ClusterAddress address, int visitLease)
      throws ClusterException {
    return CassandraStore.open(TestStores.options(address, visitLease));
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static Link added(CompletionStage<Added> stage) {
    return ((Saved) join(stage)).link();
  }

  @Test
  @Tag("three-nodes")
  void aNewLinkIsVisibleImmediately() {
    Link link = added(here.add(key("a"), "http://a/"));
    assertThat(join(there.lookUp(key("a")))).contains(link);
    assertThat(Listings.newest(there)).containsExactly(link);
  }

  @Test
  void aChangedLinkIsVisibleOnceItsCacheEntryExpires() throws Exception {
    added(here.add(key("a"), "http://a/"));
    assertThat(join(there.lookUp(key("a")))).isPresent();
    Link changed = ((Saved) join(here.replace(key("a"), 1, "http://b/"))).link();
    Eventually.until(
        "the edit is visible", () -> join(there.lookUp(key("a"))).equals(Optional.of(changed)));
  }

  @Test
  @Tag("three-nodes")
  void onlyOneOfTwoEditsOfTheSameVersionWins() {
    added(here.add(key("a"), "http://a/"));
    assertThat(join(there.lookUp(key("a")))).isPresent();
    Link first = ((Saved) join(here.replace(key("a"), 1, "http://b/"))).link();
    assertThat(join(there.replace(key("a"), 1, "http://c/"))).isEqualTo(new Stale(first));
    assertThat(((Saved) join(there.replace(key("a"), LinkStore.ANY_VERSION, "http://c/"))).link())
        .extracting(Link::version)
        .isEqualTo(3);
  }

  @Test
  @Tag("three-nodes")
  void onlyOneOfManyConcurrentAddsOfACodeSucceeds() {
    for (int round = 0; round < Seed.rounds(4, 10); round++) {
      List<CompletionStage<Added>> claims = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        claims.add((i % 2 == 0 ? here : there).add(key("k" + round), "http://" + i + "/"));
      }
      assertThat(claims.stream().map(SeveralServersTest::join))
          .filteredOn(Saved.class::isInstance)
          .hasSize(1);
    }
  }

  @Test
  @Tag("three-nodes")
  void aRepeatedRequestGetsItsLinkAtAnotherServer() {
    IdempotencyKey retry = new IdempotencyKey(1, 2, 3);
    AddOptions under = new AddOptions(Optional.of(retry), false);
    Link link = added(here.add(key("a"), LinkContent.to("http://a/"), under));
    assertThat(join(there.recall(retry))).isEqualTo(new Recalled.Created(link));
    assertThat(join(there.add(key("b"), LinkContent.to("http://a/"), under)))
        .isEqualTo(new Existing(link));
  }

  @Test
  @Tag("three-nodes")
  void anEditKeepsATagThatAnotherServerHasJustCreated() {
    for (int i = 0; i < 5; i++) {
      Link link = added(here.add(key("k" + i), TagCounts.tagged("http://a/", "new" + i)));

      Link found = join(there.find(link.key())).orElseThrow();
      Link edited = ((Saved) join(there.replace(link.key(), 1, found.content()))).link();

      assertThat(edited.metadata().tags().names()).containsExactly(TagCounts.name("new" + i));
    }
  }

  @Test
  void tagsDomainsAndCountsAreTheSameEverywhere() throws Exception {
    join(here.domains().create("d.example", false, Fallbacks.NONE));
    added(here.add(key("a"), TagCounts.tagged("http://a/", "x")));
    added(there.add(key("b"), TagCounts.tagged("http://b/", "x", "y")));
    Eventually.until("both servers count both links", () -> here.size() == 2 && there.size() == 2);
    Eventually.until(
        "both servers have the same tags", () -> here.tags().all().equals(there.tags().all()));
    assertThat(here.tags().all()).extracting(TagStore.Tag::links).containsExactly(2L, 1L);
    Eventually.until(
        "the domain is visible", () -> there.domains().current().named("d.example").isPresent());
  }

  @Test
  void aServersCountsSurviveItsShutdown() throws Exception {
    added(here.add(key("a"), TagCounts.tagged("http://a/", "x")));
    added(here.add(key("b"), TagCounts.tagged("http://b/", "x")));
    here.close();
    Eventually.until("both links are counted", () -> there.size() == 2);
    join(there.remove(key("a"), LinkStore.ANY_VERSION));
    Eventually.until("the deletion is counted", () -> there.size() == 1);
    assertThat(there.tags().all().getFirst().links()).isEqualTo(1);
  }

  @Test
  void visitsLeasedByServersAreNeitherExceededNorLost() throws Exception {
    int most = 100;
    LinkContent limited =
        LinkContent.to("http://a/").withSettings(LinkSettings.NONE.withMaxVisits(most));
    Link link = added(here.add(key("a"), limited));
    int counted = 0;
    try (CassandraStore one = open(address, 20);
        CassandraStore other = open(address, 20)) {
      for (; counted < most * 3 / 4; counted++) {
        CassandraStore server = counted % 3 == 0 ? one : other;
        assertThat(join(server.countVisit(link.key(), link.number())))
            .isInstanceOf(VisitCounted.class);
      }
    }
    for (; join(here.countVisit(link.key(), link.number())) instanceof VisitCounted; counted++) {
      assertThat(counted).isLessThan(most);
    }
    assertThat(counted).isEqualTo(most);
  }

  @Test
  void listsAreOrderedByTimeToWithinASecond() throws Exception {
    added(here.add(key("a"), "http://a/"));
    added(there.add(key("b"), "http://b/"));
    Thread.sleep(2_000);
    added(here.add(key("c"), "http://c/"));
    assertThat(Listings.newest(there).getFirst().key()).isEqualTo(key("c"));
  }

  /**
   * An edit that races with a deletion can leave a stale row without a short code in the index of
   * link numbers ({@code LinkDirectory}). Listings must skip that row and continue.
   */
  @Test
  void aListIsCompleteDespiteStaleEntriesOfDeletedLinks() throws Exception {
    Link wanted = added(here.add(key("first"), "http://a/"));
    Instant now = wanted.created();
    Thread.sleep(5);
    for (int i = 0; i < 100; i++) {
      added(here.add(key("k" + i), "http://a/"));
    }
    Link removed = added(here.add(key("gone"), "http://a/"));
    join(here.remove(key("gone"), LinkStore.ANY_VERSION));
    try (CassandraSession session = CassandraSession.open(address)) {
      Link tagged =
          new Link(
              removed.number(),
              3,
              removed.key(),
              removed.content().withSettings(LinkSettings.NONE.withTrashed(true)),
              now,
              now);
      new LinkDirectory(
              session,
              new CassandraSequences(session),
              new LinkHints(session, InstantSource.system()))
          .prepare(removed, tagged);
    }
    LinkFilter before =
        LinkFilter.of(new LinkFilter.CreatedBetween(Instant.EPOCH, now.plusMillis(1)));
    assertThat(all(ListRequest.first(Order.NEWEST, 1).withFilter(before))).containsExactly(wanted);
  }

  private List<Link> all(ListRequest request) {
    List<Link> found = new ArrayList<>();
    for (Optional<Cursor> from = Optional.of(request.from()); from.isPresent(); ) {
      Page page = (Page) there.list(request.from(from.get())).join();
      found.addAll(page.links());
      from = page.next();
    }
    return found;
  }

  /**
   * The tag has 1,050 links. {@code EntryScan} sorts at most 1,000 matches in memory, so this list
   * has to be read one range of link numbers at a time.
   */
  @Test
  void manyLinksWithOneTagAreListedInBothOrders() throws Exception {
    List<Long> numbers = new ArrayList<>();
    for (int chunk = 0; chunk < 21; chunk++) {
      List<CompletionStage<Added>> tagged = new ArrayList<>();
      List<CompletionStage<Added>> others = new ArrayList<>();
      for (int i = 0; i < 50; i++) {
        String code = chunk + "-" + i;
        tagged.add(here.add(key("a" + code), TagCounts.tagged("http://a/", "x")));
        if (i % 10 == 0) {
          others.add(here.add(key("b" + code), "http://b/"));
        }
      }
      tagged.forEach(stage -> numbers.add(added(stage).number()));
      others.forEach(SeveralServersTest::added);
    }
    numbers.sort(Comparator.naturalOrder());
    Eventually.until("the tag is visible", () -> !there.tags().all().isEmpty());
    LinkFilter tagged = LinkFilter.of(new LinkFilter.Tagged(Set.of(TagCounts.name("x")), false));
    assertThat(all(ListRequest.first(Order.OLDEST, 100).withFilter(tagged)))
        .extracting(Link::number)
        .isEqualTo(numbers);
    assertThat(all(ListRequest.first(Order.NEWEST, 500).withFilter(tagged)))
        .extracting(Link::number)
        .isEqualTo(numbers.reversed());
  }

  @Test
  void anUnknownCodeIsLookedUpAgainAfterASecond() throws Exception {
    assertThat(join(there.lookUp(key("a")))).isEmpty();
    assertThat(there.peek(key("a"))).isEqualTo(Peek.Absent.ABSENT);
    Link link = added(here.add(key("a"), "http://a/"));
    Eventually.until(
        "the link is found", () -> join(there.lookUp(key("a"))).equals(Optional.of(link)));
  }
}
