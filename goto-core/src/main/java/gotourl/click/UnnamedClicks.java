package gotourl.click;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the clicks of people that a cluster's aggregates count without their link, because it
 * was rarely clicked or has been erased. Days and hours count from the epoch. Not thread-safe.
 */
public final class UnnamedClicks {

  private static final int HOURS = 24;

  private record Day(LinkGroup group, long day) {}

  private record Reset(long link, LinkGroup group, long hour) {}

  /** The hours with clicks of unknown links, in which bit n stands for hour n of the day. */
  private final Map<Day, Integer> unknown = new HashMap<>();

  private final Map<Day, Integer> unaggregated = new HashMap<>();
  private final Map<Day, Integer> clicked = new HashMap<>();
  private final Map<Reset, Long> resets = new HashMap<>();

  /** Notes that a group's aggregate has clicks that can be on any link. */
  public void addUnknown(LinkGroup group, long hour) {
    add(unknown, group, hour);
  }

  /** Notes that a campaign's total has clicks that are in neither part of its aggregates. */
  public void addUnaggregated(LinkGroup campaign, long hour) {
    add(unaggregated, campaign, hour);
  }

  /** Notes that a group's aggregate has any clicks, for {@link #withNamed}. */
  public void addClicked(LinkGroup group, long hour) {
    add(clicked, group, hour);
  }

  /** Returns a copy in which all clicks are unknown, for a caller that skipped named links. */
  public UnnamedClicks withNamed() {
    UnnamedClicks all = new UnnamedClicks();
    all.unknown.putAll(clicked);
    all.unaggregated.putAll(unaggregated);
    return all;
  }

  private static void add(Map<Day, Integer> hours, LinkGroup group, long hour) {
    hours.merge(new Day(group, hour / HOURS), 1 << (hour % HOURS), (one, other) -> one | other);
  }

  /** Notes that an aggregate named a link until at least this many of its clicks were reset. */
  public void addReset(long link, LinkGroup group, long hour, long clicks) {
    resets.merge(new Reset(link, group, hour), clicks, Long::sum);
  }

  /** Returns the groups that have unknown or unaggregated clicks. */
  public Set<LinkGroup> groups() {
    return Stream.concat(unknown.keySet().stream(), unaggregated.keySet().stream())
        .map(Day::group)
        .collect(Collectors.toSet());
  }

  public boolean hasUnknown(LinkGroup group, long hour) {
    return has(unknown, group, hour);
  }

  public boolean hasUnaggregated(LinkGroup campaign, long hour) {
    return has(unaggregated, campaign, hour);
  }

  private static boolean has(Map<Day, Integer> hours, LinkGroup group, long hour) {
    return (hours.getOrDefault(new Day(group, hour / HOURS), 0) & (1 << (hour % HOURS))) != 0;
  }

  /** Returns the least number of a link's reset clicks that a group has in an hour. */
  public long countReset(long link, LinkGroup group, long hour) {
    return resets.getOrDefault(new Reset(link, group, hour), 0L);
  }

  /** Returns the links that are known to have reset clicks in a range. */
  public LinkNumbers resetLinks(Periods range) {
    return LinkNumbers.of(
        resets.keySet().stream()
            .filter(reset -> range.ofHour(reset.hour) >= 0)
            .mapToLong(Reset::link)
            .distinct()
            .toArray());
  }
}
