package gotourl.store.clicks.column;

import static gotourl.store.clicks.column.TotalsPages.PAGE_LINKS;
import static java.util.Comparator.comparingLong;

import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Rank;
import gotourl.click.Orphan;
import gotourl.concurrent.TimeSlices;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.index.ReleasedNumbers;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The total clicks of each link, indexed by link number. They take 8 bytes per link off the heap,
 * in {@link TotalsPages}. A {@linkplain ReleasedNumbers released} link counts only towards the sum
 * of all links. Thread-safe.
 *
 * <pre>
 * entry   clicks u32 | bot clicks u32
 * </pre>
 */
public final class ClickTotals {

  private static final long BOTS_MASK = 0xffff_ffffL;

  /**
   * A mask that detects when either 32-bit counter of an entry leaves the range 0 to 2^30. The
   * entry's counts then move to {@link #large}. A counter can become negative when clicks that were
   * already moved to {@link #large} are subtracted.
   */
  private static final long OVERFLOW_BITS = 3L << 62 | 3L << 30;

  private static final Comparator<Rank> ORDER =
      comparingLong(Rank::clicks).thenComparingLong(Rank::link);

  private final TotalsPages pages;
  private final ReleasedNumbers released;

  /** The counts that overflowed from the entries of links with billions of clicks. */
  private final Map<Long, Count> large = new ConcurrentHashMap<>();

  private long all;
  private long bots;
  private int shrunkRevision;

  /** Exceeds the number of every released link that has clicks. */
  private volatile long releasedEnd;

  /** This write-only field keeps the JIT compiler from removing the reads in {@link #addEach}. */
  @SuppressWarnings("UnusedVariable")
  private long prefetched;

  /** Creates totals whose pages are freed by the garbage collector. */
  public ClickTotals(ReleasedNumbers released) {
    this(garbageCollectedMemory(), released);
  }

  /** Creates totals whose pages come from {@code memory}, which must return them zeroed. */
  public ClickTotals(SegmentAllocator memory) {
    this(memory, ReleasedNumbers.NONE);
  }

  private ClickTotals(SegmentAllocator memory, ReleasedNumbers released) {
    this.pages = new TotalsPages(memory, released);
    this.released = released;
    this.shrunkRevision = released.revision();
  }

  /**
   * Returns an allocator that works like {@link Arena#ofAuto}, but does not count as direct memory.
   * Direct memory is limited to the size of the heap, which would be used up by 16 million links.
   */
  @SuppressWarnings({"restricted", "MustBeClosedChecker"}) // The cleanup action closes the arena.
  private static SegmentAllocator garbageCollectedMemory() {
    Arena owner = Arena.ofShared();
    Arena lifetime = Arena.ofAuto();
    var _ = MemorySegment.NULL.reinterpret(lifetime, _ -> owner.close());
    return (bytes, alignment) -> owner.allocate(bytes, alignment).reinterpret(lifetime, null);
  }

  /**
   * Adds clicks to a link, or subtracts them if the counts are negative.
   *
   * @param clicks fewer than 2^30
   * @param byBots how many of the clicks came from bots, with the same sign
   */
  public synchronized void add(long link, int clicks, int byBots) {
    all += clicks;
    bots += byBots;
    addToEntry(link, clicks, byBots);
  }

  /** Adds one click to each of the first {@code count} links. */
  public synchronized void addEach(long[] links, boolean[] areBots, int count) {
    // These reads wait for memory in parallel, whereas each addition would wait on its own.
    long read = 0;
    for (int i = 0; i < count; i++) {
      read ^= pages.getAsWriter(links[i]);
    }
    prefetched = read;
    int byBots = 0;
    for (int i = 0; i < count; i++) {
      int bot = areBots[i] ? 1 : 0;
      addToEntry(links[i], 1, bot);
      byBots += bot;
    }
    all += count;
    bots += byBots;
  }

  private void addToEntry(long link, int clicks, int byBots) {
    long entry = pages.getAsWriter(link) + ((long) clicks << Integer.SIZE) + byBots;
    boolean overflows = (entry & OVERFLOW_BITS) != 0;
    if (!pages.trySet(link, overflows ? 0 : entry)) {
      releaseBefore(link + 1);
    } else if (overflows) {
      large.merge(link, decoded(entry), Count::plus);
    }
  }

  /** Frees the entries of newly released links. Only one thread may call this. */
  public void shrink() {
    int revision = released.revision();
    if (revision == shrunkRevision) {
      return;
    }
    shrunkRevision = revision;
    for (long first : pages.firsts()) {
      if (released.isThinned(first)) {
        shrink(first);
      }
    }
    large.keySet().removeIf(released::isReleased);
  }

  private synchronized void shrink(long first) {
    releaseBefore(first + PAGE_LINKS);
    pages.shrink(first);
  }

  private void releaseBefore(long end) {
    if (end > releasedEnd) {
      releasedEnd = end;
    }
  }

  private static Count decoded(long entry) {
    int bots = (int) entry;
    return new Count((entry - bots) >> Integer.SIZE, bots);
  }

  /** Throws unless the embedded store can have this link or orphan number. */
  public static void checkLink(long link) {
    if (!Orphan.isOrphan(link)) {
      Objects.checkIndex(link, NumberIndex.MAX_NUMBER + 1);
    }
  }

  public interface CountConsumer {
    void drain(long link, int clicks, int bots);
  }

  /**
   * Removes up to {@code max} clicks, link by link, starting at the link {@code from}.
   *
   * @return the link at which to resume, or -1 after the last one
   */
  public long drain(long from, int max, CountConsumer consumer) {
    int left = max;
    for (long first : pages.firsts().tailSet(TotalsPages.firstOf(from))) {
      for (long link = Math.max(from, first); link < first + PAGE_LINKS; link++) {
        Count count = count(link);
        int taken = (int) Math.min(left, count.total());
        int takenBots = (int) Math.min(taken, count.bots());
        if (taken > 0) {
          add(link, -taken, -takenBots);
          consumer.drain(link, taken, takenBots);
          left -= taken;
        }
        if (taken < count.total()) {
          return link;
        }
      }
    }
    return -1;
  }

  /** Returns the clicks of a link, unless it has been released. */
  public Count count(long link) {
    return count(link, pages.get(link));
  }

  private Count count(long link, long entry) {
    Count small = decoded(entry);
    return large.isEmpty() ? small : small.plus(large.getOrDefault(link, Count.NONE));
  }

  public synchronized Count count() {
    return new Count(all, bots);
  }

  /** Returns a number that is greater than the number of every link that has clicks. */
  public long end() {
    for (long first : pages.firsts().descendingSet()) {
      for (long link = first + PAGE_LINKS - 1; link >= first; link--) {
        if (count(link).total() > 0) {
          return Math.max(link + 1, releasedEnd);
        }
      }
    }
    return releasedEnd;
  }

  /** Implements {@link gotourl.click.ClickStore#ranking} with one pass over the clicked links. */
  public List<Rank> ranking(Rank after, int limit) {
    PriorityQueue<Rank> best = new PriorityQueue<>(limit + 1, ORDER);
    // Ties go to the higher number. Starting there, a link with equal clicks never displaces
    // another.
    long[] page = new long[PAGE_LINKS];
    for (long first : pages.firsts().descendingSet()) {
      TimeSlices.yieldIfDue();
      pages.read(first, page);
      rank(first, page, after, limit, best);
    }
    List<Rank> ranked = new ArrayList<>(best);
    ranked.sort(ORDER.reversed());
    return ranked;
  }

  private void rank(long first, long[] page, Rank after, int limit, PriorityQueue<Rank> best) {
    boolean hasLarge = !large.isEmpty();
    long least = best.size() < limit ? 1 : best.element().clicks() + 1;
    for (int i = PAGE_LINKS - 1; i >= 0; i--) {
      long entry = page[i];
      long people = (entry >>> Integer.SIZE) - (entry & BOTS_MASK);
      if (hasLarge) {
        people = count(first + i, entry).people();
      }
      if (people >= least && people <= after.clicks()) {
        Rank rank = new Rank(people, first + i);
        if (ORDER.compare(rank, after) < 0) {
          best.add(rank);
          if (best.size() > limit) {
            best.remove();
          }
          least = best.size() < limit ? 1 : best.element().clicks() + 1;
        }
      }
    }
  }
}
