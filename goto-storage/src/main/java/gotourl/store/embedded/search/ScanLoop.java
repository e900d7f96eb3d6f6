package gotourl.store.embedded.search;

import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.LinuxThread;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.store.embedded.table.LinkSource;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The event loop for searches that cannot be completed immediately. It runs one search at a time,
 * in arrival order, so that all searches together use at most one core. Each search runs for a time
 * slice ({@link Search#turnNanos}). A search with a cursor then returns its results so far, and the
 * client requests the next page. A search without one ({@link Search#hasCursor}) rejoins the queue
 * until it is complete, or is rejected after {@link #MAX_SEARCH_NANOS}.
 *
 * <p>{@link #scanOnce} runs one iteration. A thread calls it repeatedly, and tests call it
 * directly.
 */
public final class ScanLoop {

  private static final Logger LOG = System.getLogger(ScanLoop.class.getName());

  /**
   * The maximum number of waiting searches. If the queue were longer, the last search would wait
   * for more than {@link #MAX_WAIT_NANOS} anyway.
   */
  static final int MAX_WAITING = 16;

  /** The longest time that a search may wait to start. Users give up after about this long. */
  static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The time slice of a search. At 3 GB/s it covers about 30 million links of 100 bytes each. */
  static final long MAX_TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The time slice of a search that should not noticeably delay others. */
  static final long SHORT_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /**
   * How long short steps run without yielding. On a busy core, each yield can cost a whole time
   * slice of the operating system, which is a thousand times as long as such a step.
   */
  static final long SHORT_STEPS_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * The total timeout for a search. It leaves room for one time slice of every other queued search,
   * and is below the usual proxy timeout of one minute.
   */
  static final long MAX_SEARCH_NANOS = TimeUnit.SECONDS.toNanos(30);

  /**
   * The maximum number of blocks scanned on the caller's thread for a page that needs no index. One
   * or two blocks fill a page unless nearly all their links were deleted, and empty blocks are
   * cheap.
   */
  static final int MAX_BLOCKS_AT_ONCE = 64;

  /** The retry delay for rejected clients. At least one time slice has ended by then. */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /**
   * A search that is waiting for its turn.
   *
   * @param sinceNanos the time at which it was submitted
   * @param timeoutNanos the timeout, measured from that time
   */
  private record Waiting(Search search, PendingPage page, long sinceNanos, long timeoutNanos) {

    boolean isOverdue(long nowNanos) {
      return nowNanos - sinceNanos > timeoutNanos;
    }

    /** Returns a copy with the longer timeout that applies once a search has started. */
    Waiting again() {
      return new Waiting(search, page, sinceNanos, MAX_SEARCH_NANOS);
    }
  }

  private final Supplier<LinkSource> sources;
  private final LongSupplier nanos;

  private final Queue<Waiting> queue = new ConcurrentLinkedQueue<>();

  /**
   * An upper bound for the queue size, incremented before adding and decremented after removing.
   */
  private final AtomicInteger waiting = new AtomicInteger();

  private volatile boolean closing;

  /**
   * Set after the last call to {@link #scanOnce}. A thread that queues a search after that point
   * must complete the search's page itself.
   */
  private volatile boolean ended;

  private final BackgroundLoop loop = new BackgroundLoop();

  private @Nullable Waiting current;

  private long turnStartNanos;

  /**
   * Creates the loop without starting a thread.
   *
   * @param sources creates a source for each page
   * @param nanos a monotonic clock
   */
  ScanLoop(Supplier<LinkSource> sources, LongSupplier nanos) {
    this.sources = sources;
    this.nanos = nanos;
  }

  public void start(String name) {
    loop.start(Thread.ofPlatform().daemon().name(name).unstarted(this::run));
  }

  /**
   * Submits a search for one page in number order without blocking. The returned future always
   * completes.
   */
  PendingPage submit(ListRequest listing) {
    if (closing) {
      return PendingPage.of(closed());
    }
    PageScan scan = new PageScan(sources.get(), listing);
    for (int blocks = 0; blocks < MAX_BLOCKS_AT_ONCE && !scan.usesIndex(); blocks++) {
      if (!scan.step()) {
        // If the store was closed during the scan, the page may be missing links.
        return PendingPage.of(closing ? closed() : scan.page());
      }
    }
    return enqueue(scan);
  }

  /** Queues a search, without first trying to complete it on the caller's thread. */
  public PendingPage submit(Search search) {
    return closing ? PendingPage.of(closed()) : enqueue(search);
  }

  private PendingPage enqueue(Search search) {
    if (waiting.incrementAndGet() > MAX_WAITING) {
      waiting.decrementAndGet();
      return PendingPage.of(busy());
    }
    PendingPage page = new PendingPage();
    enqueue(new Waiting(search, page, nanos.getAsLong(), MAX_WAIT_NANOS));
    loop.wake();
    if (ended) {
      closeAll();
    }
    return page;
  }

  /** Queues a request. The caller must already have incremented {@link #waiting}. */
  private void enqueue(Waiting request) {
    queue.add(request);
    // A cancelled request leaves the queue immediately.
    var _ = request.page.whenComplete((_, _) -> leave(request));
  }

  private boolean leave(Waiting request) {
    boolean left = queue.remove(request);
    if (left) {
      waiting.decrementAndGet();
    }
    return left;
  }

  /** Runs one step of one search. Returns false if no search was waiting. */
  public boolean scanOnce() {
    refuseOverdue();
    Waiting now = current;
    if (now == null) {
      now = next();
      if (now == null) {
        return false;
      }
      current = now;
      turnStartNanos = nanos.getAsLong();
    }
    if (now.page.isDone() || !step(now)) {
      current = null;
      now.search.close();
    }
    return true;
  }

  /** Runs one step. Returns false if the search has ended or has used up its time slice. */
  private boolean step(Waiting now) {
    try {
      boolean isComplete = !advance(now.search);
      if (!isComplete && nanos.getAsLong() - turnStartNanos < now.search.turnNanos()) {
        return true;
      }
      if (isComplete || now.search.hasCursor()) {
        now.page.complete(now.search.page());
      } else {
        // Requeuing may exceed MAX_WAITING by one. That is allowed because the search was already
        // admitted.
        waiting.incrementAndGet();
        enqueue(now.again());
      }
    } catch (RuntimeException | InternalError e) {
      // An InternalError means that a memory-mapped file could not be read. Only this search fails.
      LOG.log(Level.ERROR, "a search failed", e);
      now.page.completeExceptionally(e);
    }
    return false;
  }

  /** Runs one step, or several short ones. Returns false when the search is complete. */
  private boolean advance(Search search) {
    if (!search.hasShortSteps()) {
      return search.step();
    }
    long start = nanos.getAsLong();
    while (search.step()) {
      if (nanos.getAsLong() - start >= SHORT_STEPS_NANOS) {
        return true;
      }
    }
    return false;
  }

  private @Nullable Waiting next() {
    Waiting request = queue.peek();
    while (request != null && !leave(request)) {
      request = queue.peek();
    }
    return request;
  }

  private void refuseOverdue() {
    if (queue.isEmpty()) {
      return;
    }
    long now = nanos.getAsLong();
    for (Waiting each : queue) {
      if (each.isOverdue(now) && leave(each)) {
        each.page.complete(busy());
      }
    }
  }

  /**
   * Rejects all waiting searches and stops the scan thread if it was started. The loop does not
   * read any index after this method returns.
   */
  public void close() {
    closing = true;
    if (loop.isStarted()) {
      loop.close();
    } else {
      end();
    }
  }

  @SuppressWarnings("ThreadPriorityCheck") // Thread.yield() affects only latency, not correctness.
  private void run() {
    LinuxThread.beNice(); // This works only on Linux. Other systems rely on the yield below.
    try {
      while (!closing) {
        if (scanOnce()) {
          Thread.yield();
        } else {
          LockSupport.park(this);
        }
      }
    } finally {
      end();
    }
  }

  private void end() {
    ended = true;
    Waiting now = current;
    if (now != null) {
      current = null;
      now.search.close();
      now.page.complete(closed());
    }
    closeAll();
  }

  private void closeAll() {
    Waiting left;
    while ((left = next()) != null) {
      left.page.complete(closed());
    }
  }

  private static Unlisted busy() {
    return new Unlisted(Unlisted.Reason.BUSY, RETRY_AFTER);
  }

  private static Unlisted closed() {
    return new Unlisted(Unlisted.Reason.CLOSED, RETRY_AFTER);
  }

  /** A search that runs in steps. Not thread-safe. */
  public interface Search {

    /** Runs one step of a few milliseconds. Returns false when the page is complete. */
    boolean step();

    /**
     * Returns whether {@link #page} can be called before the search is complete. That is the case
     * if the page includes a cursor for fetching the remaining results.
     */
    boolean hasCursor();

    /** Returns whether most steps take only microseconds, because an index skips their links. */
    default boolean hasShortSteps() {
      return false;
    }

    default long turnNanos() {
      return MAX_TURN_NANOS;
    }

    Listed page();

    /**
     * Closes any open files. Call this method on the thread that runs the steps. If another step
     * runs, it reopens the files.
     */
    default void close() {}
  }
}
