package gotourl.click;

import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * The limits of one query. A query that needs more memory reads the clicks in several passes.
 *
 * @param bytes the amount of heap that the query may use
 * @param isCancelled whether the caller has stopped waiting for the result
 * @param progress is told how many more links a cluster has read, and may pause the query
 */
public record QueryBudget(long bytes, BooleanSupplier isCancelled, IntConsumer progress) {

  /** A budget that suits the default heap size and never cancels the query. */
  public static final QueryBudget DEFAULT = new QueryBudget(8 << 20, () -> false);

  public QueryBudget(long bytes, BooleanSupplier isCancelled) {
    this(bytes, isCancelled, _ -> {});
  }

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
