package gotourl.support;

import static gotourl.support.Keys.key;
import static gotourl.support.SampleDomains.changeFallbacks;
import static gotourl.support.TagCounts.name;
import static gotourl.support.TagCounts.tagged;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.ApplyBase;
import gotourl.link.DeletedRow;
import gotourl.link.DeletedRowStore;
import gotourl.link.DocumentStore;
import gotourl.link.Domains;
import gotourl.link.IdempotencyKey;
import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.CreatedBetween;
import gotourl.link.LinkFilter.InState;
import gotourl.link.LinkFilter.NotInTrash;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkFilter.Overdue;
import gotourl.link.LinkFilter.SavedBy;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.LinkFilter.WithPrefix;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.AlreadyInUse;
import gotourl.link.LinkStore.Charged;
import gotourl.link.LinkStore.Claimed;
import gotourl.link.LinkStore.Continued;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Range;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.LinkStore.Removed;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.UsedUp;
import gotourl.link.LinkStore.VisitCounted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.TagStore.Tag;
import gotourl.link.Tags;
import gotourl.link.TargetHostFilter;
import gotourl.link.code.CodeBatch;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.rule.Condition;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rules;
import gotourl.link.service.SeparatorRules;
import gotourl.link.url.TargetHost;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tests that every implementation of {@link LinkStore} must pass. */
public abstract class LinkStoreContract {

  static final int ANY = LinkStore.ANY_VERSION;
  private static final int RACING_THREADS = 8;
  private static final int RACING_VISITORS = 64;

  private static final LinkFilter LEADING_TO_T =
      LinkFilter.of(new TargetHostFilter(new TargetHost("t")));

  /** The store under test. */
  LinkStore store;

  /** Returns a new, empty store. Its codes are case-insensitive if {@code foldsCase} is set. */
  protected abstract LinkStore create(boolean foldsCase) throws Exception;

  @BeforeEach
  void open() throws Exception {
    store = create(false);
  }

  @AfterEach
  protected void close() {
    store.close();
  }

  /** Looks up a key, and falls back to an asynchronous lookup if it is not cached. */
  final Peek look(LinkKey key) {
    Peek peeked = store.peek(key);
    return peeked == Peek.Elsewhere.ELSEWHERE
        ? join(store.find(key)).<Peek>map(Peek.Found::new).orElse(Peek.Absent.ABSENT)
        : peeked;
  }

  private Optional<Link> similar(LinkKey key) {
    return join(store.findSimilar(key));
  }

  /**
   * Returns the number of rounds for a test. The tests of an engine that uses the network override
   * this method to run fewer rounds.
   */
  protected int rounds(int usual) {
    return usual;
  }

  /**
   * Returns the latest state of a key. The tests of an engine that has a cache override this method
   * to bypass the cache.
   */
  protected Peek newest(LinkStore store, LinkKey key) {
    return look(key);
  }

  @Test
  void anAddedLinkIsFound() {
    Link link = added(store.add(key("a"), "http://a/"));
    assertThat(link.version()).isEqualTo(1);
    assertThat(link.target()).isEqualTo("http://a/");
    assertThat(link.changed()).isEqualTo(link.created());
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(link));
    assertThat(join(store.find(key("a")))).isEqualTo(Optional.of(link));
    assertThat(store.size()).isEqualTo(1);
  }

  @Test
  void aLinkRemembersThatAnUndoTrashedItUntilItIsRestored() {
    Link undone = added(store.add(key("a"), LinkContent.to("http://a/").undone(1)));
    LinkSettings stored = join(store.findLatest(key("a"))).orElseThrow().settings();
    assertThat(stored.isUndone()).isTrue();

    LinkSettings trashedAgain = stored.withTrashed(false).withTrashed(true);
    join(store.replace(key("a"), 1, undone.content().withSettings(trashedAgain)));

    assertThat(join(store.findLatest(key("a"))).orElseThrow().settings().isUndone()).isFalse();
  }

  @Test
  void aRedirectSeesTheTargetAndAllSettingsOfALink() {
    LinkMetadata metadata = new LinkMetadata("A title", "A note", Tags.NONE, 7, List.of());
    LinkSettings disabled = LinkSettings.NONE.withEnabled(false);
    for (String code : List.of("a", "\u00f6", "x".repeat(LinkKey.MAX_CODE_BYTES - 1))) {
      for (LinkSettings settings : List.of(LinkSettings.NONE, disabled)) {
        LinkKey key = key(code + (settings.enabled() ? "1" : "0"));
        Link link = added(store.add(key, new LinkContent("http://a/", settings, metadata, 2)));
        assertThat(look(key)).isEqualTo(new Peek.Found(link));

        switch (store.peekToRedirect(key)) {
          case Peek.Found(Link found) ->
              assertThat(found)
                  .extracting(Link::number, Link::target, Link::settings)
                  .containsExactly(link.number(), link.target(), settings);
          case Peek other -> assertThat(other).isEqualTo(Peek.Elsewhere.ELSEWHERE);
        }
      }
    }
  }

  @Test
  void prefetchingAnyBytesChangesNoLookup() {
    Link link = added(store.add(key("a"), "http://a/"));
    CodeBatch codes = new CodeBatch(0x100);
    for (int i = 0; i < 0x100; i++) {
      codes.add(store.domain(), new byte[] {(byte) i, 0, -1}, 0, i == 'a' ? 1 : i % 4);
    }

    store.prefetch(codes);

    assertThat(look(key("a"))).isEqualTo(new Peek.Found(link));
    assertThat(look(key("b"))).isEqualTo(Peek.Absent.ABSENT);
  }

  @Test
  void anUnknownCodeIsAbsent() {
    assertThat(look(key("a"))).isEqualTo(Peek.Absent.ABSENT);
    assertThat(join(store.find(key("a")))).isEmpty();
  }

  @Test
  void aLinkIsFoundByNumberUntilItIsDeleted() {
    Link first = added(store.add(key("a"), "http://a/"));
    Link second = added(store.add(key("b"), "http://b/"));
    Link changed = saved(store.replace(key("a"), 1, "http://c/"));
    assertThat(join(store.find(first.number()))).contains(changed);
    assertThat(join(store.find(second.number()))).contains(second);
    join(store.remove(key("a"), ANY));
    added(store.add(key("a"), "http://d/"));
    assertThat(join(store.find(first.number()))).isEmpty();
    for (long none : new long[] {-2, store.nextNumber(), 1L << 40, Long.MAX_VALUE}) {
      assertThat(join(store.find(none))).as("%d", none).isEmpty();
    }
  }

  @Test
  void aSimilarCodeResolvesToTheOnlyMatchingLink() {
    Link menu = added(store.add(key("menu"), "http://a/"));
    Link report = added(store.add(key("Annual-Report"), "http://b/"));
    Link sun = added(store.add(key("\u2600\uFE0F"), "http://c/"));
    Link city = added(store.add(key("Ödön"), "http://d/"));
    assertThat(similar(key("Menu"))).contains(menu);
    assertThat(similar(key("annual-report"))).contains(report);
    assertThat(similar(key("ANNUAL-REPORT"))).contains(report);
    assertThat(similar(key("\u2600"))).contains(sun);
    assertThat(similar(key("ödön"))).contains(city);
    assertThat(similar(key("menus"))).isEmpty();
  }

  @Test
  void anAmbiguousSimilarCodeMatchesNothing() {
    Link menu = added(store.add(key("Menu"), "http://a/"));
    added(store.add(key("MENU"), "http://b/"));
    assertThat(similar(key("menu"))).isEmpty();
    assertThat(join(store.remove(key("MENU"), ANY))).isInstanceOf(Deleted.class);
    assertThat(similar(key("menu"))).contains(menu);
  }

  @Test
  void aLinkInTheTrashAndItsAliasesMakeNoSimilarCodeAmbiguous() {
    Link menu = added(store.add(key("Menu"), "http://a/"));
    LinkContent trashed =
        LinkContent.to("http://b/").withSettings(LinkSettings.NONE.withTrashed(true));
    Link second = added(store.add(key("MENU"), trashed));
    added(
        store.add(
            key("lunch"), trashed.withMetadata(LinkMetadata.EMPTY.withAliases(List.of("meNu")))));
    Link alias = added(store.add(key("meNu"), trashed.movedTo("lunch", true)));

    assertThat(similar(key("menu"))).contains(menu);
    assertThat(join(store.findSpellings(key("menu"))))
        .containsExactlyInAnyOrder(menu, second, alias);
  }

  /**
   * A lookup by a similar spelling, such as another letter case, must never find a generated code.
   * Otherwise such codes would be much easier to guess.
   */
  @Test
  void generatedCodesAreNeverSimilar() {
    join(store.claim(7, 0, 1));
    String code = new CodeGenerator(store.secret(), false).code(7, 0);
    added(store.add(key(code), "http://a/"));
    String other =
        code.equals(code.toLowerCase(Locale.ROOT))
            ? code.toUpperCase(Locale.ROOT)
            : code.toLowerCase(Locale.ROOT);
    assertThat(similar(key(other))).isEmpty();
  }

  @Test
  void aTakenCodeKeepsItsTarget() {
    Link holder = added(store.add(key("a"), "http://a/"));
    assertThat(join(store.add(key("a"), "http://b/"))).isEqualTo(new Taken(holder));
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(holder));
    assertThat(store.size()).isEqualTo(1);
  }

  private static AddOptions under(IdempotencyKey retry) {
    return new AddOptions(Optional.of(retry), false);
  }

  @Test
  void aLinkCreatedWithAnIdempotencyKeyIsRemembered() {
    IdempotencyKey retry = new IdempotencyKey(1, 2, 3);
    assertThat(join(store.recall(retry))).isInstanceOf(Recalled.Unknown.class);
    Link link = added(store.add(key("a"), LinkContent.to("http://a/"), under(retry)));
    assertThat(join(store.recall(retry))).isEqualTo(new Recalled.Created(link));
    assertThat(join(store.recall(new IdempotencyKey(1, 2, 4))))
        .isInstanceOf(Recalled.OtherRequest.class);
    assertThat(join(store.recall(new IdempotencyKey(1, 9, 3))))
        .isInstanceOf(Recalled.Unknown.class);
    Link changed = saved(store.replace(key("a"), 1, "http://b/"));
    assertThat(join(store.recall(retry))).isEqualTo(new Recalled.Created(changed));
    join(store.remove(key("a"), ANY));
    assertThat(join(store.recall(retry))).isInstanceOf(Recalled.Gone.class);
  }

  @Test
  void theIdempotencyKeyOfAFailedAddIsNotRemembered() {
    added(store.add(key("a"), "http://a/"));
    IdempotencyKey retry = new IdempotencyKey(1, 2, 3);
    assertThat(join(store.add(key("a"), LinkContent.to("http://b/"), under(retry))))
        .isInstanceOf(Taken.class);
    assertThat(join(store.recall(retry))).isInstanceOf(Recalled.Unknown.class);
  }

  @Test
  void numbersIncreaseAndAreNeverReused() {
    long last = -1;
    for (int i = 0; i < 10; i++) {
      Link link = added(store.add(key("k" + i), "http://a/"));
      assertThat(link.number()).isGreaterThan(last);
      assertThat(store.nextNumber()).isGreaterThan(link.number());
      last = link.number();
      join(store.remove(link.key(), ANY));
    }
  }

  @Test
  void aReplacedLinkKeepsItsNumberAndGetsTheNextVersion() {
    Link first = added(store.add(key("a"), "http://a/"));
    Link second = saved(store.replace(key("a"), 1, "http://b/"));
    assertThat(second.number()).isEqualTo(first.number());
    assertThat(second.version()).isEqualTo(2);
    assertThat(second.target()).isEqualTo("http://b/");
    assertThat(second.created()).isEqualTo(first.created());
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(second));
    assertThat(saved(store.replace(key("a"), ANY, "http://c/")).version()).isEqualTo(3);
  }

  @Test
  void aLinkHasTheContentThatWasSaved() {
    Random random = new Random(Seed.next("aLinkHasTheContentThatWasSaved"));
    LinkContent first = RandomLinkContent.stored(random, "http://a/");
    Link link = added(store.add(key("a"), first));
    assertThat(link.content()).isEqualTo(first);
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(link));
    assertThat(join(store.find(key("a")))).isEqualTo(Optional.of(link));
    assertThat(Listings.newest(store)).containsExactly(link);

    LinkContent second = RandomLinkContent.stored(random, "http://b/");
    Link changed = saved(store.replace(key("a"), 1, second));
    assertThat(changed.content()).isEqualTo(second);
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(changed));

    Link plain = saved(store.replace(key("a"), 2, "http://c/"));
    assertThat(plain.content()).isEqualTo(LinkContent.to("http://c/"));
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(plain));
  }

  @Test
  void theHistoryHasEveryVersionNewestFirst() {
    Random random = new Random(Seed.next("theHistoryHasEveryVersionNewestFirst"));
    List<Link> versions = new ArrayList<>();
    versions.addFirst(added(store.add(key("a"), RandomLinkContent.stored(random, "http://a/"))));
    for (int i = 1; i < 5; i++) {
      versions.addFirst(
          saved(store.replace(key("a"), i, RandomLinkContent.stored(random, "http://a/" + i))));
      added(store.add(key("other" + i), "http://b/"));
    }
    assertThat(Listings.page(store.history(key("a"))))
        .isEqualTo(new Page(versions, Optional.empty()))
        .isEqualTo(Listings.page(store.history(versions.getLast())));
    assertThat(Listings.page(store.history(key("other1"))).links()).hasSize(1);
  }

  @Test
  void earlierVersionsOfManyLinksAreFoundTogether() {
    Random random = new Random(Seed.next("earlierVersionsOfManyLinksAreFoundTogether"));
    Map<LinkKey, Integer> wanted = new HashMap<>();
    List<Link> expected = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      LinkKey key = key("a" + i);
      List<Link> versions = new ArrayList<>();
      versions.add(added(store.add(key, RandomLinkContent.stored(random, "http://a/" + i))));
      for (int version = 1; version < 5; version++) {
        versions.add(
            saved(
                store.replace(
                    key, version, RandomLinkContent.stored(random, "http://a/" + version))));
      }
      wanted.put(key, 1 + i % 5);
      expected.add(versions.get(i % 5));
    }
    wanted.put(key("nobody"), 1);
    added(store.add(key("young"), "http://young/"));
    wanted.put(key("young"), 2);
    Page found = Listings.page(store.earlier(wanted));
    assertThat(found.links()).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(found.next()).isEmpty();
  }

  @Test
  void aMissingLinkHasNoHistory() {
    assertThat(Listings.page(store.history(key("a"))).links()).isEmpty();
    Link removed = added(store.add(key("a"), "http://a/"));
    join(store.remove(key("a"), ANY));
    assertThat(Listings.page(store.history(key("a"))).links()).isEmpty();
    assertThat(Listings.page(store.history(removed)).links()).isEmpty();
    Link again = added(store.add(key("a"), "http://b/"));
    assertThat(Listings.page(store.history(key("a"))).links()).containsExactly(again);
  }

  @Test
  void aStaleVersionChangesNothing() {
    added(store.add(key("a"), "http://a/"));
    Link now = saved(store.replace(key("a"), 1, "http://b/"));
    assertThat(join(store.replace(key("a"), 1, "http://c/"))).isEqualTo(new Stale(now));
    assertThat(join(store.remove(key("a"), 1))).isEqualTo(new Stale(now));
    assertThat(join(store.purge(key("a"), 1))).isEqualTo(new Stale(now));
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(now));
  }

  @Test
  void aDeletedLinkIsGoneAndItsCodeCanBeReused() {
    Link link = added(store.add(key("a"), "http://a/"));
    assertThat(join(store.remove(key("a"), 1))).isEqualTo(new Deleted(link));
    assertThat(look(key("a"))).isEqualTo(Peek.Absent.ABSENT);
    assertThat(Listings.newest(store)).isEmpty();
    assertThat(store.size()).isZero();
    assertThat(added(store.add(key("a"), "http://b/")).number()).isNotEqualTo(link.number());
  }

  @Test
  void aPurgedLinkIsGoneAndItsCodeIsFree() {
    added(store.add(key("a"), "http://a/"));
    Link link = saved(store.replace(key("a"), 1, "http://b/"));
    assertThat(join(store.purge(key("a")))).isEqualTo(new Deleted(link));
    assertThat(look(key("a"))).isEqualTo(Peek.Absent.ABSENT);
    assertThat(Listings.newest(store)).isEmpty();
    assertThat(join(store.purge(key("a")))).isEqualTo(new Missing());
    assertThat(added(store.add(key("a"), "http://c/")).number()).isGreaterThan(link.number());
  }

  @Test
  void aMissingLinkCannotBeReplacedOrDeleted() {
    assertThat(join(store.replace(key("a"), ANY, "http://a/"))).isEqualTo(new Missing());
    assertThat(join(store.remove(key("a"), ANY))).isEqualTo(new Missing());
  }

  @Test
  void linksAreListedNewestFirst() {
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      links.addFirst(added(store.add(key("k" + i), "http://a/" + i)));
    }
    assertThat(Listings.newest(store)).isEqualTo(links);
    Page two = Listings.page(store, ListRequest.first(Order.NEWEST, 2));
    assertThat(two.links()).isEqualTo(links.subList(0, 2));
    Page four = Listings.page(store, new ListRequest(two.next().orElseThrow(), 2, LinkFilter.ALL));
    assertThat(four.links()).isEqualTo(links.subList(2, 4));
    assertThat(Listings.all(store, Order.OLDEST, LinkFilter.ALL, 2)).isEqualTo(links.reversed());
  }

  @Test
  void countsAndTheOrderByCreationAgreeWithAPlainList() {
    Random random = new Random(Seed.next("LinkStoreContract"));
    RandomLinks some = new RandomLinks(random);
    for (int i = 0; i < 40; i++) {
      ImportOrigin origin = ImportOrigin.at(Instant.ofEpochMilli(random.nextInt(20)));
      added(store.add(key("k" + i), some.content(), AddOptions.from(origin)));
    }
    moved("k1", "renamed");
    join(store.remove(key("k2"), ANY));
    saved(store.replace(key("k3"), ANY, on(LinkSettings.NONE.withTrashed(true))));
    List<Link> links = Listings.newest(store).stream().sorted(Listings.BY_CREATION).toList();

    for (int round = 0; round < 15; round++) {
      LinkFilter filter = round == 0 ? LinkFilter.of(new LinkFilter.NotInTrash()) : some.filter(20);
      List<Link> passing = links.stream().filter(filter::passes).toList();
      assertThat(Listings.all(store, Order.CREATED, filter, 5 + random.nextInt(10)))
          .as("%s", filter)
          .isEqualTo(passing);
      assertThat(Listings.page(store, ListRequest.count(filter)).total())
          .as("%s", filter)
          .contains(new LinkStore.Total(passing.size(), true));
    }
  }

  @Test
  void anEmptyStoreHasOneEmptyPage() {
    for (Order order : Order.values()) {
      assertThat(Listings.page(store, ListRequest.first(order, 10)))
          .isEqualTo(new Page(List.of(), Optional.empty()));
    }
  }

  @Test
  void aPageEndsWithTheLinkThatReachesItsSizeLimit() {
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      links.add(
          ((Saved) join(store.add(key("a" + i), LinkContent.to("https://example.org/")))).link());
    }
    ListRequest request =
        ListRequest.first(Order.OLDEST, 100).withMaxBytes(2 * links.getFirst().footprint() + 1);

    Page first = Listings.page(store.list(request));
    assertThat(first.links()).isEqualTo(links.subList(0, 3));
    assertThat(Listings.page(store.list(request.from(first.next().orElseThrow()))).links())
        .isEqualTo(links.subList(3, 5));
  }

  @Test
  void aPageHasAsManyLinksAsAskedForAndNoMore() {
    for (int i = 0; i < 5; i++) {
      added(store.add(key("k" + i), "http://a/"));
    }
    for (Order order : Order.values()) {
      assertThat(Listings.page(store, ListRequest.first(order, 3)).links()).hasSize(3);
      Page all = Listings.page(store, ListRequest.first(order, 5));
      assertThat(all.links()).hasSize(5);
      assertThat(Listings.page(store, ListRequest.first(order, 6)))
          .isEqualTo(new Page(all.links(), Optional.empty()));
    }
  }

  @Test
  void linksAreFilteredByAuthor() {
    added(store.add(key("nobodys"), "http://a/"));
    Link ofTwo =
        added(
            store.add(
                key("a"), new LinkContent("http://a/", LinkSettings.NONE, LinkMetadata.EMPTY, 2)));
    Link ofThree =
        added(
            store.add(
                key("b"), new LinkContent("http://a/", LinkSettings.NONE, LinkMetadata.EMPTY, 3)));
    assertThat(passing(new SavedBy(Set.of(2)))).containsExactly(ofTwo);
    assertThat(passing(new SavedBy(Set.of(2, 3)))).containsExactly(ofTwo, ofThree);
    assertThat(passing(new SavedBy(Set.of(4)))).isEmpty();
  }

  @Test
  void linksAreFilteredByCodePrefix() {
    Link shortest = added(store.add(key("s"), "http://a/"));
    Link sale = added(store.add(key("Sale"), "http://b/"));
    Link summer = added(store.add(key("summer-sale"), "http://c/"));
    added(store.add(key("winter"), "http://d/"));
    assertThat(passing(new WithPrefix("S"))).containsExactly(shortest, sale, summer);
    assertThat(passing(new WithPrefix("su"))).containsExactly(summer);
    assertThat(passing(new WithPrefix("SUM"))).containsExactly(summer);
    assertThat(passing(new WithPrefix("Summer-"))).containsExactly(summer);
    assertThat(passing(new WithPrefix("summers"))).isEmpty();
  }

  @Test
  void theSameCodeIsAnotherLinkInAnotherDomain() {
    LinkKey here = key("abc");
    LinkKey there = key(made("d.example", false).domain(), "abc");
    LinkKey elsewhere = key(made("e.example", true).domain(), "ABC");
    Link first = added(store.add(here, "http://a/"));
    Link second = added(store.add(there, "http://b/"));
    Link third = added(store.add(elsewhere, "http://c/"));
    assertThat(third.key().code()).as("its domain folds").isEqualTo("abc");
    assertThat(join(store.add(there, "http://x/"))).isEqualTo(new Taken(second));
    assertThat(saved(store.replace(there, 1, "http://b/2")).number()).isEqualTo(second.number());
    assertThat(((Peek.Found) look(here)).link()).isEqualTo(first);
    assertThat(((Peek.Found) look(there)).link().target()).isEqualTo("http://b/2");
    assertThat(passing(new OfDomain(there.domain())))
        .extracting(Link::number)
        .containsExactly(second.number());
    assertThat(passing(new OfDomain(Set.of(0, elsewhere.domain())))).containsExactly(first, third);
    assertThat(passing(new OfDomain(Set.of()))).isEmpty();
    assertThat(((Page) join(store.history(there))).links()).hasSize(2);
    assertThat(((Page) join(store.history(elsewhere))).links()).containsExactly(third);
    join(store.remove(there, ANY));
    assertThat(look(there)).isEqualTo(Peek.Absent.ABSENT);
    assertThat(((Peek.Found) look(here)).link()).isEqualTo(first);
    assertThat(join(store.purge(elsewhere))).isEqualTo(new Deleted(third));
    assertThat(look(elsewhere)).isEqualTo(Peek.Absent.ABSENT);
    assertThat(store.size()).isEqualTo(1);
  }

  @Test
  void crawlableLinksAreTrackedThroughEveryChange() {
    DomainKey other = made("d.example", false).domain();
    assertThat(store.hasCrawlable(0)).isFalse();
    assertThat(crawlable(0)).isEmpty();
    Link plain = added(store.add(key("plain"), "http://a/"));
    Link first = added(store.add(key("first"), inviting("http://a/")));
    Link second = added(store.add(key("second"), inviting("http://b/")));
    Link there = added(store.add(key(other, "first"), inviting("http://c/")));
    join(store.add(key("first"), inviting("http://taken/")));
    assertThat(crawlable(0)).containsExactly(second, first);
    assertThat(crawlable(other.number())).containsExactly(there);
    assertThat(store.hasCrawlable(0)).isTrue();
    Link edited = saved(store.replace(key("first"), ANY, inviting("http://a/2")));
    Link invited = saved(store.replace(plain.key(), ANY, inviting("http://a/")));
    assertThat(crawlable(0)).containsExactly(second, edited, invited);
    join(store.replace(key("second"), 7, "http://stale/"));
    join(store.replace(key("first"), ANY, "http://a/3"));
    assertThat(crawlable(0)).containsExactly(second, invited);
    join(store.remove(key("second"), ANY));
    join(store.remove(key(other, "first"), ANY));
    assertThat(crawlable(0)).containsExactly(invited);
    assertThat(store.hasCrawlable(other.number())).isFalse();
    join(store.purge(invited.key()));
    assertThat(store.hasCrawlable(0)).isFalse();
    assertThat(crawlable(0)).isEmpty();
    Link tagged =
        added(
            store.add(
                key("second"), inviting("http://b/").withMetadata(tagged("x", "y").metadata())));
    assertThat(crawlable(0)).containsExactly(tagged);
  }

  private static LinkContent inviting(String target) {
    return new LinkContent(
        target, LinkSettings.NONE.withCrawlable(true), LinkMetadata.EMPTY, LinkContent.NO_AUTHOR);
  }

  private List<Link> crawlable(int domain) {
    try (Stream<Link> links = store.crawlable(domain)) {
      return links.toList();
    }
  }

  @Test
  void aLinkCannotBeCreatedInAnUnknownDomain() {
    assertThat(join(store.add(key(new DomainKey(1, false), "abc"), "http://a/")))
        .isInstanceOf(LinkStore.Unsaved.class);
    assertThat(store.size()).isZero();
  }

  @Test
  void aDomainIsCreatedChangedAndDeleted() {
    NamedDomain made = made("d.example", true);
    assertThat(made.domain().foldsCase()).isTrue();
    assertThat(store.domains().current().forHost("D.Example.:80")).isEqualTo(made);
    assertThat(join(store.domains().create("d.example", false, Fallbacks.NONE)))
        .isEqualTo(new Domains.Exists(made));
    Fallbacks fallbacks = Fallbacks.NONE.withExpiredIsGone(true);
    assertThat(join(changeFallbacks(store.domains(), made.number(), _ -> fallbacks)))
        .isEqualTo(new Domains.Saved(made.withFallbacks(fallbacks)));
    assertThat(join(changeFallbacks(store.domains(), 99, _ -> fallbacks)))
        .isEqualTo(new Domains.Missing());
    Link link = added(store.add(key(made.domain(), "a"), "http://a/"));
    assertThat(join(store.domains().remove(made.number()))).isEqualTo(new Domains.InUse());
    join(store.remove(link.key(), ANY));
    assertThat(join(store.domains().remove(made.number())))
        .isEqualTo(new Domains.Gone(made.withFallbacks(fallbacks)));
    assertThat(store.domains().current().all())
        .containsExactly(NamedDomain.ofDefault(store.domain()));
    assertThat(made("d.example", false).number()).isNotEqualTo(made.number());
  }

  @Test
  void aDomainCanIgnoreSeparatorsInOldAndNewCodes() {
    NamedDomain domain = made("d.example", false);
    DomainKey in = domain.domain();
    Link old = added(store.add(key(in, "Meeting-Notes"), "http://a/"));
    Link plain = added(store.add(key(in, "roadmap"), "http://b/"));
    Link hyphen = added(store.add(key(in, "one-two"), "http://c/"));
    added(store.add(key(in, "one_two"), "http://d/"));
    added(store.add(key(store.domain(), "other-domain"), "http://e/"));
    assertThat(similar(key(in, "meetingnotes"))).isEmpty();

    NamedDomain changed = domain.withOptions(SampleDomains.ALL_OPTIONS);
    assertThat(join(store.domains().update(domain.number(), _ -> changed)))
        .isEqualTo(new Domains.Saved(changed));
    Link later = added(store.add(key(in, "on_call"), "http://f/"));

    assertThat(store.domains().current().of(domain.number())).contains(changed);
    assertThat(similar(key(in, "meetingnotes"))).contains(old);
    assertThat(similar(key(in, "Meeting_Notes"))).contains(old);
    assertThat(similar(key(in, "road-map"))).contains(plain);
    assertThat(similar(key(in, "on-call"))).contains(later);
    assertThat(similar(key(in, "ONE-TWO"))).contains(hyphen);
    assertThat(similar(key(in, "onetwo"))).isEmpty();
    assertThat(similar(key(store.domain(), "otherdomain"))).isEmpty();
    LinkKey second = key(in, "oncall");
    LinkContent content = LinkContent.to("http://g/");
    assertThat(join(SeparatorRules.add(store, second, content, () -> store.add(second, content))))
        .isEqualTo(new LinkStore.Taken(later));

    join(store.remove(later.key(), ANY));
    assertThat(join(store.findSpellings(second))).isEmpty();
    join(store.domains().update(domain.number(), _ -> domain));
    assertThat(similar(key(in, "meetingnotes"))).isEmpty();
    assertThat(similar(key(in, "meeting-notes"))).contains(old);
  }

  private NamedDomain made(String name, boolean foldsCase) {
    return ((Domains.Saved) join(store.domains().create(name, foldsCase, Fallbacks.NONE))).domain();
  }

  @Test
  void theHostFilterMatchesTargetsAndRules() {
    Link below = added(store.add(key("a"), "https://www.evil.example/x"));
    added(store.add(key("b"), "https://example.org/evil.example"));
    added(store.add(key("c"), "https://notevil.example/"));
    Rules rules =
        new Rules(
            List.of(
                new Rule(
                    "https://evil.example/y", List.of(new Condition.WithParameter("q", null)))));
    LinkContent draft =
        new LinkContent(
            "https://example.org/", LinkSettings.NONE.withRules(rules), LinkMetadata.EMPTY, 0);
    Link byRule = added(store.add(key("d"), draft));
    TargetHostFilter leads = new TargetHostFilter(new TargetHost("evil.example"));
    assertThat(passing(leads)).containsExactlyInAnyOrder(below, byRule);
  }

  @Test
  void linksAreFilteredByCreationTime() {
    Link link = added(store.add(key("a"), "http://a/"));
    Instant made = link.created();
    assertThat(passing(new CreatedBetween(made, Instant.MAX))).containsExactly(link);
    assertThat(passing(new CreatedBetween(made.plusMillis(1), Instant.MAX))).isEmpty();
    assertThat(passing(new CreatedBetween(Instant.MIN, made))).isEmpty();
    assertThat(passing(new CreatedBetween(Instant.MIN, made.plusMillis(1)))).containsExactly(link);
  }

  @Test
  void aLinkCanBeVisitedExactlyUpToItsLimit() {
    Link link = added(store.add(key("a"), on(LinkSettings.NONE.withMaxVisits(2))));
    assertThat(store.visits(link.number())).isZero();
    assertThat(join(store.countVisit(key("a"), link.number()))).isEqualTo(new VisitCounted(1));
    assertThat(join(store.countVisit(key("a"), link.number()))).isEqualTo(new VisitCounted(0));
    assertThat(join(store.countVisit(key("a"), link.number()))).isEqualTo(new UsedUp());
    assertThat(store.visits(link.number())).isEqualTo(2);
  }

  @Test
  void severalVisitsAreCountedAtOnceUpToTheLimit() {
    Link link = added(store.add(key("a"), on(LinkSettings.NONE.withMaxVisits(5))));
    assertThat(join(store.countVisits(key("a"), link.number(), 3))).isEqualTo(new VisitCounted(2));
    assertThat(join(store.countVisits(key("a"), link.number(), Integer.MAX_VALUE)))
        .isEqualTo(new VisitCounted(0));
    assertThat(store.visits(link.number())).isEqualTo(5);
  }

  @Test
  void visitsAreCountedOverAllVersions() {
    Link link = added(store.add(key("a"), on(LinkSettings.NONE.withMaxVisits(1))));
    join(store.countVisit(key("a"), link.number()));
    saved(store.replace(key("a"), 1, on(LinkSettings.NONE.withMaxVisits(3).withEnabled(false))));
    assertThat(join(store.countVisit(key("a"), link.number()))).isEqualTo(new VisitCounted(1));
    saved(store.replace(key("a"), 2, on(LinkSettings.NONE.withMaxVisits(2))));
    assertThat(join(store.countVisit(key("a"), link.number()))).isEqualTo(new UsedUp());
    saved(store.replace(key("a"), 3, "http://plain/"));
    assertThat(join(store.countVisit(key("a"), link.number())))
        .isEqualTo(new VisitCounted(Integer.MAX_VALUE));
    assertThat(store.visits(link.number())).isEqualTo(2);
    saved(store.replace(key("a"), 4, on(LinkSettings.NONE.withMaxVisits(3))));
    assertThat(join(store.countVisit(key("a"), link.number()))).isEqualTo(new VisitCounted(0));
  }

  @Test
  void aNewLinkWithAReusedCodeHasItsOwnVisitCount() {
    Link first = added(store.add(key("a"), on(LinkSettings.NONE.withMaxVisits(1))));
    assertThat(join(store.countVisit(key("none"), first.number()))).isEqualTo(new Missing());
    join(store.countVisit(key("a"), first.number()));
    join(store.remove(key("a"), ANY));
    assertThat(join(store.countVisit(key("a"), first.number()))).isEqualTo(new Missing());
    Link next = added(store.add(key("a"), on(LinkSettings.NONE.withMaxVisits(1))));
    assertThat(join(store.countVisit(key("a"), first.number()))).isEqualTo(new Missing());
    assertThat(join(store.countVisit(key("a"), next.number()))).isEqualTo(new VisitCounted(0));
    assertThat(store.visits(first.number())).isZero();
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void exactlyOneOf64RacingVisitorsGetsTheLastVisit() throws Exception {
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < rounds(1_000); i++) {
      links.add(added(store.add(key("last" + i), on(LinkSettings.NONE.withMaxVisits(1)))));
    }
    AtomicIntegerArray granted = new AtomicIntegerArray(rounds(1_000));
    AtomicInteger refused = new AtomicInteger();
    try (ExecutorService threads = Executors.newFixedThreadPool(RACING_VISITORS)) {
      CountDownLatch start = new CountDownLatch(1);
      List<Future<?>> racing = new ArrayList<>();
      for (int visitor = 0; visitor < RACING_VISITORS; visitor++) {
        racing.add(
            threads.submit(() -> {
              start.await();
              for (int i = 0; i < rounds(1_000); i++) {
                switch (join(store.countVisit(links.get(i).key(), links.get(i).number()))) {
                  case VisitCounted(int left) when left == 0 -> granted.incrementAndGet(i);
                  case UsedUp _ -> refused.incrementAndGet();
                  case Charged other -> throw new AssertionError(other);
                }
              }
              return null;
            }));
      }
      start.countDown();
      for (Future<?> each : racing) {
        each.get();
      }
    }
    for (int i = 0; i < rounds(1_000); i++) {
      assertThat(granted.get(i)).as("link " + i).isEqualTo(1);
    }
    assertThat(refused).hasValue((RACING_VISITORS - 1) * rounds(1_000));
  }

  @Test
  void linksAreFilteredByState() {
    Link plain = added(store.add(key("a"), "http://a/"));
    Instant made = plain.created();
    Link off = added(store.add(key("b"), on(LinkSettings.NONE.withEnabled(false))));
    Link binned = added(store.add(key("c"), on(LinkSettings.NONE.withTrashed(true))));
    Link over =
        added(
            store.add(
                key("d"), on(LinkSettings.NONE.withValidUntil(Optional.of(made.minusMillis(9))))));
    added(store.add(key("gone"), on(LinkSettings.NONE.withTrashed(true))));
    join(store.remove(key("gone"), ANY));
    LinkStates now = new LinkStates(made, _ -> 0);
    assertThat(passing(new NotInTrash())).containsExactly(plain, off, over);
    assertThat(passing(new InState(Set.of(LinkState.BINNED), now))).containsExactly(binned);
    assertThat(passing(new InState(Set.of(LinkState.ACTIVE, LinkState.DISABLED), now)))
        .containsExactly(plain, off);
    Instant later = off.created().plusSeconds(9);
    assertThat(passing(new Overdue(later, later))).containsExactly(binned, over);
    assertThat(passing(new Overdue(later, Instant.MIN))).containsExactly(binned);
    assertThat(passing(new Overdue(made, made))).isEmpty();
    assertThat(passing(new Overdue(made, Instant.MIN, Map.of(0, later)))).containsExactly(over);
    assertThat(passing(new Overdue(made, Instant.MIN, Map.of(1, later)))).isEmpty();
    assertThat(passing(new Overdue(later, later, Map.of(0, Instant.MIN)))).containsExactly(binned);
  }

  @Test
  void linksWithImportedVisitsOrPreviousCodesAreListed() {
    LinkContent plain = LinkContent.to("http://a/");
    for (int i = 0; i < 10; i++) {
      added(store.add(key("titled" + i), plain.withMetadata(plain.metadata().withTitle("Title"))));
    }
    Link imported =
        added(store.add(key("a"), plain.withMetadata(plain.metadata().withImportedVisits(1))));
    Link old = added(store.add(key("b"), plain));
    Link renamed =
        ((Saved) join(store.move(key("b"), old.version(), key("c"), plain, true))).link();
    assertThat(passing(new LinkFilter.WithImportedVisits(1))).containsExactly(imported);
    assertThat(passing(new LinkFilter.WithImportedVisits(1_000_000))).isEmpty();
    assertThat(passing(new LinkFilter.WithEarlierVisits())).containsExactly(imported, renamed);
  }

  @Test
  void linksAreListedByAPredicateOnTheirNumber() {
    added(store.add(key("a"), LinkContent.to("http://a/")));
    Link wanted = added(store.add(key("b"), LinkContent.to("http://a/")));
    assertThat(passing(new LinkFilter.WithNumber(number -> number == wanted.number())))
        .containsExactly(wanted);
  }

  private static LinkContent on(LinkSettings settings) {
    return new LinkContent("http://a/", settings, LinkMetadata.EMPTY, LinkContent.NO_AUTHOR);
  }

  @Test
  void changesBetweenPagesNeverDuplicateOrSkipALink() {
    Random random = new Random(Seed.next("LinkStoreContract"));
    for (Order order : Order.values()) {
      for (LinkFilter filter : List.of(LinkFilter.ALL, LEADING_TO_T)) {
        changeWhilePaging(order, filter, random);
      }
    }
  }

  private void changeWhilePaging(Order order, LinkFilter filter, Random random) {
    Map<LinkKey, Link> there = new HashMap<>();
    Listings.newest(store).forEach(link -> there.put(link.key(), link));
    for (int i = 0; i < rounds(60); i++) {
      Link link = added(store.add(key("p" + store.nextNumber()), "http://t/"));
      there.put(link.key(), link);
    }
    Set<LinkKey> allTheWhile = new HashSet<>(there.keySet());
    List<Link> listed =
        Listings.all(
            ListRequest.first(order, 7).withFilter(filter),
            listing -> {
              Page page = Listings.page(store, listing);
              for (LinkKey key : List.copyOf(allTheWhile)) {
                switch (random.nextInt(20)) {
                  case 0 -> {
                    join(store.remove(key, ANY));
                    allTheWhile.remove(key);
                  }
                  case 1 -> join(store.replace(key, ANY, "http://t/" + random.nextInt()));
                  default -> {}
                }
              }
              join(store.add(key("new" + store.nextNumber()), "http://t/"));
              return page;
            });
    assertThat(listed).extracting(Link::number).doesNotHaveDuplicates();
    assertThat(listed)
        .extracting(Link::number)
        .isSortedAccordingTo(
            order == Order.OLDEST ? Comparator.naturalOrder() : Comparator.reverseOrder());
    assertThat(listed).extracting(Link::key).containsAll(allTheWhile);
  }

  @Test
  void aLinkHasItsTagsInTheirOriginalSpelling() {
    Link link = added(store.add(key("a"), tagged("http://a/", "Shop", "b")));
    assertThat(link.metadata().tags()).isEqualTo(TagCounts.tags("b", "shop"));
    Link other = added(store.add(key("b"), tagged("http://b/", "SHOP")));
    assertThat(other.metadata().tags().names().getFirst().text()).isEqualTo("Shop");
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(link));
    assertThat(counts()).isEqualTo(Map.of("b", 1L, "Shop", 2L));
    assertThat(store.tags().all())
        .isSortedAccordingTo(Comparator.comparing(Tag::name, TagName.ORDER));
  }

  @Test
  void tagCountsStayCorrectThroughEveryChange() {
    join(store.add(key("a"), tagged("http://a/", "x", "y")));
    join(store.add(key("a"), tagged("http://taken/", "never")));
    join(store.replace(key("none"), ANY, tagged("http://missing/", "never")));
    join(store.add(key("b"), tagged("http://b/", "x")));
    assertThat(counts()).isEqualTo(Map.of("x", 2L, "y", 1L));
    join(store.replace(key("a"), ANY, tagged("http://a/", "y", "z")));
    assertThat(counts()).isEqualTo(Map.of("x", 1L, "y", 1L, "z", 1L));
    LinkContent binned = tagged("http://a/", "y", "z");
    join(
        store.replace(
            key("a"),
            ANY,
            new LinkContent(
                "http://a/", LinkSettings.NONE.withTrashed(true), binned.metadata(), 0)));
    assertThat(counts()).isEqualTo(Map.of("x", 1L, "y", 0L, "z", 0L));
    join(store.replace(key("a"), ANY, binned));
    join(store.replace(key("b"), ANY, "http://plain/"));
    assertThat(counts()).isEqualTo(Map.of("x", 0L, "y", 1L, "z", 1L));
    join(store.remove(key("a"), ANY));
    join(store.purge(key("b")));
    assertThat(counts()).isEqualTo(Map.of("x", 0L, "y", 0L, "z", 0L));
  }

  @Test
  void renamingATagAppliesToAllItsLinksAndTheirHistories() {
    Link first = added(store.add(key("a"), tagged("http://a/", "old", "x")));
    join(store.replace(key("a"), ANY, tagged("http://a/", "old")));
    assertThat(join(store.tags().rename(name("OLD"), name("new"))))
        .isEqualTo(new TagStore.Known(new Tag(name("new"), 1)));
    Link link = ((Peek.Found) look(key("a"))).link();
    assertThat(link.metadata().tags()).isEqualTo(TagCounts.tags("new"));
    assertThat(link.version()).isEqualTo(2);
    assertThat(Listings.page(store.history(first.key())).links().getLast().metadata().tags())
        .isEqualTo(TagCounts.tags("new", "x"));
    assertThat(join(store.tags().rename(name("new"), name("X"))))
        .isEqualTo(new TagStore.NameTaken(new Tag(name("x"), 0)));
    assertThat(join(store.tags().rename(name("old"), name("y"))))
        .isEqualTo(new TagStore.NoSuchTag());
    assertThat(counts()).isEqualTo(Map.of("new", 1L, "x", 0L));
    join(store.tags().rename(name("new"), name("NEW")));
    assertThat(counts()).isEqualTo(Map.of("NEW", 1L, "x", 0L));
  }

  @Test
  void tagOutcomesUseTheStoredSpelling() {
    added(store.add(key("a"), tagged("http://a/", "Shop", "other")));
    TagStore.Known existing = (TagStore.Known) join(store.tags().create(name("SHOP")));
    assertThat(existing.tag().name().text()).isEqualTo("Shop");
    TagStore.NameTaken taken =
        (TagStore.NameTaken) join(store.tags().rename(name("other"), name("SHOP")));
    assertThat(taken.holder().name().text()).isEqualTo("Shop");
    TagStore.Gone gone = (TagStore.Gone) join(store.tags().delete(name("SHOP")));
    assertThat(gone.tag().name().text()).isEqualTo("Shop");
  }

  @Test
  void aDeletedTagIsRemovedFromAllLinksAndItsNameIsFree() {
    join(store.add(key("a"), tagged("http://a/", "x", "y")));
    assertThat(join(store.tags().delete(name("X"))))
        .isInstanceOfSatisfying(
            TagStore.Gone.class, gone -> assertThat(gone.tag().links()).isEqualTo(1));
    assertThat(join(store.tags().delete(name("x")))).isEqualTo(new TagStore.NoSuchTag());
    assertThat(((Peek.Found) look(key("a"))).link().metadata().tags())
        .isEqualTo(TagCounts.tags("y"));
    join(store.add(key("b"), tagged("http://b/", "x")));
    assertThat(counts()).isEqualTo(Map.of("x", 1L, "y", 1L));
    join(store.replace(key("a"), ANY, "http://plain/"));
    assertThat(counts()).isEqualTo(Map.of("x", 1L, "y", 0L));
  }

  @Test
  void linksAreListedByAnyOrAllOfTheirTags() {
    join(store.add(key("a"), tagged("http://a/", "x", "y")));
    join(store.add(key("b"), tagged("http://b/", "y")));
    join(store.add(key("c"), "http://c/"));
    assertThat(codes(new Tagged(Set.of(name("Y")), false))).isEqualTo(List.of("b", "a"));
    assertThat(codes(new Tagged(Set.of(name("x"), name("y")), true))).isEqualTo(List.of("a"));
    assertThat(codes(new Tagged(Set.of(name("x"), name("z")), false))).isEqualTo(List.of("a"));
    assertThat(codes(new Tagged(Set.of(name("x"), name("z")), true))).isEmpty();
    assertThat(codes(new Tagged(Set.of(name("z")), false))).isEmpty();
  }

  final List<String> codes(LinkFilter.Condition condition) {
    ListRequest listing = ListRequest.first(Order.NEWEST, 10).withFilter(LinkFilter.of(condition));
    return Listings.page(store.list(listing)).links().stream()
        .map(link -> link.key().code())
        .toList();
  }

  private Map<String, Long> counts() {
    return store.tags().all().stream()
        .collect(Collectors.toMap(tag -> tag.name().text(), Tag::links));
  }

  @Test
  void claimedRangesNeverOverlap() {
    assertThat(join(store.claim(3, 0, 10))).isEqualTo(new Range(0, 10));
    assertThat(join(store.claim(3, 0, 5))).isEqualTo(new Range(10, 15));
    assertThat(join(store.claim(3, 100, 5))).isEqualTo(new Range(100, 105));
    assertThat(join(store.claim(4, 0, 1))).isEqualTo(new Range(0, 1));
  }

  @Test
  void theEndOfTheLastRangeCanBeReleased() {
    join(store.claim(3, 0, 10));
    assertThat(join(store.release(3, 4, 10))).isEqualTo(new Range(4, 4));
    assertThat(join(store.claim(3, 0, 1))).isEqualTo(new Range(4, 5));
    assertThat(join(store.release(3, 0, 4))).isEqualTo(new Range(5, 5));
    assertThat(join(store.claim(3, 0, 1))).isEqualTo(new Range(5, 6));
  }

  @Test
  void aCaseFoldingStoreIgnoresTheCaseOfCodes() throws Exception {
    try (LinkStore folding = create(true)) {
      assertThat(folding.domain().foldsCase()).isTrue();
      LinkKey upper = key(folding.domain(), "ABC");
      Link link = added(folding.add(upper, "http://a/"));
      assertThat(folding.peek(key(folding.domain(), "abc"))).isEqualTo(new Peek.Found(link));
    }
  }

  private Link moved(String from, String to) {
    Link link = ((Peek.Found) look(key(from))).link();
    return ((Saved) join(store.move(link.key(), link.version(), key(to), link.content(), true)))
        .link();
  }

  private Link at(String code) {
    return ((Peek.Found) look(key(code))).link();
  }

  private Object current(String code) {
    Optional<Link> found = join(store.findCurrent(key(code)));
    if (!(store.peekCurrent(key(code)) instanceof Peek.Elsewhere)) {
      assertThat(store.peekCurrent(key(code))).isEqualTo(new Peek.Found(found.orElseThrow()));
    }
    return new Peek.Found(found.orElseThrow());
  }

  @Test
  void aLinkKeepsAllItsDataWhenItsCodeChanges() {
    LinkContent draft =
        tagged("http://a/", "News").withSettings(LinkSettings.NONE.withMaxVisits(3));
    Link link = added(store.add(key("a"), draft));
    join(store.countVisit(key("a"), link.number()));
    Link moved = moved("a", "b");
    assertThat(moved.content().hasSameContentAs(link.content())).isTrue();
    assertThat(moved.created()).isEqualTo(link.created());
    assertThat(moved.version()).isEqualTo(2);
    assertThat(moved.metadata().previousCodes()).containsExactly("a");
    assertThat(store.visits(moved.number())).isEqualTo(1);
    assertThat(look(key("b"))).isEqualTo(new Peek.Found(moved));
    assertThat(at("a").settings().movedTo()).contains("b");
    assertThat(current("a")).isEqualTo(new Peek.Found(moved));
    assertThat(join(store.countVisit(key("a"), link.number()))).isEqualTo(new Missing());
    assertThat(join(store.countVisit(key("b"), moved.number()))).isEqualTo(new VisitCounted(1));
    assertThat(counts()).containsEntry("News", 2L);
  }

  @Test
  void aPreviousCodeStaysReservedAndFollowsTheCurrentTarget() {
    added(store.add(key("a"), "http://a/"));
    moved("a", "b");
    assertThat(join(store.add(key("a"), "http://other/"))).isEqualTo(new Taken(at("a")));
    Link changed = saved(store.replace(key("b"), 2, at("b").content().withTarget("http://b/")));
    assertThat(current("a")).isEqualTo(new Peek.Found(changed));
    saved(
        store.replace(
            key("a"), ANY, at("a").content().withSettings(at("a").settings().withEnabled(false))));
    assertThat(current("a")).isEqualTo(new Peek.Found(at("a")));
    assertThat(new LinkStates(Instant.now(), store::visits).of(at("a")))
        .isNotEqualTo(LinkState.ACTIVE);
  }

  @Test
  void everyPreviousCodeResolvesToItsLinkAndOnlyThatLinkCanReclaimIt() {
    added(store.add(key("a"), "http://a/"));
    Link other = added(store.add(key("other"), "http://other/"));
    moved("a", "b");
    Link third = moved("b", "c");
    assertThat(third.metadata().previousCodes()).containsExactly("a", "b");
    assertThat(current("a")).isEqualTo(new Peek.Found(third));
    assertThat(current("b")).isEqualTo(new Peek.Found(third));
    assertThat(join(store.move(other.key(), 1, key("a"), other.content(), true)))
        .isEqualTo(new Taken(at("a")));
    assertThat(join(store.move(third.key(), 3, key("other"), third.content(), true)))
        .isEqualTo(new Taken(other));
    Link back = moved("c", "a");
    assertThat(back.metadata().previousCodes()).containsExactly("b", "c");
    assertThat(back.settings().movedTo()).isEmpty();
    assertThat(current("b")).isEqualTo(new Peek.Found(back));
    assertThat(current("c")).isEqualTo(new Peek.Found(back));
  }

  @Test
  void aRejectedCodeChangeCreatesNoTags() {
    added(store.add(key("a"), "http://a/"));
    Link other = added(store.add(key("b"), "http://b/"));
    assertThat(join(store.move(key("a"), 1, key("b"), tagged("http://a/", "new"), true)))
        .isEqualTo(new Taken(other));
    assertThat(store.tags().all()).isEmpty();
  }

  /**
   * Simulates a crash while a link's code is being changed from "b" to "c". The link has been added
   * as "c", and its previous code "a" already points there, but "b" has not been updated yet.
   */
  @Test
  void repeatingAnInterruptedCodeChangeKeepsAllPreviousCodes() {
    added(store.add(key("a"), "http://a/"));
    Link link = moved("a", "b");
    LinkContent copy =
        link.content().withMetadata(link.metadata().withPreviousCodes(List.of("a", "b")));
    Optional<Instant> created = Optional.of(link.created());
    ImportOrigin origin = new ImportOrigin(ImportOrigin.NO_NUMBER, 3, created, created, 0);
    added(store.add(key("c"), copy, AddOptions.from(origin)));
    saved(store.replace(key("a"), ANY, link.content().movedTo("c", true)));
    Link repeated = moved("b", "c");
    assertThat(repeated.metadata().previousCodes()).containsExactly("a", "b");
    assertThat(current("a")).isEqualTo(new Peek.Found(repeated));
    assertThat(current("b")).isEqualTo(new Peek.Found(repeated));
  }

  @Test
  void visitsStayCountedWhenALinkGetsItsCodeBack() {
    Link link = added(store.add(key("a"), on(LinkSettings.NONE.withMaxVisits(3))));
    Link moved = moved("a", "b");
    join(store.countVisit(key("b"), moved.number()));
    join(store.countVisit(key("b"), moved.number()));
    Link back = moved("b", "a");
    assertThat(back.number()).isEqualTo(link.number());
    assertThat(join(store.countVisit(key("a"), back.number()))).isEqualTo(new VisitCounted(0));
    assertThat(join(store.countVisit(key("a"), back.number()))).isEqualTo(new UsedUp());
  }

  @Test
  void previousCodesAreDeletedWithTheirLinkOrIndividually() {
    added(store.add(key("a"), "http://a/"));
    moved("a", "b");
    moved("b", "c");
    assertThat(join(store.remove(key("a"), ANY))).isInstanceOf(Deleted.class);
    assertThat(at("c").metadata().previousCodes()).containsExactly("b");
    added(store.add(key("a"), "http://other/"));
    assertThat(join(store.purge(key("c"), ANY))).isInstanceOf(Deleted.class);
    assertThat(look(key("b"))).isEqualTo(Peek.Absent.ABSENT);
    assertThat(at("a").target()).isEqualTo("http://other/");
    assertThat(store.size()).isEqualTo(1);
  }

  @Test
  void theNumberOfPreviousCodesIsLimited() {
    added(store.add(key("0"), "http://a/"));
    for (int i = 0; i < LinkMetadata.MAX_PREVIOUS_CODES; i++) {
      moved("" + i, "" + (i + 1));
    }
    Link link = at("" + LinkMetadata.MAX_PREVIOUS_CODES);
    assertThat(join(store.move(link.key(), link.version(), key("x"), link.content(), true)))
        .isInstanceOf(LinkStore.TooManyCodes.class);
    assertThat(moved(link.key().code(), "3").metadata().previousCodes())
        .hasSize(10)
        .doesNotContain("3");
  }

  private static final Instant THEN = Instant.parse("2012-03-04T05:06:07.089Z");

  private static final ImportOrigin ELSEWHERE =
      new ImportOrigin(5, 3, Optional.of(THEN), Optional.of(THEN.plusSeconds(1)), 2);

  @Test
  void anImportedLinkKeepsItsNumberVersionAndTimestamps() {
    LinkContent draft = LinkContent.to("http://a/");
    Link link = added(store.add(key("a"), draft, AddOptions.from(ELSEWHERE)));
    assertThat(link).isEqualTo(new Link(5, 3, key("a"), draft, THEN, THEN.plusSeconds(1)));
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(link));
    assertThat(store.visits(link.number())).isEqualTo(2);
    assertThat(store.nextNumber()).isEqualTo(6);
    assertThat(saved(store.replace(key("a"), 3, "http://b/")).version()).isEqualTo(4);
    assertThat(added(store.add(key("b"), "http://b/")).number()).isEqualTo(6);
  }

  @Test
  void concurrentlyImportedLinksKeepTheirNumbers() {
    List<CompletionStage<Added>> adding = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      ImportOrigin origin = new ImportOrigin(5 + 2L * i, 1, Optional.empty(), Optional.empty(), 0);
      adding.add(store.add(key("k" + i), LinkContent.to("http://a/"), AddOptions.from(origin)));
    }
    for (int i = 0; i < adding.size(); i++) {
      assertThat(added(adding.get(i)).number()).isEqualTo(5 + 2L * i);
    }
  }

  @Test
  void anImportedLinkGetsANewNumberIfItsOwnIsTaken() {
    added(store.add(key("a"), LinkContent.to("http://a/"), AddOptions.from(ELSEWHERE)));
    Link second =
        added(store.add(key("b"), LinkContent.to("http://b/"), AddOptions.from(ELSEWHERE)));
    assertThat(second.number()).isEqualTo(6);
    assertThat(second.version()).isEqualTo(3);
  }

  @Test
  void aNumberFarAheadIsAssignedOnceEarlierOnesAreSkipped() {
    long far = store.nextNumber() + 50L * LinkStore.MAX_NUMBERS_AHEAD;
    join(store.claim(LinkStore.NUMBERS, far - 1, 1));
    assertThat(store.nextNumber()).isEqualTo(far);
    ImportOrigin origin = new ImportOrigin(far + 1, 1, Optional.empty(), Optional.empty(), 0);
    Link link = added(store.add(key("a"), LinkContent.to("http://a/"), AddOptions.from(origin)));
    assertThat(link.number()).isEqualTo(far + 1);
  }

  @Test
  void aLinkRemembersThatItsTitleWasFetched() {
    LinkContent plain = LinkContent.to("https://example.com/");
    for (String title : List.of("Prices", "")) {
      LinkMetadata fetched = plain.metadata().withTitleFrom(plain.target(), title, 7);
      added(store.add(key("a" + title), plain.withMetadata(fetched)));
      assertThat(
              store.findLatest(key("a" + title)).toCompletableFuture().join().map(Link::metadata))
          .hasValue(fetched);
    }
  }

  @Test
  void aLinkKeepsItsImportBaseline() {
    ImportBaseline baseline = ImportBaseline.read(ByteBuffer.wrap(new byte[] {1, 2, 3, 4, 5, 7}));
    LinkContent plain = LinkContent.to("https://example.com/");
    LinkContent imported = plain.withMetadata(plain.metadata().withBaseline(baseline));
    added(store.add(key("a"), imported));
    assertThat(store.findLatest(key("a")).toCompletableFuture().join().map(Link::content))
        .hasValue(imported);
  }

  @Test
  void anApplyBaseMovesWithItsLinkAndEndsWithIt() {
    LinkContent plain = LinkContent.to("https://example.com/");
    Link first = added(store.add(key("a"), SampleBases.applied(plain, SampleBases.listed(1))));
    ApplyBase base = SampleBases.listed(2).savedAloneAfter(first);
    LinkContent content = SampleBases.applied(plain, base);
    saved(store.replace(key("a"), 1, content));
    assertThat(join(store.findLatest(key("a"))).map(Link::editedVersion)).hasValue(1);

    join(store.move(key("a"), 2, key("b"), content, true));

    Link moved = join(store.findLatest(key("b"))).orElseThrow();
    assertThat(moved.metadata().applyBase().toBytes()).isEqualTo(base.toBytes());
    assertThat(moved.editedVersion()).isEqualTo(moved.version());
    assertThat(join(store.findLatest(key("a"))).orElseThrow().metadata().applyBase())
        .isEqualTo(ApplyBase.NONE);

    join(store.remove(key("b"), moved.version()));
    added(store.add(key("b"), plain));
    assertThat(join(store.findLatest(key("b"))).map(Link::content)).hasValue(plain);
  }

  @Test
  void aLinkInTheTrashIsNotOverdueWhileAFileListsIt() {
    LinkContent trashed =
        LinkContent.to("https://example.com/").withSettings(LinkSettings.NONE.withTrashed(true));
    Link listed = added(store.add(key("a"), SampleBases.applied(trashed, SampleBases.listed(1))));
    Link unlisted = added(store.add(key("b"), SampleBases.applied(trashed, SampleBases.UNLISTED)));
    Overdue overdue = new Overdue(unlisted.changed().plusSeconds(9), Instant.MIN);
    assertThat(passing(overdue)).containsExactly(unlisted);

    join(store.tags().rename(SampleBases.TAG, TagName.ofStored("other")));

    assertThat(passing(overdue)).map(Link::key).containsExactly(listed.key(), unlisted.key());
  }

  @Test
  void archivedLinksAreListedAndCountedSeparately() {
    LinkContent plain = LinkContent.to("https://example.com/");
    LinkContent archived = plain.withMetadata(plain.metadata().withArchived(true));
    added(store.add(key("a"), plain));
    added(store.add(key("b"), plain));
    added(store.add(key("c"), archived));
    added(store.add(key("d"), archived.withSettings(LinkSettings.NONE.withTrashed(true))));

    for (boolean value : List.of(true, false)) {
      LinkFilter filter =
          LinkFilter.of(new LinkFilter.Archived(value), new LinkFilter.NotInTrash());
      var page =
          (Page)
              store
                  .list(new ListRequest(ListRequest.first(Order.OLDEST, 9).from(), 9, filter))
                  .join();
      assertThat(page.links())
          .map(link -> link.key().code())
          .isEqualTo(value ? List.of("c") : List.of("a", "b"));
      var count = (Page) store.list(ListRequest.count(filter)).join();
      assertThat(count.total().orElseThrow().links()).isEqualTo(page.links().size());
    }
  }

  @Test
  void anonymousLinksHaveNoAuthorAndNothingButATargetAndAFetchedTitle() {
    LinkContent plain = LinkContent.to("https://example.com/");
    LinkMetadata none = plain.metadata();
    added(store.add(key("plain"), plain));
    Link titled = added(store.add(key("titled"), plain));
    store
        .replace(
            titled.key(), 1, plain.withMetadata(none.withTitleFrom(plain.target(), "Title", 2)))
        .toCompletableFuture()
        .join();
    added(store.add(key("by-key"), plain.withAuthor(7)));
    added(store.add(key("typed"), plain.withMetadata(none.withTitle("Title"))));
    ImportBaseline baseline = ImportBaseline.read(ByteBuffer.wrap(new byte[] {1}));
    added(store.add(key("imported"), plain.withMetadata(none.withBaseline(baseline))));

    for (boolean value : List.of(true, false)) {
      LinkFilter filter = LinkFilter.of(new LinkFilter.Anonymous(value));
      var page =
          (Page)
              store
                  .list(new ListRequest(ListRequest.first(Order.OLDEST, 9).from(), 9, filter))
                  .join();
      assertThat(page.links())
          .map(link -> link.key().code())
          .isEqualTo(value ? List.of("plain", "titled") : List.of("by-key", "typed", "imported"));
    }
  }

  @Test
  void aLinkKeepsItsImportedVisits() {
    LinkContent draft = LinkContent.to("http://a/");
    Link link =
        added(
            store.add(key("a"), draft.withMetadata(draft.metadata().withImportedVisits(1L << 40))));
    assertThat(look(key("a"))).isEqualTo(new Peek.Found(link));
    assertThat(link.metadata().importedVisits()).isEqualTo(1L << 40);
  }

  @Test
  void aStoreThatContinuesAnotherNeverReusesItsCodes() throws Exception {
    join(store.claim(7, 0, 100));
    added(store.add(key("a"), "http://a/"));
    Generator generator = store.generator();
    assertThat(generator.secret()).isEqualTo(store.secret());
    assertThat(generator.next().get(7)).isEqualTo(100);
    try (LinkStore other = create(false)) {
      assertThat(join(other.adopt(generator))).isInstanceOf(Continued.class);
      assertThat(other.secret()).isEqualTo(store.secret());
      assertThat(other.generator().next()).isEqualTo(generator.next());
      long first = ((Range) join(other.claim(7, 0, 1))).first();
      assertThat(first).isGreaterThanOrEqualTo(100);
      assertThat(join(other.adopt(generator))).isInstanceOf(Continued.class);
      assertThat(other.generator().next().get(7)).isEqualTo(first + 1);
    }
  }

  @Test
  void aStoreThatHasGeneratedCodesKeepsItsOwnSecret() {
    join(store.claim(7, 0, 1));
    byte[] secret = store.secret();
    byte[] others = store.secret();
    others[0]++;
    Generator generator = new Generator(others, Collections.nCopies(LinkStore.NUMBERS, 1_000L));
    assertThat(join(store.adopt(generator))).isInstanceOf(AlreadyInUse.class);
    assertThat(store.secret()).isEqualTo(secret);
    assertThat(store.generator().next().get(7)).isEqualTo(1);
  }

  @Test
  void aTagCanExistWithoutLinks() {
    TagName name = ((TagName.Valid) TagName.parse("News")).name();
    assertThat(join(store.tags().create(name)))
        .isEqualTo(new TagStore.Known(new TagStore.Tag(name, 0)));
    assertThat(store.tags().all()).containsExactly(new TagStore.Tag(name, 0));
    TagName again = ((TagName.Valid) TagName.parse("NEWS")).name();
    assertThat(join(store.tags().create(again))).isInstanceOf(TagStore.Known.class);
    assertThat(store.tags().all()).hasSize(1);
  }

  @Test
  void theGeneratorSecretIsReturnedAsADefensiveCopy() {
    byte[] secret = store.secret();
    assertThat(secret).hasSize(CodeGenerator.SECRET_BYTES);
    secret[0]++;
    assertThat(store.secret()).isNotEqualTo(secret);
  }

  @Test
  void exactlyOneOf100RacingAddsOfTheSameCodeWins() throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
      CountDownLatch start = new CountDownLatch(1);
      List<Future<CompletionStage<Added>>> racing = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        String target = "http://a/" + i;
        racing.add(
            threads.submit(() -> {
              start.await();
              return store.add(key("wanted"), target);
            }));
      }
      start.countDown();
      List<Added> outcomes = new ArrayList<>();
      for (Future<CompletionStage<Added>> each : racing) {
        outcomes.add(join(each.get()));
      }
      assertThat(outcomes).filteredOn(Saved.class::isInstance).hasSize(1);
      assertThat(outcomes).filteredOn(Taken.class::isInstance).hasSize(99);
      assertThat(outcomes)
          .filteredOn(Taken.class::isInstance)
          .allMatch(taken -> look(key("wanted")).equals(new Peek.Found(((Taken) taken).holder())));
    }
  }

  @Test
  void operationsOfEightThreadsOnOneCodeAreLinearizable() throws Exception {
    Random random = new Random(Seed.next("LinkStoreContract"));
    try (ExecutorService threads = Executors.newFixedThreadPool(RACING_THREADS)) {
      for (int round = 0; round < rounds(Seed.rounds(50, 5_000)); round++) {
        LinkKey key = key("raced" + round);
        OneKeyHistory history = new OneKeyHistory();
        List<Future<?>> racing = new ArrayList<>();
        for (int i = 0; i < RACING_THREADS; i++) {
          Random own = new Random(random.nextLong());
          racing.add(threads.submit(() -> race(key, history, own)));
        }
        for (Future<?> each : racing) {
          each.get();
        }
        history.check();
      }
    }
  }

  private void race(LinkKey key, OneKeyHistory history, Random random) {
    for (int i = 0; i < 20; i++) {
      String target = "http://t/" + random.nextLong();
      // A replace or remove succeeds only if the link has this version. A number from 1 to 3 is
      // right often enough that both successes and version conflicts occur.
      int version = random.nextBoolean() ? ANY : 1 + random.nextInt(3);
      int begun = history.tick();
      history.note(
          begun,
          switch (random.nextInt(7)) {
            case 0, 1 -> join(store.add(key, target));
            case 2, 3 -> join(store.replace(key, version, target));
            case 4 -> join(store.remove(key, version));
            default -> newest(store, key);
          });
    }
  }

  @Test
  void behavesLikeAMap() {
    Random random = new Random(Seed.next("LinkStoreContract"));
    Map<String, String> model = new HashMap<>();
    for (int i = 0; i < rounds(2_000); i++) {
      String code = "k" + random.nextInt(50);
      String target = "http://t/" + i;
      switch (random.nextInt(3)) {
        case 0 -> {
          Added outcome = join(store.add(key(code), target));
          assertThat(outcome instanceof Saved).isEqualTo(model.putIfAbsent(code, target) == null);
        }
        case 1 -> {
          Replaced outcome = join(store.replace(key(code), ANY, target));
          assertThat(outcome instanceof Saved).isEqualTo(model.replace(code, target) != null);
        }
        default -> {
          Removed outcome = join(store.remove(key(code), ANY));
          assertThat(outcome instanceof Deleted).isEqualTo(model.remove(code) != null);
        }
      }
    }
    Map<String, String> listed = new HashMap<>();
    Listings.newest(store).forEach(link -> listed.put(link.key().code(), link.target()));
    assertThat(listed).isEqualTo(model);
    assertThat(store.size()).isEqualTo(model.size());
  }

  /** Returns the links that meet the conditions, oldest first. */
  final List<Link> passing(LinkFilter.Condition... conditions) {
    return Listings.all(store, Order.OLDEST, LinkFilter.of(conditions), 2);
  }

  static Link added(CompletionStage<Added> stage) {
    return ((Saved) join(stage)).link();
  }

  static Link saved(CompletionStage<Replaced> stage) {
    return ((Saved) join(stage)).link();
  }

  protected static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  /**
   * Waits for the store to reserve a range of sequence numbers, and returns that range. Fails the
   * test if the store refuses.
   */
  protected static Range range(CompletionStage<Claimed> stage) {
    return (Range) join(stage);
  }

  @Test
  void documentsAreSavedReplacedAndDeleted() {
    DocumentStore documents = store.documents();
    assertThat(join(documents.put("a/1", "first"))).isEqualTo(new DocumentStore.Done());
    join(documents.put("a/\uffff", "é😀"));
    join(documents.put("a0", ""));
    join(documents.put("a/1", "second"));
    assertThat(documents.withPrefix("a/"))
        .containsExactly(Map.entry("a/1", "second"), Map.entry("a/\uffff", "é😀"));

    assertThat(join(documents.delete("a/1"))).isEqualTo(new DocumentStore.Done());
    assertThat(join(documents.delete("a/1"))).isEqualTo(new DocumentStore.Done());
    assertThat(documents.all()).containsOnlyKeys("a/\uffff", "a0");
  }

  @Test
  void aDeletionStoresItsDeletedRows() {
    LinkKey key = key("imported");
    join(store.add(key, "https://example.com/"));
    DeletedRow row = new DeletedRow(-7, DeletedRow.NO_TIME);

    assertThat(join(store.remove(key, 1, List.of(row)))).isInstanceOf(LinkStore.Deleted.class);

    assertThat(join(store.deletedRows().find(-7))).containsExactly(row);
  }

  @Test
  void deletedRowsAreASetThatIsSearchedByHash() {
    DeletedRowStore rows = store.deletedRows();
    DeletedRow untimed = new DeletedRow(-5, DeletedRow.NO_TIME);
    DeletedRow timed = new DeletedRow(-5, 1_600_000_000);
    DeletedRow other = new DeletedRow(-6, 0);
    for (DeletedRow row : List.of(untimed, timed, timed, other)) {
      assertThat(join(rows.add(row))).isEmpty();
    }
    assertThat(join(rows.find(-5))).containsExactlyInAnyOrder(untimed, timed);

    assertThat(join(rows.remove(timed))).isEmpty();
    assertThat(join(rows.remove(timed))).isEmpty();
    assertThat(join(rows.find(-5))).containsExactly(untimed);
    assertThat(join(rows.find(-6))).containsExactly(other);
    assertThat(join(rows.find(0))).isEmpty();
  }

  @Test
  void documentsHaveATotalSizeLimit() {
    DocumentStore documents = store.documents();
    assertThat(join(documents.put("withholding/1/true/", "an obsolete marker takes no room")))
        .isEqualTo(new DocumentStore.Done());
    String body = "x".repeat(DocumentStore.MAX_DOCUMENT_CHARS - 4);
    for (int i = 0; i < DocumentStore.MAX_TOTAL_CHARS / DocumentStore.MAX_DOCUMENT_CHARS; i++) {
      assertThat(join(documents.put("%04d".formatted(i), body)))
          .isEqualTo(new DocumentStore.Done());
    }
    assertThat(join(documents.put("more", ""))).isEqualTo(new DocumentStore.NoRoom());
    assertThat(join(documents.put("webhook/1", "has its own room")))
        .isEqualTo(new DocumentStore.Done());
    assertThat(join(documents.put("0000", "shorter"))).isEqualTo(new DocumentStore.Done());
    assertThat(join(documents.put("more", ""))).isEqualTo(new DocumentStore.Done());
  }
}
