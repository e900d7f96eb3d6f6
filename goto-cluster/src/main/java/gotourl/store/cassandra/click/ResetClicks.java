package gotourl.store.cassandra.click;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.LinkGroup;
import gotourl.click.Periods;
import gotourl.click.UnnamedClicks;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clicks of people that one reset has deleted from a link, by epoch hour and group.
 *
 * <pre>
 * entry    position (12 bits) | hour (24 bits) | clicks (28 bits)
 * </pre>
 *
 * <p>The position is 0 for all the link's clicks, and n for those in the group with the n-th lowest
 * hash. An entry without clicks says that its group has all the link's clicks from that hour on.
 *
 * @param groups the hashes of the groups' labels
 */
record ResetClicks(long link, Instant time, Set<Integer> groups, Set<Long> entries) {

  private static final int ALL = 0;
  private static final int HOUR_BITS = 24;
  private static final int CLICK_BITS = 28;
  private static final long MAX_HOUR = (1L << HOUR_BITS) - 1;
  private static final long MAX_CLICKS = (1L << CLICK_BITS) - 1;

  ResetClicks {
    groups = Set.copyOf(groups);
    entries = Set.copyOf(entries);
  }

  /**
   * Encodes a link's clicks.
   *
   * @param firstHours the domains and tags that have all its clicks from an hour on
   * @param campaigns the clicks of each campaign, by hour
   */
  static ResetClicks of(
      long link,
      Instant time,
      Map<Long, Long> byHour,
      Map<LinkGroup, Long> firstHours,
      Map<LinkGroup, Map<Long, Long>> campaigns) {
    Set<Integer> groups =
        Stream.concat(firstHours.keySet().stream(), campaigns.keySet().stream())
            .map(ResetClicks::hash)
            .collect(Collectors.toSet());
    Set<Long> entries = new HashSet<>();
    byHour.forEach((hour, clicks) -> entries.add(entry(ALL, hour, clicks)));
    firstHours.forEach((group, hour) -> entries.add(entry(position(groups, hash(group)), hour, 0)));
    campaigns.forEach((group, hours) -> {
      int position = position(groups, hash(group));
      hours.forEach((hour, clicks) -> entries.add(entry(position, hour, clicks)));
    });
    return new ResetClicks(link, time, groups, entries);
  }

  /** Returns the epoch days whose aggregates may have kept the link's hours. */
  Set<Long> days() {
    Set<Long> days = new HashSet<>(ClickDeletion.backlogDays(time));
    at(byPosition(), ALL).keySet().forEach(hour -> days.add(hour / HourCounts.HOURS));
    return days;
  }

  /**
   * Returns the least number of these clicks in a range that the public aggregates have. Those are
   * the clicks of a group that its private aggregates are too small to hold.
   */
  long countPublic(Periods range, UnnamedClicks inPublic, UnnamedClicks inPrivate) {
    Map<Integer, NavigableMap<Long, Long>> byPosition = byPosition();
    long count = 0;
    for (LinkGroup group : inPublic.groups()) {
      for (Map.Entry<Long, Long> each : in(byPosition, group).entrySet()) {
        long hour = each.getKey();
        // A campaign may have no aggregate for these clicks, so they count only if it drops links.
        if (range.ofHour(hour) >= 0 && (!group.isCampaign() || inPublic.isCrowded(group, hour))) {
          long notPrivate = each.getValue() - inPrivate.in(group.privatePart(), hour);
          count += Math.clamp(notPrivate, 0, inPublic.in(group, hour));
        }
      }
    }
    return count;
  }

  /** Returns the clicks that are known to belong to a group, by hour. */
  private Map<Long, Long> in(Map<Integer, NavigableMap<Long, Long>> byPosition, LinkGroup group) {
    int hash = hash(group);
    if (!groups.contains(hash)) {
      return Map.of();
    }
    NavigableMap<Long, Long> own = at(byPosition, position(groups, hash));
    return group.isCampaign() ? own : at(byPosition, ALL).tailMap(own.firstKey());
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
