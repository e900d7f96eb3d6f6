package gotourl.click;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Collects the clicks of people that a cluster's aggregates count without their link, because it
 * was rarely clicked or has been erased. Days and hours count from the epoch. Not thread-safe.
 */
public final class UnnamedClicks {

  private static final int HOURS = 24;

  private record Reset(long link, long day, int hours) {}

  private final Map<LinkGroup, Map<Long, long[]>> byGroup = new HashMap<>();
  private final Map<LinkGroup, Set<Long>> crowdedDays = new HashMap<>();
  private final List<Reset> resets = new ArrayList<>();

  public void add(LinkGroup group, long hour, long clicks) {
    if (clicks > 0) {
      long[] day =
          byGroup
              .computeIfAbsent(group, _ -> new HashMap<>())
              .computeIfAbsent(hour / HOURS, _ -> new long[HOURS]);
      day[(int) (hour % HOURS)] += clicks;
    }
  }

  /** Notes that an aggregate had too many links to name them all. */
  public void addCrowded(LinkGroup group, long day) {
    crowdedDays.computeIfAbsent(group, _ -> new HashSet<>()).add(day);
  }

  public boolean isCrowded(LinkGroup group, long hour) {
    return crowdedDays.getOrDefault(group, Set.of()).contains(hour / HOURS);
  }

  /**
   * Notes that an aggregate named a link until its clicks were reset.
   *
   * @param hours the hours of those clicks, in which bit n stands for hour n of the day
   */
  public void addReset(long link, long day, int hours) {
    resets.add(new Reset(link, day, hours));
  }

  /** Returns the groups that have such clicks. */
  public Set<LinkGroup> groups() {
    return Set.copyOf(byGroup.keySet());
  }

  public long in(LinkGroup group, long hour) {
    long[] day = byGroup.getOrDefault(group, Map.of()).get(hour / HOURS);
    return day == null ? 0 : day[(int) (hour % HOURS)];
  }

  /** Returns the least number of clicks in a range that these links had before their reset. */
  public long ofResetLinks(LinkNumbers links, Periods range) {
    return resets.stream()
        .filter(reset -> links.has(reset.link))
        .flatMapToLong(reset ->
            IntStream.range(0, HOURS)
                .filter(hour -> (reset.hours & (1 << hour)) != 0)
                .mapToLong(hour -> reset.day * HOURS + hour))
        .filter(hour -> range.ofHour(hour) >= 0)
        .count();
  }
}
