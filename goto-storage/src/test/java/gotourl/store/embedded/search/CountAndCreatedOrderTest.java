package gotourl.store.embedded.search;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.Cursor;
import gotourl.link.Domains;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Total;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.TextFilter;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.search.ScanLoop.Search;
import gotourl.store.embedded.table.IndexBlock;
import gotourl.support.Listings;
import gotourl.support.RandomLinks;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests counting, and sorting by creation time, in a store with several blocks of links. */
class CountAndCreatedOrderTest {

  private static final int BLOCKS = 6;
  private static final int LINKS = BLOCKS * IndexBlock.ROWS - 100;
  private static final LinkFilter UNTRASHED = LinkFilter.of(new LinkFilter.NotInTrash());

  /** A filter that the index cannot decide. */
  private static final LinkFilter EVERY_CODE = LinkFilter.of(new LinkFilter.WithCode(_ -> true));

  private static final ListRequest FIRST_PAGE = ListRequest.first(Order.CREATED, 10);

  private final Random random = new Random(Seed.next("CountAndCreatedOrderTest"));
  private final RandomLinks some = new RandomLinks(random);
  private final EmbeddedStore store = SimStore.open(new SimDisk(1));

  CountAndCreatedOrderTest() throws Exception {}

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ascending", "descending", "shuffled", "few dates"})
  @Tag("slow")
  void bothAgreeWithAPlainListWhileLinksChange(String dates) {
    fill(times(dates));
    for (int round = 0; round < Seed.rounds(3, 500); round++) {
      change("new" + round);
      List<Link> links = SimStore.links(store).stream().sorted(Listings.BY_CREATION).toList();
      LinkFilter filter = some.filter(LINKS).and(round % 2 == 0 ? some.search() : LinkFilter.ALL);
      for (LinkFilter each : List.of(UNTRASHED, filter)) {
        List<Link> passing = links.stream().filter(each::passes).toList();
        ListRequest request =
            ListRequest.first(Order.CREATED, 200 + random.nextInt(800))
                .withFilter(each)
                .withMaxBytes(50_000 + random.nextInt(200_000));
        assertThat(
                Listings.all(
                    request, page -> finish(store.searches().createdSearch(page, () -> 0))))
            .as("%s", each)
            .isEqualTo(passing);
        assertThat(finish(store.searches().countSearch(each, () -> 0)).total())
            .as("%s", each)
            .contains(new Total(passing.size(), true));
      }
    }
  }

  /**
   * A search runs in steps, and each step reads at most one block of links. One extra step consults
   * the index's entries for the blocks. A page that reads at most two blocks therefore takes at
   * most three steps.
   */
  @ParameterizedTest
  @ValueSource(strings = {"ascending", "descending", "equal"})
  void everyPageReadsAtMostTwoBlocksIfTheTimesAreInOrder(String dates) {
    fill(times(dates));
    assertThat(steps(store.searches().countSearch(UNTRASHED, () -> 0))).isEqualTo(BLOCKS);

    Cursor from = Cursor.start(Order.CREATED);
    for (int page = 0; page < LINKS / 500; page++) {
      Search search =
          store.searches().createdSearch(new ListRequest(from, 500, LinkFilter.ALL), () -> 0);
      assertThat(steps(search)).isLessThanOrEqualTo(3);
      from = ((LinkStore.Page) search.page()).next().orElseThrow();
    }
  }

  @Test
  void theByteSearchFindsALinkByItsCodeInAnotherDomain() {
    var created = store.domains().create("shop.example", false, Fallbacks.NONE, DomainOptions.NONE);
    saveAll();
    var shop = ((Domains.Saved) created.toCompletableFuture().join()).domain().domain();
    var _ = store.add(key(shop, "flyer"), some.content());
    saveAll();
    var _ =
        store.move(key(shop, "flyer"), LinkStore.ANY_VERSION, key("menu"), some.content(), true);
    for (int i = 0; i < 2 * TextConditions.MIN_ROWS; i++) {
      add("k" + i, i);
    }
    saveAll();
    TextFilter text = ((TextFilter.Valid) TextFilter.parse("/flyer/")).text();

    assertThat(
            scan(LinkFilter.of(text.withOtherCodes(LinkFilter.ALL), new LinkFilter.PrimaryCode())))
        .extracting(Link::key)
        .containsExactly(key("menu"));
  }

  /** Lists in small pages, so that scans start in the middle of a block. */
  private List<Link> scan(LinkFilter filter) {
    return Listings.all(
        ListRequest.first(Order.OLDEST, 1).withFilter(filter),
        request -> {
          PendingPage page = store.list(request);
          while (!page.isDone()) {
            store.searches().loop().scanOnce();
          }
          return Listings.page(page);
        });
  }

  @Test
  void atTheTimeLimitACountThatReadsEveryLinkIsALowerBound() {
    int links = 20 * IndexBlock.ROWS;
    fill(links, i -> i);
    Total total = countWithSlowSteps(EVERY_CODE);
    assertThat(total.isExact()).isFalse();
    assertThat(total.links()).isBetween(1L, links - 1L);
    assertThat(countWithSlowSteps(UNTRASHED).isExact()).isTrue();
  }

  @Test
  void aFewThousandLinksAreCountedExactlyHoweverBusyTheMachineIs() {
    fill(times("ascending"));
    assertThat(countWithSlowSteps(EVERY_CODE)).isEqualTo(new Total(LINKS, true));
  }

  @Test
  void thousandsOfLinksAreSortedHoweverBusyTheMachineIs() {
    fill(times("shuffled"));

    assertThat(finish(store.searches().createdSearch(FIRST_PAGE, ticking(10_000))).links())
        .hasSize(10);
  }

  @Test
  @Tag("slow")
  void atTheTimeLimitAPageOfMillionsFailsUntilEnoughIsIndexed() {
    for (long i = 0; i < 20; i++) {
      var _ = store.claim(LinkStore.NUMBERS, i << 18, 1);
      store.saveOnce();
      add("k" + i, 0);
      store.saveOnce();
    }

    Search search = store.searches().createdSearch(FIRST_PAGE, ticking(2_000));
    assertThat(steps(search)).isGreaterThan(CreatedScan.MIN_STEPS);
    assertThat(((Unlisted) search.page()).reason()).isEqualTo(Unlisted.Reason.TIMEOUT);

    Search retry = store.searches().createdSearch(FIRST_PAGE, ticking(2_000));
    steps(retry);
    assertThat(((LinkStore.Page) retry.page()).links()).hasSize(10);
  }

  @Test
  void aCancelledCountStops() {
    fill(times("ascending"));
    PendingPage count = store.list(ListRequest.count(EVERY_CODE));
    store.searches().loop().scanOnce();
    count.cancel(false);
    store.searches().loop().scanOnce();
    assertThat(store.searches().loop().scanOnce()).isFalse();
    assertThat(((Unlisted) count.join()).reason()).isEqualTo(Unlisted.Reason.CANCELLED);
  }

  @Test
  void unusedNumbersAreSkipped() {
    add("near", 2);
    var _ = store.claim(LinkStore.NUMBERS, 1 << 22, 1);
    store.saveOnce();
    add("far", 1);
    store.saveOnce();

    assertThat(steps(store.searches().countSearch(UNTRASHED, () -> 0))).isLessThan(300);
    assertThat(SimStore.page(store, FIRST_PAGE).links())
        .extracting(link -> link.key().code())
        .containsExactly("near", "far");
  }

  /**
   * Counts the matching links with a fake clock that advances so fast that a single step exceeds
   * the time limit.
   */
  private Total countWithSlowSteps(LinkFilter filter) {
    Search count = store.searches().countSearch(filter, ticking(2_000));
    steps(count);
    return ((LinkStore.Page) count.page()).total().orElseThrow();
  }

  private IntUnaryOperator times(String dates) {
    return switch (dates) {
      case "ascending" -> i -> i;
      case "descending" -> i -> LINKS - i;
      case "shuffled" -> _ -> random.nextInt(LINKS);
      case "few dates" -> _ -> random.nextInt(3) * LINKS / 3;
      case "equal" -> _ -> 0;
      default -> throw new AssertionError(dates);
    };
  }

  private void fill(IntUnaryOperator createdMillis) {
    fill(LINKS, createdMillis);
  }

  private void fill(int links, IntUnaryOperator createdMillis) {
    for (int i = 0; i < links; i++) {
      add("k" + i, createdMillis.applyAsInt(i));
      if (i % 50 == 0) {
        saveAll();
      }
    }
    saveAll();
  }

  private void add(String code, int createdMillis) {
    ImportOrigin origin = ImportOrigin.at(Instant.ofEpochMilli(createdMillis));
    var _ = store.add(key(code), some.content(), AddOptions.from(origin));
  }

  /**
   * Adds, deletes or trashes one link. It makes only one change, so that each kind of change has to
   * invalidate the cached block by itself.
   */
  private void change(String newCode) {
    String code = "k" + random.nextInt(LINKS);
    switch (random.nextInt(3)) {
      case 0 -> add(newCode, random.nextInt(2 * LINKS));
      case 1 -> store.remove(key(code), LinkStore.ANY_VERSION);
      default -> {
        var trashed = some.content().withSettings(LinkSettings.NONE.withTrashed(true));
        var _ = store.replace(key(code), LinkStore.ANY_VERSION, trashed);
      }
    }
    saveAll();
  }

  private void saveAll() {
    while (store.saveOnce()) {
      // Each call saves one batch of queued writes. Repeat until none are left.
    }
  }

  private static LongSupplier ticking(int millisPerStep) {
    AtomicLong nanos = new AtomicLong();
    return () -> nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millisPerStep));
  }

  private static LinkStore.Page finish(Search search) {
    steps(search);
    return (LinkStore.Page) search.page();
  }

  private static int steps(Search search) {
    int steps = 1;
    while (search.step()) {
      steps++;
    }
    search.close();
    return steps;
  }
}
