package gotourl.store.cassandra.click;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.stream.Stream;

/**
 * The clicks of people on one code by epoch hour, and how many of them each group is known to have
 * got. A reset stores them, so that a share can still tell whether its aggregates have such a
 * click.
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

  private static final int ALL = 0;
  private static final int HOUR_BITS = 24;
  private static final int CLICK_BITS = 28;
  private static final long MAX_HOUR = (1L << HOUR_BITS) - 1;
  private static final long MAX_CLICKS = (1L << CLICK_BITS) - 1;

  GroupCounts {
    groups = Set.copyOf(groups);
    entries = Set.copyOf(entries);
  }

  /** Returns the group that stands for both parts of one, if the link's privacy is not known. */
  static LinkGroup eitherPart(LinkGroup group) {
    return new LinkGroup("either " + group.label());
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

  /** Returns whether a report from public aggregates has one of these clicks on one code. */
  static boolean isShown(
      Collection<GroupCounts> ofCode,
      Periods range,
      UnnamedClicks inPublic,
      UnnamedClicks inPrivate) {
    long link = ofCode.iterator().next().link;
    Set<LinkGroup> groups = inPublic.groups();
    List<LinkGroup> parts =
        groups.stream()
            .flatMap(group -> Stream.of(group, group.privatePart(), eitherPart(group)))
            .toList();
    Map<Long, Map<LinkGroup, Long>> byHour = new HashMap<>();
    ofCode.forEach(each -> each.addTo(byHour, range, parts));
    for (var each : byHour.entrySet()) {
      long hour = each.getKey();
      for (LinkGroup group : groups) {
        LinkGroup privatePart = group.privatePart();
        long whilePublic = each.getValue().getOrDefault(group, 0L);
        long whilePrivate = each.getValue().getOrDefault(privatePart, 0L);
        long either = each.getValue().getOrDefault(eitherPart(group), 0L);
        boolean exceedsPrivatePart =
            !inPrivate.hasUnknown(privatePart, hour)
                && whilePrivate + either > inPrivate.countReset(link, privatePart, hour);
        boolean isInPublicPart = whilePublic > 0 || (either > 0 && exceedsPrivatePart);
        boolean isInTotal = whilePrivate > 0 && exceedsPrivatePart;
        if ((isInPublicPart && inPublic.hasUnknown(group, hour))
            || (isInTotal && inPublic.hasUnaggregated(group, hour))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Adds the clicks of some groups, for the hours of a range in which they have any. */
  private void addTo(Map<Long, Map<LinkGroup, Long>> byHour, Periods range, List<LinkGroup> some) {
    Map<Integer, NavigableMap<Long, Long>> byPosition = byPosition();
    for (LinkGroup group : some) {
      int hash = hash(group);
      if (groups.contains(hash)) {
        NavigableMap<Long, Long> limits = at(byPosition, position(groups, hash));
        at(byPosition, ALL)
            .forEach((hour, all) -> {
              long clicks = Math.min(all, limitIn(hour, limits));
              if (clicks > 0 && range.ofHour(hour) >= 0) {
                byHour.computeIfAbsent(hour, _ -> new HashMap<>()).merge(group, clicks, Long::sum);
              }
            });
      }
    }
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
