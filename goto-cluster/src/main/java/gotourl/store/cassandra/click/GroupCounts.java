package gotourl.store.cassandra.click;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.GroupHistory;
import gotourl.click.LinkGroup;
import gotourl.click.Periods;
import gotourl.click.UnnamedClicks;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The clicks of people on one code by epoch hour, and how many of them each group may have got. A
 * reset stores them, so that a share can still tell whether its aggregates have such a click.
 *
 * <pre>
 * entry    position (12 bits) | hour (24 bits) | clicks (28 bits)
 * </pre>
 *
 * <p>The position is 0 for all the code's clicks, and n for the group with the n-th lowest hash. A
 * group's entry is a limit that applies from its hour until the next entry.
 *
 * @param time when the clicks were counted
 * @param groups the hashes of the groups' labels
 */
record GroupCounts(long link, Instant time, Set<Integer> groups, Set<Long> entries) {

  /** Stands for all campaigns, for the clicks whose campaign was not read or not kept. */
  static final LinkGroup ANY_CAMPAIGN = LinkGroup.ofCampaign("");

  private static final int ALL = 0;
  private static final int HOUR_BITS = 24;
  private static final int CLICK_BITS = 28;
  private static final long MAX_HOUR = (1L << HOUR_BITS) - 1;
  private static final long MAX_CLICKS = (1L << CLICK_BITS) - 1;

  GroupCounts {
    groups = Set.copyOf(groups);
    entries = Set.copyOf(entries);
  }

  /** Encodes a code's clicks. Both arguments have them by hour. */
  static GroupCounts of(
      long link, Instant time, SortedMap<Long, Long> all, Map<LinkGroup, Map<Long, Long>> byGroup) {
    Set<Integer> groups =
        byGroup.keySet().stream().map(GroupCounts::hash).collect(Collectors.toSet());
    Set<Long> entries = new HashSet<>();
    all.forEach((hour, clicks) -> entries.add(entry(ALL, hour, clicks)));
    byGroup.forEach((group, hours) -> {
      int position = position(groups, hash(group));
      long limit = 0;
      for (Map.Entry<Long, Long> each : all.entrySet()) {
        long clicks = Math.min(hours.getOrDefault(each.getKey(), 0L), each.getValue());
        if (clicks != Math.min(limit, each.getValue())) {
          limit = clicks == each.getValue() ? MAX_CLICKS : clicks;
          entries.add(entry(position, each.getKey(), limit));
        }
      }
    });
    return new GroupCounts(link, time, groups, entries);
  }

  /** Returns the epoch days whose aggregates may have kept the link's hours after a reset. */
  Set<Long> days() {
    Set<Long> days = new HashSet<>(ClickDeletion.backlogDays(time));
    at(byPosition(), ALL).keySet().forEach(hour -> days.add(hour / HourCounts.HOURS));
    return days;
  }

  /**
   * Returns whether a report from public aggregates may have one of these clicks, which are all on
   * the same code. That is so unless the private aggregates account for a group's whole hour.
   */
  static boolean mayBeShown(
      Collection<GroupCounts> ofCode,
      Periods range,
      UnnamedClicks inPublic,
      UnnamedClicks inPrivate) {
    long link = ofCode.iterator().next().link;
    Map<Long, Long> whilePublic = sum(ofCode, range, GroupHistory.PUBLIC);
    Map<Long, Long> whilePrivate = sum(ofCode, range, GroupHistory.PRIVATE);
    for (LinkGroup group : inPublic.groups()) {
      LinkGroup any = group.isCampaign() ? ANY_CAMPAIGN : GroupHistory.UNKNOWN;
      for (Map.Entry<Long, Long> each : sum(ofCode, range, group, any).entrySet()) {
        long hour = each.getKey();
        boolean hasRoom =
            (whilePublic.containsKey(hour) && inPublic.hasUnknown(group, hour))
                || (whilePrivate.containsKey(hour) && inPublic.hasUnaggregated(group, hour));
        if (hasRoom && each.getValue() > inPrivate.countReset(link, group.privatePart(), hour)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the clicks that any of these groups may have, for the hours of a range with some. */
  private static Map<Long, Long> sum(
      Collection<GroupCounts> counts, Periods range, LinkGroup... groups) {
    Map<Long, Long> byHour = new HashMap<>();
    counts.forEach(each -> each.addTo(byHour, range, List.of(groups)));
    return byHour;
  }

  private void addTo(Map<Long, Long> byHour, Periods range, List<LinkGroup> some) {
    Map<Integer, NavigableMap<Long, Long>> byPosition = byPosition();
    List<NavigableMap<Long, Long>> limits =
        some.stream()
            .map(GroupCounts::hash)
            .filter(groups::contains)
            .map(hash -> at(byPosition, position(groups, hash)))
            .toList();
    at(byPosition, ALL)
        .forEach((hour, clicks) -> {
          long limit = limits.stream().mapToLong(each -> limitIn(hour, each)).sum();
          if (limit > 0 && range.ofHour(hour) >= 0) {
            byHour.merge(hour, Math.min(clicks, limit), Long::sum);
          }
        });
  }

  private static long limitIn(long hour, NavigableMap<Long, Long> limits) {
    Map.Entry<Long, Long> last = limits.floorEntry(hour);
    return last == null ? 0 : last.getValue();
  }

  private static NavigableMap<Long, Long> at(
      Map<Integer, NavigableMap<Long, Long>> byPosition, int position) {
    return byPosition.getOrDefault(position, Collections.emptyNavigableMap());
  }

  /** Decodes the entries into the clicks of each position and hour. */
  private Map<Integer, NavigableMap<Long, Long>> byPosition() {
    Map<Integer, NavigableMap<Long, Long>> byPosition = new HashMap<>();
    for (long entry : entries) {
      byPosition
          .computeIfAbsent((int) (entry >>> (HOUR_BITS + CLICK_BITS)), _ -> new TreeMap<>())
          .put((entry >>> CLICK_BITS) & MAX_HOUR, entry & MAX_CLICKS);
    }
    return byPosition;
  }

  private static long entry(long position, long hour, long clicks) {
    return (position << (HOUR_BITS + CLICK_BITS))
        | (Math.min(hour, MAX_HOUR) << CLICK_BITS)
        | Math.min(clicks, MAX_CLICKS);
  }

  private static int position(Set<Integer> groups, int hash) {
    return (int) groups.stream().filter(other -> other <= hash).count();
  }

  private static int hash(LinkGroup group) {
    return (int) UUID.nameUUIDFromBytes(group.label().getBytes(UTF_8)).getLeastSignificantBits();
  }
}
