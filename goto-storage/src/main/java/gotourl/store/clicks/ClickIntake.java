package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.ClickRing;
import gotourl.click.ClickRings;
import gotourl.click.LinkCounts;
import gotourl.click.RecordedClick;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.store.clicks.column.RecentClicks;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds clicks to the in-memory blocks, the totals and the journal. While the disk is unwritable,
 * clicks stay in memory. Once {@link #MAX_WAITING} blocks are full, further clicks are only
 * counted, and they are stored without details after the disk recovers. Redirects are never
 * affected.
 */
public final class ClickIntake implements ClickRings.Reader {

  private static final Logger LOG = System.getLogger(ClickIntake.class.getName());

  /** The maximum number of full blocks waiting to be flushed: half a million clicks, or 25 MB. */
  static final int MAX_WAITING = 4;

  /** The maximum number of clicks read from a ring buffer between writes. */
  private static final int MAX_READ = 8_192;

  /** The maximum number of clicks that the observer gets at once. */
  private static final int MAX_OBSERVED = 1_024;

  /** The time without new clicks after which the spare block is released. */
  private static final long SPARE_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** The initial delay before a failed write is retried. It doubles with each attempt. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The longest retry delay. Each retry briefly uses disk space that saving a link may need. */
  private static final long MAX_RETRY_NANOS = TimeUnit.SECONDS.toNanos(16);

  private final ClickRings rings;
  private final Function<RecordedClick, Click> details;
  private final Listener listener;
  private final ClickJournal journal;
  private final LongSupplier nanos;

  /** This field and the following ones are guarded by {@code this}. */
  private RecentClicks recent;

  /** The full blocks of clicks that are waiting to be flushed, oldest first. */
  private final Deque<RecentClicks> waiting = new ArrayDeque<>();

  /** The block that was flushed last, whose arrays the next block reuses. */
  private @Nullable RecentClicks spare;

  /** When clicks were last read or imported. */
  private long busyNanos;

  private final OverflowCounts overflowCounts = new OverflowCounts();
  private @Nullable Consumer<List<Click>> observer;

  /** The clicks that the observer has yet to get. A call for each would slow down redirects. */
  private List<Click> unobserved = new ArrayList<>();

  private boolean isFailing;
  private boolean detailsFailureLogged;
  private long retryNanos;
  private long pauseNanos = RETRY_NANOS;

  /** These counters are read by the metrics. */
  private final AtomicLong recorded = new AtomicLong();

  private final AtomicLong overflowed = new AtomicLong();
  private final AtomicLong untracked = new AtomicLong();
  private volatile long writtenNanos;
  private volatile long unsaved;

  public interface Listener {

    void blockStarted(RecentClicks clicks);

    /** Called for each visit, whether or not it resolved to an active link. */
    void clicked(long link, boolean isBot);

    /** Called after a series of visits, which the listener may have buffered until now. */
    void flush();

    Listener NONE =
        new Listener() {
          @Override
          public void blockStarted(RecentClicks clicks) {}

          @Override
          public void clicked(long link, boolean isBot) {}

          @Override
          public void flush() {}
        };
  }

  /** Creates an intake. {@code position} is the number of clicks recorded so far. */
  public ClickIntake(
      ClickRings rings,
      Function<RecordedClick, Click> details,
      Listener listener,
      long position,
      ClickJournal journal,
      LongSupplier nanos) {
    this.rings = rings;
    this.details = details;
    this.listener = listener;
    this.journal = journal;
    this.recent = new RecentClicks(position);
    this.nanos = nanos;
    this.writtenNanos = nanos.getAsLong();
    this.busyNanos = writtenNanos;
  }

  /**
   * Recovers the journal's clicks that are not in a click file yet. No file is modified.
   *
   * @param filesEnd an exclusive upper bound on the positions in the click files
   */
  synchronized void recover(JournalContent content, long filesEnd, Consumer<String> problems) {
    content.replay(
        recent.position(),
        (position, click) -> {
          if (recent.isFull() || position != end()) {
            recoverNext(position);
          }
          recent.add(click);
          listener.clicked(click.link(), click.isBot());
        },
        problems);
    listener.flush();
    long used = Math.max(content.end(), filesEnd);
    // Skip the positions before `used`, because damaged files may hold clicks at those positions.
    // If the journal ends with an empty file, the next block must reuse that file, because a file
    // with the same name cannot be created again.
    if (used >= end()) {
      recoverNext(used);
    }
    listener.blockStarted(recent);
  }

  private long end() {
    return recent.position() + recent.size();
  }

  private void recoverNext(long position) {
    if (recent.size() > 0) {
      waiting.add(recent);
      listener.blockStarted(recent);
    }
    recent = new RecentClicks(position);
  }

  /** Writes the buffered clicks immediately, ignoring the retry delay. */
  public synchronized void writeNow() {
    retryNanos = nanos.getAsLong();
    write();
  }

  /** Moves clicks from the ring buffers to the journal. Returns the number of entries read. */
  public synchronized int recordOnce() {
    int read = rings.read(MAX_READ, this);
    if (read > 0) {
      busyNanos = nanos.getAsLong();
    } else if (nanos.getAsLong() - busyNanos >= SPARE_NANOS) {
      spare = null;
    }
    drainOverflow();
    write();
    return read;
  }

  ClickRings rings() {
    return rings;
  }

  /** Records every click that is in a ring buffer now, even while further ones keep arriving. */
  synchronized void recordBuffered() {
    int read = MAX_READ;
    for (int left = ClickRing.MAX_ENTRIES; left > 0 && read >= MAX_READ; left -= MAX_READ) {
      read = recordOnce();
    }
  }

  /** Reads and writes all remaining clicks. The event loops must have stopped. */
  public synchronized void recordRemaining() {
    rings.readRemaining(this);
    while (overflowCounts.size() > 0 && !isBehind()) {
      drainOverflow();
    }
    writeNow();
  }

  @Override
  public void clicked(RecordedClick click) {
    if (click.hasOptedOut()) {
      untracked.incrementAndGet();
    }
    if (!addLive(details(click), click.groups()) && !click.hasOptedOut()) {
      overflowed.incrementAndGet();
    }
  }

  public synchronized void observe(Consumer<List<Click>> other) {
    observer = other;
  }

  private boolean addLive(Click click, String groups) {
    if (observer != null) {
      unobserved.add(click);
      if (unobserved.size() == MAX_OBSERVED) {
        notifyObserver();
      }
    }
    return add(click, groups);
  }

  private void notifyObserver() {
    if (observer != null && !unobserved.isEmpty()) {
      List<Click> clicks = unobserved;
      unobserved = new ArrayList<>();
      observer.accept(clicks);
    }
  }

  /** Extracts a click's details. A parser bug must not stop click counting or flood the log. */
  private Click details(RecordedClick click) {
    try {
      return details.apply(click);
    } catch (RuntimeException e) {
      if (!detailsFailureLogged) {
        detailsFailureLogged = true;
        LOG.log(
            Level.ERROR, "cannot extract the details of a click; counting it without details", e);
      }
      return Click.withoutDetails(click.link(), Instant.ofEpochMilli(click.millis()));
    }
  }

  @Override
  public void counted(LinkCounts clicks) {
    Instant time = Instant.ofEpochMilli(clicks.millis());
    clicks.forEach((link, count) -> {
      overflowed.addAndGet(count);
      Click click = Click.withoutDetails(link, time);
      for (int i = 0; i < count; i++) {
        addLive(click, "");
      }
    });
  }

  /**
   * Adds imported clicks and writes them.
   *
   * @return false if nothing was added because the remaining memory is reserved for live clicks.
   *     The caller must retry after a full block has been flushed
   */
  synchronized boolean addAll(Collection<Click> clicks) throws IOException {
    if (isFailing) {
      throw new IOException("clicks cannot be written to disk at the moment");
    }
    if (isBehind()) {
      return false;
    }
    busyNanos = nanos.getAsLong();
    clicks.forEach(click -> add(click, ""));
    write();
    return true;
  }

  /** Returns whether so many blocks are waiting to be flushed that new clicks might not fit. */
  private boolean isBehind() {
    return waiting.size() > MAX_WAITING / 2;
  }

  /**
   * Adds a click. Returns false if it was only counted, because there is no space for its details.
   */
  private boolean add(Click click, String groups) {
    listener.clicked(click.link(), click.isBot());
    recorded.incrementAndGet();
    boolean hasSpace = tryMakeSpace();
    if (hasSpace) {
      recent.add(click, groups);
    } else {
      overflowCounts.add(click);
    }
    return hasSpace;
  }

  /** Starts a new block if the current one is full. Returns false if the flush queue is full. */
  private boolean tryMakeSpace() {
    if (!recent.isFull()) {
      return true;
    }
    if (waiting.size() >= MAX_WAITING) {
      return false;
    }
    startNextBlock();
    return true;
  }

  /** Queues the current block to be flushed and starts a new one. */
  private void startNextBlock() {
    write();
    waiting.add(recent);
    recent = newBlock(end());
    listener.blockStarted(recent);
    if (!isFailing) {
      try {
        journal.next(recent);
      } catch (IOException e) {
        failed(e);
      }
    }
  }

  /** Creates the next block, which reuses the arrays of the spare one. */
  private RecentClicks newBlock(long position) {
    RecentClicks old = spare;
    spare = null;
    return old != null ? old.recycle(position) : new RecentClicks(position);
  }

  /** Moves some clicks from {@link OverflowCounts} into a block, leaving space for live clicks. */
  private void drainOverflow() {
    if (overflowCounts.size() > 0 && !isBehind()) {
      overflowCounts.drain(
          MAX_READ,
          click -> {
            if (recent.isFull()) {
              startNextBlock();
            }
            recent.add(click);
          });
    }
  }

  private void write() {
    listener.flush();
    notifyObserver();
    writeIfDue();
    countUnsaved();
  }

  private void writeIfDue() {
    if (isFailing && nanos.getAsLong() - retryNanos < 0) {
      return;
    }
    try {
      if (journal.isOpen()) {
        journal.append();
      } else {
        journal.restart(waiting, recent);
      }
      writtenNanos = nanos.getAsLong();
      if (isFailing) {
        isFailing = false;
        pauseNanos = RETRY_NANOS;
        LOG.log(Level.INFO, "clicks are being written to disk again");
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  /** Handles a failed write or sync of the journal. The journal is rewritten after a delay. */
  public synchronized void failed(IOException e) {
    if (!isFailing) {
      isFailing = true;
      LOG.log(
          Level.ERROR, "cannot write clicks to disk; keeping them in memory: {0}", e.toString());
    }
    journal.close();
    retryNanos = nanos.getAsLong() + pauseNanos;
    pauseNanos = Math.min(2 * pauseNanos, MAX_RETRY_NANOS);
    countUnsaved();
  }

  synchronized @Nullable RecentClicks oldestWaiting() {
    return waiting.peek();
  }

  /** Releases the oldest full block after a file has replaced it for all new queries. */
  synchronized void sealed() {
    spare = waiting.remove();
  }

  /** Releases all full blocks before this position, which the caller has made durable. */
  public synchronized void sealedBefore(long position) {
    waiting.removeIf(each -> each.position() < position);
  }

  /** Returns the number of clicks that were recorded before the current block. */
  public synchronized long position() {
    return recent.position();
  }

  /** Queues all clicks recorded so far to be flushed. */
  public synchronized void sealAll() {
    if (recent.size() > 0) {
      startNextBlock();
    }
  }

  /** Adds imported clicks that have bypassed the journal to the metric of recorded clicks. */
  public void countImported(int clicks) {
    recorded.addAndGet(clicks);
  }

  public void measure(Metrics metrics) {
    metrics.read(Metric.CLICKS, recorded::get);
    metrics.read(Metric.CLICKS_WITHOUT_DETAILS, "private", untracked::get);
    metrics.read(Metric.CLICKS_WITHOUT_DETAILS, "overload", overflowed::get);
    metrics.read(Metric.CLICKS_UNSAVED, this::unsaved);
    metrics.read(
        Metric.CLICKS_UNSAVED_SECONDS,
        () -> TimeUnit.NANOSECONDS.toSeconds(nanos.getAsLong() - writtenNanos));
  }

  private void countUnsaved() {
    unsaved =
        journal.isOpen()
            ? overflowCounts.size()
            : overflowCounts.size()
                + recent.size()
                + waiting.stream().mapToLong(RecentClicks::size).sum();
  }

  /** Returns the number of clicks that were only in memory after the last write attempt. */
  public long unsaved() {
    return unsaved;
  }
}
