package gotourl.store.cassandra.click;

import static gotourl.store.cassandra.click.HourCounts.HOURS;

import gotourl.click.Click;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.store.cassandra.click.BlockStore.Quarter;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Gatherers;

/**
 * Records the hours in which public aggregates count the clicks that a reset is about to delete.
 * Without them, a share could not tell that it has the sources of a link that is private now. Bots
 * are left out, because no share shows their details.
 *
 * <p>An hour is recorded if the public aggregate names the link, or if the link had more clicks in
 * the group than the private aggregate can hold. An hour without such evidence is left out, so that
 * a share never loses its breakdowns because of clicks that it does not have.
 */
final class LinkReset implements DeletedClicks.Observer {

  /** The number of campaigns that are examined. A visitor can send a new one with each click. */
  private static final int MAX_CAMPAIGNS = 32;

  /** The number of 15-minute intervals in which servers may have used a link's earlier version. */
  private static final int STALE_QUARTERS = 2;

  /** The longest run of unneeded public aggregates that is read, rather than skipped by a query. */
  private static final long MAX_GAP_HOURS = 7L * HOURS;

  private static final int GROUPS_AT_ONCE = 8;

  /** The clicks in an hour of the aggregates that are the link's, and those that name no link. */
  private record Counted(long ofLink, long unnamed) {

    static final Counted NONE = new Counted(0, 0);

    Counted plus(Counted other) {
      return new Counted(ofLink + other.ofLink, unnamed + other.unnamed);
    }
  }

  private final SumStore sums;
  private final long link;
  private final Map<LinkGroup, Instant> joined;
  private final Map<Long, Long> clicksByHour = new HashMap<>();

  /** The clicks whose campaign has been examined, by hour. */
  private final Map<Long, Long> examined = new HashMap<>();

  /** The clicks that are known to belong to each group, by hour. */
  private final Map<LinkGroup, Map<Long, Long>> inGroup = new HashMap<>();

  /**
   * Begins the reset of one link number.
   *
   * @param joined see {@link gotourl.click.ClickStore#reset}
   */
  LinkReset(SumStore sums, long link, Map<LinkGroup, Instant> joined) {
    this.sums = sums;
    this.link = link;
    this.joined = joined;
    joined.keySet().forEach(group -> inGroup.put(group, new HashMap<>()));
  }

  @Override
  public void onQuarter(Quarter each) {
    long people = each.count().people();
    if (people == 0) {
      return;
    }
    long hour = ClickTimes.hour(each.quarter());
    clicksByHour.merge(hour, people, Long::sum);
    joined.forEach((group, time) -> {
      if (each.quarter() >= ClickTimes.quarter(time) + STALE_QUARTERS) {
        add(group, hour, people);
      }
    });
  }

  @Override
  public void onClick(Click click) {
    if (click.isBot()) {
      return;
    }
    long hour = ClickTimes.hour(ClickTimes.quarter(click.time()));
    examined.merge(hour, 1L, Long::sum);
    String name = Dimension.UTM_CAMPAIGN.of(click);
    LinkGroup campaign = LinkGroup.ofCampaign(name);
    if (!name.isEmpty()
        && (inGroup.containsKey(campaign) || inGroup.size() < joined.size() + MAX_CAMPAIGNS)) {
      add(campaign, hour, 1);
    }
  }

  private void add(LinkGroup group, long hour, long clicks) {
    inGroup.computeIfAbsent(group, _ -> new HashMap<>()).merge(hour, clicks, Long::sum);
  }

  /** Stores the hours of the observed clicks. The aggregates must still name the link. */
  void recordHours(Instant time) {
    inGroup.entrySet().stream()
        .gather(
            Gatherers.mapConcurrent(
                GROUPS_AT_ONCE,
                each -> Map.entry(each.getKey(), publicHours(each.getKey(), each.getValue()))))
        .filter(each -> !each.getValue().isEmpty())
        .forEach(each -> sums.recordReset(link, each.getKey(), time, each.getValue()));
  }

  private Set<Long> publicHours(LinkGroup group, Map<Long, Long> clicksInGroup) {
    NavigableSet<Long> hours = new TreeSet<>(clicksByHour.keySet());
    if (group.isCampaign()) {
      hours.removeIf(hour ->
          !clicksInGroup.containsKey(hour)
              && examined.getOrDefault(hour, 0L) >= clicksByHour.getOrDefault(hour, 0L));
    }
    Map<Long, Counted> inPrivate = read(group.privatePart(), hours);
    Set<Long> notAllPrivate = new HashSet<>();
    clicksInGroup.forEach((hour, clicks) -> {
      Counted counted = inPrivate.getOrDefault(hour, Counted.NONE);
      if (clicks > counted.ofLink + counted.unnamed) {
        notAllPrivate.add(hour);
      }
    });
    // Every click of a domain or tag is in one of its parts, but a campaign may have no aggregate.
    Set<Long> found = new HashSet<>(group.isCampaign() ? Set.of() : notAllPrivate);
    hours.removeAll(found);
    hours.removeIf(hour ->
        inPrivate.getOrDefault(hour, Counted.NONE).ofLink >= clicksByHour.getOrDefault(hour, 0L));
    readSparse(group, hours)
        .forEach((hour, counted) -> {
          if (counted.ofLink > 0 || (counted.unnamed > 0 && notAllPrivate.contains(hour))) {
            found.add(hour);
          }
        });
    return found;
  }

  private Map<Long, Counted> readSparse(LinkGroup part, NavigableSet<Long> hours) {
    Map<Long, Counted> byHour = new HashMap<>();
    NavigableSet<Long> run = new TreeSet<>();
    for (long hour : hours) {
      if (!run.isEmpty() && hour - run.last() > MAX_GAP_HOURS) {
        byHour.putAll(read(part, run));
        run.clear();
      }
      run.add(hour);
    }
    byHour.putAll(read(part, run));
    return byHour;
  }

  private Map<Long, Counted> read(LinkGroup part, NavigableSet<Long> hours) {
    Map<Long, Counted> byHour = new HashMap<>();
    if (hours.isEmpty()) {
      return byHour;
    }
    for (var each : sums.sums(part.label(), hours.first() / HOURS, hours.last() / HOURS + 1)) {
      long start = each.key().day() * HOURS;
      Set<Long> wanted = hours.subSet(start, start + HOURS);
      if (!wanted.isEmpty()) {
        DaySum sum = DaySum.read(each.values(), each.details(), Set.of(Dimension.LINK));
        HourCounts ofLink = sum.ofLink(link);
        HourCounts unnamed = sum.withoutLink();
        for (long hour : wanted) {
          int ofDay = (int) (hour - start);
          Counted counted =
              new Counted(ofLink.in(ofDay, Audience.PEOPLE), unnamed.in(ofDay, Audience.PEOPLE));
          byHour.merge(hour, counted, Counted::plus);
        }
      }
    }
    return byHour;
  }
}
