package gotourl.api.click;

import gotourl.api.click.ReportLines.Progress;
import gotourl.click.QueryBudget;
import gotourl.transfer.Jobs;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Paces a report that is too large for a request, and tells its progress. Like an export, it runs
 * on the thread of its request, and stores no result.
 */
final class ReportJob implements Jobs.Work {

  /** The time after which the job rests for as long as it has worked, for the sake of redirects. */
  private static final long WORK_NANOS = Duration.ofMillis(50).toNanos();

  /** The time between two lines of progress, which also keep proxies from closing the response. */
  private static final long LINE_NANOS = Duration.ofMillis(500).toNanos();

  private final LongSupplier nanos;
  private final LongConsumer rest;
  private final AtomicLong done = new AtomicLong();
  private volatile boolean isCancelled;
  private boolean isReading;
  private long total;
  private long restedAt;
  private long reportedAt;

  /** Creates a job. {@code rest} waits for a number of nanoseconds. */
  ReportJob(LongSupplier nanos, LongConsumer rest) {
    this.nanos = nanos;
    this.rest = rest;
  }

  /** Starts the search for about this many links, and returns the budget of all passes. */
  QueryBudget begin(long expectedLinks, Consumer<Progress> listener) {
    total = expectedLinks;
    restedAt = nanos.getAsLong();
    reportedAt = restedAt;
    listener.accept(progress());
    // A scan fills at most two thirds of its budget, and a server runs one report at a time.
    long bytes = Runtime.getRuntime().maxMemory() / 8;
    return new QueryBudget(
        bytes, () -> isCancelled, links -> advance(links, listener), QueryBudget.ANY_CLICKS);
  }

  void beginReading(long links) {
    isReading = true;
    total = links;
    done.set(0);
  }

  private void advance(int links, Consumer<Progress> listener) {
    done.addAndGet(links);
    long now = nanos.getAsLong();
    if (now - reportedAt >= LINE_NANOS) {
      reportedAt = now;
      listener.accept(progress());
    }
    if (now - restedAt >= WORK_NANOS && !isCancelled) {
      rest.accept(Math.min(now - restedAt, LINE_NANOS));
      restedAt = nanos.getAsLong();
    }
  }

  private Progress progress() {
    long links = done.get();
    if (!isReading) {
      return new Progress(0, links, links > total ? 0 : total);
    }
    long earlier = total == 0 ? 0 : Math.max(0, links - 1) / total;
    return new Progress(earlier + 1, links - earlier * total, total);
  }

  @Override
  public long done() {
    return done.get();
  }

  /** A report never takes the place that is reserved for an admin's import or backup. */
  @Override
  public boolean isByAdmin() {
    return false;
  }

  @Override
  public void cancel() {
    isCancelled = true;
  }
}
