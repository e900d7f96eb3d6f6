package gotourl.transfer;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Restriction;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.link.document.Share;
import gotourl.link.service.CodeHolder;
import gotourl.link.service.LinkWriter;
import gotourl.link.service.SeparatorRules;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.Settled.NotSaved;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.SeenCodes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides what becomes of an imported link under the {@link OnConflict} policy. It only reads, and
 * blocks. {@link ImportWriter} makes the resulting write.
 */
final class ConflictResolver implements AutoCloseable {

  /** The highest suffix to try when renaming a link. Suffixes start at {@code -2}. */
  private static final int MAX_RENAMED = 99;

  private static final Pattern SUFFIXED = Pattern.compile("(.+)-[1-9][0-9]?");

  /** The write that a row needs. */
  sealed interface Write {}

  record Nothing(Settled outcome) implements Write {}

  /** Creates the link, after deleting the record that {@code displaced} names. */
  record Add(LinkKey key, Optional<Link> displaced, Done intended) implements Write {}

  record Replace(CodeHolder holder, LinkContent content, Done intended) implements Write {}

  /** Takes a link that an undo has moved to the trash for the row, so that it keeps its clicks. */
  record Reuse(Link undone, LinkContent content, Done intended) implements Write {}

  /** Counts visits toward a link's limit after another write. They are not part of a version. */
  record CountVisits(Write first, Link link, int visits) implements Write {}

  /** A code that a row may use, and the link that has it now. */
  private record Slot(LinkKey key, Optional<CodeHolder> holder) {}

  private final LinkStore store;
  private final OnConflict onConflict;
  private final boolean isRestore;
  private final AccessComparison access;
  private final LinkStates states;
  private final ReplacementPlanner planner;
  private final Predicate<Link> hasClicks;

  /** The code of every row that may replace a link, so that no row replaces an earlier one. */
  private final SeenCodes seen = new SeenCodes();

  /** The shares of links from before the import, by the creation time of their link. */
  private final Map<Instant, List<Share>> shares = new HashMap<>();

  ConflictResolver(LinkStore store, ImportOptions options, Predicate<Link> hasClicks, Instant now) {
    this.hasClicks = hasClicks;
    this.states = new LinkStates(now, _ -> 0);
    this.store = store;
    this.onConflict = options.onConflict();
    this.access = new AccessComparison(store);
    this.planner = new ReplacementPlanner(store, states, options);
    this.isRestore = options.isRestore();
    for (Share share : Share.all(store.documents())) {
      if (share.subject() instanceof Share.OfLink shared) {
        shares.computeIfAbsent(shared.created(), _ -> new ArrayList<>()).add(share);
      }
    }
  }

  /** Decides what becomes of a row whose code, or a spelling of it, belongs to this record. */
  Write decide(LinkValidator.Valid link, Link record) {
    try {
      CodeHolder holder = holderOf(record);
      if (holder.givesWayTo(link.content()) && link.stated().base().isEmpty()) {
        return take(link, new Slot(link.key(), Optional.of(holder)), fresh(link));
      }
      if (!mayReplace(link, holder)) {
        return isRestore ? new Nothing(notRestored(link)) : keepOrRename(link, holder);
      }
      ReplacementPlanner.Plan plan = planner.plan(link, holder);
      Write write =
          plan.content().isPresent()
              ? new Replace(holder, plan.content().get(), plan.done())
              : new Nothing(plan.done());
      return onConflict == OnConflict.UPDATE && link.linkKey().isEmpty()
          ? countingVisits(write, link, record, plan.content().orElseGet(record::content))
          : write;
    } catch (UnreachableException e) {
      return new Nothing(new NotSaved(Unsaved.unreachable(e), fresh(link)));
    }
  }

  private Write countingVisits(
      Write write, LinkValidator.Valid row, Link link, LinkContent content) {
    int visits = ImportedTotals.towardLimit(row, link, content, store);
    return visits > 0 ? new CountVisits(write, link, visits) : write;
  }

  /** Decides what becomes of a row that cannot create a link. */
  Write decideForExisting(LinkValidator.Valid link) {
    try {
      return await(store.find(link.key()))
          .map(record -> decide(link, record))
          .orElseGet(() -> take(link, new Slot(link.key(), Optional.empty()), fresh(link)));
    } catch (UnreachableException e) {
      return new Nothing(new NotSaved(Unsaved.unreachable(e), fresh(link)));
    }
  }

  /** Gives the row a code that is free, or whose holder gives way. */
  private Write take(LinkValidator.Valid link, Slot slot, Done intended) {
    if (link.stated().base().isPresent()) {
      return new Nothing(Done.refused(SheetRows.missingLink(link.key().code())));
    }
    Optional<InvalidRowException> withheld = link.stated().withheld().values().stream().findFirst();
    if (withheld.isPresent()) {
      return new Nothing(Done.refused(withheld.get()));
    }
    CodeHolder holder = slot.holder.orElse(null);
    if (holder != null
        && holder.record().isCurrentCode()
        && holder.record().key().equals(slot.key)
        && link.linkKey().isEmpty()) {
      return takeUndone(link, holder.record(), intended);
    }
    // Deleting the code would also remove it from the link that it is meant for.
    return holder != null
            && holder.isOtherCode()
            && link.linkKey().filter(holder::belongsTo).isPresent()
        ? new Replace(holder, holder.record().content().withOwnValuesOf(link.content()), intended)
        : new Add(slot.key, slot.holder.map(CodeHolder::record), intended);
  }

  /** Only a new link can get another creation time, so an unused link makes way for that. */
  private Write takeUndone(LinkValidator.Valid row, Link undone, Done intended) {
    Instant created =
        row.origin().created().filter(at -> !at.equals(undone.created())).orElse(null);
    if (created != null && !shares.containsKey(undone.created()) && !hasClicks.test(undone)) {
      return new Add(undone.key(), Optional.of(undone), intended);
    }
    LinkContent content = row.newContent();
    long total = ImportedTotals.stated(row, undone);
    content =
        ImportedTotals.noteVisits(
            row, undone, content.withMetadata(content.metadata().withImportedVisits(total)));
    Done done =
        created == null
            ? intended
            : intended.with(List.of(AccessWarning.keepsCreationTime(undone.key().code(), created)));
    int visits = row.origin().visits() - store.visits(undone.number());
    Write reuse = new Reuse(undone, content, done);
    return visits > 0 ? new CountVisits(reuse, undone, visits) : reuse;
  }

  private Write keepOrRename(LinkValidator.Valid link, CodeHolder first) {
    List<AccessWarning> warnings = new ArrayList<>(keepingWarnings(link, first));
    if (onConflict == OnConflict.UPDATE && RowIdentity.hasOtherTime(link, first.link())) {
      warnings.add(AccessWarning.otherCreationTime(link.key().code()));
    }
    Slot slot = findSlot(link, first).orElse(null);
    if (slot == null) {
      return new Nothing(notSaved(link, first).with(warnings));
    }
    return staying(slot.holder, link)
        .map(holder -> keep(link, holder, warnings))
        .orElseGet(() -> take(link, slot, renamed(taken(link, first), slot.key).with(warnings)));
  }

  /** Finds the row's code or its first suffixed code that is available or has the same link. */
  private Optional<Slot> findSlot(LinkValidator.Valid link, CodeHolder first) {
    if (isSame(link, first)) {
      return Optional.of(new Slot(link.key(), Optional.of(first)));
    }
    for (int suffix = 2; mayRename(link) && suffix <= MAX_RENAMED; suffix++) {
      LinkKey key = renamed(store, link.key(), suffix).orElse(null);
      if (key == null) {
        break;
      }
      Optional<CodeHolder> holder = anyHolder(key, link);
      if (store.unreadableReason(key).isEmpty()
          && staying(holder, link).map(other -> isSame(link, other)).orElse(true)) {
        return Optional.of(new Slot(key, holder));
      }
    }
    return Optional.empty();
  }

  /** Finds the link that the row would conflict with under this key. */
  Optional<CodeHolder> holder(LinkKey key, LinkValidator.Valid link) {
    return staying(anyHolder(key, link), link);
  }

  private static Optional<CodeHolder> staying(
      Optional<CodeHolder> holder, LinkValidator.Valid link) {
    return holder.filter(each -> !each.givesWayTo(link.content()));
  }

  private Optional<CodeHolder> anyHolder(LinkKey key, LinkValidator.Valid link) {
    Optional<Link> exact = await(store.find(key));
    return (exact.isPresent() || keepsSpelling(link)
            ? exact
            : await(SeparatorRules.holder(store, key, link.content())))
        .map(this::holderOf);
  }

  /** See {@link LinkWriter#add}. */
  private static boolean keepsSpelling(LinkValidator.Valid link) {
    return link.origin().number() != ImportOrigin.NO_NUMBER;
  }

  /** Returns a key that is the same for all codes that may conflict with this one. */
  LinkKey conflictKey(LinkKey key) {
    return SeparatorRules.conflictKey(key, store.domains().current());
  }

  private CodeHolder holderOf(Link record) {
    return CodeHolder.of(record, awaiting(store::find));
  }

  /**
   * The link that a row is about to create, replace or match.
   *
   * @param isWritten whether the link gets the row's content
   */
  record Destination(LinkKey key, Optional<Link> existing, boolean isWritten) {

    boolean isTaken() {
      return existing.isEmpty() && !isWritten;
    }
  }

  /** Finds out what {@link ImportWriter#save} will do with the row of a link. */
  Destination destination(LinkValidator.Valid link) {
    // The row of a sheet edits its link even if an undo has moved that to the trash.
    Optional<CodeHolder> holder =
        link.stated().base().isPresent() ? anyHolder(link.key(), link) : holder(link.key(), link);
    Destination taken = new Destination(link.key(), Optional.empty(), false);
    if (replaces() || holder.isEmpty()) {
      LinkKey key = holder.map(each -> each.link().key()).orElse(link.key());
      boolean isRepeated = hasEarlierRow(key);
      return (isRepeated && !isRestore) || holder.map(each -> mayReplace(link, each)).orElse(true)
          ? new Destination(key, holder.map(CodeHolder::link), !isRepeated)
          : taken;
    }
    return findSlot(link, holder.get())
        .map(slot ->
            staying(slot.holder, link)
                .map(same -> new Destination(same.record().key(), Optional.of(same.link()), false))
                .orElseGet(() -> new Destination(slot.key, Optional.empty(), true)))
        .orElse(taken);
  }

  private List<AccessWarning> keepingWarnings(LinkValidator.Valid link, CodeHolder holder) {
    LinkSettings settings =
        holder.isOtherCode()
            ? link.content().settings()
            : planner.statedSettings(link, holder.record());
    List<AccessWarning> missing = access.ofKeeping(holder.record(), settings);
    return !holder.link().settings().equals(LinkSettings.NONE) && isSame(link, holder)
        ? AccessWarning.concat(missing, access.ofEnding(holder.record(), settings))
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

  /** Returns whether another spelling keeps a link from getting this code. */
  boolean hasOtherSpelling(LinkKey code, LinkValidator.Valid link, LinkKey owner) {
    return !keepsSpelling(link)
        && !conflictKey(code).equals(conflictKey(owner))
        && store.domains().current().ignoresSeparators(code.domain())
        && holder(code, link.at(code).asCodeOf(owner, link.content())).isPresent();
  }

  /** Returns whether an earlier row of a replacing import has this code. */
  boolean hasEarlierRow(LinkKey key) {
    return seen.contains(key);
  }

  /**
   * Returns the outcome of a row that must not replace the link of an earlier row. A sheet's merge
   * takes the earlier row for any other editor.
   */
  Optional<Done> repeated(LinkValidator.Valid link) {
    return !replaces()
            || planner.isSheet(link)
            || seen.add(link.key(), fingerprint(link, restrictions(link).isEmpty())).isEmpty()
        ? Optional.empty()
        : Optional.of(duplicate(link));
  }

  private Done duplicate(LinkValidator.Valid link) {
    if (seen.has(link.key(), fingerprint(link, true))) {
      return Done.SAME.with(AccessWarning.staysPublic(link.key().code(), restrictions(link)));
    }
    return seen.has(link.key(), fingerprint(link, false))
        ? Done.SAME
        : new Done(
            Outcome.TAKEN,
            QuotedText.code(link.key().code())
                + " appears earlier in the source with a different destination",
            Code.DUPLICATE_CODE.of());
  }

  /**
   * Keeps an identical existing link. If an earlier import stored its past visits as a total and
   * they are now imported as clicks, the total is reduced so that nothing is counted twice.
   */
  private Write keep(LinkValidator.Valid link, CodeHolder holder, List<AccessWarning> warnings) {
    Link existing = holder.record();
    long others = link.content().metadata().importedVisits();
    LinkContent content = existing.content();
    if (link.visitsAsClicks() > 0) {
      long total = Math.min(others, existing.metadata().importedVisits());
      content = content.withMetadata(existing.metadata().withImportedVisits(total));
      content = ImportedTotals.noteVisits(link, existing, content);
    }
    return content.equals(existing.content())
        ? new Nothing(same(holder).with(warnings))
        : new Replace(holder, content, Done.SAME.with(warnings));
  }

  private Done notSaved(LinkValidator.Valid link, CodeHolder holder) {
    return new Done(
        Outcome.TAKEN,
        taken(link, holder) + (mayRename(link) ? "; no alternative code is available" : ""),
        holder.isDetached() ? Diagnostic.NONE : Code.CODE_TAKEN.of(holder.link().target()));
  }

  private static Done notRestored(LinkValidator.Valid link) {
    return new Done(
        Outcome.TAKEN,
        QuotedText.code(link.key().code())
            + " now belongs to another link; permanently delete that link or alias, and restore"
            + " again");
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
  Done fresh(LinkValidator.Valid link) {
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

  boolean replaces() {
    return onConflict.changesLinks();
  }

  Optional<CodeHolder> find(LinkKey key) {
    return await(store.find(key)).map(this::holderOf);
  }

  @Override
  public void close() {
    seen.close();
  }
}
