package gotourl.store.cassandra.click;

import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.RecordedGroups;
import gotourl.store.clicks.JournalContent.JournalClick;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Assigns clicks to the groups that aggregate them.
 *
 * @param lookup reads the groups of links whose clicks were recorded without them
 * @param recorded returns the groups of the other clicks
 */
record ClickGrouper(
    Function<LinkNumbers, Map<Long, List<LinkGroup>>> lookup,
    Function<RecordedGroups, List<LinkGroup>> recorded) {

  /** Divides clicks into those on links and orphan visits. */
  static Map<LinkGroup, List<JournalClick>> byKind(List<JournalClick> clicks) {
    return clicks.stream()
        .collect(
            Collectors.groupingBy(each ->
                Orphan.isOrphan(each.click().link()) ? GroupSums.ORPHANS : GroupSums.LINKS));
  }

  /** Returns the clicks of each domain, tag and campaign. This may query the cluster. */
  Map<LinkGroup, List<JournalClick>> byGroup(List<JournalClick> clicks, CampaignGroups campaigns) {
    Map<Long, List<LinkGroup>> lookedUp =
        lookup.apply(
            LinkNumbers.of(
                clicks.stream()
                    .filter(each -> !each.hasGroups())
                    .mapToLong(each -> each.click().link())
                    .filter(link -> !Orphan.isOrphan(link))
                    .toArray()));
    Map<String, List<LinkGroup>> parsed = new HashMap<>();
    Map<LinkGroup, List<JournalClick>> grouped = new HashMap<>();
    Set<Long> privatePositions = new HashSet<>();
    for (JournalClick each : clicks) {
      List<LinkGroup> groups =
          each.hasGroups()
              ? parsed.computeIfAbsent(each.groups(), recorded.compose(RecordedGroups::parse))
              : lookedUp.getOrDefault(each.click().link(), List.of());
      for (LinkGroup group : groups) {
        grouped.computeIfAbsent(group, _ -> new ArrayList<>()).add(each);
        if (group.isPrivate()) {
          privatePositions.add(each.position());
        }
      }
    }
    grouped.putAll(campaigns.group(clicks, each -> privatePositions.contains(each.position())));
    return grouped;
  }
}
