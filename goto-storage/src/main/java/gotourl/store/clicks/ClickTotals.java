package gotourl.store.clicks;

import static java.util.Comparator.comparingLong;

import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Rank;
import gotourl.click.Orphan;
import gotourl.concurrent.TimeSlices;
import gotourl.store.embedded.index.NumberIndex;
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
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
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

  /** Limits {@link #lowPages} to 1 MB, which covers the first billion link numbers. */
  private static final int MAX_LOW_PAGES = 1 << 18;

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

  /** All pages by index. Imported links keep their numbers, so the gaps can be huge. */
  private final NavigableMap<Integer, MemorySegment> pages = new ConcurrentSkipListMap<>();

  /** A faster index of the pages below {@link #MAX_LOW_PAGES}. It is copied on write. */
  private volatile @Nullable MemorySegment[] lowPages = new MemorySegment[16];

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
      Objects.checkIndex(link, NumberIndex.MAX_NUMBER + 1);
    }
  }

  private static long offset(long link) {
    return (link & (PAGE_LINKS - 1)) * Long.BYTES;
  }

  private static int pageIndex(long link) {
    return Math.toIntExact(link >>> PAGE_SHIFT);
  }

  private @Nullable MemorySegment findPage(int at) {
    @Nullable MemorySegment[] low = lowPages;
    return at < low.length ? low[at] : pages.get(at);
  }

  private MemorySegment page(long link) {
    int at = pageIndex(link);
    MemorySegment page = findPage(at);
    return page == null ? newPage(at) : page;
  }

  private synchronized MemorySegment newPage(int at) {
    MemorySegment known = findPage(at);
    if (known != null) {
      return known;
    }
    MemorySegment page = memory.allocate(PAGE_BYTES, Long.BYTES);
    pages.put(at, page);
    if (at < MAX_LOW_PAGES) {
      @Nullable MemorySegment[] more =
          Arrays.copyOf(lowPages, Math.max(lowPages.length, Integer.highestOneBit(at) * 2));
      more[at] = page;
      lowPages = more;
    }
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
    for (int at : pages.tailMap(pageIndex(from)).keySet()) {
      long first = (long) at << PAGE_SHIFT;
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

  Count count(long link) {
    MemorySegment page = findPage(pageIndex(link));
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
    for (int at : pages.descendingKeySet()) {
      long first = (long) at << PAGE_SHIFT;
      for (long link = first + PAGE_LINKS - 1; link >= first; link--) {
        if (count(link).total() > 0) {
          return link + 1;
        }
      }
    }
    return 0;
  }

  /** Implements {@link gotourl.click.ClickStore#ranking} with one pass over the clicked links. */
  List<Rank> ranking(Rank after, int limit) {
    PriorityQueue<Rank> best = new PriorityQueue<>(limit + 1, ORDER);
    // Ties go to the higher number. Starting there, a link with equal clicks never displaces
    // another.
    pages
        .descendingMap()
        .forEach((at, page) -> {
          TimeSlices.yieldIfDue();
          rank((long) at << PAGE_SHIFT, page, after, limit, best);
        });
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
