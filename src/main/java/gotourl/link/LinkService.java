package gotourl.link;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.DomainKey;
import gotourl.link.code.Key;
import gotourl.link.domain.DomainName;
import gotourl.link.domain.NamedDomain;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.url.LinkReference;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlPolicy.Accepted;
import gotourl.link.url.UrlPolicy.Refused;
import gotourl.owner.Owner;
import gotourl.owner.OwnerRules;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Reads, lists, edits, trashes, restores and deletes existing links. {@link Shortener} creates
 * links, and {@link TrashCleanup} empties the trash.
 *
 * <p>Its methods may be called on any thread and never block. A returned stage completes on the
 * caller's or the store's thread, once the change is as durable as the store is configured to make
 * it.
 */
public final class LinkService {

  /** Outcome of {@link #edit}: the store's result, or a validation failure. */
  public sealed interface Edited
      permits LinkStore.Replaced,
          LinkStore.Moved,
          LinkStore.Unlisted,
          Shortener.CodeRefused,
          Aliases.Refused,
          Aliases.Taken,
          HasMoved,
          TargetRefused,
          InTrash,
          WouldLoseAccess,
          NotOwner,
          OwnerRefused,
          NeverValid,
          TooDeepForPaths,
          NoSuchVersion,
          TooManyConflicts {}

  public sealed interface Removed permits LinkStore.Removed, NotOwner, TooManyConflicts {}

  /** The URL is not allowed as a target; {@code reason} is a message for users. */
  public record TargetRefused(String reason) implements Edited, Shortener.Shortened {}

  /** The link was not changed, because it must be restored from the trash first. */
  public record InTrash(Link link) implements Edited {}

  /**
   * The edit was rejected because it addressed the link by a previous code. It is allowed only
   * under the link's current code.
   */
  public record HasMoved(Link previous) implements Edited {}

  /** Nothing was changed, because the caller would no longer have access to the edited link. */
  public record WouldLoseAccess() implements Edited {}

  /** Nothing was changed, because the caller may change only their own links. */
  public record NotOwner() implements Edited, Removed {}

  /** Nothing was changed, because the link cannot be given to this owner. */
  public record OwnerRefused(Owner owner, OwnerRules.Refusal reason) implements Edited {}

  /** Nothing was changed, because the link would expire before it becomes valid. */
  public record NeverValid() implements Edited {}

  /** Nothing was changed, because the code has too many segments for a link that takes paths. */
  public record TooDeepForPaths() implements Edited {}

  /** The requested version of the link is no longer stored, or never existed. */
  public record NoSuchVersion() implements Edited {}

  /** The change was abandoned, because every attempt conflicted with a concurrent change. */
  public record TooManyConflicts() implements Edited, Removed {}

  /** The maximum number of attempts when a change conflicts with concurrent changes. */
  static final int MAX_ATTEMPTS = 32;

  private final LinkStore store;
  private final LinkWrites writes;
  private final UrlPolicy policy;
  private final InstantSource clock;
  private final AutoTitles titles;
  private final BrokenLinks brokenLinks;

  /** The links that the caller has access to. All others are treated as missing. */
  private final LinkFilter accessible;

  private final OwnerRules owners;
  private final AliasOwners aliasOwners;

  public LinkService(LinkStore store, UrlPolicy policy) {
    this(store, policy, InstantSource.system());
  }

  public LinkService(LinkStore store, UrlPolicy policy, InstantSource clock) {
    this(
        store,
        store,
        policy,
        clock,
        AutoTitles.OFF,
        BrokenLinks.OFF,
        LinkFilter.ALL,
        OwnerRules.UNCHECKED);
  }

  /** Creates a service that reports its edits to {@code titles} and {@code brokenLinks}. */
  public LinkService(
      LinkStore store,
      LinkWrites writes,
      UrlPolicy policy,
      AutoTitles titles,
      BrokenLinks brokenLinks) {
    this(
        store,
        writes,
        policy,
        InstantSource.system(),
        titles,
        brokenLinks,
        LinkFilter.ALL,
        OwnerRules.UNCHECKED);
  }

  private LinkService(
      LinkStore store,
      LinkWrites writes,
      UrlPolicy policy,
      InstantSource clock,
      AutoTitles titles,
      BrokenLinks brokenLinks,
      LinkFilter accessible,
      OwnerRules owners) {
    this.store = store;
    this.writes = writes;
    this.policy = policy;
    this.clock = clock;
    this.titles = titles;
    this.brokenLinks = brokenLinks;
    this.accessible = accessible;
    this.owners = owners;
    this.aliasOwners = new AliasOwners(store, writes);
  }

  /**
   * Returns a service restricted to links that pass this filter. It treats other links as missing,
   * and rejects edits that would make a link fail the filter, except by giving it away.
   */
  public LinkService restrictedTo(LinkFilter limits) {
    return new LinkService(store, writes, policy, clock, titles, brokenLinks, limits, owners);
  }

  /** Returns a service that checks each change against these rules. */
  public LinkService withOwnerRules(OwnerRules rules) {
    return new LinkService(store, writes, policy, clock, titles, brokenLinks, accessible, rules);
  }

  public OwnerRules ownerRules() {
    return owners;
  }

  /** Returns the filter that selects the accessible links. */
  public LinkFilter restrictions() {
    return accessible;
  }

  public boolean canAccess(Link link) {
    return accessible.passes(link);
  }

  /** Returns whether the caller may change a link that this service has returned. */
  public boolean mayChange(Link link) {
    return canAccess(link) && owners.mayChange(link.owner());
  }

  private CompletionStage<Optional<Link>> visible(Optional<Link> found) {
    return found.isEmpty()
        ? completedFuture(found)
        : withCurrentOwner(found.get())
            .thenApply(link -> Optional.of(link).filter(this::canAccess));
  }

  private CompletionStage<Link> withCurrentOwner(Link link) {
    return owners.isLimited() ? aliasOwners.withCurrentOwner(link) : completedFuture(link);
  }

  public DomainKey domain() {
    return store.domain();
  }

  /** See {@link LinkStore#nextNumber}. */
  long nextNumber() {
    return store.nextNumber();
  }

  public Domains domains() {
    return store.domains();
  }

  /** Finds a domain by any name that a user may give for it. */
  public Optional<NamedDomain> findDomain(String name) {
    return domains().current().find(name, policy.base());
  }

  public DocumentStore documents() {
    return store.documents();
  }

  public TagStore tags() {
    return store.tags();
  }

  public BrokenLinks brokenLinks() {
    return brokenLinks;
  }

  public DisableHostLinks hostDisabling() {
    return new DisableHostLinks(store, writes, System::nanoTime);
  }

  public UrlPolicy.Checked check(String target) {
    return policy.check(target);
  }

  /** Parses a short code or a short URL. */
  public LinkReference reference(String text) {
    return LinkReference.parse(text, policy.base().path());
  }

  /** Returns the domain of a short URL, or empty if the URL is not on this server. */
  public Optional<NamedDomain> domainOf(LinkReference shortUrl) {
    Optional<NamedDomain> named =
        shortUrl
            .site()
            .flatMap(site -> DomainName.parse(site.host()))
            .flatMap(host -> domains().current().named(host))
            .filter(domain -> shortUrl.isAt(SingleLabelHosts.baseOf(domain.name(), policy.base())));
    return named.isEmpty() && shortUrl.isAt(policy.base())
        ? Optional.of(domains().current().ofDefault())
        : named;
  }

  public Rules.Parsed check(List<RuleText> rules) {
    return Rules.parse(rules, policy);
  }

  public CompletionStage<Optional<Link>> find(Key key) {
    return switch (store.peek(key)) {
      case Peek.Found(Link link) -> visible(Optional.of(link));
      case Peek.Absent _ -> completedFuture(Optional.empty());
      case Peek.Elsewhere _ -> findUncached(key);
    };
  }

  /**
   * Finds a link without using the cache of a cluster's server, which may lack a change that the
   * caller has just made on another server. During an outage, the result may be out of date.
   */
  public CompletionStage<Optional<Link>> findUncached(Key key) {
    return store.find(key).thenCompose(this::visible);
  }

  public CompletionStage<Optional<Link>> find(long number) {
    return store.find(number).thenCompose(this::visible);
  }

  /** Returns the accessible links of {@link LinkStore#findReusable}. */
  public CompletionStage<List<Link>> findReusable(int domain, LinkContent content) {
    return store
        .findReusable(domain, content)
        .thenApply(found -> found.stream().filter(this::canAccess).toList());
  }

  /** Runs a change on the latest version of a link, or refuses it if that cannot be read. */
  private <O> CompletionStage<O> withLatest(
      Key key, Function<Unsaved, O> refused, Function<Optional<Link>, CompletionStage<O>> change) {
    return store
        .findLatest(key)
        .<CompletionStage<O>>handle((found, failure) -> {
          if (failure == null) {
            return visible(found).thenCompose(this::changeable).thenCompose(change);
          }
          return UnreachableException.in(failure)
              .map(e -> refused.apply(new Unsaved(Unsaved.Cause.UNREACHABLE, e.retryAfter())))
              .map(CompletableFuture::completedFuture)
              .orElseGet(() -> CompletableFuture.failedFuture(failure));
        })
        .thenCompose(outcome -> outcome);
  }

  /**
   * Returns the link if the caller may change it. An alias or previous code keeps its tags when its
   * link is retagged, so the caller needs access to both.
   */
  private CompletionStage<Optional<Link>> changeable(Optional<Link> found) {
    Link link = found.orElse(null);
    if (link == null || accessible.isEmpty() || link.successor().isEmpty()) {
      return completedFuture(Optional.ofNullable(link));
    }
    return store
        .findLatest(link.successor().get())
        .thenApply(owner ->
            owner.filter(each -> each.isSuccessorOf(link) && !canAccess(each)).isPresent()
                ? Optional.empty()
                : found);
  }

  /**
   * Returns why the link cannot be read. Restricted callers get no reason, because they might not
   * be allowed to know that the link exists.
   */
  private Optional<Unsaved> unreadable(Key key) {
    return accessible.isEmpty() ? store.unreadableReason(key) : Optional.empty();
  }

  /** Returns an object that computes the state of any link as of the current time. */
  public LinkStates states() {
    return new LinkStates(clock.instant(), store::visits);
  }

  /** Lists one page of links. {@link PendingPage#cancel} stops the search. */
  public PendingPage list(ListRequest request) {
    return store.list(request.withFilter(request.filter().and(accessible)));
  }

  /**
   * Lists all stored versions of a link. This method does not check permissions, so the caller must
   * call {@link #canAccess} on the newest version. {@link PendingPage#cancel} stops the search.
   */
  public PendingPage history(Key key) {
    return store.history(key);
  }

  /**
   * Applies the edit if the link's current version is one of {@code versions}. A link in the trash
   * can only be restored or get a new owner. An edit that changes nothing counts as saved but
   * creates no new version.
   *
   * <p>If the key is a previous code, the edit may change only its metadata and its {@code enabled}
   * and {@code trashed} settings.
   */
  public CompletionStage<Edited> edit(Key key, VersionMatch versions, LinkEdit change) {
    return edit(key, versions, change, policy::check);
  }

  private CompletionStage<Edited> edit(
      Key key,
      VersionMatch versions,
      LinkEdit change,
      Function<String, UrlPolicy.Checked> targetCheck) {
    Optional<String> target = Optional.empty();
    if (change.target().isPresent()) {
      switch (targetCheck.apply(change.target().get())) {
        case Refused(String reason, _) -> {
          return completedFuture(new TargetRefused(reason));
        }
        case Accepted(String accepted) -> target = Optional.of(accepted);
      }
    }
    LinkEdit accepted = change.withTarget(target);
    return withLatest(
        key,
        unsaved -> unsaved,
        found ->
            found
                .map(link -> edit(link, versions, accepted, 1))
                .orElseGet(() ->
                    completedFuture(
                        unreadable(key).<Edited>map(why -> why).orElseGet(Missing::new))));
  }

  /** Saves the link's content again, as {@link DomainRules#toSave} now requires. */
  public CompletionStage<LinkStore.Replaced> saveAgain(Link link) {
    return writes.replace(link.key(), link.version(), link.content());
  }

  /**
   * Moves the link to the trash. It stops redirecting but keeps its code, and can be restored until
   * the cleanup deletes it.
   */
  public CompletionStage<Edited> moveToTrash(Key key, VersionMatch versions, int author) {
    return edit(key, versions, LinkEdit.ofTrashed(true, author));
  }

  /** Restores the link from the trash. Has no effect on a link that is not in the trash. */
  public CompletionStage<Edited> restoreFromTrash(Key key, VersionMatch versions, int author) {
    return edit(key, versions, LinkEdit.ofTrashed(false, author));
  }

  /**
   * Restores an earlier version of a link by saving its content as a new version. If the link is in
   * the trash, it is also restored from the trash.
   */
  public CompletionStage<Edited> restore(Key key, VersionMatch versions, int version, int author) {
    return withLatest(
        key,
        unsaved -> unsaved,
        found ->
            found.isEmpty()
                ? completedFuture(new Missing())
                : store
                    .earlier(Map.of(key, version))
                    .thenCompose(listed ->
                        switch (listed) {
                          case LinkStore.Page page -> restore(page, key, versions, author);
                          case LinkStore.Unlisted unlisted -> completedFuture(unlisted);
                        }));
  }

  private CompletionStage<Edited> restore(
      LinkStore.Page page, Key key, VersionMatch versions, int author) {
    return page.links().stream()
        .findFirst()
        .map(link ->
            edit(
                key,
                versions,
                LinkEdit.to(link.content(), author).restoringFromTrash(),
                policy::recheck))
        .orElseGet(() -> completedFuture(new NoSuchVersion()));
  }

  private CompletionStage<Edited> edit(
      Link link, VersionMatch versions, LinkEdit change, int attempt) {
    if (!canAccess(link)) {
      return completedFuture(new Missing());
    }
    if (!mayChange(link)) {
      return completedFuture(new NotOwner());
    }
    if (!isCurrent(versions, link)) {
      return completedFuture(new Stale(link));
    }
    Optional<Key> code = Optional.empty();
    if (change.code().isPresent()) {
      switch (Key.parse(domainOf(link), change.code().get().code())) {
        case Key.Invalid(Key.Fault fault) -> {
          return completedFuture(new Shortener.CodeRefused(fault));
        }
        case Key.Valid(Key key) -> code = Optional.of(key).filter(to -> !to.equals(link.key()));
      }
    }
    if (code.isPresent() && code.equals(link.successor())) {
      return repeated(link, change);
    }
    LinkContent content = change.of(link.content());
    if (change.aliases().isPresent()) {
      switch (Aliases.checkEdit(
          domainOf(link), link, code.orElse(link.key()), content, change.aliases().get())) {
        case Aliases.Refused refused -> {
          return completedFuture(refused);
        }
        case Aliases.Valid(LinkContent checked) -> content = checked;
      }
    }
    if (code.isEmpty() && content.hasSameContentAs(link.content())) {
      return completedFuture(new Saved(link));
    }
    Owner owner = content.metadata().owner();
    Link keepingOwner = link.withContent(content).withOwner(link.owner());
    if (link.settings().trashed()
        && content.settings().trashed()
        && (code.isPresent() || !keepingOwner.content().hasSameContentAs(link.content()))) {
      return completedFuture(new InTrash(link));
    }
    if (link.successor().isPresent()
        && (code.isPresent() || !isAllowedForPreviousCode(link, content))) {
      return completedFuture(new HasMoved(link));
    }
    if (content.settings().endsBeforeItBegins()
        && !content.settings().hasSameValidityAs(link.settings())) {
      return completedFuture(new NeverValid());
    }
    if (content.settings().isTooDeepForPaths(code.orElse(link.key()).code())) {
      return completedFuture(new TooDeepForPaths());
    }
    if (!canAccess(keepingOwner)) {
      return completedFuture(new WouldLoseAccess());
    }
    Optional<OwnerRules.Refusal> refusal =
        owner.equals(link.owner()) ? Optional.empty() : owners.checkNewOwner(owner);
    if (refusal.isPresent()) {
      return completedFuture(new OwnerRefused(owner, refusal.get()));
    }
    CompletionStage<? extends Edited> saved =
        code.isPresent()
            ? move(link, code.get(), content, change.code().orElseThrow().keepsAlias())
            : AliasWriter.replace(store, writes, link, content);
    return saved.thenCompose(edited -> {
      if (edited instanceof Saved(Link after)) {
        report(link, after);
        if (!after.owner().equals(link.owner())) {
          return aliasOwners.updateAll(after).thenApply(_ -> edited);
        }
      }
      return edited(edited, versions, change, attempt);
    });
  }

  /**
   * Returns whether the caller has seen the link's current version. A fetched title is not a
   * conflict, or a client could not edit the link that it has just saved.
   */
  private boolean isCurrent(VersionMatch versions, Link link) {
    return versions.matches(link.version())
        || (versions.matches(link.version() - 1) && titles.hasSaved(link));
  }

  private CompletionStage<LinkStore.Moved> move(
      Link link, Key to, LinkContent content, boolean keepsAlias) {
    return SeparatorRules.move(
        store,
        link.key(),
        to,
        () -> writes.move(link.key(), link.version(), to, content, keepsAlias));
  }

  private void report(Link before, Link after) {
    brokenLinks.edited(before, after);
    if (!after.target().equals(before.target())) {
      titles.request(after);
    }
  }

  private CompletionStage<Edited> edited(
      Edited edited, VersionMatch versions, LinkEdit change, int attempt) {
    return edited instanceof Stale(Link now) && attempt < MAX_ATTEMPTS
        ? withCurrentOwner(now).thenCompose(link -> edit(link, versions, change, attempt + 1))
        : completedFuture(edited instanceof Stale ? new TooManyConflicts() : edited);
  }

  private DomainKey domainOf(Link link) {
    return domains().current().of(link.key().domain()).map(NamedDomain::domain).orElse(domain());
  }

  /**
   * Returns whether the edit changes only what is editable on a previous code, namely the metadata
   * except the owner, and the {@code enabled} and {@code trashed} settings.
   */
  private static boolean isAllowedForPreviousCode(Link link, LinkContent content) {
    LinkSettings settings = link.settings();
    return content.target().equals(link.target())
        && content.metadata().aliases().isEmpty()
        && content.metadata().owner().equals(link.owner())
        && settings.equals(
            content.settings().withEnabled(settings.enabled()).withTrashed(settings.trashed()));
  }

  /**
   * Handles a code change that has already happened, perhaps in a request whose response was lost.
   * The rest of the edit is applied to the link under its new code.
   */
  private CompletionStage<Edited> repeated(Link previous, LinkEdit change) {
    return withLatest(
        previous.successor().orElseThrow(),
        unsaved -> unsaved,
        found ->
            found
                .filter(link -> link.isSuccessorOf(previous))
                .map(link -> edit(link, VersionMatch.ANY, change.withCode(Optional.empty()), 1))
                .orElseGet(() -> completedFuture(new HasMoved(previous))));
  }

  /**
   * Gives a listed alias or previous code the owner of its link, and returns the failure if there
   * is one.
   *
   * @param ifUnattached computes the owner if no link lists this code
   */
  public CompletionStage<Optional<Unsaved>> updateAliasOwner(
      Link alias, UnaryOperator<Owner> ifUnattached, int author) {
    return aliasOwners.update(alias.key(), ifUnattached, author, 1);
  }

  /** Returns the link that an alias redirects to, or the argument itself if it is not an alias. */
  public CompletionStage<Link> current(Link link) {
    return link.isActiveAlias()
        ? store
            .findCurrent(link.key())
            .thenApply(found -> found.filter(this::canAccess).orElse(link))
        : completedFuture(link);
  }

  /**
   * Permanently deletes the link if its current version is one of {@code versions}, freeing its
   * code.
   */
  public CompletionStage<Removed> remove(Key key, VersionMatch versions) {
    return remove(key, versions, writes::remove);
  }

  /** Permanently deletes the link and all its earlier versions. */
  public CompletionStage<Removed> purge(Key key, VersionMatch versions) {
    return remove(key, versions, writes::purge);
  }

  private interface Removal {
    CompletionStage<LinkStore.Removed> of(Key key, int version);
  }

  private CompletionStage<Removed> remove(Key key, VersionMatch versions, Removal removal) {
    return withLatest(
        key,
        unsaved -> unsaved,
        found ->
            found
                .map(link -> remove(link, versions, removal, 1))
                .orElseGet(() ->
                    completedFuture(
                        unreadable(key).<Removed>map(why -> why).orElseGet(Missing::new))));
  }

  private CompletionStage<Removed> remove(
      Link link, VersionMatch versions, Removal removal, int attempt) {
    if (!canAccess(link)) {
      return completedFuture(new Missing());
    }
    if (!mayChange(link)) {
      return completedFuture(new NotOwner());
    }
    if (!isCurrent(versions, link)) {
      return completedFuture(new Stale(link));
    }
    return removal
        .of(link.key(), isAnyVersion(versions) ? LinkStore.ANY_VERSION : link.version())
        .thenCompose(removed ->
            removed instanceof Stale(Link now) && attempt < MAX_ATTEMPTS
                ? withCurrentOwner(now)
                    .thenCompose(next -> remove(next, versions, removal, attempt + 1))
                : completedFuture(removed instanceof Stale ? new TooManyConflicts() : removed));
  }

  /** Returns whether any version may be deleted. Restricted callers always need a version check. */
  private boolean isAnyVersion(VersionMatch versions) {
    return versions.any() && accessible.isEmpty() && !owners.isLimited();
  }
}
