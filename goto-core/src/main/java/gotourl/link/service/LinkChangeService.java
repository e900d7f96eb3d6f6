package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.link.Aliases;
import gotourl.link.BrokenLinks;
import gotourl.link.DomainMoveRules;
import gotourl.link.DomainRules;
import gotourl.link.Edited;
import gotourl.link.Edited.DomainRefused;
import gotourl.link.Edited.HasMoved;
import gotourl.link.Edited.InTrash;
import gotourl.link.Edited.NeverValid;
import gotourl.link.Edited.NoSuchVersion;
import gotourl.link.Edited.NotOwner;
import gotourl.link.Edited.OwnerRefused;
import gotourl.link.Edited.TargetRefused;
import gotourl.link.Edited.TooDeepForPaths;
import gotourl.link.Edited.TooManyConflicts;
import gotourl.link.Edited.WouldLoseAccess;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Removal;
import gotourl.link.Shortened;
import gotourl.link.Tags;
import gotourl.link.UnreachableException;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlPolicy.Accepted;
import gotourl.link.url.UrlPolicy.Refused;
import gotourl.owner.Owner;
import gotourl.owner.OwnerRules;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Edits, trashes, restores and deletes links on behalf of one caller. {@code LinkService.changes}
 * creates it. {@link Shortener} creates links, and {@link TrashCleanup} empties the trash.
 *
 * <p>Its methods block until the change is as durable as the store is configured to make it.
 */
public final class LinkChangeService {

  /** The maximum number of attempts when a change conflicts with concurrent changes. */
  static final int MAX_ATTEMPTS = 32;

  private final LinkStore store;
  private final LinkWriter writer;
  private final UrlPolicy policy;
  private final AutoTitles titles;
  private final BrokenLinks brokenLinks;
  private final LinkAccess access;
  private final UrlGuard guard;

  LinkChangeService(
      LinkAccess access,
      UrlPolicy policy,
      AutoTitles titles,
      BrokenLinks brokenLinks,
      UrlGuard guard) {
    this.store = access.store();
    this.writer = access.writer();
    this.policy = policy;
    this.titles = titles;
    this.brokenLinks = brokenLinks;
    this.access = access;
    this.guard = guard;
  }

  /**
   * Applies the edit if the link's current version is one of {@code versions}. A link in the trash
   * can only be restored or get a new owner, unless the edit has a base. An edit that changes
   * nothing counts as saved but creates no new version. An edit may repeat the current target, even
   * if that would be refused as a new one.
   *
   * <p>If the key is a previous code, the edit may change only its metadata and its {@code enabled}
   * and {@code trashed} settings.
   */
  public Edited edit(LinkKey key, VersionMatch versions, LinkEdit change) {
    Optional<UrlPolicy.Checked> target = change.target().map(policy::check);
    return change(
        Edited.class,
        key,
        versions,
        link -> {
          if (!link.isCurrentCode() && change.code().isEmpty()) {
            return editOtherCode(link, change);
          }
          return target.isEmpty() || change.target().equals(Optional.of(link.target()))
              ? edit(link, change)
              : edit(link, change, target.get());
        });
  }

  /** Edits an alias or previous code. The edit may repeat the values that the code shows. */
  private Edited editOtherCode(Link code, LinkEdit change) {
    Link shown = access.shown(code, awaiting(store::findLatest));
    LinkContent wanted = change.of(shown.content());
    return isAllowedForPreviousCode(shown, wanted)
        ? edit(code, change.withOwnValuesOnly())
        : new HasMoved(code);
  }

  private Edited edit(Link link, LinkEdit change, UrlPolicy.Checked target) {
    return switch (target) {
      case Refused(String reason, _) -> new TargetRefused(reason);
      case Accepted(String accepted) -> edit(link, change.with(LinkField.LONG_URL, accepted));
    };
  }

  private UrlPolicy.Checked recheck(Link link, String target) {
    return DomainRules.recheck(policy, store.domains(), link, target);
  }

  public DisableHostLinks hostDisabling() {
    return new DisableHostLinks(store, writer.writes(), System::nanoTime);
  }

  /**
   * Saves validated content for a job that edits many links, if the link still has this version. It
   * refreshes a fetched title, but gives an untitled link none. The caller must be allowed to
   * change the link.
   */
  public LinkStore.Replaced saveInBulk(Link link, LinkContent content) {
    if (!access.mayChange(link)) {
      throw new IllegalArgumentException("the caller may not change link " + link.number());
    }
    LinkStore.Replaced outcome = writer.replace(link, content);
    if (outcome instanceof Saved(Link after)) {
      brokenLinks.edited(link, after);
      if (after.hasOutdatedTitle()) {
        titles.request(after);
      }
    }
    return outcome;
  }

  /**
   * Moves the link to the trash. It stops redirecting but keeps its code, and can be restored until
   * the cleanup deletes it.
   */
  public Edited moveToTrash(LinkKey key, VersionMatch versions, int author) {
    return edit(key, versions, LinkEdit.ofTrashed(true, author));
  }

  /** Restores the link from the trash. Has no effect on a link that is not in the trash. */
  public Edited restoreFromTrash(LinkKey key, VersionMatch versions, int author) {
    return edit(key, versions, LinkEdit.ofTrashed(false, author));
  }

  /** Gives the link to another owner, unless someone else has received it meanwhile. */
  Edited handOver(LinkKey key, Owner from, Owner to, int author) {
    LinkEdit change = new LinkEdit(LinkPatch.NONE.with(LinkField.OWNER, to.text()), author);
    return change(
        Edited.class,
        key,
        VersionMatch.ANY,
        link -> link.owner().equals(from) ? edit(link, change) : new Saved(link));
  }

  /**
   * Restores an earlier version of a link by saving its content as a new version. If the link is in
   * the trash, it is also restored from the trash.
   */
  public Edited restore(LinkKey key, VersionMatch versions, int version, int author) {
    return withLatest(
        Edited.class,
        key,
        link ->
            switch (new LinkHistory(access).find(link, version)) {
              case LinkStore.Page page -> restore(page, key, versions, author);
              case LinkStore.Unlisted unlisted -> unlisted;
            },
        Missing::new);
  }

  private Edited restore(LinkStore.Page page, LinkKey key, VersionMatch versions, int author) {
    if (page.links().isEmpty()) {
      return new NoSuchVersion();
    }
    Link earlier = page.links().getFirst();
    return change(Edited.class, key, versions, link -> restore(link, earlier.content(), author));
  }

  /**
   * A version that was protected is never restored without a password. It gets the link's latest
   * one, because its own may have been replaced after a leak.
   */
  private Edited restore(Link link, LinkContent earlier, int author) {
    LinkSettings settings = earlier.settings();
    if (settings.password().isPresent() && link.settings().password().isEmpty()) {
      switch (new LinkHistory(access).list(link)) {
        case LinkStore.Unlisted unlisted -> {
          return unlisted;
        }
        case LinkStore.Page page ->
            settings =
                settings.withPassword(
                    page.links().stream()
                        .flatMap(version -> version.settings().password().stream())
                        .findFirst()
                        .or(settings::password));
      }
    }
    LinkEdit change = LinkEdit.restoring(link.content(), earlier.withSettings(settings), author);
    return edit(link, change, recheck(link, earlier.target()));
  }

  private Edited edit(Link link, LinkEdit change) {
    Optional<LinkKey> code = Optional.empty();
    if (change.code().isPresent()) {
      LinkEdit.NewCode wanted = change.code().get();
      DomainKey from = domainOf(link);
      DomainKey domain = wanted.domain().orElse(from);
      String text = wanted.code().orElseGet(() -> DomainMoveRules.keptCode(link, from, domain));
      switch (LinkKey.parse(domain, text)) {
        case LinkKey.Invalid(LinkKey.Fault fault) -> {
          return new Shortened.CodeRefused(fault);
        }
        case LinkKey.Valid(LinkKey parsed) ->
            code = Optional.of(parsed).filter(to -> !to.equals(link.key()));
      }
    }
    if (code.isPresent() && code.equals(link.successor())) {
      return repeated(link, change);
    }
    LinkKey key = code.orElse(link.key());
    // The edit is applied last, so that it can publish a link that is leaving a private domain.
    DomainList domains = store.domains().current();
    Link base =
        domains.isPrivate(key.domain())
            ? link
            : DomainMoveRules.asSeenFrom(domains, key.domain(), link);
    LinkContent content = change.of(base.content());
    Optional<List<String>> aliases = change.patch().aliases();
    if (aliases.isPresent()) {
      switch (Aliases.checkEdit(domainOf(link), link, key, content, aliases.get())) {
        case Aliases.Refused refused -> {
          return refused;
        }
        case Aliases.Valid(LinkContent checked) -> content = checked;
      }
    }
    boolean becomesTyped = link.metadata().hasFetchedText() && !content.metadata().hasFetchedText();
    if (code.isEmpty() && !becomesTyped && content.hasSameContentAs(link.content())) {
      return guard.isDryRun() || change.base().isEmpty()
          ? new Saved(link)
          : writer.saveBase(link, change.base().get());
    }
    Owner owner = content.metadata().owner();
    Link keepingOwner = link.withContent(content).withOwner(link.owner());
    if (link.settings().trashed()
        && content.settings().trashed()
        && change.base().isEmpty()
        && (code.isPresent() || !keepingOwner.content().hasSameContentAs(link.content()))) {
      return new InTrash(link);
    }
    if (!link.isCurrentCode() && (code.isPresent() || !isAllowedForPreviousCode(link, content))) {
      return new HasMoved(link);
    }
    if (content.settings().endsBeforeItBegins()
        && !content.settings().hasSameValidityAs(link.settings())) {
      return new NeverValid();
    }
    if (content.settings().isTooDeepForPaths(key.code())) {
      return new TooDeepForPaths();
    }
    if (!access.canRead(keepingOwner.withKey(key))) {
      return new WouldLoseAccess();
    }
    Optional<String> obstacle = DomainMoveRules.obstacle(link, key);
    if (obstacle.isPresent()) {
      return new DomainRefused(obstacle.get());
    }
    Optional<OwnerRules.Refusal> refusal =
        owner.equals(link.owner()) ? Optional.empty() : access.owners().checkNewOwner(owner);
    if (refusal.isPresent()) {
      return new OwnerRefused(owner, refusal.get());
    }
    Link edited = link.withContent(content).withKey(key);
    // The store refuses an ID that is taken, so only a dry run looks for it.
    Optional<Link> holder =
        ExternalId.onlyOf(edited, link)
            .filter(_ -> guard.isDryRun())
            .flatMap(id -> await(store.find(id)));
    if (holder.isPresent()) {
      return new LinkStore.ExternalIdTaken(holder.get());
    }
    return guard.edit(link, edited, () -> save(link, key, edited.content(), change));
  }

  private Edited save(Link link, LinkKey key, LinkContent content, LinkEdit change) {
    Edited saved =
        key.equals(link.key())
            ? writer.replaceWithAliases(link, content)
            : writer.move(link, key, content, change.code().orElseThrow().keepsAlias());
    if (saved instanceof Saved(Link after)) {
      afterSaving(link, after);
    }
    return saved;
  }

  /**
   * Returns whether the caller has seen the link's current version. A fetched title is not a
   * conflict, or a client could not edit the link that it has just saved. Neither is a new base.
   */
  private static boolean isCurrent(VersionMatch versions, Link link) {
    return versions.id().map(id -> id.isOf(link)).orElse(true)
        && (versions.any()
            || IntStream.rangeClosed(link.editedVersion(), link.version())
                .anyMatch(versions::matches));
  }

  private void afterSaving(Link before, Link after) {
    brokenLinks.edited(before, after);
    boolean isCleared = after.metadata().title().isEmpty() && !before.metadata().title().isEmpty();
    if (isCleared || after.hasOutdatedTitle() || !after.target().equals(before.target())) {
      titles.request(after);
    }
  }

  private DomainKey domainOf(Link link) {
    DomainList domains = store.domains().current();
    return domains.of(link.key().domain()).map(NamedDomain::domain).orElse(store.domain());
  }

  /**
   * Returns whether the edit changes only what is editable on a previous code, namely the metadata
   * except the owner, the external ID and {@code archived}, and the {@code enabled} and {@code
   * trashed} settings.
   */
  private static boolean isAllowedForPreviousCode(Link link, LinkContent content) {
    LinkSettings settings = link.settings();
    return content.target().equals(link.target())
        && content.metadata().aliases().isEmpty()
        && content.metadata().externalId().isEmpty()
        && content.metadata().owner().equals(link.owner())
        && content.metadata().archived() == link.metadata().archived()
        && settings.equals(
            content
                .settings()
                .withEnabled(settings.enabled())
                .withTrashed(settings.trashed())
                .withIsUndone(settings.isUndone()));
  }

  /**
   * Handles a code change that has already happened, perhaps in a request whose response was lost.
   * The change is completed, and the rest of the edit is applied to the link under its new code.
   */
  private Edited repeated(Link previous, LinkEdit change) {
    LinkEdit rest = change.withCode(Optional.empty());
    return withLatest(
        Edited.class,
        previous.successor().orElseThrow(),
        link ->
            link.isSuccessorOf(previous)
                ? attempt(
                    Edited.class, link, VersionMatch.ANY, each -> complete(previous, each, rest))
                : new HasMoved(previous),
        () -> new HasMoved(previous));
  }

  private Edited complete(Link previous, Link link, LinkEdit rest) {
    Optional<Unsaved> failure =
        guard.isDryRun() ? Optional.empty() : writer.copies().repoint(previous.key(), link);
    return failure.isPresent() ? failure.get() : edit(link, rest);
  }

  /**
   * Gives a listed alias or previous code the owner of its link, and returns the failure if there
   * is one.
   *
   * @param ifUnattached computes the owner if no link lists this code
   */
  public Optional<Unsaved> updateAliasOwner(
      Link alias, UnaryOperator<Owner> ifUnattached, int author) {
    return writer.copies().update(alias.key(), ifUnattached, Tags.NONE, author);
  }

  /**
   * Permanently deletes the link if its current version is one of {@code versions}, freeing its
   * code.
   */
  public Removal remove(LinkKey key, VersionMatch versions) {
    return remove(key, versions, writer::remove);
  }

  /**
   * Starts to {@link #remove} a link if that is possible without blocking, as it is for most links
   * of a local store. The outcome is {@link Stale} if another change comes first.
   */
  public Optional<CompletionStage<LinkStore.Removed>> tryStartRemoving(LinkKey key) {
    return store.isLocal()
        ? await(store.findLatest(key))
            .flatMap(access::visible)
            .filter(access::mayChange)
            .flatMap(writer::tryStartRemoving)
        : Optional.empty();
  }

  /** Permanently deletes the link and all its earlier versions. */
  public Removal purge(LinkKey key, VersionMatch versions) {
    return remove(key, versions, writer::purge);
  }

  private Removal remove(
      LinkKey key, VersionMatch versions, BiFunction<Link, Integer, LinkStore.Removed> removal) {
    // An ID and a restricted caller always need a version check.
    boolean isAny =
        versions.equals(VersionMatch.ANY)
            && access.filter().isEmpty()
            && !access.owners().isLimited();
    return change(
        Removal.class,
        key,
        versions,
        link -> removal.apply(link, isAny ? LinkStore.ANY_VERSION : link.version()));
  }

  /**
   * Runs a write on the latest version of a link, and repeats it after a concurrent change.
   *
   * @param type {@link Edited} or {@link Removal}, which share the failures that this adds
   */
  private <O> O change(Class<O> type, LinkKey key, VersionMatch versions, Function<Link, O> write) {
    return withLatest(
        type, key, link -> attempt(type, link, versions, write), () -> type.cast(missing(key)));
  }

  private <O> O attempt(Class<O> type, Link read, VersionMatch versions, Function<Link, O> write) {
    Link link = read;
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (!access.mayChange(link)) {
        return type.cast(access.canRead(link) ? new NotOwner() : new Missing());
      }
      if (!isCurrent(versions, link)) {
        return type.cast(new Stale(link));
      }
      O outcome = write.apply(link);
      if (!(outcome instanceof Stale(Link now))) {
        return outcome;
      }
      Optional<Link> visible = access.visible(now);
      if (visible.isEmpty()) {
        return type.cast(new Missing());
      }
      link = visible.get();
    }
    return type.cast(new TooManyConflicts());
  }

  /** Tells why there is no link, unless the caller might not be allowed to know that it exists. */
  private Edited missing(LinkKey key) {
    return access.filter().isEmpty()
        ? store.unreadableReason(key).<Edited>map(why -> why).orElseGet(Missing::new)
        : new Missing();
  }

  /** Runs a change on the latest version of a link, or refuses it if that cannot be read. */
  private <O> O withLatest(
      Class<O> type, LinkKey key, Function<Link, O> change, Supplier<O> missing) {
    Optional<Link> found;
    try {
      found = await(store.findLatest(key));
    } catch (UnreachableException e) {
      return type.cast(Unsaved.unreachable(e));
    }
    return found.flatMap(access::visible).map(change).orElseGet(missing);
  }
}
