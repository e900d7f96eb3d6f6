package gotourl.store.cassandra;

import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore.Total;
import gotourl.link.PendingPage;
import gotourl.link.TagName;
import gotourl.store.cassandra.LinkDirectory.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Counts the links that pass a filter. It uses the {@link LinkCounters} if they have the answer,
 * and otherwise reads links until its time is up.
 */
record LinkTotals(LinkLists lists, LinkCounters counters, CassandraTags tags) {

  /** The time limit of a scan, which is enough to read several thousand links. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

  /** Selects the trash. Whether a link is in it depends neither on the time nor on its visits. */
  private static final LinkFilter TRASH =
      LinkFilter.of(
          new LinkFilter.InState(Set.of(LinkState.BINNED), new LinkStates(Instant.EPOCH, _ -> 0)));

  /** Counts with blocking queries, and stops early if {@code pending} is cancelled. */
  Total count(LinkFilter filter, PendingPage pending) {
    Optional<TagName> tag = filter.countedTag();
    if (tag.isPresent()) {
      Optional<Integer> number = tags.now().number(tag.get());
      return new Total(number.map(Labels::tag).map(counters::count).orElse(0L), true);
    }
    if (filter.isCountedByTotals()) {
      // The trash has no counter, but it is indexed and usually small.
      Total trash = scan(TRASH, pending);
      if (trash.isExact()) {
        long untrashed = counters.count(Labels.ALL) - trash.links();
        long archived = filter.has(LinkFilter.Archived.class) ? archived(pending) : 0;
        return new Total(filter.countByTotals(untrashed, archived), true);
      }
    }
    return scan(filter, pending);
  }

  /**
   * Counts the archived links outside the trash. The counter is too high if an older server has
   * edited one during an upgrade. That would show in a small archive, which is therefore read.
   */
  private long archived(PendingPage pending) {
    long counted = counters.count(Labels.ARCHIVED);
    if (counted == 0 || counted > LinkLists.MAX_READS) {
      return counted;
    }
    Total read =
        scan(LinkFilter.of(new LinkFilter.Archived(true), new LinkFilter.NotInTrash()), pending);
    return read.isExact() ? read.links() : counted;
  }

  private Total scan(LinkFilter filter, PendingPage pending) {
    CandidateScan scan = lists.candidates(filter);
    long begin = System.nanoTime();
    long count = 0;
    while (!scan.isAtEnd() && !isOver(begin, pending)) {
      for (List<Entry> batch : LinkLists.batches(LinkLists.mayPass(scan.next(), filter))) {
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
