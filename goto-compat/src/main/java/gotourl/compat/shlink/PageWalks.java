package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Keeps the walks that clients are likely to continue. Shlink numbers its pages and repeats the
 * total on each one, so without this, reading all pages would take quadratic time.
 *
 * <p>The first page starts a new walk, and so does a page that is requested again. A client that
 * reloads a list therefore sees its changes at once. Thread-safe.
 */
final class PageWalks {
  /**
   * A walk holds at most 200 kB of heap, apart from link selections, which have their own limit.
   */
  static final int MAX_WALKS = 32;

  static final Duration IDLE_TIME = Duration.ofSeconds(30);

  /** The least recently used walk comes first. */
  private final SequencedMap<Object, PageWalk> walks = new LinkedHashMap<>();

  private final LongSupplier nanos;
  private final Executor afterIdleTime;
  private boolean isSweepScheduled;

  PageWalks(LongSupplier nanos, Executor afterIdleTime) {
    this.nanos = nanos;
    this.afterIdleTime = afterIdleTime;
  }

  /**
   * Returns the walk that a page belongs to. The caller must close it.
   *
   * @param key identifies the caller's permissions and the query, including the page size
   */
  PageWalk open(Object key, Paging paging, Listing.Source source) throws ApiException {
    Optional<PageWalk> resumed = resume(key, paging.page());
    if (resumed.isPresent()) {
      return resumed.get();
    }
    PageWalk walk = new PageWalk(source.open(), paging.size(), nanos);
    boolean _ = walk.tryServe(paging.page());
    if (walk.listing().isResumable() && paging.count(walk.listing().total()) > 1) {
      keep(key, walk);
    }
    return walk;
  }

  private synchronized Optional<PageWalk> resume(Object key, int page) {
    dropIdle();
    PageWalk walk = walks.remove(key);
    if (walk == null) {
      return Optional.empty();
    }
    if (page == 1 || !walk.tryServe(page)) {
      walk.close();
      return Optional.empty();
    }
    walks.putLast(key, walk);
    return Optional.of(walk.retain());
  }

  private synchronized void keep(Object key, PageWalk walk) {
    PageWalk replaced = walks.putLast(key, walk.retain());
    if (replaced != null) {
      replaced.close();
    }
    if (walks.size() > MAX_WALKS) {
      walks.pollFirstEntry().getValue().close();
    }
    scheduleSweep();
  }

  private void scheduleSweep() {
    if (!isSweepScheduled && !walks.isEmpty()) {
      isSweepScheduled = true;
      afterIdleTime.execute(this::sweep);
    }
  }

  /** Frees the files and memory of abandoned walks, even if no further request arrives. */
  private synchronized void sweep() {
    isSweepScheduled = false;
    dropIdle();
    scheduleSweep();
  }

  private void dropIdle() {
    for (Iterator<PageWalk> all = walks.values().iterator(); all.hasNext(); ) {
      PageWalk walk = all.next();
      if (walk.isIdleFor(IDLE_TIME)) {
        all.remove();
        walk.close();
      }
    }
  }
}
