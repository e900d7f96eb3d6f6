package gotourl.link.document;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.Allowance;
import gotourl.link.DocumentStore;
import gotourl.link.DocumentStore.Outcome;
import gotourl.link.DomainRules;
import gotourl.link.Link;
import gotourl.link.LinkService;
import gotourl.link.SharedCode;
import gotourl.link.TagName;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Stores and resolves {@link Share}s. Methods may block on the store.
 *
 * @param links an unrestricted service
 * @param owners finds the limits of the users who have created shares
 */
public record Shares(LinkService links, OwnerDirectory owners) {

  private static final Outcome DONE = new DocumentStore.Done();

  /** Returns all shares, newest first, including those whose link has been deleted. */
  public List<Share> all() {
    return Share.all(links.documents());
  }

  public Optional<Share> withId(String id) {
    return Optional.ofNullable(links.documents().all().get(Share.documentName(id)))
        .flatMap(Share::parse);
  }

  public Optional<Share> withToken(String token) {
    return withId(Share.idOf(token)).filter(share -> share.accepts(token));
  }

  /**
   * Returns the shared link under its current code, or empty if it has been deleted or given away.
   */
  public Optional<Link> link(Share.OfLink shared) {
    return linkOfAnyOwner(shared).filter(link -> hasOwner(shared, link));
  }

  /** Returns the shared link under its current code, or empty if it has been deleted. */
  public Optional<Link> linkOfAnyOwner(Share.OfLink shared) {
    return holder(shared)
        .flatMap(code ->
            current(code).filter(link -> SharedCode.isSameLink(shared.created(), code, link)));
  }

  /** Returns whether a share currently shows the statistics of its link. */
  public boolean isActive(Share.OfLink shared, Link link) {
    return hasOwner(shared, link) && !link.settings().trashed() && isShareable(link);
  }

  /**
   * Returns whether a share would show its creator more than the domains that they are now limited
   * to. Tags and campaigns span all domains.
   */
  public boolean exceedsCreatorsDomains(Share share) {
    Set<String> domains = Owner.parse(share.creator().id()).map(owners::domainsOf).orElse(Set.of());
    return !domains.isEmpty() && domainOf(share.subject()).filter(domains::contains).isEmpty();
  }

  private Optional<String> domainOf(Share.Subject subject) {
    return switch (subject) {
      case Share.OfDomain(String name) -> Optional.of(name);
      case Share.OfLink shared ->
          linkOfAnyOwner(shared)
              .flatMap(link -> links.domains().current().of(link.key().domain()))
              .map(NamedDomain::name);
      case Share.OfTag _, Share.OfCampaign _ -> Optional.empty();
    };
  }

  /** Revokes the shares that only this user's limit keeps inactive, before the user is deleted. */
  public Outcome revokeOutsideDomainsOf(Owner user) {
    return forEach(
        all().stream()
            .filter(
                share -> share.creator().id().equals(user.text()) && exceedsCreatorsDomains(share))
            .toList(),
        this::revoke);
  }

  private static boolean hasOwner(Share.OfLink shared, Link link) {
    return shared.owner().isNone() || shared.owner().equals(link.owner());
  }

  /** Returns the record that now has the shared code. */
  private Optional<Link> holder(Share.OfLink shared) {
    return domain(shared.domain())
        .flatMap(domain ->
            LinkKey.parse(domain.domain(), shared.code()) instanceof LinkKey.Valid(LinkKey key)
                ? links.find(key)
                : Optional.empty());
  }

  private Optional<NamedDomain> domain(String name) {
    return links.domains().current().all().stream()
        .filter(domain -> domain.name().equals(name))
        .findFirst();
  }

  /** Returns a shared domain, or empty if it is private or does not exist. */
  public Optional<NamedDomain> publicDomain(Share.OfDomain shared) {
    return domain(shared.name()).filter(domain -> !domain.isPrivate());
  }

  /** Returns the link that a click with this number counts for, or empty if it is deleted. */
  public Optional<Link> clickedLink(long number) {
    return links.find(number).map(code -> links.linkOf(code));
  }

  /** Returns whether a link's clicks may appear in shared statistics. */
  public boolean isShareable(Link link) {
    return !DomainRules.isPrivate(links.domains().current(), link);
  }

  /** Returns the link that a code belongs to, or empty for a leftover that no link lists. */
  public Optional<Link> current(Link code) {
    return Optional.of(links.linkOf(code)).filter(Link::isCurrentCode);
  }

  /**
   * Saves a new share. If there is no room, it first removes the same creator's shares of deleted
   * links, or everyone's for an admin.
   */
  public Outcome save(Share share, Allowance allowance) {
    Outcome outcome = add(share, allowance);
    if (!(outcome instanceof DocumentStore.NoRoom)) {
      return outcome;
    }
    List<Share> orphaned =
        all().stream()
            .filter(each -> allowance == Allowance.ADMIN || each.hasSameCreatorAs(share))
            .filter(each -> each.subject() instanceof Share.OfLink shared && link(shared).isEmpty())
            .toList();
    outcome = forEach(orphaned, this::revoke);
    return outcome.equals(DONE) ? add(share, allowance) : outcome;
  }

  private Outcome add(Share share, Allowance allowance) {
    return allowance.put(links.documents(), Share.documentName(share.id()), share.body());
  }

  private Outcome put(Share share) {
    return await(links.documents().put(Share.documentName(share.id()), share.body()));
  }

  public Outcome revoke(Share share) {
    return await(links.documents().delete(Share.documentName(share.id())));
  }

  /** Revokes the shares of a tag or domain, so that they cannot reveal a later one of that name. */
  public Outcome revokeAll(Share.Subject subject) {
    return forEach(of(subject), this::revoke);
  }

  /** Makes the shares of a renamed tag follow it. Those that cannot be saved are revoked. */
  public Outcome rename(TagName from, TagName to) {
    Outcome outcome = forEach(of(new Share.OfTag(from)), share -> moveTo(to, share));
    if (!outcome.equals(DONE) && !from.equals(to)) {
      var _ = revokeAll(new Share.OfTag(from)); // The caller reports the first failure.
    }
    return outcome;
  }

  private Outcome moveTo(TagName tag, Share share) {
    boolean isRevoked = withId(share.id()).isEmpty();
    return isRevoked ? DONE : put(share.withSubject(new Share.OfTag(tag)));
  }

  private List<Share> of(Share.Subject subject) {
    return all().stream().filter(share -> share.subject().equals(subject)).toList();
  }

  /** Changes each share, and stops at the first failure. */
  private static Outcome forEach(List<Share> shares, Function<Share, Outcome> change) {
    for (Share share : shares) {
      Outcome outcome = change.apply(share);
      if (!outcome.equals(DONE)) {
        return outcome;
      }
    }
    return DONE;
  }
}
