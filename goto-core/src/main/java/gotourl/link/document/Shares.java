package gotourl.link.document;

import static gotourl.concurrent.Blocking.await;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import gotourl.link.DocumentStore;
import gotourl.link.DocumentStore.Outcome;
import gotourl.link.DomainRules;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.TagName;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.Allowance;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkWalk;
import gotourl.link.service.SharedCode;
import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Stores and resolves {@link Share}s. Methods may block on the store.
 *
 * @param links an unrestricted service
 * @param owners finds the limits of the users who have created shares
 */
public record Shares(LinkService links, OwnerDirectory owners) {

  private static final Outcome DONE = new DocumentStore.Done();

  /** The time after which the search for any private link assumes that there is one. */
  private static final Duration MAX_SEARCH = Duration.ofSeconds(3);

  /** The limit on the shares that one step of a handover saves, which it does one by one. */
  private static final int MAX_HANDED_OVER = 100;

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

  /** Applies the current domain limit of a share's creator, which can make the share inactive. */
  public Optional<Share> withinCreatorsLimit(Share share) {
    return share.within(Owner.parse(share.creator().id()).map(owners::domainsOf).orElse(Set.of()));
  }

  /** Returns whether a share that is {@link #withinCreatorsLimit} currently shows statistics. */
  public boolean isActive(Share share) {
    return switch (share.subject()) {
      case Share.OfLink shared ->
          link(shared)
              .filter(this::isShown)
              .flatMap(link -> links.domains().current().of(link.key().domain()))
              .filter(domain -> share.includesDomain(domain.name()))
              .isPresent();
      case Share.OfAllLinks _ -> !publicDomains(share.domains()).isEmpty();
      case Share.OfTag _, Share.OfCampaign _ -> true;
    };
  }

  private static boolean hasOwner(Share.OfLink shared, Link link) {
    return shared.owner().isNone() || shared.owner().equals(link.owner());
  }

  /** Returns the record that now has the shared code. */
  private Optional<Link> holder(Share.OfLink shared) {
    return domain(shared.domain())
        .flatMap(domain ->
            LinkKey.parse(domain.domain(), shared.code()) instanceof LinkKey.Valid(LinkKey key)
                ? links.findLatest(key)
                : Optional.empty());
  }

  private Optional<NamedDomain> domain(String name) {
    return links.domains().current().all().stream()
        .filter(domain -> domain.name().equals(name))
        .findFirst();
  }

  /** Returns the domains with these names that exist and are not private. */
  public List<NamedDomain> publicDomains(Set<String> names) {
    return links.domains().current().all().stream()
        .filter(domain -> names.contains(domain.name()) && !domain.isPrivate())
        .toList();
  }

  /** Returns whether a link may appear in shared statistics. */
  public boolean isShown(Link link) {
    return !link.settings().trashed() && !isPrivate(link);
  }

  public boolean isPrivate(Link link) {
    return DomainRules.isPrivate(links.domains().current(), link);
  }

  /**
   * Returns false only if there is known to be no private domain and no private link, not even a
   * deleted one.
   */
  public boolean mayHavePrivateLinks() {
    if (links.domains().current().all().stream().anyMatch(NamedDomain::isPrivate)) {
      return true;
    }
    long end = System.nanoTime() + MAX_SEARCH.toNanos();
    Unlisted tooSlow = new Unlisted(Unlisted.Reason.BUSY, Duration.ZERO);
    LinkWalk walk =
        links.walk(LinkFilter.of(new LinkFilter.MarkedPrivate())).newestFirst().pageSize(1);
    walk.watchedBy(search -> {
      var _ = search.completeOnTimeout(tooSlow, end - System.nanoTime(), NANOSECONDS);
    });
    while (walk.hasNext() && end - System.nanoTime() > 0) {
      if (!(walk.next() instanceof Page page) || !page.links().isEmpty()) {
        return true;
      }
    }
    // A deletion is recorded before its link is gone, so this has to come after the search.
    return walk.hasNext() || links.hasDeletedPrivateLinks();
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

  /** Revokes the shares of a tag, so that they cannot reveal a later one of that name. */
  public Outcome revokeAll(Share.OfTag subject) {
    return forEach(of(subject), this::revoke);
  }

  /** Removes a domain from all shares, so that they cannot reveal a later one of that name. */
  public Outcome removeDomain(String name) {
    return narrow(links.documents(), share -> share.retainDomains(each -> !each.equals(name)));
  }

  /** Saves a user's domain limit in their shares, so that it still applies without the user. */
  public static Outcome keepLimit(DocumentStore documents, Owner user, Set<String> limit) {
    return keepLimit(documents, share -> share.creator().id().equals(user.text()), limit);
  }

  /** Saves a domain limit in the selected shares, and revokes those that it leaves empty. */
  public static Outcome keepLimit(
      DocumentStore documents, Predicate<Share> isSelected, Set<String> limit) {
    return narrow(
        documents, share -> isSelected.test(share) ? share.within(limit) : Optional.of(share));
  }

  /** Replaces each share with a part of it. It is revoked if that part is empty or has no room. */
  private static Outcome narrow(DocumentStore documents, Function<Share, Optional<Share>> part) {
    return forEach(
        Share.all(documents),
        share -> {
          String name = Share.documentName(share.id());
          Optional<Share> kept = part.apply(share);
          if (kept.equals(Optional.of(share)) || !documents.all().containsKey(name)) {
            return DONE;
          }
          return kept.map(each -> await(documents.put(name, each.body())))
              .filter(outcome -> !(outcome instanceof DocumentStore.NoRoom))
              .orElseGet(() -> await(documents.delete(name)));
        });
  }

  /** The shares that one step of a handover has moved, and the outcome of its last write. */
  public record HandedOver(int count, boolean isDone, Outcome outcome) {}

  /**
   * Gives the selected shares of one owner to another, if they are active and stay so. They keep
   * the previous owner's domain limit. Call this after the links have been handed over.
   */
  public HandedOver handOver(Owner from, Owner to, Predicate<Share> isSelected, Allowance room) {
    var heir = new Share.Creator(to.text(), owners.name(to).orElse(""));
    Predicate<Share> isOwned = share -> share.creator().id().equals(from.text());
    int count = 0;
    for (Share share : from.isNone() || to.isNone() ? List.<Share>of() : all()) {
      Optional<Share> moved =
          Optional.of(share)
              .filter(isOwned.and(isSelected))
              .flatMap(this::withinCreatorsLimit)
              .map(each -> each.withCreator(heir))
              .filter(each -> withinCreatorsLimit(each).filter(this::isActive).isPresent());
      // Saving a share that has just been revoked would bring it back.
      if (moved.isEmpty() || !withId(share.id()).equals(Optional.of(share))) {
        continue;
      }
      Outcome outcome = add(moved.get(), room);
      if (outcome instanceof DocumentStore.NoRoom) {
        continue; // The share keeps working, and must not hold up the others.
      }
      if (!outcome.equals(DONE) || ++count == MAX_HANDED_OVER) {
        return new HandedOver(count, false, outcome);
      }
    }
    return new HandedOver(count, true, DONE);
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
