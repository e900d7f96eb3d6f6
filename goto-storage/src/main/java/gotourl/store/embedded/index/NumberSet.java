package gotourl.store.embedded.index;

import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * A set of link numbers, stored as a paged bitmap. Empty pages are not allocated, so a number takes
 * between a quarter of a byte (dense) and a few hundred bytes (sparse). One thread may modify the
 * set while others read it.
 */
public final class NumberSet {

  /** Pages are small, so that a sparse set (such as one domain's links) uses little memory. */
  public static final int PAGE_NUMBERS = 1 << 10;

  public static final int PAGE_WORDS = PAGE_NUMBERS / Long.SIZE;

  /** The bitmap pages, keyed by the first number that each one covers. */
  private final NavigableMap<Long, AtomicLongArray> pages = new ConcurrentSkipListMap<>();

  public interface PageVisitor {
    void page(long first, long[] words);
  }

  public void add(long number) {
    AtomicLongArray page =
        pages.computeIfAbsent(first(number), _ -> new AtomicLongArray(PAGE_WORDS));
    int word = word(number);
    page.set(word, page.get(word) | bit(number));
  }

  public void remove(long number) {
    AtomicLongArray page = pages.get(first(number));
    if (page != null) {
      int word = word(number);
      page.set(word, page.get(word) & ~bit(number));
      if (isEmpty(page)) {
        pages.remove(first(number));
      }
    }
  }

  public boolean isEmpty() {
    return pages.isEmpty();
  }

  /** Returns the numbers in descending order. Concurrent changes may or may not be included. */
  public LongStream newestFirst() {
    return pages.descendingMap().entrySet().stream()
        .flatMapToLong(page -> newestFirst(page.getKey(), page.getValue()));
  }

  private static LongStream newestFirst(long first, AtomicLongArray page) {
    return LongStream.iterate(first + PAGE_NUMBERS - 1, number -> number >= first, n -> n - 1)
        .filter(number -> (page.get(word(number)) & bit(number)) != 0);
  }

  public void retainIf(LongPredicate stays) {
    newestFirst().filter(stays.negate()).forEach(this::remove);
  }

  /** Visits a copy of each page. Only the writer may call this. */
  public void forEachPage(PageVisitor visitor) {
    pages.forEach((first, page) -> {
      long[] words = new long[PAGE_WORDS];
      for (int i = 0; i < words.length; i++) {
        words[i] = page.get(i);
      }
      visitor.page(first, words);
    });
  }

  public void load(long first, long[] words) {
    pages.put(first, new AtomicLongArray(words));
  }

  private static boolean isEmpty(AtomicLongArray page) {
    for (int i = 0; i < PAGE_WORDS; i++) {
      if (page.get(i) != 0) {
        return false;
      }
    }
    return true;
  }

  private static long first(long number) {
    return number & -PAGE_NUMBERS;
  }

  private static int word(long number) {
    return (int) (number & (PAGE_NUMBERS - 1)) / Long.SIZE;
  }

  private static long bit(long number) {
    return 1L << (number & (Long.SIZE - 1));
  }
}
