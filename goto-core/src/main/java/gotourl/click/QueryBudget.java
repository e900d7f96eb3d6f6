package gotourl.click;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * The limits of one query. A query that needs more memory reads the clicks in several passes.
 *
 * @param bytes the amount of heap that the query may use
 * @param isCancelled whether the caller has stopped waiting for the result
 * @param progress is told how many more links a cluster has read, and may pause the query
 * @param maxClicks the most clicks that a cluster may read for the statistics of listed links
 */
public record QueryBudget(
    long bytes, BooleanSupplier isCancelled, IntConsumer progress, long maxClicks) {

  public static final long ANY_CLICKS = Long.MAX_VALUE;

  /** A budget that suits the default heap size and never cancels the query. */
  public static final QueryBudget DEFAULT = new QueryBudget(8 << 20, () -> false);

  public QueryBudget(long bytes, BooleanSupplier isCancelled) {
    this(bytes, isCancelled, _ -> {}, ANY_CLICKS);
  }

  /** Runs a query, and returns empty if it has more than this number of clicks to read. */
  public <T> Optional<T> tryWithin(long clicks, Function<QueryBudget, T> query) {
    try {
      return Optional.of(query.apply(new QueryBudget(bytes, isCancelled, progress, clicks)));
    } catch (TooManyClicksException _) {
      return Optional.empty();
    }
  }

  /** Aborts a query of {@link #tryWithin} that has read too many clicks. */
  public void checkClicks(long read) {
    if (read > maxClicks) {
      throw new TooManyClicksException();
    }
  }

  private static final class TooManyClicksException extends RuntimeException {}

  /** Reports progress, which is 0 within a link, and aborts the query if it has been cancelled. */
  public void advance(int links) {
    progress.accept(links);
    checkCancelled();
  }

  /**
   * Aborts the query if it has been cancelled. Scans call this before each block of clicks.
   *
   * @throws CancellationException if the query was cancelled
   */
  public void checkCancelled() {
    if (isCancelled.getAsBoolean()) {
      throw new CancellationException("the query was cancelled");
    }
  }

  /** Thrown if a query would need too many passes to stay within its {@link QueryBudget}. */
  public static final class QueryTooLargeException extends RuntimeException {

    /** Creates the exception. {@code what} names the excess values, such as "visitors". */
    public QueryTooLargeException(String what) {
      super(
          "These clicks have too many different "
              + what
              + " to count in the server's memory. Choose a shorter time range with from and to, "
              + "or give the server a larger heap.");
    }
  }
}
