package gotourl.compat.shlink;

import gotourl.api.Api;
import gotourl.api.message.ApiException;
import gotourl.memory.Footprint;
import gotourl.memory.MemoryBudget;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The sorted rest of a listing. A query to a store may have to look at every item to find the next
 * few, so a walk that goes on for long sorts all remaining items once instead. Thread-safe.
 */
final class DeferredSort implements AutoCloseable {
  /** The heap for all running sorts, which is enough for two. Further sorts wait. */
  private static final MemoryBudget MEMORY =
      new MemoryBudget(Footprint.scaled(2 * NumberSorter.MAX_BYTES));

  /** The items from the index {@code start} on. */
  private record Rest(long start, Listing sorted) {}

  private final ReentrantLock sorting = new ReentrantLock();
  private volatile @Nullable Rest rest;

  /** Runs a sort as soon as there is memory for it. */
  static Listing withMemory(Listing.Source sort) throws ApiException {
    if (!MEMORY.tryReserve(NumberSorter.MAX_BYTES, ListResponses.MAX_WAIT)) {
      throw new ApiException(Api.busy());
    }
    try {
      return sort.open();
    } finally {
      MEMORY.release(NumberSorter.MAX_BYTES);
    }
  }

  /**
   * Returns the position of an item among the sorted ones. It is empty if a concurrent request for
   * a later page has sorted only the items after it.
   *
   * @param sort lists the items from this one on, and runs only for the first caller
   */
  Optional<Listing.Position> at(ShlinkCall call, long index, Listing.Source sort)
      throws ApiException {
    Rest known;
    sorting.lock();
    try {
      known = rest;
      if (known == null) {
        known = new Rest(index, withMemory(sort));
        rest = known;
      }
    } finally {
      sorting.unlock();
    }
    return index < known.start()
        ? Optional.empty()
        : Optional.of(
            Listing.advance(call, known.sorted().first(), index - known.start(), _ -> {}));
  }

  @Override
  public void close() {
    Rest known = rest;
    if (known != null) {
      known.sorted().release().run();
    }
  }
}
