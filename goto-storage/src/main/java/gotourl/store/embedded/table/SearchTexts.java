package gotourl.store.embedded.table;

import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.table.BlockRevisions.Version;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the {@link TextBlock}s in which searches look for words. As with the {@link LinkIndex},
 * the writer only notes which link has changed, and the next search reads that link again. A block
 * is built when it is first searched, so a server on which nobody searches has none. Thread-safe.
 */
public final class SearchTexts {
  private final NumberIndex numbers;
  private final BlockRevisions revisions;
  private final Map<Long, Version> stored = new HashMap<>();
  private final TextBlock old = new TextBlock();
  private final TextBlock updated = new TextBlock();
  private final TextFile file = new TextFile();

  SearchTexts(NumberIndex numbers, BlockRevisions revisions) {
    this.numbers = numbers;
    this.revisions = revisions;
  }

  /** Keeps the blocks in this directory. Without one, each search builds them again. */
  public synchronized void keepIn(@Nullable Path directory) {
    file.moveTo(directory);
  }

  /** Returns the size on disk. */
  public long bytes() {
    return file.bytes();
  }

  /**
   * Returns the current block that starts at this number. It is valid until the next call, so only
   * the thread that runs searches may call this.
   */
  synchronized TextBlock read(long first, NumberedLinks links) {
    Version now = revisions.version(first, numbers.end());
    Version before = file.tryRead(first, old) ? stored.get(first) : null;
    BitSet rows = revisions.outdatedRows(first, before, now);
    boolean isCurrent = before != null && rows.isEmpty();
    if (!isCurrent) {
      updated.fill(first, rows, links::link, before == null ? null : old);
      file.write(first, updated);
    }
    stored.put(first, now);
    return isCurrent ? old : updated;
  }

  /** Erases every block that has the text of a deleted link or of an earlier version. */
  public synchronized void eraseOutdated() {
    stored.forEach((first, before) -> {
      Version now = new Version(revisions.of(first), before.count());
      if (!revisions.outdatedRows(first, before, now).isEmpty()) {
        file.erase(first);
      }
    });
  }

  /** Frees the disk space if it is mostly unused, or needed. */
  public synchronized void shrink() {
    file.shrink();
    if (file.bytes() == 0) {
      stored.clear();
    }
  }
}
