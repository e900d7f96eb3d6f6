package gotourl.store.cassandra.click;

import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Remembers the days on which the public aggregates may count clicks that a reset has deleted.
 * Without them, a share could not tell whether it has the sources of a link that is private now.
 */
record LinkResets(BlockStore blocks, SumStore sums) {

  /**
   * Records the days of a link before its clicks are deleted.
   *
   * @param groups the link's domain and tags
   */
  void prepare(long link, List<LinkGroup> groups, Instant now) {
    // An interrupted reset has already recorded its days and erased the link from the aggregates,
    // so its remaining clicks would all seem public.
    ClickDeletion earlier = sums.deletions().byLink().get(link);
    if (earlier != null) {
      blocks.delete(LinkNumbers.of(link), earlier.time());
    }
    Set<Long> days = publicDays(link, groups);
    if (!days.isEmpty()) {
      sums.recordReset(link, now, days);
    }
  }

  /** Returns whether a recorded day of these links overlaps the range. */
  boolean hasDayWithin(LinkNumbers links, Periods range) {
    long first = ClickTimes.day(range.start(0));
    long last = ClickTimes.day(Instant.ofEpochSecond(range.until() - 1));
    return sums.resetDays(links).stream().anyMatch(day -> day >= first && day <= last);
  }

  /** Returns the days on which no private aggregate accounts for all clicks of a link. */
  private Set<Long> publicDays(long link, List<LinkGroup> groups) {
    NavigableMap<Long, Long> clicks = new TreeMap<>();
    blocks.forEachQuarter(
        LinkNumbers.of(link),
        0,
        Integer.MAX_VALUE,
        each -> clicks.merge(ClickTimes.day(each.quarter()), each.count().total(), Long::sum));
    // A group names only its most clicked links, so a tag may name one that its domain does not.
    for (LinkGroup group : groups) {
      if (!clicks.isEmpty()) {
        removeCountedDays(clicks, link, group.isPrivate() ? group : group.privatePart());
      }
    }
    return clicks.keySet();
  }

  private void removeCountedDays(NavigableMap<Long, Long> clicks, long link, LinkGroup group) {
    Map<Long, Long> counted = new HashMap<>();
    for (SumStore.Sum each : sums.sums(group.label(), clicks.firstKey(), clicks.lastKey() + 1)) {
      if (clicks.containsKey(each.key().day())) {
        DaySum sum = DaySum.read(each.values(), each.details(), Set.of(Dimension.LINK));
        counted.merge(each.key().day(), sum.clicksOfLink(link), Long::sum);
      }
    }
    clicks.entrySet().removeIf(day -> day.getValue() <= counted.getOrDefault(day.getKey(), 0L));
  }
}
