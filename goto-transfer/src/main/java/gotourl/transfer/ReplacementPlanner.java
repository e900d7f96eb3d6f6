package gotourl.transfer;

import gotourl.link.ImportBaseline;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.Restriction;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.link.service.CodeHolder;
import gotourl.link.service.SeparatorRules;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.ExportedValues;
import gotourl.transfer.model.FieldChecksums;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Works out what a replacing or updating row changes in an existing link, without saving it. */
final class ReplacementPlanner {

  /** The outcome of a row, and the content that must be saved for it, if any. */
  record Plan(Optional<LinkContent> content, Done done) {}

  /**
   * Stands for the outcome of a replacing row that names another code or spelling of a link. The
   * row must be saved again under the key of {@link Done#link}, which the undo log has to record
   * first.
   */
  private static final Done RETURNED = new Done(Outcome.WARNING, "");

  private final LinkStore store;
  private final AccessComparison access;
  private final LinkStates states;
  private final boolean merges;
  private final boolean restores;

  ReplacementPlanner(LinkStore store, LinkStates states, ImportOptions options) {
    this.store = store;
    this.access = new AccessComparison(store);
    this.states = states;
    this.merges = options.onConflict() == OnConflict.UPDATE;
    this.restores = options.isRestore();
  }

  /** Returns whether the row of a link applies to the holder of its code. */
  boolean appliesTo(LinkValidator.Valid link, CodeHolder holder) {
    if (restores && !holder.isDetached()) {
      return RowIdentity.isBackupOf(link, holder.link(), store);
    }
    return !merges || (!holder.isDetached() && SyncMerge.isRelated(link, holder.link()));
  }

  Plan plan(LinkValidator.Valid link, CodeHolder holder) {
    Link existing = holder.record();
    boolean isOtherCode = link.linkKey().isPresent();
    if (isOtherCode && merges) {
      return planKeeping(link, existing, existing.content(), List.of());
    }
    if (!isOtherCode && !holder.link().key().equals(link.key())) {
      return new Plan(Optional.empty(), RETURNED.saved(holder.link(), states));
    }
    if (isSheet(link)) {
      return planSheet(link, existing);
    }
    InvalidRowException lacked = link.stated().lackedBy(existing.content()).orElse(null);
    if (lacked != null) {
      return new Plan(Optional.empty(), Done.refused(lacked));
    }
    RowOverlay overlay = overlay(link, existing);
    long total = ImportedTotals.of(link, existing, merges);
    if (merges) {
      return planUpdate(link, existing, overlay, total);
    }
    LinkContent content = overlay.content();
    content = content.withMetadata(content.metadata().withImportedVisits(total));
    return planReplacement(
        link,
        existing,
        overlay,
        isOtherCode ? existing.content().withOwnValuesOf(content) : content);
  }

  /** Returns whether the row is merged as one of a sheet, even if it is new and has no base. */
  boolean isSheet(LinkValidator.Valid link) {
    return !merges && link.stated().cells().exportedAs().isPresent();
  }

  private Plan planSheet(LinkValidator.Valid link, Link existing) {
    ExportedValues base = link.stated().base().orElse(null);
    if (base != null && !base.areOf(existing, link.details().domain())) {
      return new Plan(Optional.empty(), Done.refused(SheetRows.missingLink(link.key().code())));
    }
    SheetMerge sheet = new SheetMerge(store, existing, link.stated());
    if (base == null) {
      List<String> fields =
          sheet.differences(link.content()).keySet().stream().map(LinkField::label).toList();
      return new Plan(
          Optional.empty(),
          fields.isEmpty() ? Done.SAME.saved(existing, states) : existingLink(link, fields));
    }
    return sheet
        .fault()
        .map(fault -> new Plan(Optional.empty(), Done.refused(fault)))
        .orElseGet(() -> plan(link, existing, sheet.merge(link, states), sheet.warnings()));
  }

  private static Done existingLink(LinkValidator.Valid link, List<String> fields) {
    return new Done(
        Outcome.TAKEN,
        "%s already exists with another %s, and a row without exportedAs only creates a link; choose another code, or export again to edit that link"
            .formatted(QuotedText.code(link.sourceKey().code()), String.join(", ", fields)),
        new Diagnostic(Code.EXISTING_LINK, fields));
  }

  private RowOverlay overlay(LinkValidator.Valid link, Link existing) {
    boolean isPrivate = store.domains().current().isPrivate(existing.key().domain());
    return RowOverlay.of(link, existing, states.of(existing), isPrivate);
  }

  private Plan planReplacement(
      LinkValidator.Valid link, Link existing, RowOverlay overlay, LinkContent content) {
    String code = link.key().code();
    if (content.settings().endsBeforeItBegins() && !existing.settings().endsBeforeItBegins()) {
      String reason = QuotedText.code(code) + ": validUntil must be after validSince";
      return new Plan(Optional.empty(), new Done(Outcome.REFUSED, reason, Code.DATE_ORDER.of()));
    }
    List<AccessWarning> warnings = new ArrayList<>(respellings(link, existing, overlay));
    if (overlay.guarded().contains(LinkField.PASSWORD)) {
      warnings.add(AccessWarning.outdated(code));
    }
    ExportedCells cells = link.stated().cells();
    if (cells.has(LinkField.ALIASES) && !cells.respells(LinkField.ALIASES, existing.content())) {
      List<String> aliases = existing.metadata().aliases();
      warnings.addAll(
          AccessWarning.aliasesKept(
              code, aliases.stream().filter(alias -> !cells.aliases().contains(alias)).toList()));
    }
    if (content.settings().trashed() && !link.stated().states(LinkField.STATE, link.content())) {
      warnings.add(AccessWarning.inTrash(code));
    }
    warnings.addAll(privacyWarnings(link, overlay, content));
    return plan(link, existing, content, warnings);
  }

  private Plan planUpdate(LinkValidator.Valid link, Link existing, RowOverlay overlay, long total) {
    String code = link.key().code();
    LinkContent source = overlay.content();
    SyncMerge merge = SyncMerge.of(link, existing, overlay, total);
    List<AccessWarning> warnings =
        new ArrayList<>(
            !merge.conflicts().isEmpty() && RowIdentity.hasOtherTime(link, existing)
                ? List.of(AccessWarning.otherCreationTime(code))
                : AccessWarning.notUpdated(code, source.target(), merge.conflicts()));
    warnings.addAll(respellings(link, existing, overlay));
    warnings.addAll(privacyWarnings(link, overlay, source));
    return planKeeping(link, existing, merge.content(), warnings);
  }

  private static List<AccessWarning> respellings(
      LinkValidator.Valid link, Link existing, RowOverlay overlay) {
    return overlay.respelled().stream()
        .map(field -> FieldChanges.change(field, existing.content(), link.content()))
        .map(difference -> CellWarning.RESPELLED.of(link.key().code(), difference))
        .toList();
  }

  /** Plans to save content that may lack restrictions of the row, and warns of those. */
  private Plan planKeeping(
      LinkValidator.Valid link, Link existing, LinkContent content, List<AccessWarning> warnings) {
    Link kept = existing.withContent(content);
    List<AccessWarning> missing = access.ofKeeping(kept, statedSettings(link, kept));
    return plan(link, existing, content, AccessWarning.concat(warnings, missing));
  }

  /** Returns the settings that the link would have with the row's values. */
  LinkSettings statedSettings(LinkValidator.Valid link, Link existing) {
    LinkSettings own = link.content().settings();
    return link.linkKey().isPresent() || own.equals(existing.settings())
        ? own
        : overlay(link, existing).content().settings();
  }

  private Plan plan(
      LinkValidator.Valid link, Link existing, LinkContent planned, List<AccessWarning> warnings) {
    LinkContent content = ImportedTotals.noteVisits(link, existing, planned);
    boolean isUnchanged =
        existing.content().hasSameContentAs(content)
            && existing.metadata().otherCodes().equals(content.metadata().otherCodes());
    Done done =
        (isUnchanged
                ? Done.SAME.saved(existing, states)
                : FieldChanges.outcome(link.key().code(), existing.content(), content)
                    .with(spellingWarnings(link, existing)))
            .with(warnings);
    // If both sides have made the same change, only the baseline has to follow.
    ImportBaseline baseline = existing.metadata().baseline();
    boolean saves =
        !isUnchanged
            || (!baseline.equals(content.metadata().baseline())
                && FieldChecksums.hasValues(baseline));
    List<AccessWarning> lost = access.ofReplacing(existing, content.settings());
    return new Plan(Optional.of(content).filter(_ -> saves), done.with(lost));
  }

  /**
   * Warns if the row has only another spelling of a code, which may be a new link in the source.
   */
  private List<AccessWarning> spellingWarnings(LinkValidator.Valid link, Link existing) {
    LinkKey stated = link.sourceKey();
    DomainList domains = store.domains().current();
    return existing.allKeys().noneMatch(stated::equals)
            && existing.allKeys().anyMatch(key -> SeparatorRules.areSimilar(domains, key, stated))
        ? List.of(AccessWarning.otherSpelling(stated.code(), existing.key().code()))
        : List.of();
  }

  /** Warns if a link does not get the privacy of its row, which may be in another domain. */
  private List<AccessWarning> privacyWarnings(
      LinkValidator.Valid link, RowOverlay overlay, LinkContent content) {
    String code = link.key().code();
    if (content.settings().isPrivate()) {
      boolean isOverruled = overlay.guarded().contains(LinkField.PRIVATE);
      return isOverruled ? List.of(AccessWarning.staysPrivate(code)) : List.of();
    }
    DomainList domains = store.domains().current();
    return !domains.isPrivate(link.key().domain())
            && domains.named(link.details().domain()).filter(NamedDomain::isPrivate).isPresent()
        ? AccessWarning.staysPublic(code, Set.of(Restriction.PRIVATE))
        : List.of();
  }
}
