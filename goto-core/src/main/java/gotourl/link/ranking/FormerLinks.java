package gotourl.link.ranking;

import gotourl.click.Aggregates;
import gotourl.click.LinkGroup;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkWalk;
import gotourl.link.TagName;
import gotourl.link.domain.NamedDomain;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the private links that have left a tag or domain, whose aggregates may still have their
 * clicks from a given time on. It searches all domains, because a link can move to one that a share
 * cannot see. These links must never be shown.
 */
public record FormerLinks(LinkClicks totals, Instant since) {

  public List<LinkWalk> ofTag(TagName tag) {
    return walks(new LinkFilter.Tagged(Set.of(tag), false));
  }

  public List<LinkWalk> ofDomains(Aggregates part) {
    return walks(domains(domain -> part.groups().contains(LinkGroup.ofDomain(domain.number()))));
  }

  private List<LinkWalk> walks(Condition group) {
    var former = new LinkFilter.MayHaveLeft(group, since);
    return LinkFilter.waysToBePrivate(domains(NamedDomain::isPrivate)).stream()
        .map(isPrivate -> totals.links().walk(new LinkFilter(List.of(former, isPrivate))))
        .toList();
  }

  private OfDomain domains(Predicate<NamedDomain> test) {
    return new OfDomain(
        totals.links().domains().current().all().stream()
            .filter(test)
            .map(NamedDomain::number)
            .collect(Collectors.toSet()));
  }
}
