package gotourl.store.embedded.table;

import gotourl.link.Link;
import gotourl.store.embedded.index.NumberSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The link numbers that search engines may crawl, by domain. This is a cache of the journal. One
 * thread writes it (first recovery, then the save loop), and any thread may read it.
 */
public final class CrawlableNumbers {

  private final Map<Integer, NumberSet> byDomain = new ConcurrentHashMap<>();

  /**
   * A bitmap of one domain's crawlable link numbers, starting at {@code first}, for a checkpoint.
   */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  record Page(int domain, long first, long[] words) {}

  void put(int domain, long number, boolean isCrawlable) {
    if (isCrawlable) {
      byDomain.computeIfAbsent(domain, _ -> new NumberSet()).add(number);
      return;
    }
    NumberSet numbers = byDomain.get(domain);
    if (numbers != null) {
      numbers.remove(number);
      removeIfEmpty(domain, numbers);
    }
  }

  /** Records a change. A new link has a null {@code from}, and a deleted link a null {@code to}. */
  void changed(@Nullable Link from, @Nullable Link to) {
    if (to != null && to.settings().crawlable()) {
      put(to.key().domain(), to.number(), true);
    } else if (from != null && from.settings().crawlable()) {
      put(from.key().domain(), from.number(), false);
    }
  }

  private void removeIfEmpty(int domain, NumberSet numbers) {
    if (numbers.isEmpty()) {
      byDomain.remove(domain);
    }
  }

  public boolean has(int domain) {
    return byDomain.containsKey(domain);
  }

  /**
   * Returns a domain's link numbers, newest first. Concurrent changes may or may not be included.
   */
  LongStream newestFirst(int domain) {
    NumberSet numbers = byDomain.get(domain);
    return numbers == null ? LongStream.empty() : numbers.newestFirst();
  }

  void retainIf(LongPredicate stays) {
    byDomain.forEach((domain, numbers) -> {
      numbers.retainIf(stays);
      removeIfEmpty(domain, numbers);
    });
  }

  /** Returns a copy of all pages. Only the writer may call this. */
  List<Page> pages() {
    List<Page> pages = new ArrayList<>();
    byDomain.forEach((domain, numbers) ->
        numbers.forEachPage((first, words) -> pages.add(new Page(domain, first, words))));
    return pages;
  }

  void load(Page page) {
    byDomain.computeIfAbsent(page.domain(), _ -> new NumberSet()).load(page.first(), page.words());
  }
}
