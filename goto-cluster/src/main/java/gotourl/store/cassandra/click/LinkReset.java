package gotourl.store.cassandra.click;

import gotourl.click.Click;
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

/**
 * Records the days on which public aggregates count the clicks that a reset is about to delete.
 * Without them, a share could not tell that it has the sources of a link that is private now.
 *
 * <p>A day is recorded if the public aggregate names the link, or if the link had more clicks in
 * the group than the private aggregate can hold. A day without such evidence is left out, so that a
 * share never loses its breakdowns because of clicks that it does not have.
 */
final class LinkReset implements DeletedClicks.Observer {

  /** The number of campaigns that are examined. A visitor can send a new one with each click. */
  private static final int MAX_CAMPAIGNS = 32;

  /** The number of 15-minute intervals in which servers may have used a link's earlier version. */
  private static final int STALE_QUARTERS = 2;

  /** The clicks in a day's aggregates that are the link's, and those that name no link. */
  private record Counted(long ofLink, long unnamed) {

    static final Counted NONE = new Counted(0, 0);

    Counted plus(Counted other) {
      return new Counted(ofLink + other.ofLink, unnamed + other.unnamed);
    }
  }

  private final SumStore sums;
  private final long link;
  private final Map<LinkGroup, Instant> joined;
  private final Map<Long, Long> clicksByDay = new HashMap<>();

  /** The clicks that are known to belong to each group, by day. */
  private final Map<LinkGroup, Map<Long, Long>> inGroup = new HashMap<>();

  /**
   * Begins the reset of one link number.
   *
   * @param joined the link's domain and tags, each with a time since which the link has been in it
   */
  LinkReset(SumStore sums, long link, Map<LinkGroup, Instant> joined) {
    this.sums = sums;
    this.link = link;
    this.joined = joined;
    joined.keySet().forEach(group -> inGroup.put(group, new HashMap<>()));
  }

  @Override
  public void onQuarter(Quarter each) {
    long day = ClickTimes.day(each.quarter());
    clicksByDay.merge(day, each.count().total(), Long::sum);
    joined.forEach((group, time) -> {
      if (each.quarter() >= ClickTimes.quarter(time) + STALE_QUARTERS) {
        add(group, day, each.count().total());
      }
    });
  }

  @Override
  public void onClick(Click click) {
    String name = Dimension.UTM_CAMPAIGN.of(click);
    LinkGroup campaign = LinkGroup.ofCampaign(name);
    if (!name.isEmpty()
        && (inGroup.containsKey(campaign) || inGroup.size() < joined.size() + MAX_CAMPAIGNS)) {
      add(campaign, GroupSums.day(click), 1);
    }
  }

  private void add(LinkGroup group, long day, long clicks) {
    inGroup.computeIfAbsent(group, _ -> new HashMap<>()).merge(day, clicks, Long::sum);
  }

  /** Stores the days of the observed clicks. The aggregates must still name the link. */
  void recordDays(Instant time) {
    inGroup.forEach((group, clicks) -> {
      Set<Long> days = publicDays(group, clicks);
      if (!days.isEmpty()) {
        sums.recordReset(link, group, time, days);
      }
    });
  }

  private Set<Long> publicDays(LinkGroup group, Map<Long, Long> clicksInGroup) {
    Map<Long, Counted> inPrivate = read(group.privatePart(), new TreeSet<>(clicksByDay.keySet()));
    Set<Long> notAllPrivate = new HashSet<>();
    NavigableSet<Long> toRead = new TreeSet<>();
    clicksByDay.forEach((day, clicks) -> {
      Counted counted = inPrivate.getOrDefault(day, Counted.NONE);
      if (clicksInGroup.getOrDefault(day, 0L) > counted.ofLink + counted.unnamed) {
        notAllPrivate.add(day);
      }
      if (clicks > counted.ofLink) {
        toRead.add(day);
      }
    });
    // Every click of a domain or tag is in one of its parts, but a campaign may have no aggregate.
    Set<Long> days = new HashSet<>(group.isCampaign() ? Set.of() : notAllPrivate);
    toRead.removeAll(days);
    read(group, toRead)
        .forEach((day, counted) -> {
          if (counted.ofLink > 0 || (counted.unnamed > 0 && notAllPrivate.contains(day))) {
            days.add(day);
          }
        });
    return days;
  }

  private Map<Long, Counted> read(LinkGroup part, NavigableSet<Long> days) {
    Map<Long, Counted> byDay = new HashMap<>();
    if (days.isEmpty()) {
      return byDay;
    }
    for (SumStore.Sum each : sums.sums(part.label(), days.first(), days.last() + 1)) {
      if (days.contains(each.key().day())) {
        DaySum sum = DaySum.read(each.values(), each.details(), Set.of(Dimension.LINK));
        Counted counted = new Counted(sum.clicksOfLink(link), sum.clicksWithoutLink());
        byDay.merge(each.key().day(), counted, Counted::plus);
      }
    }
    return byDay;
  }
}
