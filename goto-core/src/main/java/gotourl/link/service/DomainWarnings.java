package gotourl.link.service;

import static java.util.stream.Collectors.joining;

import gotourl.link.Cursor;
import gotourl.link.DomainRules;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.Warning;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.NamedDomain;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether a change to the domains stops published URLs from working. The server does not
 * record on which hosts a link was requested, so it warns whenever a host loses a link that
 * anonymous visitors could follow there. All methods block.
 */
public final class DomainWarnings {

  /** The limits of the search for a public link. If it reaches them, one is assumed to exist. */
  private static final int MAX_PAGES = 10;

  private static final int PAGE_SIZE = 100;

  private static final String HIDES_DEFAULT_LINKS = "hides-default-links";

  private final LinkService links;
  private final DomainList before;
  private final long nextNumber;

  /** Remembers the state before a change. Links that are created later cause no warning. */
  public DomainWarnings(LinkService links) {
    this.links = links;
    this.before = links.domains().current();
    this.nextNumber = links.nextNumber();
  }

  public Optional<Warning> ofAdding(NamedDomain added) {
    NamedDomain previous = before.forHost(added.name());
    if (!previous.isDefault() && hasPublicLinks(previous)) {
      return warning(
          "hides-parent-links",
          "The links of %s no longer work on %s. If you have published any there, delete the domain %2$s again."
              .formatted(previous.name(), added.name()));
    }
    boolean hadDefaultLinks = previous.isDefault() || before.servesDefaultLinks(previous.number());
    return hadDefaultLinks && !added.options().usesDefaultLinks()
        ? hidesDefaultLinks(added.name())
        : Optional.empty();
  }

  public Optional<Warning> ofChanging(NamedDomain changed) {
    if (changed.isDefault()) {
      boolean isBorrowed =
          before.all().stream().anyMatch(each -> before.servesDefaultLinks(each.number()));
      return isBorrowed && changed.isPrivate() && hasPublicDefaultLinks()
          ? warning(
              "stops-default-links",
              "The links of the default domain no longer work on the domains with useDefaultLinks, even for signed-in visitors.")
          : Optional.empty();
    }
    return before.servesDefaultLinks(changed.number()) && !changed.options().usesDefaultLinks()
        ? hidesDefaultLinks(changed.name())
        : Optional.empty();
  }

  /** A deleted domain has no links, but its host loses the domain's redirects and files. */
  public static Optional<Warning> ofDeleting(NamedDomain deleted) {
    String lost =
        DomainOption.ALL.stream()
            .filter(option -> !option.isBoolean() && !option.isText() && option.isSet(deleted))
            .map(each ->
                each == DomainOption.UNKNOWN_TEMPLATE ? DomainOption.UNKNOWN_REDIRECT : each)
            .map(DomainOption::label)
            .distinct()
            .collect(joining(", "));
    return lost.isEmpty()
        ? Optional.empty()
        : warning(
            "drops-domain-redirects",
            "These settings no longer apply on %s: %s. If published URLs depend on them, add the domain again."
                .formatted(deleted.name(), lost));
  }

  private Optional<Warning> hidesDefaultLinks(String host) {
    return hasPublicDefaultLinks()
        ? warning(
            HIDES_DEFAULT_LINKS,
            "The links of the default domain no longer work on %s. If you have published any there, turn on useDefaultLinks (goto domains edit %1$s -use-default-links), or move them (goto list -domain DEFAULT -urls | goto edit - -to-domain %1$s)."
                .formatted(host))
        : Optional.empty();
  }

  private static Optional<Warning> warning(String code, String message) {
    return Optional.of(new Warning(code, message));
  }

  private boolean hasPublicDefaultLinks() {
    return hasPublicLinks(before.ofDefault());
  }

  /** Returns whether a link already redirected anonymous visitors before the change. */
  private boolean wasPublic(Link link) {
    return link.number() < nextNumber
        && !DomainRules.isPrivate(before, link)
        && links.states().redirects(link);
  }

  private boolean hasPublicLinks(NamedDomain domain) {
    if (domain.isPrivate()) {
      return false;
    }
    LinkFilter active =
        LinkFilter.of(
            new LinkFilter.OfDomain(domain.number()),
            new LinkFilter.InState(
                Set.of(LinkState.ACTIVE, LinkState.EXPIRED, LinkState.USED_UP), links.states()));
    LinkWalk walk =
        links
            .walk(active)
            .from(new Cursor(ListRequest.Order.NEWEST, nextNumber))
            .pageSize(PAGE_SIZE);
    while (walk.hasNext() && walk.pages() < MAX_PAGES) {
      if (!(walk.next() instanceof Page page) || page.links().stream().anyMatch(this::wasPublic)) {
        return true;
      }
    }
    return walk.hasNext();
  }
}
