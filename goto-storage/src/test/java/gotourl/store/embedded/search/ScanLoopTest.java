package gotourl.store.embedded.search;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unlisted.Reason;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.TextFilter;
import gotourl.store.embedded.search.ScanLoop.Search;
import gotourl.store.embedded.table.FrameSource;
import gotourl.store.embedded.table.IndexBlock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ScanLoopTest {

  /**
   * The number of links. Each call to scanOnce() scans one block, so a full scan takes four calls.
   */
  private static final int LINKS = 4 * IndexBlock.ROWS;

  private final AtomicLong nanos = new AtomicLong(-5);
  private final FrameSource source = new FrameSource();
  private int closed;
  private final ScanLoop loop = new ScanLoop(() -> source, nanos::get);

  ScanLoopTest() {
    source.meanwhile = () -> nanos.addAndGet(ScanLoop.SHORT_STEPS_NANOS);
    for (int number = 0; number < LINKS; number++) {
      source.put(new Link(number, 1, key("k" + number), "http://t/", Instant.EPOCH, Instant.EPOCH));
    }
  }

  @Test
  void anUnfilteredPageIsReturnedImmediately() {
    PendingPage page = loop.submit(ListRequest.first(Order.NEWEST, 10));
    assertThat(((Page) page.resultNow()).links()).hasSize(10);
    assertThat(loop.scanOnce()).isFalse();
  }

  @Test
  void aSlowUnfilteredPageIsQueuedLikeAFilteredOne() {
    for (long number = 1; number < LINKS; number++) {
      source.remove(number);
    }
    long far = (ScanLoop.MAX_BLOCKS_AT_ONCE + 1L) * IndexBlock.ROWS;
    source.put(new Link(far, 1, key("far"), "http://t/", Instant.EPOCH, Instant.EPOCH));
    PendingPage page = loop.submit(ListRequest.first(Order.NEWEST, 10));
    assertThat(page.isDone()).isFalse();
    runOut();
    assertThat(((Page) page.resultNow()).links()).extracting(Link::number).containsExactly(far, 0L);
  }

  @Test
  void aPageThatExcludesTrashIsImmediateUnlessMostLinksAreTrashed() {
    ListRequest unbinned =
        ListRequest.first(Order.NEWEST, 10).withFilter(LinkFilter.of(new LinkFilter.NotInTrash()));
    assertThat(((Page) loop.submit(unbinned).resultNow()).links()).hasSize(10);
    LinkContent binned =
        new LinkContent("http://t/", LinkSettings.NONE.withTrashed(true), LinkMetadata.EMPTY, 0);
    for (long number = LINKS; number < 2 * LINKS; number++) {
      source.put(new Link(number, 1, key("k" + number), binned, Instant.EPOCH, Instant.EPOCH));
    }
    PendingPage page = loop.submit(unbinned);
    assertThat(page.isDone()).isFalse();
    runOut();
    assertThat(((Page) page.resultNow()).links()).hasSize(10);
  }

  @Test
  void searchesRunOneAtATimeInArrivalOrder() {
    PendingPage first = search("x");
    PendingPage second = search("t");
    for (int turn = 0; turn < 4; turn++) {
      assertThat(first.isDone()).isFalse();
      assertThat(loop.scanOnce()).isTrue();
    }
    assertThat(((Page) first.resultNow()).links()).isEmpty();
    assertThat(second.isDone()).isFalse();
    runOut();
    assertThat(((Page) second.resultNow()).links()).hasSize(10);
  }

  @Test
  void searchesBeyondTheQueueCapacityAreRefused() {
    List<PendingPage> waiting = new ArrayList<>();
    for (int i = 0; i < ScanLoop.MAX_WAITING; i++) {
      waiting.add(search("x"));
    }
    assertRefused(search("x"), Reason.BUSY);
    assertThat(waiting).noneMatch(PendingPage::isDone);
    waiting.get(3).cancel(false);
    assertThat(search("x").isDone()).isFalse();
    assertRefused(search("x"), Reason.BUSY);
    runOut();
    for (int i = 0; i < ScanLoop.MAX_WAITING; i++) {
      assertThat(search("x").isDone()).isFalse();
    }
  }

  @Test
  void aQueuedSearchTimesOutWhileAnotherIsRunning() {
    PendingPage served = search("x");
    loop.scanOnce();
    PendingPage late = search("x");
    nanos.addAndGet(ScanLoop.MAX_WAIT_NANOS / 2);
    PendingPage inTime = search("t");
    nanos.addAndGet(ScanLoop.MAX_WAIT_NANOS / 2 + 1);
    loop.scanOnce();
    assertRefused(late, Reason.BUSY);
    runOut();
    assertThat(served.resultNow()).isInstanceOf(Page.class);
    assertThat(inTime.resultNow()).isInstanceOf(Page.class);
  }

  @Test
  void aSlowSearchReturnsAPartialPageAndYieldsToOthers() {
    PendingPage page = search("K" + (LINKS - 1));
    PendingPage other = search("x");
    loop.scanOnce();
    nanos.addAndGet(ScanLoop.MAX_TURN_NANOS);
    loop.scanOnce();
    Page found = (Page) page.resultNow();
    assertThat(found.links()).isNotEmpty();
    assertThat(found.next().orElseThrow().number()).isEqualTo(2L * IndexBlock.ROWS);
    assertThat(other.isDone()).isFalse();
  }

  @Test
  void aSinglePageSearchCompletesOverSeveralTurns() {
    OnePage search = new OnePage(5);
    PendingPage page = loop.submit(search);
    PendingPage other = search("x");
    endTurn();
    assertThat(page.isDone()).isFalse();
    assertThat(search.isOpen).isFalse();
    while (!other.isDone()) {
      assertThat(search.steps).isEqualTo(2);
      loop.scanOnce();
    }
    while (!page.isDone()) {
      endTurn();
    }
    assertThat(search.steps).isEqualTo(5);
    assertThat(((Page) page.resultNow()).links()).hasSize(5);
    assertThat(search.isOpen).isFalse();
  }

  @Test
  void aSlowSinglePageSearchIsRefusedRatherThanTruncated() {
    OnePage search = new OnePage(Integer.MAX_VALUE);
    PendingPage page = loop.submit(search);
    for (int turns = 0; !page.isDone(); turns++) {
      assertThat(turns).isLessThanOrEqualTo(31);
      endTurn();
    }
    assertRefused(page, Reason.BUSY);
    assertThat(search.isOpen).isFalse();
    assertThat(loop.scanOnce()).isFalse();
  }

  @Test
  void aSearchWaitingForAnotherTurnCanBeCancelled() {
    PendingPage page = loop.submit(new OnePage(5));
    endTurn();
    page.cancel(false);
    assertThat(loop.scanOnce()).isFalse();
    for (int i = 0; i < ScanLoop.MAX_WAITING; i++) {
      assertThat(search("x").isDone()).isFalse();
    }
  }

  private void endTurn() {
    if (loop.scanOnce()) {
      nanos.addAndGet(ScanLoop.MAX_TURN_NANOS);
      loop.scanOnce();
    }
  }

  @Test
  void aCancelledSearchStopsAtTheNextBlock() {
    PendingPage page = search("x");
    loop.scanOnce();
    assertThat(page.cancel(true)).isTrue();
    assertRefused(page, Reason.CANCELLED);
    source.decoded = 0;
    PendingPage next = search("t");
    loop.scanOnce();
    loop.scanOnce();
    assertThat(((Page) next.resultNow()).links()).hasSize(10);
    assertThat(source.decoded).isEqualTo(10);
    assertThat(loop.scanOnce()).isFalse();
  }

  @Test
  void closingRefusesPendingAndLaterSearches() {
    PendingPage current = search("x");
    loop.scanOnce();
    PendingPage waiting = search("x");
    loop.close();
    assertRefused(current, Reason.CLOSED);
    assertRefused(waiting, Reason.CLOSED);
    assertRefused(search("x"), Reason.CLOSED);
  }

  /**
   * A search must close its files however it ends, because a file that is left open keeps using
   * disk space after compaction has deleted it.
   */
  @Test
  void aSearchReleasesItsResourcesHoweverItEnds() {
    var _ = loop.submit(new Closing(new PageScan(source, filtered("t"))));
    loop.scanOnce();
    assertThat(closed).isEqualTo(1);
    PendingPage cancelled = loop.submit(new Closing(new PageScan(source, filtered("x"))));
    loop.scanOnce();
    assertThat(closed).isEqualTo(1);
    cancelled.cancel(false);
    loop.scanOnce();
    assertThat(closed).isEqualTo(2);
    var _ = loop.submit(new Closing(new PageScan(source, filtered("x"))));
    loop.scanOnce();
    loop.close();
    assertThat(closed).isEqualTo(3);
  }

  @Test
  void theScanThreadServesSearchesAndStopsWithTheLoop() {
    loop.start("goto-scan-test");
    for (int i = 0; i < 100; i++) {
      assertThat(((Page) search("k4").join()).links()).hasSize(10);
    }
    PendingPage last = search("x");
    loop.close();
    assertThat(last.isDone()).isTrue();
    assertThat(Thread.getAllStackTraces().keySet())
        .noneMatch(thread -> thread.getName().equals("goto-scan-test"));
  }

  /** A bug or an unreadable file fails only the search that runs into it. */
  @Test
  void aSearchThatFailsDoesNotEndTheOthers() {
    FrameSource broken = new FrameSource();
    source.links.values().forEach(broken::put);
    broken.meanwhile =
        () -> {
          throw new InternalError("a fault occurred in an unsafe memory access operation");
        };
    ScanLoop failing = new ScanLoop(() -> broken, nanos::get);
    PendingPage first = failing.submit(filtered("x"));
    PendingPage second = failing.submit(filtered("x"));
    failing.scanOnce();
    assertThat(first.isCompletedExceptionally()).isTrue();
    assertThat(second.isDone()).isFalse();
    failing.scanOnce();
    assertThat(second.isCompletedExceptionally()).isTrue();
  }

  private PendingPage search(String text) {
    return loop.submit(filtered(text));
  }

  private static ListRequest filtered(String text) {
    TextFilter contained = ((TextFilter.Valid) TextFilter.parse(text)).text();
    return ListRequest.first(Order.NEWEST, 10).withFilter(LinkFilter.of(contained));
  }

  private void runOut() {
    while (loop.scanOnce()) {
      // Each call does one step of a search. Repeat until no search is waiting.
    }
  }

  private static void assertRefused(PendingPage page, Reason reason) {
    assertThat(((Unlisted) page.resultNow()).reason()).isEqualTo(reason);
  }

  /** A fake search that finds one link per step, and cannot return a partial page. */
  private static final class OnePage implements Search {

    private final int maxSteps;
    private final List<Link> links = new ArrayList<>();
    private int steps;
    private boolean isOpen;

    OnePage(int maxSteps) {
      this.maxSteps = maxSteps;
    }

    @Override
    public boolean step() {
      isOpen = true;
      links.add(new Link(steps, 1, key("k"), "http://t/", Instant.EPOCH, Instant.EPOCH));
      return ++steps < maxSteps;
    }

    @Override
    public boolean hasCursor() {
      return false;
    }

    @Override
    public Page page() {
      return new Page(List.copyOf(links), Optional.empty());
    }

    @Override
    public void close() {
      isOpen = false;
    }
  }

  /** A search that counts how often it is closed. */
  private final class Closing implements ScanLoop.Search {
    private final PageScan scan;

    Closing(PageScan scan) {
      this.scan = scan;
    }

    @Override
    public boolean step() {
      return scan.step();
    }

    @Override
    public boolean hasCursor() {
      return true;
    }

    @Override
    public Page page() {
      return scan.page();
    }

    @Override
    public void close() {
      closed++;
    }
  }
}
