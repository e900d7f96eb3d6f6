package gotourl.store.embedded.table;

import static gotourl.store.embedded.table.IndexBlock.ROWS;

import gotourl.journal.Disk;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.index.WordHeap;
import gotourl.store.embedded.table.BlockRevisions.Version;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the {@link IndexBlock}s, with which searches select, count and rank links without reading
 * them. The blocks are stored off the heap. The heap holds 60 bytes per block, or 6 MB for 100
 * million links. Thread-safe.
 *
 * <p>The writer never updates a block, and never waits for a reader. It only notes which link has
 * changed, and the next reader indexes that link again. Adding a link costs nothing, because it
 * only makes the last block longer than its cached copy. The blocks of a checkpoint have revision
 * 0, so replaying the journal outdates their rows in the same way.
 */
public final class LinkIndex {
  /**
   * The number of blocks per array. Arrays are allocated on demand, since numbers can be sparse.
   */
  private static final int GROUP = 256;

  /**
   * The number of links that the first request after a start may have to index itself, which takes
   * about 0.1 s before the code is compiled.
   */
  private static final int MAX_COLD_NUMBERS = 16 * ROWS;

  /** The number of links that are added before {@link #warmUp} continues, to keep saves cheap. */
  private static final int MAX_ADDED_NUMBERS = 256 * ROWS;

  /** The number of blocks per call of {@link #warmUp}. */
  private static final int WARM_UP_BLOCKS = 1024;

  /**
   * A cached block that covers {@code count} numbers. If it has no links, {@code oldestMillis} is
   * greater than {@code newestMillis}.
   *
   * @param isSqueezed whether the words are compressed by {@link ZeroWords}
   */
  public record Entry(
      long first,
      int count,
      int revision,
      long oldestMillis,
      long newestMillis,
      long address,
      int words,
      boolean isSqueezed) {

    private Entry at(long other) {
      return new Entry(
          first, count, revision, oldestMillis, newestMillis, other, words, isSqueezed);
    }

    public long last() {
      return first + count - 1;
    }
  }

  /** The values of an {@link Entry}, with its words on the heap. */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  record Content(
      long first,
      int count,
      long oldestMillis,
      long newestMillis,
      long[] words,
      boolean isSqueezed) {}

  private final NumberIndex numbers;
  private final Supplier<BlockIndexer> indexers;
  private final BlockRevisions revisions;
  private final Map<Long, @Nullable Entry[]> groups = new HashMap<>();
  private volatile WordHeap heap = new WordHeap();
  private final Reader outdatedBlocks = new Reader();
  private @Nullable BlockIndexer indexer;

  /** The disk whose checkpoint has blocks that are yet to be loaded. */
  private @Nullable Disk unloaded;

  /** How many numbers were in blocks that had to be built since the last checkpoint. */
  private long unsavedNumbers;

  /** The link number at which {@link #warmUp} continues. */
  private long warmEnd;

  /** The groups that {@link #shrink} has yet to visit, and the revision of the numbers then. */
  private final Deque<Long> unshrunk = new ArrayDeque<>();

  private int shrunkRevision;

  LinkIndex(NumberIndex numbers, BlockRevisions revisions, Supplier<BlockIndexer> indexers) {
    this.numbers = numbers;
    this.revisions = revisions;
    this.indexers = indexers;
  }

  /** Invalidates a link's row. Only the writer may call this, after the change is visible. */
  void changed(long number) {
    revisions.add(number);
  }

  /** Uses the blocks of the checkpoint. Every change since then must have been reported. */
  public synchronized void resumeFrom(Disk disk) {
    unloaded = disk;
  }

  private synchronized void load() {
    Disk disk = unloaded;
    if (disk != null) {
      unloaded = null;
      StoredLinkIndex.read(
          disk,
          block -> {
            if (numbers.skipUnallocated(block.first) == block.first) {
              group(block.first)[slot(block.first)] = add(block, 0);
            }
          });
    }
  }

  /**
   * Returns whether the first list after a start would be slow without a new checkpoint.
   *
   * @param hasCompacted whether a compaction has made the blocks of the last checkpoint unusable
   */
  public synchronized boolean needsCheckpoint(boolean hasCompacted) {
    return (hasCompacted ? numbers.end() : unsavedNumbers) > MAX_COLD_NUMBERS;
  }

  /** Updates the blocks that have been built, and writes them to a checkpoint. */
  public void write(CheckpointWriter writer) throws IOException {
    load();
    long end = numbers.end();
    for (long first = numbers.skipUnallocated(0);
        first < end;
        first = numbers.skipUnallocated(first + ROWS)) {
      Optional<Content> block = contentIfBuilt(first);
      if (block.isPresent()) {
        StoredLinkIndex.write(block.get(), writer);
      }
    }
    synchronized (this) {
      unsavedNumbers = 0;
    }
  }

  private synchronized Optional<Content> contentIfBuilt(long first) {
    if (group(first)[slot(first)] == null) {
      return Optional.empty();
    }
    Entry entry = current(first);
    long[] words = new long[entry.words];
    heap.read(entry.address, entry.words, words);
    return Optional.of(
        new Content(
            first, entry.count, entry.oldestMillis, entry.newestMillis, words, entry.isSqueezed));
  }

  /** Returns the off-heap size. */
  public long bytes() {
    return heap.bytes();
  }

  /** Reads blocks into a buffer of its own. Not thread-safe. */
  final class Reader {
    private long[] buffer = {};
    private long[] expanded = {};

    /** Returns the current block that starts at this number. It is valid until the next call. */
    IndexBlock read(long first) {
      synchronized (LinkIndex.this) {
        return copy(current(first));
      }
    }

    private IndexBlock copy(Entry entry) {
      if (entry.words > buffer.length) {
        buffer = new long[2 * entry.words];
      }
      heap.read(entry.address, entry.words, buffer);
      if (entry.isSqueezed) {
        expanded = ZeroWords.expand(buffer, expanded);
      }
      return new IndexBlock(entry.first, entry.isSqueezed ? expanded : buffer);
    }
  }

  /**
   * Passes the current entries of some blocks to a visitor, lowest numbers first. It stops after a
   * block that had to be indexed, so that a call is always short.
   *
   * @param from the first number of a block
   * @return the number at which to continue
   */
  public synchronized long visit(long from, long end, Consumer<Entry> visitor) {
    long first = numbers.skipUnallocated(from);
    boolean wasCached = true;
    for (int i = 0; i < GROUP && wasCached && first < end; i++) {
      wasCached = cached(first) != null;
      visitor.accept(current(first));
      first = numbers.skipUnallocated(first + ROWS);
    }
    return first;
  }

  /** Indexes some blocks of a large store in advance. Only one thread may call this. */
  public void warmUp() {
    long end = IndexBlock.firstOf(numbers.end());
    if (end - warmEnd > (warmEnd == 0 ? MAX_COLD_NUMBERS : MAX_ADDED_NUMBERS)) {
      for (int i = 0; i < WARM_UP_BLOCKS && warmEnd < end; i++) {
        warmEnd = visit(warmEnd, end, _ -> {});
      }
    }
  }

  /** Frees some of the memory of released link numbers. Only one thread may call this. */
  public void shrink() {
    if (unshrunk.isEmpty() && shrunkRevision != numbers.revision()) {
      shrunkRevision = numbers.revision();
      unshrunk.addAll(thinnedGroups());
    }
    for (int i = 0; i < WARM_UP_BLOCKS / GROUP && !unshrunk.isEmpty(); i++) {
      long group = unshrunk.pop();
      for (int slot = 0; slot < GROUP; slot++) {
        shrink((group * GROUP + slot) * ROWS);
      }
      if (unshrunk.isEmpty()) {
        compact();
      }
    }
  }

  private synchronized List<Long> thinnedGroups() {
    return groups.keySet().stream()
        .filter(group -> numbers.isThinned(group * GROUP * ROWS))
        .toList();
  }

  private synchronized void shrink(long first) {
    Entry entry = group(first)[slot(first)];
    if (entry != null && numbers.skipUnallocated(first) != first) {
      heap.free(entry.address, entry.words);
      group(first)[slot(first)] = null;
    } else if (entry != null && !entry.isSqueezed) {
      var _ = current(first);
    }
  }

  /** Drops the empty groups, and moves the blocks to a new heap if the old one is mostly free. */
  private synchronized void compact() {
    groups.values().removeIf(group -> Arrays.stream(group).allMatch(Objects::isNull));
    if (!heap.isMostlyFree()) {
      return;
    }
    WordHeap old = heap;
    WordHeap smaller = new WordHeap();
    Map<Long, @Nullable Entry[]> moved = new HashMap<>();
    groups.forEach((number, group) -> {
      @Nullable Entry[] copy = new Entry[GROUP];
      for (Entry entry : group) {
        if (entry != null) {
          long[] words = new long[entry.words];
          old.read(entry.address, entry.words, words);
          copy[slot(entry.first)] = entry.at(smaller.add(words));
        }
      }
      moved.put(number, copy);
    });
    groups.putAll(moved); // Nothing has changed if memory has run out before this line.
    heap = smaller;
    old.release();
  }

  private @Nullable Entry cached(long first) {
    load();
    Entry entry = group(first)[slot(first)];
    return entry != null && entry.revision == revisions.of(first) && entry.count == count(first)
        ? entry
        : null;
  }

  private Entry current(long first) {
    Entry entry = cached(first);
    if (entry == null) {
      entry = update(first, group(first)[slot(first)]);
      group(first)[slot(first)] = entry;
    }
    return entry;
  }

  /** Indexes the links that have changed or were added, or all if those are not known. */
  private Entry update(long first, @Nullable Entry old) {
    Version now = revisions.version(first, numbers.end());
    BitSet rows =
        revisions.outdatedRows(
            first, old == null ? null : new Version(old.revision, old.count), now);
    if (old != null && rows.isEmpty()) {
      return new Entry(
          first,
          now.count(),
          now.revision(),
          old.oldestMillis,
          old.newestMillis,
          old.address,
          old.words,
          old.isSqueezed);
    }
    if (indexer == null) {
      indexer = indexers.get();
    }
    IndexBlock.Packed block =
        indexer.index(first, rows, old == null ? null : outdatedBlocks.copy(old));
    Optional<long[]> squeezed = ZeroWords.squeeze(block.words());
    Entry entry =
        add(
            new Content(
                first,
                now.count(),
                block.oldestMillis(),
                block.newestMillis(),
                squeezed.orElse(block.words()),
                squeezed.isPresent()),
            now.revision());
    if (old != null) {
      heap.free(old.address, old.words);
    } else {
      unsavedNumbers += ROWS;
    }
    return entry;
  }

  private Entry add(Content block, int revision) {
    return new Entry(
        block.first,
        block.count,
        revision,
        block.oldestMillis,
        block.newestMillis,
        heap.add(block.words),
        block.words.length,
        block.isSqueezed);
  }

  private int count(long first) {
    return Math.clamp(numbers.end() - first, 0, ROWS);
  }

  private @Nullable Entry[] group(long first) {
    return groups.computeIfAbsent(first / ROWS / GROUP, _ -> new Entry[GROUP]);
  }

  private static int slot(long first) {
    return (int) (first / ROWS % GROUP);
  }
}
