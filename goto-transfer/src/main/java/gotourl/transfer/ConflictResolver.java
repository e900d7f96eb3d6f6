package gotourl.transfer;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.AddOptions;
import gotourl.link.CodeHolder;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWriter;
import gotourl.link.Restriction;
import gotourl.link.SeparatorRules;
import gotourl.link.code.LinkKey;
import gotourl.link.document.Share;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.Settled.NotSaved;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.SeenCodes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Saves an imported link, and applies the {@link OnConflict} policy if its code is already taken.
 */
final class ConflictResolver implements AutoCloseable {

  /** The highest suffix to try when renaming a link. Suffixes start at {@code -2}. */
  private static final int MAX_RENAMED = 99;

  private static final Pattern SUFFIXED = Pattern.compile("(.+)-[1-9][0-9]?");

  private final LinkStore store;
  private final LinkWriter writer;
  private final OnConflict onConflict;
  private final boolean isDryRun;
  private final int author;
  private final AccessComparison access;
  private final LinkStates states;
  private final ReplacementPlanner planner;

  /**
   * Detects duplicate codes in the source when the store cannot. It has the code of every row that
   * may replace a link, and otherwise the codes that a dry run would create.
   */
  private final SeenCodes seen = new SeenCodes();

  /** The first spelling of each code in a dry run, for domains that ignore separators. */
  private final SeenCodes spellings = new SeenCodes();

  /** The codes that a dry run would have deleted to make room for the code of another link. */
  private final SeenCodes freed = new SeenCodes();

  /** The shares of links from before the import, by the creation time of their link. */
  private final Map<Instant, List<Share>> shares = new HashMap<>();

  /**
   * Creates a resolver. Replaced links are attributed to {@code author}. If that is {@link
   * LinkContent#NO_AUTHOR}, the author from the source is used.
   */
  ConflictResolver(LinkStore store, ImportOptions options, int author, Instant now) {
    this.states = new LinkStates(now, _ -> 0);
    this.store = store;
    this.writer = new LinkWriter(store, store);
    this.onConflict = options.onConflict();
    this.isDryRun = options.dryRun();
    this.author = author;
    this.access = new AccessComparison(store);
    this.planner = new ReplacementPlanner(store, states, onConflict);
    for (Share share : Share.all(store.documents())) {
      if (share.subject() instanceof Share.OfLink shared) {
        shares.computeIfAbsent(shared.created(), _ -> new ArrayList<>()).add(share);
      }
    }
  }

  /** Starts saving the link and returns immediately. Later stages run on the store's threads. */
  CompletionStage<Settled> save(LinkValidator.Valid link) {
    return add(link.key(), link, fresh(link), holder -> resolve(link, holder));
  }

  /** Adds the link under this key, and deletes a link there that gives way to it. */
  private CompletionStage<Settled> add(
      LinkKey key,
      LinkValidator.Valid link,
      Done intended,
      Function<CodeHolder, CompletionStage<Settled>> ifTaken) {
    return writer
        .add(key, link.newContent(), AddOptions.from(link.origin()))
        .thenCompose(added ->
            switch (added) {
              case LinkStore.Saved(Link saved) -> completedFuture(intended.saved(saved, states));
              case Unsaved unsaved -> completedFuture(new NotSaved(unsaved, intended));
              case LinkStore.Existing _ ->
                  throw new IllegalStateException("an import never reuses an existing link");
              case LinkStore.Reserved _ -> completedFuture(new Done(Outcome.TAKEN, reserved(key)));
              case LinkStore.Taken(Link record) ->
                  CodeHolder.of(record, store::find)
                      .thenCompose(holder ->
                          holder.givesWayTo(link.content())
                              ? displace(
                                  link, holder, intended, () -> add(key, link, intended, ifTaken))
                              : ifTaken.apply(holder));
            });
  }

  private CompletionStage<Settled> displace(
      LinkValidator.Valid link,
      CodeHolder holder,
      Done intended,
      Supplier<CompletionStage<Settled>> next) {
    Link record = holder.record();
    if (holder.isOtherCode() && link.linkKey().filter(holder::belongsTo).isPresent()) {
      // Deleting the code would also remove it from the link that it is meant for.
      return replace(holder, record.content().withOwnValuesOf(link.content()), intended);
    }
    return writer
        .remove(record, record.version())
        .thenCompose(removed ->
            switch (removed) {
              case LinkStore.Deleted _, LinkStore.Missing _ -> next.get();
              case LinkStore.Stale _ -> completedFuture(conflict(intended));
              // Even if the deletion is confirmed later, the row has not been saved.
              case Unsaved failed ->
                  completedFuture(
                      new NotSaved(new Unsaved(failed.cause(), failed.retryAfter()), intended));
            });
  }

  /** Finds the link that {@link #save} would conflict with under this key. */
  CompletableFuture<Optional<CodeHolder>> holder(LinkKey key, LinkValidator.Valid link) {

    return (isFreed(key)
            ? completedFuture(Optional.<Link>empty())
            : BlockingReads.start(store, key))
        .thenCompose(exact ->
            exact.isPresent() || keepsSpelling(link)
                ? completedFuture(exact)
                : SeparatorRules.holder(store, key, link.content()))
        .thenCompose(this::holderOf)
        .thenApply(found -> found.filter(holder -> !holder.givesWayTo(link.content())))
        .toCompletableFuture();
  }

  /** See {@link LinkWriter#add}. */
  private static boolean keepsSpelling(LinkValidator.Valid link) {
    return link.origin().number() != ImportOrigin.NO_NUMBER;
  }

  /** Returns a key that is the same for all codes that may conflict with this one. */
  LinkKey conflictKey(LinkKey key) {
    return SeparatorRules.conflictKey(key, store.domains().current());
  }

  private boolean ignoresSeparators(LinkKey key) {
    return store.domains().current().ignoresSeparators(key.domain());
  }

  private CompletionStage<Optional<CodeHolder>> holderOf(Optional<Link> record) {
    return record.isEmpty()
        ? completedFuture(Optional.empty())
        : CodeHolder.of(record.get(), store::find).thenApply(Optional::of);
  }

  /**
   * The link that a row is about to create, replace or match.
   *
   * @param isWritten whether the link gets the row's content
   * @param isRepeated whether an earlier row of a replacing import has written the link
   */
  record Destination(LinkKey key, Optional<Link> existing, boolean isWritten, boolean isRepeated) {

    boolean isTaken() {
      return existing.isEmpty() && !isWritten;
    }
  }

  /** Finds out what {@link #save} will do with the row of a link. Blocks on the store. */
  Destination destination(LinkValidator.Valid link) {
    Optional<CodeHolder> holder = holder(link.key(), link).join();
    if (replaces()) {
      LinkKey key = holder.map(each -> each.link().key()).orElse(link.key());
      boolean isRepeated = seen.contains(plannedKey(key, link));
      return isRepeated || holder.map(each -> mayReplace(link, each)).orElse(true)
          ? new Destination(key, holder.map(CodeHolder::link), !isRepeated, isRepeated)
          : new Destination(link.key(), Optional.empty(), false, false);
    }
    Done done = predictedWithoutReplacing(link, holder);
    LinkKey key = done.link() == null ? link.key() : done.link().key();
    return done.outcome() == Outcome.SAME
        ? new Destination(key, find(key).map(CodeHolder::link), false, false)
        : new Destination(key, Optional.empty(), done.outcome() != Outcome.TAKEN, false);
  }

  /** Tries to find out whether a failed write was applied. */
  CompletionStage<Settled> confirm(NotSaved failed) {
    Done intended = failed.intended();
    return failed
        .unsaved()
        .settle(saved -> intended.saved(saved, states), still -> new NotSaved(still, intended));
  }

  /** Saves the link again, unless the failed attempt succeeded after all or still might have. */
  CompletionStage<Settled> retry(LinkValidator.Valid link, NotSaved failed) {
    return confirm(failed)
        .thenCompose(settled ->
            settled instanceof NotSaved(Unsaved unsaved, Done _) && unsaved.write().isEmpty()
                ? save(link)
                : completedFuture(settled));
  }

  private CompletionStage<Settled> resolve(LinkValidator.Valid link, CodeHolder holder) {
    if (mayReplace(link, holder)) {
      return planner
          .plan(link, holder)
          .thenCompose(plan ->
              plan.content().isPresent()
                  ? replace(holder, plan.content().get(), plan.done())
                  : completedFuture(plan.done()));
    }
    return keepingWarnings(link, holder)
        .thenCompose(warnings ->
            keepOrRename(link, holder, holder, 2).thenApply(settled -> settled.with(warnings)));
  }

  private CompletableFuture<List<AccessWarning>> keepingWarnings(
      LinkValidator.Valid link, CodeHolder holder) {
    LinkSettings settings = link.content().settings();
    CompletableFuture<List<AccessWarning>> missing = access.ofKeeping(holder.record(), settings);
    return !holder.link().settings().equals(LinkSettings.NONE) && isSame(link, holder)
        ? missing.thenCombine(access.ofEnding(holder.record(), settings), AccessWarning::concat)
        : missing;
  }

  /** The row of an alias or previous code replaces only that same code of that same link. */
  private boolean mayReplace(LinkValidator.Valid link, CodeHolder holder) {
    return replaces()
        && (link.linkKey().isEmpty() ? planner.appliesTo(link, holder) : isSame(link, holder));
  }

  private boolean mayRename(LinkValidator.Valid link) {
    return onConflict == OnConflict.RENAME && link.linkKey().isEmpty();
  }

  /**
   * Keeps the link that holds the code last tried if it matches, or else tries the next suffix.
   *
   * @param first the holder of the row's own code
   */
  private CompletionStage<Settled> keepOrRename(
      LinkValidator.Valid link, CodeHolder first, CodeHolder last, int suffix) {
    if (isSame(link, last)) {
      return keep(link, last);
    }
    Optional<LinkKey> next = renamed(link, suffix);
    if (next.isEmpty()) {
      return completedFuture(notSaved(link, first));
    }
    LinkKey key = next.get();
    return store.unreadableReason(key).isPresent()
        ? keepOrRename(link, first, last, suffix + 1)
        : add(
            key,
            link,
            renamed(taken(link, first), key),
            other -> keepOrRename(link, first, other, suffix + 1));
  }

  private static String reserved(LinkKey key) {
    return QuotedText.code(key.code()) + " belongs to a link that is currently unreadable";
  }

  /** Returns whether the existing code redirects every request that the imported one would. */
  private static boolean isSame(LinkValidator.Valid link, CodeHolder holder) {
    LinkSettings settings = link.content().settings();
    if (link.linkKey().isPresent()) {
      return holder.record().key().equals(link.key()) && holder.belongsTo(link.linkKey().get());
    }
    return !holder.isDetached()
        && hasSameLongUrl(link, holder.link())
        && (!settings.takesPaths() || settings.hasSamePathsAs(holder.link().settings()));
  }

  private Done same(CodeHolder holder) {
    Link record = holder.record();
    LinkSettings visited = holder.visitedSettings(store.domains().current());
    return Done.SAME.saved(record.withContent(record.content().withSettings(visited)), states);
  }

  private static boolean hasSameLongUrl(LinkValidator.Valid link, Link existing) {
    return existing.target().equals(link.content().target());
  }

  /** Returns a text that is equal for rows that have the same target and treat paths alike. */
  private static String fingerprint(LinkValidator.Valid link, boolean isUnrestricted) {
    LinkContent content = link.content();
    LinkSettings settings = content.settings();
    String destination =
        settings.takesPaths()
            ? content.target() + ' ' + settings.extraPath() + ' ' + settings.template()
            : content.target();
    return isUnrestricted ? destination : destination + " restricted";
  }

  private static Set<Restriction> restrictions(LinkValidator.Valid link) {
    return Restriction.lost(link.content().settings(), LinkSettings.NONE, Instant.now());
  }

  private boolean tryRemember(LinkKey key, LinkValidator.Valid link) {
    String fingerprint = fingerprint(link, restrictions(link).isEmpty());
    if (isDryRun && ignoresSeparators(key)) {
      var _ = spellings.add(conflictKey(key), key.similar().code());
      var _ = seen.add(anySpelling(key), fingerprint);
    }
    return seen.add(key, fingerprint).isEmpty();
  }

  /** Returns the key under which {@link #seen} has the first spelling. No code has a space. */
  private static LinkKey anySpelling(LinkKey key) {
    return key.withCode(SeparatorRules.canonical(key).code() + " ");
  }

  /** Returns the key in {@link #seen} of the earlier row that a row with this key would meet. */
  private LinkKey plannedKey(LinkKey key, LinkValidator.Valid link) {
    return !keepsSpelling(link) && link.linkKey().isEmpty() && hasPlannedSpelling(key)
        ? anySpelling(key)
        : key;
  }

  private boolean hasPlannedSpelling(LinkKey key) {
    return spellings.contains(conflictKey(key))
        && !spellings.has(conflictKey(key), key.similar().code());
  }

  /** Returns whether another spelling keeps a link from getting this code. Blocks on the store. */
  boolean hasOtherSpelling(LinkKey code, LinkValidator.Valid link, LinkKey owner) {
    if (keepsSpelling(link)
        || !ignoresSeparators(code)
        || conflictKey(code).equals(conflictKey(owner))) {
      return false;
    }
    // If a spelling is stored, the earlier rows of a dry run have met it instead of adding theirs.
    return holder(code, link.at(code).asCodeOf(owner, link.content())).join().isPresent()
        || (hasPlannedSpelling(code) && holder(code, link.at(code)).join().isEmpty());
  }

  /** Returns whether an earlier row has this code, although the store may not show it. */
  boolean isPlanned(LinkKey key) {
    return seen.contains(key);
  }

  /** Returns the outcome of a row that must not replace the link of an earlier row. */
  Optional<Done> repeated(LinkValidator.Valid link) {
    return !replaces() || tryRemember(link.key(), link)
        ? Optional.empty()
        : Optional.of(duplicate(link.key(), link));
  }

  private Done duplicate(LinkKey key, LinkValidator.Valid link) {
    if (seen.has(key, fingerprint(link, true))) {
      return Done.SAME.with(AccessWarning.staysPublic(link.key().code(), restrictions(link)));
    }
    return seen.has(key, fingerprint(link, false))
        ? Done.SAME
        : new Done(
            Outcome.TAKEN,
            QuotedText.code(link.key().code())
                + " appears earlier in the source with a different target",
            Code.DUPLICATE_CODE.of());
  }

  /**
   * Keeps an identical existing link. If an earlier import stored its past visits as a total and
   * they are now imported as clicks, the total is reduced so that nothing is counted twice.
   */
  private CompletionStage<Settled> keep(LinkValidator.Valid link, CodeHolder holder) {
    Link existing = holder.record();
    long others = link.content().metadata().importedVisits();
    if (!link.hasVisitsAsClicks() || existing.metadata().importedVisits() <= others) {
      return completedFuture(same(holder));
    }
    LinkContent smaller =
        existing.content().withMetadata(existing.metadata().withImportedVisits(others));
    return writer
        .replace(existing, replacing(smaller))
        .thenCompose(replaced ->
            switch (replaced) {
              case LinkStore.Saved(Link saved) -> completedFuture(Done.SAME.saved(saved, states));
              case Unsaved unsaved -> completedFuture(new NotSaved(unsaved, Done.SAME));
              case LinkStore.Stale _, LinkStore.Missing _ -> completedFuture(conflict(Done.SAME));
            });
  }

  private Done notSaved(LinkValidator.Valid link, CodeHolder holder) {
    return new Done(
        Outcome.TAKEN,
        taken(link, holder) + (mayRename(link) ? "; no alternative code is available" : ""),
        holder.isDetached() ? Diagnostic.NONE : Code.CODE_TAKEN.of(holder.link().target()));
  }

  private static String taken(LinkValidator.Valid link, CodeHolder holder) {
    Link existing = holder.link();
    if (holder.isDetached() || link.linkKey().isPresent()) {
      return QuotedText.code(link.key().code()) + " is held by another link or its alias";
    }
    if (hasSameLongUrl(link, existing)) {
      return QuotedText.code(link.key().code())
          + " already exists with a different template or extraPath";
    }
    return QuotedText.code(link.key().code())
        + " already redirects to "
        + QuotedText.of(existing.target())
        + " instead of "
        + QuotedText.of(link.content().target());
  }

  /** Returns the outcome for a link whose code is available. */
  private Done fresh(LinkValidator.Valid link) {
    return new Done(
            Outcome.NEW,
            () ->
                QuotedText.code(link.key().code())
                    + " redirects to "
                    + link.linkKey()
                        .map(key -> "the link " + QuotedText.of(key.code()))
                        .orElseGet(() -> QuotedText.of(link.content().target())))
        .with(revivedShares(link));
  }

  /** Warns of the shares that work again because their deleted link is recreated. */
  private List<AccessWarning> revivedShares(LinkValidator.Valid link) {
    List<Share> candidates = link.origin().created().map(shares::get).orElse(null);
    if (candidates == null || link.linkKey().isPresent()) {
      return List.of();
    }
    String code = link.key().code();
    Set<String> codes = new HashSet<>(link.content().metadata().otherCodes());
    codes.add(code);
    return candidates.stream()
        .filter(share ->
            share.subject() instanceof Share.OfLink shared
                && referenceTo(shared, link).filter(codes::contains).isPresent())
        .map(share -> AccessWarning.sharedAgain(code, share.id()))
        .toList();
  }

  private Optional<String> referenceTo(Share.OfLink shared, LinkValidator.Valid link) {
    return shared.domain().equals(link.details().domain())
        ? Optional.of(shared.code())
        : store
            .domains()
            .current()
            .named(shared.domain())
            .map(named -> link.key().referenceTo(LinkKey.ofStored(named.domain(), shared.code())));
  }

  private CompletionStage<Settled> replace(CodeHolder holder, LinkContent content, Done intended) {
    return writer
        .replace(holder, replacing(content))
        .thenApply(replaced ->
            switch (replaced) {
              case LinkStore.Saved(Link saved) -> intended.saved(saved, states);
              case Unsaved unsaved -> new NotSaved(unsaved, intended);
              case LinkStore.Stale _, LinkStore.Missing _ -> conflict(intended);
            });
  }

  private LinkContent replacing(LinkContent content) {
    return author == LinkContent.NO_AUTHOR ? content : content.withAuthor(author);
  }

  /** Makes the import start over with a link that was changed or deleted concurrently. */
  private static Settled conflict(Done intended) {
    return new NotSaved(new Unsaved(Unsaved.Cause.CONFLICTS, Duration.ZERO), intended);
  }

  private Optional<LinkKey> renamed(LinkValidator.Valid link, int suffix) {
    return mayRename(link) && suffix <= MAX_RENAMED
        ? renamed(store, link.key(), suffix)
        : Optional.empty();
  }

  /** Returns the key whose row may be renamed to this one, if the import renames. */
  Optional<LinkKey> renamedFrom(LinkKey key) {
    Matcher suffixed = onConflict == OnConflict.RENAME ? SUFFIXED.matcher(key.code()) : null;
    return suffixed != null && suffixed.matches()
        ? Optional.of(key.withCode(suffixed.group(1)))
        : Optional.empty();
  }

  /** Appends the suffix to the short code. Returns empty if the result is not a valid code. */
  static Optional<LinkKey> renamed(LinkStore store, LinkKey key, int suffix) {
    return store
        .domains()
        .current()
        .of(key.domain())
        .map(named -> LinkKey.parse(named.domain(), key.code() + '-' + suffix))
        .flatMap(parsed ->
            switch (parsed) {
              case LinkKey.Valid(LinkKey other) -> Optional.of(other);
              case LinkKey.Invalid _ -> Optional.empty();
            });
  }

  private static Done renamed(String reason, LinkKey key) {
    return new Done(
        Outcome.RENAMED,
        reason + "; imported as " + QuotedText.of(key.code()),
        Code.RENAMED.of(key.code()));
  }

  /** Predicts the outcome of {@link #save} for a dry run. Rows must come in source order. */
  Done predicted(LinkValidator.Valid link, Optional<CodeHolder> stored) {
    Optional<CodeHolder> holder = stored.filter(each -> !isFreed(each.record().key()));
    if (holder.filter(each -> mayReplace(link, each)).isPresent()) {
      Done done = planner.plan(link, holder.get()).join().done();
      return done.link() == null ? done.saved(holder.get().record(), states) : done;
    }
    if (replaces() && holder.isEmpty()) {
      LinkKey planned = plannedKey(link.key(), link);
      return planned.equals(link.key()) ? fresh(link) : duplicate(planned, link);
    }
    Done done = predictedWithoutReplacing(link, holder);
    if (done.link() != null && done.outcome() != Outcome.SAME) {
      var _ = tryRemember(done.link().key(), link);
    }
    return holder.isEmpty() ? done : done.with(keepingWarnings(link, holder.get()).join());
  }

  private Done predictedWithoutReplacing(LinkValidator.Valid link, Optional<CodeHolder> first) {
    Optional<LinkKey> next = Optional.of(link.key());
    for (int suffix = 2; next.isPresent(); next = renamed(link, suffix++)) {
      LinkKey key = next.get();
      LinkKey planned = plannedKey(key, link);
      Optional<CodeHolder> holder = suffix == 2 ? first : holder(key, link).join();
      if (holder.isPresent()) {
        if (isSame(link, holder.get())) {
          return same(holder.get());
        }
      } else if (!seen.contains(planned)) {
        String earlier = QuotedText.code(link.key().code()) + " appears earlier in the source";
        Done done =
            suffix == 2
                ? fresh(link)
                : renamed(first.map(each -> taken(link, each)).orElse(earlier), key);
        Instant never = Instant.EPOCH;
        return done.saved(
            new Link(ClickRecord.WOULD_BE_CREATED, 1, key, link.content(), never, never), states);
      } else if (duplicate(planned, link).outcome() == Outcome.SAME) {
        return duplicate(planned, link);
      }
    }
    return first
        .map(each -> notSaved(link, each))
        .orElseGet(() -> duplicate(plannedKey(link.key(), link), link));
  }

  boolean replaces() {
    return onConflict.changesLinks();
  }

  boolean isDryRun() {
    return isDryRun;
  }

  /** Finds the holder of this code. Blocks on the store. */
  Optional<CodeHolder> find(LinkKey key) {
    return isFreed(key)
        ? Optional.empty()
        : store.find(key).thenCompose(this::holderOf).toCompletableFuture().join();
  }

  /** Makes a dry run treat a code as deleted from now on. */
  void free(LinkKey key) {
    var _ = freed.add(key, "");
  }

  /** Returns whether a dry run would have deleted the stored record of this code by now. */
  private boolean isFreed(LinkKey key) {
    return isDryRun && (freed.contains(key) || (!replaces() && seen.contains(key)));
  }

  @Override
  public void close() {
    seen.close();
    spellings.close();
    freed.close();
  }
}
