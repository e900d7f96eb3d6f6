package gotourl.store.cassandra.click;

import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.link.TagName;
import gotourl.store.clicks.JournalContent.JournalClick;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Assigns clicks to the groups that aggregate them.
 *
 * @param lookup reads the groups of links whose clicks were recorded without them
 * @param tags returns the current name of a tag number, or empty if the tag was deleted
 */
record ClickGrouper(
    Function<LinkNumbers, Map<Long, List<LinkGroup>>> lookup, IntFunction<Optional<TagName>> tags) {

  /** Divides clicks into those on links and orphan visits. */
  static Map<LinkGroup, List<JournalClick>> byKind(List<JournalClick> clicks) {
    return clicks.stream()
        .collect(
            Collectors.groupingBy(each ->
                Orphan.isOrphan(each.click().link()) ? GroupSums.ORPHANS : GroupSums.LINKS));
  }

  /** Returns the clicks of each domain and tag. This may query the cluster. */
  Map<LinkGroup, List<JournalClick>> byDomainAndTag(List<JournalClick> clicks) {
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
    for (JournalClick each : clicks) {
      List<LinkGroup> groups =
          each.hasGroups()
              ? parsed.computeIfAbsent(each.groups(), this::parse)
              : lookedUp.getOrDefault(each.click().link(), List.of());
      for (LinkGroup group : groups) {
        grouped.computeIfAbsent(group, _ -> new ArrayList<>()).add(each);
      }
    }
    return grouped;
  }

  private List<LinkGroup> parse(String recorded) {
    String[] numbers = recorded.split(" ", -1);
    List<LinkGroup> groups = new ArrayList<>();
    groups.add(LinkGroup.ofDomain(Integer.parseInt(numbers[0])));
    for (int i = 1; i < numbers.length; i++) {
      tags.apply(Integer.parseInt(numbers[i]))
          .ifPresent(name -> groups.add(LinkGroup.ofTag(name.folded())));
    }
    return groups;
  }
}
