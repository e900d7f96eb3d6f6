package gotourl.transfer;

import static gotourl.link.field.Checksums.DEFAULT;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkWithCodes;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.link.service.LinkMerge;
import gotourl.link.service.LinkMerge.Changed;
import gotourl.transfer.FieldChanges.Change;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.BlockingReads;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.ExportedValues;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.Respelling;
import gotourl.transfer.model.StatedFields;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LinkMerge} of one row of a sheet, whose base is its {@link ExportedValues}. Only the
 * link's checksum decides whether a cell is applied: if the link still has the exported value, any
 * other value in the cell is an edit. The cell's checksum only tells a conflict from a kept value.
 */
final class SheetMerge {

  private final Link link;
  private final DomainList domains;
  private final NamedDomain domain;
  private final StatedFields stated;
  private final ExportedCells cells;
  private final ExportedValues base;

  /** What an export would show now. */
  private final LinkContent shown;

  /** The codes that an undo has moved to the trash, and that an import brings back. */
  private final List<String> undone;

  private final List<AccessWarning> warnings = new ArrayList<>();

  /** Blocks if the link has other codes. A new row has no base, and so no exported values. */
  SheetMerge(LinkStore store, Link link, StatedFields stated) {
    this.link = link;
    this.domains = store.domains().current();
    this.domain = domains.of(link.key().domain()).orElse(NamedDomain.BLANK);
    this.stated = stated;
    this.cells = stated.cells();
    this.base = stated.base().orElse(ExportedValues.NONE);
    LinkWithCodes whole = LinkWithCodes.of(link, key -> BlockingReads.find(store, key));
    this.shown = ExportedValues.shown(whole, domain.isPrivate()).content();
    this.undone =
        whole.otherCodes().stream()
            .filter(code -> code.settings().isUndone())
            .map(code -> code.key().code())
            .toList();
  }

  /** Returns the link's content with the row's edits. {@link #warnings} has the other cells. */
  LinkContent merge(Valid row, LinkStates states) {
    LinkContent file = row.content();
    LinkMerge merge = LinkMerge.of(link, file, differences(file));
    if (!row.sourceKey().equals(link.key())) {
      String old = row.sourceKey().code();
      String oldDomain = domains.of(row.sourceKey().domain()).orElse(NamedDomain.BLANK).name();
      Change kept =
          old.equals(code())
              ? new Change(LinkField.DOMAIN.label(), domain.name(), oldDomain)
              : new Change(LinkField.SHORT_CODE.label(), code(), old);
      warnings.add(CellWarning.KEPT.of(old, kept));
    }
    merge.kept().forEach(field -> warn(CellWarning.KEPT, difference(field, file)));
    for (LinkField field : merge.conflicts()) {
      boolean isInTrash = field == LinkField.STATE && link.settings().trashed();
      warn(isInTrash ? CellWarning.IN_TRASH : CellWarning.CONFLICT, difference(field, file));
    }
    LinkContent merged = merge.patch().without(LinkField.ALIASES).applyTo(link.content());
    String state = states.of(link.withContent(merged)).label();
    if (base.isEdited(LinkField.STATE, cells.text(LinkField.STATE))
        && !cells.shows(LinkField.STATE, state)) {
      warn(
          CellWarning.READ_ONLY,
          new Change(LinkField.STATE.label(), state, cells.text(LinkField.STATE)));
    }
    warnOfHistory(row);
    // By now, the row lists only the aliases that the link gets.
    LinkMetadata added = file.metadata();
    return merged
        .withMetadata(merged.metadata().withOtherCodes(added.otherCodes(), added.aliases()))
        .keepingCodesOf(link)
        .withAuthor(file.author());
  }

  private void warnOfHistory(Valid row) {
    for (LinkField field : ExportedValues.READ_ONLY) {
      String cell = cells.text(field);
      if (field != LinkField.STATE
          && base.isEdited(field, cell)
          && !respellsPreviousCodes(field, cell)) {
        warnings.add(AccessWarning.readOnly(code(), field));
      }
    }
    if (row.origin().created().isPresent() && !cells.shows(LinkField.CREATED_AT, link.created())) {
      warnings.add(AccessWarning.readOnly(code(), LinkField.CREATED_AT));
    }
  }

  private boolean respellsPreviousCodes(LinkField field, String cell) {
    return field == LinkField.FORMER_CODES
        && Respelling.isPossible(String.join(" ", shown.metadata().previousCodes()), cell);
  }

  List<AccessWarning> warnings() {
    return warnings;
  }

  /** Returns the reason for rejecting a row whose cell was edited to something unreadable. */
  Optional<InvalidRowException> fault() {
    return stated.withheld().entrySet().stream()
        .filter(each -> compareWithheld(each.getKey()) == Changed.IN_FILE)
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Returns the fields whose cells do not show the link's values, and who has changed them. */
  Map<LinkField, Changed> differences(LinkContent file) {
    // The row's content does not show whether the cells of these fields differ.
    Set<LinkField> candidates = EnumSet.of(LinkField.ALIASES, LinkField.ENABLED);
    candidates.addAll(stated.withheld().keySet());
    candidates.addAll(LinkPatch.between(shown, file).fields());
    Map<LinkField, Changed> differences = new EnumMap<>(LinkField.class);
    for (LinkField field : candidates) {
      Changed changed =
          field == LinkField.ALIASES
              ? compareAliases()
              : stated.withheld().containsKey(field)
                  ? compareWithheld(field)
                  : compare(field, file);
      if (changed != null) {
        differences.put(field, changed);
      }
    }
    return differences;
  }

  /** Returns null if the cell is missing, shows the link's value, or is ignored with a warning. */
  private @Nullable Changed compare(LinkField field, LinkContent file) {
    int exported = base.get(field);
    if (field == LinkField.PRIVATE && domain.isPrivate()) {
      return exported == DEFAULT || !cells.has(field)
          ? null
          : ignore(CellWarning.PRIVATE_DOMAIN, field);
    }
    if (field != LinkField.STATE
        && StatedFields.NEED_A_VALUE.contains(field)
        && cells.isEmpty(field)) {
      return field.hasDefault(shown)
          ? null
          : exported == DEFAULT ? Changed.IN_GOTO : ignore(CellWarning.EMPTIED, field);
    }
    boolean isStated =
        switch (field) {
          case ENABLED -> cells.has(field); // The read-only state must not disable a link.
          case STATE -> exported == DEFAULT || stated.states(field, file);
          case IMPORTED_VISITS -> stated.namesTotal();
          default -> stated.states(field, file);
        };
    if (!isStated
        || Objects.equals(field.get(file), field.get(shown))
        || cells.showsValueOf(field, shown)) {
      return null;
    }
    if (cells.respells(field, shown)) {
      return ignore(CellWarning.RESPELLED, field);
    }
    int theirs = ExportedValues.checksum(field, file);
    if (field == LinkField.TITLE && link.metadata().fetchedTitle().isPresent()) {
      return theirs == exported ? null : Changed.IN_FILE; // A fetched title is nobody's edit.
    }
    return Changed.of(exported, ExportedValues.checksum(field, shown), theirs);
  }

  /** Compares a cell that only says that there is a password or rules, or has an unclear date. */
  private @Nullable Changed compareWithheld(LinkField field) {
    if (cells.showsValueOf(field, shown)) {
      return null;
    }
    boolean wasShown =
        (field == LinkField.PASSWORD || field == LinkField.RULES)
            && base.get(field) != DEFAULT
            && base.get(field) != ExportedValues.checksum(field, shown);
    return wasShown ? Changed.IN_GOTO : Changed.IN_FILE;
  }

  /** Returns {@code IN_FILE} if the link gets aliases. It never loses one. */
  @Nullable Changed compareAliases() {
    List<String> own = shown.metadata().aliases();
    List<String> listed = cells.aliases().stream().map(this::normalized).toList();
    List<String> omitted = own.stream().filter(alias -> !listed.contains(alias)).toList();
    boolean addsAlias = !own.containsAll(listed);
    if (!cells.has(LinkField.ALIASES) || (omitted.isEmpty() && !addsAlias)) {
      return null;
    }
    if (cells.respells(LinkField.ALIASES, shown)) {
      return ignore(CellWarning.RESPELLED, LinkField.ALIASES);
    }
    Changed changed =
        Changed.of(
            base.get(LinkField.ALIASES), Checksums.ofAliases(own), Checksums.ofAliases(listed));
    if (changed == Changed.IN_GOTO || (changed == Changed.IN_BOTH && addsAlias)) {
      return changed;
    }
    warnings.addAll(AccessWarning.aliasesKept(code(), omitted));
    if (listed.stream()
        .filter(code -> !undone.contains(code))
        .anyMatch(code -> !own.contains(code) && link.metadata().otherCodes().contains(code))) {
      var _ = ignore(CellWarning.OWN_CODE, LinkField.ALIASES);
    }
    return addsAlias ? Changed.IN_FILE : null;
  }

  private String normalized(String code) {
    return LinkKey.parse(domain.domain(), code) instanceof LinkKey.Valid valid
        ? valid.key().code()
        : code;
  }

  /** Describes the link's value and the file's. The row's content lacks what only its cell has. */
  private Change difference(LinkField field, LinkContent file) {
    Change change = FieldChanges.change(field, shown, file);
    return field == LinkField.ALIASES || field == LinkField.RULES
        ? change.to(cells.text(field))
        : change;
  }

  private @Nullable Changed ignore(CellWarning reason, LinkField field) {
    warn(reason, FieldChanges.change(field, shown, LinkContent.to("")).to(cells.text(field)));
    return null;
  }

  private void warn(CellWarning reason, Change difference) {
    warnings.add(reason.of(code(), difference));
  }

  private String code() {
    return link.key().code();
  }
}
