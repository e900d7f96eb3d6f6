package gotourl.store.embedded;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.store.embedded.table.LinkTable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the clicks of purged links. Compaction keeps a link's tombstone until that has succeeded,
 * so the next start completes a purge that a stop, a crash or a disk error has interrupted.
 */
final class ClickPurgeTask implements Maintenance.Task {

  /** The purged link numbers whose clicks may not have been deleted yet. */
  private final Set<Long> waiting;

  private volatile @Nullable ClickStore clicks;
  private volatile boolean hasClickFiles;

  /** Creates the task. The caller must ensure that the link table has been fully recovered. */
  ClickPurgeTask(LinkTable links) {
    this.waiting = links.purgedWithClicks();
    waiting.addAll(links.purging());
  }

  /**
   * Keeps purges pending until {@link #deleteFrom} provides a click store, even across restarts.
   */
  void expectClicks() {
    hasClickFiles = true;
  }

  void deleteFrom(ClickStore store) {
    clicks = store;
  }

  /** Returns whether any purged link may still have clicks. Thread-safe. */
  boolean isWaiting() {
    return clicks != null && !waiting.isEmpty();
  }

  @Override
  public void perform() throws IOException {
    ClickStore store = clicks;
    Set<Long> now = Set.copyOf(waiting);
    if (store == null && !hasClickFiles) {
      waiting.removeAll(now);
    } else if (store != null && !now.isEmpty()) {
      try {
        var _ =
            store.purge(
                ClickFilter.of(LinkNumbers.of(now.stream().mapToLong(Long::longValue).toArray())));
      } catch (InterruptedIOException stopping) {
        return; // The server is shutting down. The next start will repeat the purge.
      }
      waiting.removeAll(now);
    }
  }
}
