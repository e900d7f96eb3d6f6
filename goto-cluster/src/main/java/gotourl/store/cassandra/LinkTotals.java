package gotourl.store.cassandra;

import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkStore.Total;
import gotourl.link.PendingPage;
import gotourl.link.TagName;
import gotourl.store.cassandra.list.CandidateScan;
import gotourl.store.cassandra.list.LinkCategory;
import gotourl.store.cassandra.list.LinkDirectory.Entry;
import gotourl.store.cassandra.list.LinkLists;
import gotourl.store.cassandra.table.CassandraTags;
import gotourl.store.cassandra.table.CassandraTags.TagCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts the links that pass a filter. It uses the {@link LinkCounters} if they have the answer,
 * and otherwise reads links until its time is up.
 */
record LinkTotals(LinkLists lists, LinkCounters counters, CassandraTags tags) {

  /** The time limit of a scan, which is enough to read several thousand links. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

  /** Counts with blocking queries, and stops early if {@code pending} is cancelled. */
  Total count(LinkFilter filter, PendingPage pending) {
    return counted(filter).map(sum -> new Total(sum, true)).orElseGet(() -> scan(filter, pending));
  }

  /** Counts without a query. Returns empty if the counters cannot tell. */
  Optional<Long> counted(LinkFilter filter) {
    Set<TagName> named = new HashSet<>();
    List<Condition> others = new ArrayList<>();
    for (Condition condition : filter.conditions()) {
      if (condition instanceof LinkFilter.Tagged(Set<TagName> names, _) && names.size() == 1) {
        named.addAll(names);
      } else {
        others.add(condition);
      }
    }
    Optional<Integer> tag =
        switch (named.size()) {
          case 0 -> Optional.of(LinkCategory.ANY_TAG);
          case 1 -> tags.now().number(named.iterator().next());
          default -> Optional.empty();
        };
    return tag.flatMap(each -> sums(LinkCategory.prefix(each), others).map(sums -> sums.of(each)));
  }

  /** Counts the links that pass a filter by tag. Returns empty if the counters cannot tell. */
  Optional<TagCounts> countByTag(LinkFilter filter) {
    return sums(LinkCategory.PREFIX, filter.conditions());
  }

  private Optional<TagCounts> sums(String prefix, List<Condition> conditions) {
    Optional<Predicate<LinkCategory>> selected = LinkCategory.selectedBy(conditions);
    if (selected.isEmpty()) {
      return Optional.empty();
    }
    Map<Integer, Long> sums = new HashMap<>();
    for (Map.Entry<String, Long> count : counters.counts(prefix).entrySet()) {
      LinkCategory category = LinkCategory.parse(count.getKey());
      if (selected.get().test(category)) {
        sums.merge(category.tag(), count.getValue(), Long::sum);
      }
    }
    return Optional.of(tag -> Math.max(0, sums.getOrDefault(tag, 0L)));
  }

  private Total scan(LinkFilter filter, PendingPage pending) {
    CandidateScan scan = lists.candidates(filter);
    long begin = System.nanoTime();
    long count = 0;
    while (!scan.isAtEnd() && !isOver(begin, pending)) {
      for (List<Entry> batch : LinkLists.batches(lists.mayPass(scan.next(), filter))) {
        if (isOver(begin, pending)) {
          return new Total(count, false);
        }
        count += lists.read(batch).stream().filter(filter::passes).count();
      }
    }
    return new Total(count, scan.isAtEnd() && scan.isExact());
  }

  private static boolean isOver(long begin, PendingPage pending) {
    return pending.isDone() || System.nanoTime() - begin > TIME_LIMIT.toNanos();
  }
}
