package gotourl.store.cassandra.click;

import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.Orphan;
import gotourl.store.clicks.JournalContent.JournalClick;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Assigns clicks to the aggregates of their UTM campaigns. Not thread-safe.
 *
 * <p>A visitor can send a new campaign with each click, so a server aggregates a limited number per
 * day. Earlier versions aggregate none. The aggregate of all links still counts those clicks by
 * campaign and hour, so they are in a campaign's totals, but not in its breakdowns.
 */
final class CampaignGroups {

  /** The number of campaigns per server and UTC day. Each one takes a write per upload. */
  static final int MAX_PER_DAY = 256;

  /** The number of days whose campaigns are remembered (up to 3 MB). Imports span many days. */
  private static final int MAX_DAYS = 32;

  /** The campaigns that have an aggregate, by day, least recently used first. */
  private final LinkedHashMap<Long, Set<String>> admitted = new LinkedHashMap<>(16, 0.75f, true);

  /** Returns the clicks of each campaign. At the limit, those with the most clicks come first. */
  Map<LinkGroup, List<JournalClick>> group(
      List<JournalClick> clicks, Predicate<JournalClick> isPrivate) {
    Map<String, List<JournalClick>> byName =
        clicks.stream()
            .filter(each -> !name(each).isEmpty() && !Orphan.isOrphan(each.click().link()))
            .collect(Collectors.groupingBy(CampaignGroups::name));
    List<List<JournalClick>> largestFirst = new ArrayList<>(byName.values());
    largestFirst.sort(Comparator.comparingInt(campaign -> -campaign.size()));
    Map<LinkGroup, List<JournalClick>> groups = new HashMap<>();
    for (List<JournalClick> campaign : largestFirst) {
      LinkGroup group = LinkGroup.ofCampaign(name(campaign.getFirst()));
      campaign.removeIf(each -> !tryAdmit(each));
      groups.putAll(
          campaign.stream()
              .collect(
                  Collectors.groupingBy(
                      each -> isPrivate.test(each) ? group.privatePart() : group)));
    }
    while (admitted.size() > MAX_DAYS) {
      admitted.pollFirstEntry();
    }
    return groups;
  }

  private static String name(JournalClick each) {
    return Dimension.UTM_CAMPAIGN.of(each.click());
  }

  private boolean tryAdmit(JournalClick each) {
    Set<String> names = admitted.computeIfAbsent(GroupSums.day(each.click()), _ -> new HashSet<>());
    return names.contains(name(each)) || (names.size() < MAX_PER_DAY && names.add(name(each)));
  }
}
