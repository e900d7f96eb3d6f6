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
import java.util.function.Consumer;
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

  /** A change that an action makes to a share. An empty result revokes it. */
  public record Change(Share before, Optional<Share> after) {}

  /** Returns all shares, newest first, including those whose link has been deleted. */
  public List<Share> all() {
    return Share.all(links.documents());
  }

  public List<Share> createdBy(Owner user) {
    return all().stream().filter(share -> share.isCreatedBy(user)).toList();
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
    return isActive(share, this::isShown);
  }

  private boolean isActive(Share share, Predicate<Link> isShown) {
    return switch (share.subject()) {
      case Share.OfLink shared ->
          link(shared)
              .filter(isShown)
              .flatMap(link -> links.domains().current().of(link.key().domain()))
              .filter(domain -> share.includesDomain(domain.name()))
              .isPresent();
      case Share.OfAllLinks _ -> !publicDomains(share.domains()).isEmpty();
      case Share.OfTag _, Share.OfCampaign _ -> true;
    };
  }

  /**
   * Returns whether a share would show statistics if its creator had this domain limit. A link that
   * is private or in the trash counts, because its share works again when that ends.
   */
  public boolean worksWithin(Share share, Set<String> limit) {
    return share.within(limit).filter(each -> isActive(each, _ -> true)).isPresent();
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
  public Outcome save(Share share, Allowance allowance, Consumer<Change> log) {
    Outcome outcome = add(share, allowance);
    if (!(outcome instanceof DocumentStore.NoRoom)) {
      return outcome;
    }
    List<Share> orphaned =
        all().stream()
            .filter(each -> allowance == Allowance.ADMIN || each.hasSameCreatorAs(share))
            .filter(each -> each.subject() instanceof Share.OfLink shared && link(shared).isEmpty())
            .toList();
    outcome = apply(changes(orphaned, _ -> Optional.empty()), log);
    return outcome.equals(DONE) ? add(share, allowance) : outcome;
  }

  Outcome add(Share share, Allowance allowance) {
    return allowance.put(links.documents(), Share.documentName(share.id()), share.body());
  }

  private Outcome put(Share share) {
    return await(links.documents().put(Share.documentName(share.id()), share.body()));
  }

  public Outcome revoke(Share share) {
    return await(links.documents().delete(Share.documentName(share.id())));
  }

  /** Plans to revoke the shares of a tag, so that they cannot reveal a later one of that name. */
  public List<Change> withoutTag(TagName tag) {
    return changes(of(new Share.OfTag(tag)), _ -> Optional.empty());
  }

  /** Plans to remove a domain from all shares, so that they cannot reveal a later one. */
  public List<Change> withoutDomain(String name) {
    return changes(all(), share -> share.retainDomains(each -> !each.equals(name)));
  }

  /** Plans to save a user's domain limit in their shares, so that it applies without the user. */
  public List<Change> withLimitOf(Owner user, Set<String> limit) {
    return changes(createdBy(user), share -> share.within(limit));
  }

  /** Saves a domain limit in the selected shares, and revokes those that it leaves empty. */
  public static Outcome keepLimit(
      DocumentStore documents, Predicate<Share> isSelected, Set<String> limit) {
    List<Share> selected = Share.all(documents).stream().filter(isSelected).toList();
    return apply(documents, changes(selected, share -> share.within(limit)), _ -> {});
  }

  private static List<Change> changes(List<Share> shares, Function<Share, Optional<Share>> part) {
    return shares.stream()
        .map(share -> new Change(share, part.apply(share)))
        .filter(change -> !change.after.equals(Optional.of(change.before)))
        .toList();
  }

  /** Saves changes, and passes each saved one to {@code log}. A share without room is revoked. */
  public Outcome apply(List<Change> changes, Consumer<Change> log) {
    return apply(links.documents(), changes, log);
  }

  private static Outcome apply(
      DocumentStore documents, List<Change> changes, Consumer<Change> log) {
    return forEach(
        changes,
        change -> {
          String name = Share.documentName(change.before.id());
          if (!documents.all().containsKey(name)) {
            return DONE;
          }
          Optional<Outcome> saved =
              change
                  .after
                  .map(each -> await(documents.put(name, each.body())))
                  .filter(outcome -> !(outcome instanceof DocumentStore.NoRoom));
          Outcome outcome = saved.orElseGet(() -> await(documents.delete(name)));
          if (outcome.equals(DONE)) {
            log.accept(saved.isPresent() ? change : new Change(change.before, Optional.empty()));
          }
          return outcome;
        });
  }

  /** Makes the shares of a renamed tag follow it. Those that cannot be saved are revoked. */
  public Outcome rename(TagName from, TagName to, Consumer<Change> log) {
    Outcome outcome = forEach(of(new Share.OfTag(from)), share -> moveTo(to, share));
    if (!outcome.equals(DONE) && !from.equals(to)) {
      var _ = apply(withoutTag(from), log); // The caller reports the first failure.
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
  private static <T> Outcome forEach(List<T> shares, Function<T, Outcome> change) {
    for (T share : shares) {
      Outcome outcome = change.apply(share);
      if (!outcome.equals(DONE)) {
        return outcome;
      }
    }
    return DONE;
  }
}
