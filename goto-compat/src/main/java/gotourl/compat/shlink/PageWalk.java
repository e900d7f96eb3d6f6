package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * One client's pass through the pages of a listing. It remembers where recent pages start, so that
 * the next page does not have to skip all earlier ones. Thread-safe.
 */
final class PageWalk implements AutoCloseable {
  /** The number of pages to remember, which is more than a client requests at once. */
  private static final int MAX_PAGES = 16;

  private final Listing listing;
  private final int pageSize;
  private final LongSupplier nanos;
  private final NavigableMap<Long, Listing.Position> starts = new TreeMap<>();
  private final SequencedSet<Long> served = new LinkedHashSet<>();

  /** Lets concurrent requests share the work of skipping. */
  private final ReentrantLock skipping = new ReentrantLock();

  /** The number of requests and caches that use the listing. */
  private int holders = 1;

  private long usedNanos;

  /** Starts a walk, which the caller must close. */
  PageWalk(Listing listing, int pageSize, LongSupplier nanos) {
    this.nanos = nanos;
    this.listing = listing;
    this.pageSize = pageSize;
  }

  Listing listing() {
    return listing;
  }

  /** Records that a page is being served. Returns false if it has been served recently. */
  synchronized boolean tryServe(long page) {
    boolean isNew = served.add(page);
    if (served.size() > MAX_PAGES) {
      served.removeFirst();
    }
    return isNew;
  }

  /** Returns the start of a page, skipping ahead from the nearest known page. */
  Listing.Position startOf(ShlinkCall call, long page) throws ApiException {
    skipping.lock();
    try {
      Map.Entry<Long, Listing.Position> known = nearest(page);
      Listing.Position at = known.getValue();
      for (long current = known.getKey(); current < page; ) {
        // The last few pages are recorded, because their requests may arrive after this one.
        long next = Math.max(current + 1, page - MAX_PAGES / 2);
        at = Listing.advance(call, at, (next - current) * pageSize, _ -> {});
        recordStart(next, at);
        current = next;
      }
      return at;
    } finally {
      skipping.unlock();
    }
  }

  private synchronized Map.Entry<Long, Listing.Position> nearest(long page) {
    Map.Entry<Long, Listing.Position> known = starts.floorEntry(page);
    return known == null ? Map.entry(1L, listing.first()) : known;
  }

  /** Remembers where a page starts, and forgets the page that is farthest from it. */
  synchronized void recordStart(long page, Listing.Position start) {
    starts.put(page, start);
    if (starts.size() > MAX_PAGES) {
      long first = starts.firstKey();
      long last = starts.lastKey();
      starts.remove(page - first > last - page ? first : last);
    }
  }

  /** Adds a holder, who must close the walk too. */
  synchronized PageWalk retain() {
    holders++;
    return this;
  }

  /** Returns whether the caller has been the only holder for this long. */
  synchronized boolean isIdleFor(Duration time) {
    return holders == 1 && nanos.getAsLong() - usedNanos >= time.toNanos();
  }

  @Override
  public synchronized void close() {
    usedNanos = nanos.getAsLong();
    if (--holders == 0) {
      listing.release().run();
    }
  }
}
