package gotourl.store.clicks;

import static java.util.Comparator.comparingLong;

import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Rank;
import gotourl.click.Orphan;
import gotourl.concurrent.TimeSlices;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The total clicks of each link, indexed by link number. They take 8 bytes per link off the heap,
 * in pages that are allocated on first use. Thread-safe.
 *
 * <pre>
 * entry   clicks u32 | bot clicks u32
 * </pre>
 */
final class ClickTotals {

  private static final int PAGE_SHIFT = 12;
  private static final int PAGE_LINKS = 1 << PAGE_SHIFT;
  private static final long PAGE_BYTES = (long) PAGE_LINKS * Long.BYTES;

  /** The exclusive limit of the link numbers that the embedded store can have. */
  static final long LINKS_END = 1L << 38;

  private static final VarHandle ENTRY = ValueLayout.JAVA_LONG.varHandle();
  private static final long BOTS_MASK = 0xffff_ffffL;

  /**
   * A mask that detects when either 32-bit counter of an entry leaves the range 0 to 2^30. The
   * entry's counts then move to {@link #large}. A counter can become negative when clicks that were
   * already moved to {@link #large} are subtracted.
   */
  private static final long OVERFLOW_BITS = 3L << 62 | 3L << 30;

  private static final Comparator<Rank> ORDER =
      comparingLong(Rank::clicks).thenComparingLong(Rank::link);

  private final SegmentAllocator memory;

  private volatile @Nullable MemorySegment[] pages = new MemorySegment[16];

  /** The counts that overflowed from the entries of links with billions of clicks. */
  private final Map<Long, Count> large = new ConcurrentHashMap<>();

  private final LongAdder all = new LongAdder();
  private final LongAdder bots = new LongAdder();

  /** This write-only field keeps the JIT compiler from removing the reads in {@link #addEach}. */
  @SuppressWarnings("UnusedVariable")
  private long prefetched;

  /** Creates totals whose pages are freed by the garbage collector. */
  ClickTotals() {
    this(garbageCollectedMemory());
  }

  /** Creates totals whose pages come from {@code memory}, which must return them zeroed. */
  ClickTotals(SegmentAllocator memory) {
    this.memory = memory;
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
  void add(long link, int clicks, int byBots) {
    all.add(clicks);
    bots.add(byBots);
    addToEntry(link, clicks, byBots);
  }

  /** Adds one click to each of the first {@code count} links. */
  void addEach(long[] links, boolean[] areBots, int count) {
    // Plain reads wait for memory in parallel, whereas each atomic addition would wait on its own.
    long read = 0;
    for (int i = 0; i < count; i++) {
      read ^= page(links[i]).get(ValueLayout.JAVA_LONG, offset(links[i]));
    }
    prefetched = read;
    int byBots = 0;
    for (int i = 0; i < count; i++) {
      int bot = areBots[i] ? 1 : 0;
      addToEntry(links[i], 1, bot);
      byBots += bot;
    }
    all.add(count);
    bots.add(byBots);
  }

  private void addToEntry(long link, int clicks, int byBots) {
    long added = ((long) clicks << Integer.SIZE) + byBots;
    MemorySegment page = page(link);
    long before = (long) ENTRY.getAndAdd(page, offset(link), added);
    if (((before + added) & OVERFLOW_BITS) != 0) {
      move(link, page);
    }
  }

  private synchronized void move(long link, MemorySegment page) {
    long entry = (long) ENTRY.getAndSet(page, offset(link), 0L);
    large.merge(link, decoded(entry), Count::plus);
  }

  private static Count decoded(long entry) {
    int bots = (int) entry;
    return new Count((entry - bots) >> Integer.SIZE, bots);
  }

  /** Throws unless the embedded store can have this link or orphan number. */
  static void checkLink(long link) {
    if (!Orphan.isOrphan(link)) {
      Objects.checkIndex(link, LINKS_END);
    }
  }

  private static long offset(long link) {
    return (link & (PAGE_LINKS - 1)) * Long.BYTES;
  }

  private MemorySegment page(long link) {
    int at = Math.toIntExact(link >>> PAGE_SHIFT);
    @Nullable MemorySegment[] all = pages;
    MemorySegment page = at < all.length ? all[at] : null;
    return page == null ? newPage(at) : page;
  }

  private synchronized MemorySegment newPage(int at) {
    @Nullable MemorySegment[] now = pages;
    MemorySegment known = at < now.length ? now[at] : null;
    if (known != null) {
      return known;
    }
    @Nullable MemorySegment[] more =
        Arrays.copyOf(now, Math.max(now.length, Integer.highestOneBit(at) * 2));
    MemorySegment page = memory.allocate(PAGE_BYTES, Long.BYTES);
    more[at] = page;
    pages = more;
    return page;
  }

  interface CountConsumer {
    void drain(long link, int clicks, int bots);
  }

  /**
   * Removes up to {@code max} clicks, link by link, starting at the link {@code from}.
   *
   * @return the link at which to resume, or -1 after the last one
   */
  long drain(long from, int max, CountConsumer consumer) {
    int left = max;
    @Nullable MemorySegment[] all = pages;
    for (long link = from; link >>> PAGE_SHIFT < all.length; link++) {
      MemorySegment page = all[(int) (link >>> PAGE_SHIFT)];
      if (page == null) {
        link |= PAGE_LINKS - 1;
        continue;
      }
      Count count = count(link, (long) ENTRY.getVolatile(page, offset(link)));
      if (count.total() > 0) {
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

  Count count(long link) {
    int at = Math.toIntExact(link >>> PAGE_SHIFT);
    @Nullable MemorySegment[] all = pages;
    MemorySegment page = at < all.length ? all[at] : null;
    return page == null ? Count.NONE : count(link, (long) ENTRY.getVolatile(page, offset(link)));
  }

  private Count count(long link, long entry) {
    Count small = decoded(entry);
    return large.isEmpty() ? small : small.plus(large.getOrDefault(link, Count.NONE));
  }

  Count count() {
    return new Count(all.sum(), bots.sum());
  }

  /** Returns a number that is greater than the number of every link that has clicks. */
  long end() {
    @Nullable MemorySegment[] all = pages;
    for (long link = ((long) all.length << PAGE_SHIFT) - 1; link >= 0; link--) {
      if (all[(int) (link >>> PAGE_SHIFT)] == null) {
        link -= PAGE_LINKS - 1;
      } else if (count(link).total() > 0) {
        return link + 1;
      }
    }
    return 0;
  }

  /** Implements {@link gotourl.click.ClickStore#ranking} with one pass over the clicked links. */
  List<Rank> ranking(Rank after, int limit) {
    PriorityQueue<Rank> best = new PriorityQueue<>(limit + 1, ORDER);
    @Nullable MemorySegment[] all = pages;
    // Ties go to the higher number. Starting there, a link with equal clicks never displaces
    // another.
    for (int at = all.length - 1; at >= 0; at--) {
      MemorySegment page = all[at];
      if (page != null) {
        TimeSlices.yieldIfDue();
        rank((long) at << PAGE_SHIFT, page, after, limit, best);
      }
    }
    List<Rank> ranked = new ArrayList<>(best);
    ranked.sort(ORDER.reversed());
    return ranked;
  }

  private void rank(
      long first, MemorySegment page, Rank after, int limit, PriorityQueue<Rank> best) {
    boolean hasLarge = !large.isEmpty();
    long least = best.size() < limit ? 1 : best.element().clicks() + 1;
    for (int i = PAGE_LINKS - 1; i >= 0; i--) {
      long entry = page.getAtIndex(ValueLayout.JAVA_LONG, i);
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
