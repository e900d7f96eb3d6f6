package gotourl.api.endpoint;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.Privilege;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.click.QueryBudget;
import gotourl.click.QueryBudget.QueryTooLargeException;
import gotourl.concurrent.TimeSlices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The thread pool for queries that read many clicks, and for costly downloads. Each thread has a
 * share of the {@link QueryMemory}. The pool uses platform threads, because CPU-bound queries would
 * tie up the carrier threads that run virtual threads.
 */
public final class QueryPool {

  /**
   * The maximum number of queued queries. A query usually takes milliseconds, so even the last
   * query in a full queue waits less than a second.
   */
  private static final int MAX_WAITING = 64;

  /** The places in the queue that each {@link Privilege} has in addition to the one below. */
  private static final int RESERVED_WAITING = 4;

  private static final int RETRY_SECONDS = 1;
  private static final int IDLE_SECONDS = 30;
  private static final int GIVEN_UP_CHECK_MILLIS = 200;

  private final QueryMemory memory = QueryMemory.ofThisProcess();

  /** Limits concurrent downloads, so that slow clients always leave one thread free for queries. */
  private final Semaphore downloads = new Semaphore(memory.queries() - 1, true);

  private final AtomicInteger adminDownloads = new AtomicInteger();

  private final ThreadPoolExecutor threads;

  /** A query that stays within a memory budget. */
  public interface Query<T> {
    T run(QueryBudget budget) throws ApiException, IOException;
  }

  /** A query that writes a file to its client and stays within a memory budget. */
  public interface Download {
    void run(QueryBudget budget) throws ApiException, IOException;
  }

  public QueryPool() {
    this("goto-question-", 0);
  }

  private QueryPool(String name, int fewerThreads) {
    int size = memory.queries() - fewerThreads;
    AtomicInteger started = new AtomicInteger();
    threads =
        new ThreadPoolExecutor(
            size,
            size,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING + Privilege.READER.reserve(RESERVED_WAITING)),
            task -> TimeSlices.backgroundThread(name + started.getAndIncrement(), task));
    threads.allowCoreThreadTimeOut(true);
  }

  /** Returns a separate pool for archives of QR codes. It has one thread with the default heap. */
  public static QueryPool forQrArchives(String threadName) {
    return new QueryPool(threadName, 1);
  }

  /** Returns whether any task is waiting for a thread. */
  public boolean hasWaiting() {
    return !threads.getQueue().isEmpty();
  }

  public QueryMemory.Reservation reservation(ApiRequest call) {
    return memory.reservation(call.privilege());
  }

  /** Runs a task that needs little memory, and waits for its result. */
  public <T> T run(ApiRequest call, Callable<T> task) throws ApiException {
    return await(call, task, () -> {});
  }

  /** Runs a query and waits for its result. The query ends early if its client disconnects. */
  public <T> T query(ApiRequest call, Query<T> query) throws ApiException {
    AtomicBoolean isCancelled = new AtomicBoolean();
    QueryBudget budget = new QueryBudget(memory.queryBytes(), isCancelled::get);
    return await(call, () -> query.run(budget), () -> isCancelled.set(true));
  }

  /** Runs a query that writes to its client. Waits while too many other downloads are running. */
  public void download(ApiRequest call, Download download) throws ApiException, IOException {
    try {
      var _ =
          longQuery(
              call,
              budget -> {
                download.run(budget);
                return true;
              });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /**
   * Runs a query that may take long. It counts as a download, so it leaves a thread for others. An
   * admin's only download takes even that thread, rather than wait for someone else's slow client.
   */
  public <T> T longQuery(ApiRequest call, Query<T> query) throws ApiException {
    boolean isAdmin = call.privilege() == Privilege.ADMIN;
    boolean hasPermit = false;
    try {
      if (isAdmin && adminDownloads.incrementAndGet() == 1) {
        hasPermit = downloads.tryAcquire();
      } else {
        awaitDownloadPermit(call);
        hasPermit = true;
      }
      return query(call, query);
    } finally {
      if (hasPermit) {
        downloads.release();
      }
      if (isAdmin) {
        adminDownloads.decrementAndGet();
      }
    }
  }

  private void awaitDownloadPermit(ApiRequest call) throws ApiException {
    AtomicBoolean isGivenUp = new AtomicBoolean();
    call.whenGivenUp(() -> isGivenUp.set(true));
    try {
      while (!downloads.tryAcquire(GIVEN_UP_CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
        if (isGivenUp.get()) {
          throw busy();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /**
   * Runs a task in the pool and waits for its result. If the client disconnects, a queued task is
   * skipped and a running task is canceled.
   */
  private <T> T await(ApiRequest call, Callable<T> work, Runnable cancel) throws ApiException {
    if (threads.getQueue().remainingCapacity() <= call.privilege().reserve(RESERVED_WAITING)) {
      throw busy();
    }
    FutureTask<T> task = new FutureTask<>(work);
    call.whenGivenUp(() -> {
      cancel.run();
      if (threads.remove(task)) {
        task.cancel(false);
      }
    });
    try {
      threads.execute(task);
      return task.get();
    } catch (RejectedExecutionException | CancellationException e) {
      throw busy();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case ApiException refused -> throw refused;
        case CancellationException _ -> throw busy();
        case QueryTooLargeException tooLarge -> throw StoreFailures.ofQuery(tooLarge);
        case IOException failure -> throw new UncheckedIOException(failure);
        case RuntimeException defect -> throw defect;
        case Error defect -> throw defect;
        case null, default -> throw new IllegalStateException("a query about clicks failed", e);
      }
    }
  }

  /** Returns the 503 error for a query that the server has no capacity for right now. */
  public static ApiException busy() {
    return new ApiException(
        Problem.later(
            Problem.BUSY,
            "Too many click queries are in progress. Try again in a moment.",
            RETRY_SECONDS));
  }
}
