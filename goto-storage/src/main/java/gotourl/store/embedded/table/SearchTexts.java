package gotourl.store.embedded.table;

import static gotourl.store.embedded.table.IndexBlock.ROWS;

import gotourl.journal.Journal;
import gotourl.journal.SealedSegments.SealedSegment;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.table.BlockRevisions.Version;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the {@link TextBlock}s in which searches look for words. As with the {@link LinkIndex},
 * the writer only notes which link has changed, and the next search reads that link again. A large
 * store builds its blocks in advance, and a small one when they are first searched. Thread-safe.
 */
public final class SearchTexts {
  public static final String FILE = "search-text";

  /** Increase this number if a {@link TextBlock} gets other contents. */
  private static final int REVISION = 1;

  /** The number of links that a search may have to read itself, which takes about 0.2 s. */
  private static final int MAX_COLD_NUMBERS = 64 * ROWS;

  private final NumberIndex numbers;
  private final BlockRevisions revisions;
  private final TextBlock stored = new TextBlock();
  private final TextBlock updated = new TextBlock();

  /** Without a file, each search builds the blocks again. */
  private volatile @Nullable SearchTextFile file;

  /** The link number at which {@link #warmUp} continues. */
  private long warmEnd;

  /** The end of the link numbers that the previous {@link #warmUp} saw. */
  private long lastEnd;

  SearchTexts(NumberIndex numbers, BlockRevisions revisions) {
    this.numbers = numbers;
    this.revisions = revisions;
  }

  /** Keeps the blocks in this directory. Call it before the journal changes. */
  public synchronized void open(Path directory, Journal journal) {
    file = new SearchTextFile(directory.resolve(FILE), stamp(journal));
  }

  /** Saves the blocks for the next start. Call it after the journal has been closed. */
  public synchronized void close(Journal journal) {
    eraseOutdated();
    ifOpen(cache -> cache.close(stamp(journal)));
    file = null;
  }

  /** Deletes the file, and keeps no more blocks. */
  public synchronized void discard() {
    ifOpen(SearchTextFile::delete);
    file = null;
  }

  /** Identifies the links of a journal at rest. Java's version decides how Unicode is folded. */
  private static long stamp(Journal journal) {
    long stamp = Objects.hash(REVISION, Runtime.version().feature(), journal.isSettled());
    for (SealedSegment segment : journal.sealedSegments().list()) {
      stamp = 31 * (31 * stamp + segment.header().salt()) + segment.bytes();
    }
    return stamp;
  }

  /** Returns the size on disk. */
  public long bytes() {
    SearchTextFile cache = file;
    return cache == null ? 0 : cache.bytes();
  }

  /**
   * Returns the current block that starts at this number. It is valid until the next call, so only
   * the thread that runs searches may call this.
   */
  synchronized TextBlock read(long first, NumberedLinks links) {
    SearchTextFile cache = file;
    Version now = revisions.version(first, numbers.end());
    Version before = cache == null ? null : cache.read(first, stored);
    BitSet rows = revisions.outdatedRows(first, before, now);
    if (before != null && rows.isEmpty()) {
      ifOpen(open -> open.confirm(first, now));
      return stored;
    }
    updated.fill(first, rows, links::link, before == null ? null : stored);
    ifOpen(open -> open.write(first, now, updated));
    return updated;
  }

  /** Builds some of the missing blocks of a large store. Only one thread may call this. */
  public void warmUp(Supplier<NumberedLinks> readers) {
    long end = IndexBlock.firstOf(numbers.end());
    boolean isGrowing = end > lastEnd; // An import or a burst of saves needs the CPU first.
    lastEnd = end;
    if (file == null || isGrowing || end - warmEnd < MAX_COLD_NUMBERS) {
      return;
    }
    NumberedLinks links = readers.get();
    TextBlock block = new TextBlock();
    for (int built = 0; built < MAX_COLD_NUMBERS && warmEnd < end; ) {
      built += tryBuild(warmEnd, links, block) ? ROWS : 0;
      warmEnd = numbers.skipUnallocated(warmEnd + ROWS);
    }
  }

  private synchronized boolean tryBuild(long first, NumberedLinks links, TextBlock block) {
    SearchTextFile cache = file;
    if (cache == null || !cache.wants(first)) {
      return false;
    }
    Version now = revisions.version(first, numbers.end());
    block.fill(first, revisions.outdatedRows(first, null, now), links::link, null);
    cache.write(first, now, block);
    return true;
  }

  /** Erases every block that has the text of a deleted link or of an earlier version. */
  public synchronized void eraseOutdated() {
    ifOpen(cache -> cache.eraseIf(this::isOutdated));
  }

  private boolean isOutdated(long first, Version version) {
    Version now = new Version(revisions.of(first), version.count());
    return !revisions.outdatedRows(first, version, now).isEmpty();
  }

  /** Frees the disk space if it is mostly unused, or needed. */
  public synchronized void shrink() {
    ifOpen(SearchTextFile::shrink);
  }

  private void ifOpen(Consumer<SearchTextFile> action) {
    Optional.ofNullable(file).ifPresent(action);
  }
}
