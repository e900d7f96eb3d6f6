package gotourl.api.endpoint;

import gotourl.api.message.ApiException;
import gotourl.click.Aggregates;
import gotourl.click.Click;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Count;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.link.AbTestStage;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.TagName;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.LinkClicks;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The clicks that one caller may see and delete. Where a method finds no stored total for the
 * caller, select the clicks through {@link CallerAccess#links}.
 */
public record CallerClicks(CallerAccess access, CallerLimits limits, ClickStore clicks) {

  /** Selects the clicks of all links, including deleted ones, unless a limit hides a link. */
  public Optional<Links> ofAllLinks() {
    return limits.seesAllLinks() ? Optional.of(Links.All.ALL) : Optional.empty();
  }

  /**
   * Returns the aggregates of a cluster that cover exactly the caller's links with a tag and in a
   * domain. There are none for several tags, which share clicks, or for a tag within a domain.
   */
  public Optional<Links> aggregate(Optional<TagName> tag, Optional<NamedDomain> domain) {
    Set<TagName> tags = new HashSet<>();
    tag.ifPresent(tags::add);
    if (tag.filter(limits.tags()::contains).isEmpty()) {
      tags.addAll(limits.tags());
    }
    if (limits.seesOnlyOwnLinks() || tags.size() > 1) {
      return Optional.empty();
    }
    if (domain.isEmpty() && !limits.hasDomains()) {
      return tags.stream().<Links>map(this::ofTag).findAny().or(this::ofAllLinks);
    }
    LinkGroup[] groups = domains(domain).mapToObj(LinkGroup::ofDomain).toArray(LinkGroup[]::new);
    return tags.isEmpty() && groups.length > 0 && groups.length <= Aggregates.MAX_DOMAINS
        ? Optional.of(Aggregates.of(groups))
        : Optional.empty();
  }

  private Aggregates ofTag(TagName tag) {
    return new LinkClicks(access.links(), clicks).aggregates(tag);
  }

  /** Returns a cluster's total for each tag, unless a limit hides a link. */
  public Optional<Function<TagName, Count>> tagTotals() {
    return clicks.hasGroups() && limits.seesAllLinks()
        ? Optional.of(tag -> clicks.count(ofTag(tag)))
        : Optional.empty();
  }

  /** Returns the domains whose orphan visits the caller sees. They have no tags and no owner. */
  public IntStream orphanDomains() {
    return limits.seesOnlyOwnLinks() || limits.hasTags()
        ? IntStream.empty()
        : domains(Optional.empty());
  }

  /** Selects the visits that matched no link. Throws 403 for a caller who can see none. */
  public Links orphans(Optional<NamedDomain> domain) throws ApiException {
    if (limits.seesOnlyOwnLinks()) {
      limits.refuseMember();
    }
    limits.refuseTags();
    return domain.isEmpty() && limits.seesAllLinks()
        ? Links.Orphans.ORPHANS
        : Orphan.ofDomains(domains(domain).toArray());
  }

  private IntStream domains(Optional<NamedDomain> chosen) {
    return chosen.map(List::of).orElseGet(access::domains).stream().mapToInt(NamedDomain::number);
  }

  /** Throws 403 unless the caller may delete the orphan visits that it sees. */
  public void requireDeleteOrphans() throws ApiException {
    limits.refuseMember();
  }

  /** Throws 403 unless the caller may delete a visitor's clicks, which can be on any link. */
  public void requireDeleteVisitor() throws ApiException {
    limits.refuseMember();
    limits.refuseTagsOrDomains();
  }

  /** Returns whether the caller sees a click for which it finds no link. */
  public boolean seesWithoutLink(Click click) {
    return limits.seesAllLinks() || Orphan.isOrphan(click.link());
  }

  /** Returns the totals of a live stream, without the links that the caller loses while it runs. */
  public Supplier<Count> liveTotals(Links selected) {
    return (limits.seesOnlyOwnLinks() || limits.hasTags()) && selected instanceof LinkNumbers own
        ? new AccessibleTotals(clicks, access, own)
        : () -> clicks.count(selected);
  }

  /** Returns a link's A/B tests, unless they may have run in a domain that is hidden. */
  public List<AbTestStage> abTests(Link link) {
    return limits.hasDomains() && link.lineage().first() != Lineage.NO_NUMBER
        ? List.of()
        : link.lineage().abTests();
  }
}
