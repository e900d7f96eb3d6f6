package gotourl.api.endpoint;

import gotourl.api.message.Privilege;
import java.util.concurrent.Semaphore;

/**
 * Divides up the heap reserved for click queries (32 of the default 128 MiB). Half of it holds the
 * sets of links selected by tag or domain, which live streams and downloads keep for minutes. That
 * is enough for any selection from 100 million links. The other half is split equally among
 * concurrent queries. Thread-safe.
 */
public final class QueryMemory {

  /**
   * The minimum memory per query. More than {@link #MIN_QUERIES} queries run concurrently only if
   * each one still gets this much memory.
   */
  private static final long MIN_QUERY_BYTES = 8 << 20;

  /** At least two queries can run at once, so that one slow query does not block all others. */
  private static final int MIN_QUERIES = 2;

  private final int queries;
  private final long queryBytes;
  private final int maxSelectionBytes;
  private final Semaphore selectionBytes;

  QueryMemory(long heapBytes, int processors) {
    long half = heapBytes / 8;
    // Half of the processors are left for redirects.
    this.queries =
        Math.clamp(half / MIN_QUERY_BYTES, MIN_QUERIES, Math.max(MIN_QUERIES, processors / 2));
    this.queryBytes = half / queries;
    this.maxSelectionBytes = Math.clamp(half, 0, Integer.MAX_VALUE / 2);
    this.selectionBytes = new Semaphore(maxSelectionBytes + reserve(Privilege.READER));
  }

  static QueryMemory ofThisProcess() {
    Runtime runtime = Runtime.getRuntime();
    return new QueryMemory(runtime.maxMemory(), runtime.availableProcessors());
  }

  int queries() {
    return queries;
  }

  long queryBytes() {
    return queryBytes;
  }

  Reservation reservation(Privilege privilege) {
    return new Reservation(reserve(privilege));
  }

  /** Each privilege above the lowest has a sixteenth more memory for selections. */
  private int reserve(Privilege privilege) {
    return privilege.reserve(maxSelectionBytes / 16);
  }

  /** Memory that one request holds until it closes the reservation. Not thread-safe. */
  public final class Reservation implements AutoCloseable {

    /** The memory that this request must leave to more privileged callers. */
    private final int reserve;

    private int bytes;
    private boolean isTooLarge;

    private Reservation(int reserve) {
      this.reserve = reserve;
    }

    /** Tries to reserve more bytes. Returns false if not enough memory is free. */
    public boolean tryAdd(int more) {
      boolean isFree =
          more == 0
              || (selectionBytes.availablePermits() - more >= reserve
                  && selectionBytes.tryAcquire(more));
      bytes += isFree ? more : 0;
      isTooLarge =
          !isFree && (long) bytes + more > maxSelectionBytes + reserve(Privilege.READER) - reserve;
      return isFree;
    }

    /** Returns whether the last attempt would have failed even without any other request. */
    public boolean isTooLarge() {
      return isTooLarge;
    }

    @Override
    public void close() {
      selectionBytes.release(bytes);
      bytes = 0;
    }
  }
}
