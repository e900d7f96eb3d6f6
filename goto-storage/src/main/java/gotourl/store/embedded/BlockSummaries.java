package gotourl.store.embedded;

import gotourl.store.embedded.index.NumberIndex;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the link count and the range of creation times for each block of link numbers. With these,
 * counting all links reads none of them, and sorting by creation time reads only the blocks that
 * can contribute to the page. The cache takes about 60 bytes per block, or 6 MB for 100 million
 * links, plus 170 bytes for each block that has links with accents, and 8 bytes for each tag of a
 * block's aliases and previous codes. Thread-safe.
 *
 * <p>The writer never updates a summary. It only increments a revision when a link changes, and the
 * next reader summarizes that block again. Adding a link costs nothing, because it only makes the
 * last block longer than its summary.
 */
final class BlockSummaries {

  /** The number of link numbers per block. Summarizing a block takes about 0.1 ms. */
  static final int NUMBERS = 1024;

  private static final int NUMBERS_PER_BIT = NUMBERS / Long.SIZE;

  /**
   * The number of blocks per array. Arrays are allocated on demand, since numbers can be sparse.
   */
  private static final int GROUP = 256;

  /** The number of revisions. Beyond four million links, several blocks share each one. */
  private static final int REVISIONS = 4096;

  /** The number of links that requests may have to summarize themselves, in about 25 ms. */
  private static final int MAX_COLD_NUMBERS = 256 * NUMBERS;

  /** Preselected links are summarized on their own if a block has at most this many. */
  private static final int MAX_PRESELECTED = NUMBERS / 8;

  /** The number of blocks per call of {@link #warmUp}, which then takes about 0.1 s. */
  private static final int WARM_UP_BLOCKS = 1024;

  /**
   * A summary of the links that are being served with numbers from {@code first} to {@code first +
   * count - 1}. If there are none, {@code oldestMillis} is greater than {@code newestMillis}.
   *
   * @param untrashed the number of links outside the trash
   * @param archived how many of those are archived
   * @param otherCodes how many of those outside the trash are aliases or previous codes
   * @param severalCodes a bit for each {@link #NUMBERS_PER_BIT} numbers, which is set if one of
   *     them belongs to a link with several codes
   * @param accented the links that may have accents, relative to {@code first}. It is never
   *     changed.
   */
  record Summary(
      long first,
      int count,
      int revision,
      int untrashed,
      int archived,
      OtherCodeCounts otherCodes,
      long oldestMillis,
      long newestMillis,
      long severalCodes,
      BitSet accented) {

    boolean isEmpty() {
      return oldestMillis > newestMillis;
    }

    long last() {
      return first + count - 1;
    }
  }

  private static final BitSet NO_LINKS = new BitSet(0);

  private final NumberIndex numbers;
  private final Supplier<NumberedLinks> readers;
  private final AtomicIntegerArray revisions = new AtomicIntegerArray(REVISIONS);

  /** Summaries are immutable and checked before use, so threads may race to store them. */
  private final Map<Long, @Nullable Summary[]> groups = new ConcurrentHashMap<>();

  /** The link number at which {@link #warmUp} continues. */
  private long warmEnd;

  BlockSummaries(NumberIndex numbers, Supplier<NumberedLinks> readers) {
    this.numbers = numbers;
    this.readers = readers;
  }

  /** Invalidates the summary that covers this link. Call it after the change is visible. */
  void changed(long number) {
    revisions.incrementAndGet(revisionIndex(number));
  }

  private static int revisionIndex(long number) {
    return (int) (number / NUMBERS % REVISIONS);
  }

  /** Preselects the records of links with several codes, in the blocks that have a summary. */
  Preselection severalCodes() {
    BitSet selected = new BitSet(NUMBERS);
    return (first, count) -> {
      @Nullable Summary[] group = groups.get(first / NUMBERS / GROUP);
      Summary block = group == null ? null : group[(int) (first / NUMBERS % GROUP)];
      boolean isCurrent =
          block != null
              && block.revision == revisions.get(revisionIndex(first))
              && block.last() >= first + count - 1;
      selected.clear();
      for (long bits = block != null && isCurrent ? block.severalCodes : -1;
          bits != 0;
          bits &= bits - 1) {
        int from = Long.numberOfTrailingZeros(bits) * NUMBERS_PER_BIT - (int) (first % NUMBERS);
        selected.set(Math.clamp(from, 0, count), Math.clamp(from + NUMBERS_PER_BIT, 0, count));
      }
      return selected;
    };
  }

  /** Implements {@link LinkSource#accented}, and summarizes the blocks that have changed. */
  BitSet accented(long first, int count) {
    BitSet accented = new BitSet(0);
    for (long block = first - first % NUMBERS; block < first + count; block += NUMBERS) {
      Summary summary = summaryOf(block);
      BitSet some = summary.accented;
      for (int i = some.nextSetBit(0); i >= 0; i = some.nextSetBit(i + 1)) {
        if (block + i >= first && block + i < first + count) {
          accented.set((int) (block + i - first));
        }
      }
    }
    return accented;
  }

  private Summary summaryOf(long first) {
    @Nullable Summary[] group =
        groups.computeIfAbsent(first / NUMBERS / GROUP, _ -> new Summary[GROUP]);
    int index = (int) (first / NUMBERS % GROUP);
    int count = Math.clamp(numbers.end() - first, 0, NUMBERS);
    int revision = revisions.get(revisionIndex(first));
    Summary summary = group[index];
    if (summary == null || summary.revision != revision || summary.count < count) {
      Walk walk = new Walk(first, null);
      walk.first = first;
      summary = walk.summarize(count, revision, walk.wholeBlock);
      group[index] = summary;
    }
    return summary;
  }

  /**
   * Counts the aliases and previous codes outside the trash by tag number. Returns empty if too
   * many blocks have no summary yet.
   */
  Optional<Map<Integer, Long>> otherCodesByTag() {
    Map<Integer, Long> counts = new HashMap<>();
    Walk walk = walk(null);
    for (int i = 0; i < WARM_UP_BLOCKS && walk.hasNext(); i++) {
      walk.step(block ->
          block.otherCodes.forEachTag((tag, count) -> counts.merge(tag, (long) count, Long::sum)));
    }
    return walk.hasNext() ? Optional.empty() : Optional.of(counts);
  }

  /** Summarizes some blocks of a large store in advance. Only one thread may call this. */
  void warmUp() {
    if (numbers.end() - warmEnd > MAX_COLD_NUMBERS) {
      Walk walk = new Walk(warmEnd, null);
      for (int i = 0; i < WARM_UP_BLOCKS && walk.hasNext(); i++) {
        walk.step(summary -> warmEnd = summary.first());
      }
    }
  }

  /**
   * Starts a walk over all blocks that may have links, lowest numbers first.
   *
   * @param preselection if present, a summary may cover only these links. A search for a few links
   *     then does not wait for the cache to fill after a start.
   */
  Walk walk(@Nullable Preselection preselection) {
    return new Walk(0, preselection);
  }

  /** A walk over the blocks that existed when it began. Not thread-safe. */
  final class Walk {

    private final NumberedLinks links = readers.get();
    private final long end = numbers.end();
    private final BitSet wholeBlock = new BitSet(NUMBERS);
    private final @Nullable Preselection preselection;
    private long first;

    private Walk(long first, @Nullable Preselection preselection) {
      this.preselection = preselection;
      this.first = numbers.skipUnallocated(first);
      wholeBlock.set(0, NUMBERS);
    }

    boolean hasNext() {
      return first < end;
    }

    /**
     * Passes up-to-date summaries of the next blocks to {@code visitor}. It stops after the first
     * block whose links had to be read, so that a step is always short.
     */
    void step(Consumer<Summary> visitor) {
      long groupNumber = first / NUMBERS / GROUP;
      @Nullable Summary[] group = groups.computeIfAbsent(groupNumber, _ -> new Summary[GROUP]);
      boolean hasRead = false;
      while (!hasRead && hasNext() && first / NUMBERS / GROUP == groupNumber) {
        int index = (int) (first / NUMBERS % GROUP);
        int count = (int) Math.min(NUMBERS, end - first);
        int revision = revisions.get(revisionIndex(first));
        Summary summary = group[index];
        if (summary == null || summary.revision != revision || summary.count < count) {
          BitSet selected = preselection == null ? null : preselection.numbers(first, count);
          if (selected != null && selected.cardinality() <= MAX_PRESELECTED) {
            summary = summarize(count, revision, selected);
          } else {
            summary = summarize(count, revision, wholeBlock);
            group[index] = summary;
          }
          hasRead = true;
        }
        visitor.accept(summary);
        first = numbers.skipUnallocated(first + NUMBERS);
      }
    }

    private Summary summarize(int count, int revision, BitSet selected) {
      int untrashed = 0;
      int archived = 0;
      OtherCodeCounts.Builder otherCodes = new OtherCodeCounts.Builder();
      long severalCodes = 0;
      BitSet accented = new BitSet(0);
      long oldest = Long.MAX_VALUE;
      long newest = Long.MIN_VALUE;
      for (int i = selected.nextSetBit(0); i >= 0 && i < count; i = selected.nextSetBit(i + 1)) {
        long number = first + i;
        Match match = links.match(number, FrameFilter.ALL);
        if (match == Match.YES || (match == Match.MAYBE && links.link(number) != null)) {
          if (!links.isTrashed()) {
            untrashed++;
            archived += links.isArchived() ? 1 : 0;
            links.addTo(otherCodes);
          }
          severalCodes |= links.mayShareItsLink() ? 1L << (i / NUMBERS_PER_BIT) : 0;
          if (links.mayHaveAccents()) {
            accented.set(i);
          }
          oldest = Math.min(oldest, links.createdMillis());
          newest = Math.max(newest, links.createdMillis());
        }
      }
      return new Summary(
          first,
          count,
          revision,
          untrashed,
          archived,
          otherCodes.build(),
          oldest,
          newest,
          severalCodes,
          accented.isEmpty() ? NO_LINKS : accented);
    }
  }
}
