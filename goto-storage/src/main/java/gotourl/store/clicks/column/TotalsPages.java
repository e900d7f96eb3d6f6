package gotourl.store.clicks.column;

import gotourl.store.embedded.index.FreePages;
import gotourl.store.embedded.index.ReleasedNumbers;
import gotourl.store.embedded.index.SparseArray;
import gotourl.store.embedded.index.WordHeap;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The off-heap entries of {@link ClickTotals}, in pages that are allocated on first use. A page
 * whose links are mostly {@linkplain ReleasedNumbers released} has room only for the others.
 *
 * <p>There is one writer at a time, and any thread may read. The memory of a replaced page is
 * reused, so a reader retries if a page was replaced during its read.
 */
final class TotalsPages {

  private static final int PAGE_SHIFT = 12;
  static final int PAGE_LINKS = 1 << PAGE_SHIFT;

  /** Limits {@link #lowPages} to 1 MB, which covers the first billion link numbers. */
  private static final int MAX_LOW_PAGES = 1 << 18;

  /** Has either memory for all entries, or a sparse array. */
  private record Page(MemorySegment dense, @Nullable SparseArray sparse) {

    long get(int index) {
      return sparse == null ? dense.getAtIndex(ValueLayout.JAVA_LONG, index) : sparse.get(index);
    }

    boolean trySet(int index, long entry) {
      if (sparse != null) {
        return sparse.trySet(index, entry);
      }
      dense.setAtIndex(ValueLayout.JAVA_LONG, index, entry);
      return true;
    }
  }

  private final SegmentAllocator memory;
  private final ReleasedNumbers released;
  private @Nullable WordHeap sparseArrays;

  /** The memory of replaced pages, which is filled with zeros. */
  private final Deque<MemorySegment> spare = new ArrayDeque<>();

  /** All pages by their first link. Imported links keep their numbers, so the gaps can be huge. */
  private final NavigableMap<Long, Page> pages = new ConcurrentSkipListMap<>();

  /** A faster index of the first {@link #MAX_LOW_PAGES} pages. */
  private volatile AtomicReferenceArray<@Nullable Page> lowPages = new AtomicReferenceArray<>(16);

  private volatile int replacements;

  /** Creates pages that come from {@code memory}, which must return them zeroed. */
  TotalsPages(SegmentAllocator memory, ReleasedNumbers released) {
    this.memory = memory;
    this.released = released;
  }

  static long firstOf(long link) {
    return link & -PAGE_LINKS;
  }

  private static int indexOf(long link) {
    return (int) link & (PAGE_LINKS - 1);
  }

  /** Returns a view of the first link of each page. */
  NavigableSet<Long> firsts() {
    return pages.navigableKeySet();
  }

  private @Nullable Page find(long link) {
    var low = lowPages;
    long at = link >>> PAGE_SHIFT;
    return at < low.length() ? low.get((int) at) : pages.get(firstOf(link));
  }

  long get(long link) {
    while (true) {
      int before = replacements;
      long entry = getAsWriter(link);
      VarHandle.acquireFence();
      if (before == replacements) {
        return entry;
      }
    }
  }

  /** Works like {@link #get}, but is only correct while no other thread writes. */
  long getAsWriter(long link) {
    Page page = find(link);
    return page == null ? 0 : page.get(indexOf(link));
  }

  /** Copies the entries of the page that starts at this link. */
  void read(long first, long[] entries) {
    int before;
    do {
      before = replacements;
      Page page = find(first);
      if (page != null && page.sparse == null) {
        MemorySegment.copy(page.dense, ValueLayout.JAVA_LONG, 0, entries, 0, PAGE_LINKS);
      } else {
        Arrays.fill(entries, 0);
        SparseArray sparse = page == null ? null : page.sparse;
        if (sparse != null) {
          sparse.nonZero(0, PAGE_LINKS).stream().forEach(i -> entries[i] = sparse.get(i));
        }
      }
      VarHandle.acquireFence();
    } while (before != replacements);
  }

  /** Sets an entry. Returns false if the link has been released and so has no room. */
  boolean trySet(long link, long entry) {
    Page page = find(link);
    if (page != null && page.trySet(indexOf(link), entry)) {
      return true;
    }
    if (released.isReleased(link)) {
      return false;
    }
    long first = firstOf(link);
    Optional<BitSet> remaining = remaining(first);
    remaining.ifPresent(links -> links.set(indexOf(link)));
    Page next = remaining.map(links -> sparse(first, links)).orElseGet(() -> dense(page));
    replace(first, next);
    return next.trySet(indexOf(link), entry);
  }

  /** Frees the entries of a page's released links, if that saves enough memory. */
  void shrink(long first) {
    Page page = find(first);
    BitSet links = remaining(first).orElse(null);
    if (page != null
        && links != null
        && (page.sparse == null || links.cardinality() <= page.sparse.size() / 2)) {
      replace(first, links.isEmpty() ? null : sparse(first, links));
    }
  }

  /** Returns the links that remain of a page, if they are few. */
  private Optional<BitSet> remaining(long first) {
    return released
        .remaining(first, PAGE_LINKS)
        .filter(links -> links.cardinality() <= PAGE_LINKS / 2);
  }

  private Page sparse(long first, BitSet links) {
    if (sparseArrays == null) {
      sparseArrays = new WordHeap();
    }
    return new Page(
        MemorySegment.NULL, new SparseArray(sparseArrays, PAGE_LINKS, links, i -> get(first + i)));
  }

  private Page dense(@Nullable Page old) {
    Page page =
        new Page(
            spare.isEmpty() ? memory.allocate(ValueLayout.JAVA_LONG, PAGE_LINKS) : spare.pop(),
            null);
    for (int i = 0; old != null && i < PAGE_LINKS; i++) {
      page.dense.setAtIndex(ValueLayout.JAVA_LONG, i, old.get(i));
    }
    return page;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // There is one writer.
  private void replace(long first, @Nullable Page page) {
    Page old = page == null ? pages.remove(first) : pages.put(first, page);
    if (first >>> PAGE_SHIFT < MAX_LOW_PAGES) {
      setLow((int) (first >>> PAGE_SHIFT), page);
    }
    if (old == null) {
      return;
    }
    replacements++;
    if (old.sparse != null) {
      old.sparse.free();
    } else {
      VarHandle.fullFence(); // Readers must see the new page before the old one is cleared.
      FreePages.discard(old.dense);
      spare.push(old.dense);
    }
  }

  private void setLow(int at, @Nullable Page page) {
    var low = lowPages;
    if (at >= low.length()) {
      var longer = new AtomicReferenceArray<@Nullable Page>(Integer.highestOneBit(at) * 2);
      for (int i = 0; i < low.length(); i++) {
        longer.setPlain(i, low.getPlain(i));
      }
      longer.setPlain(at, page);
      lowPages = longer;
    } else {
      low.set(at, page);
    }
  }
}
