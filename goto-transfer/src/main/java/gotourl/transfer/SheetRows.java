package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import gotourl.link.service.CodeHolder;
import gotourl.link.service.LinkMerge;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.ExportedValues;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.TransferException;
import java.util.List;
import java.util.Optional;

/**
 * Gives each row of a sheet its base, before anything is created for the row. A row's other codes
 * are saved apart from its link, so it keeps only those that the {@link SheetMerge} adds.
 */
record SheetRows(LinkStore store, ImportDomains domains, CodeImport codes, OnConflict onConflict) {

  /**
   * Returns the row with its base, or the reason for rejecting it. Other rows stay as they are.
   *
   * @throws TransferException if the file is Goto's export, but lacks the columns for a merge, or
   *     if an update reads this server's export
   */
  Row withBase(Row row) {
    SourceLink link =
        switch (row) {
          case Row.Read read -> read.link();
          case Row.Unreadable refused ->
              refused.link().filter(it -> !it.stated().withheld().isEmpty()).orElse(null);
          default -> null;
        };
    if (link != null && link.stated().cells().exportedAs().isPresent()) {
      domains.expectExport();
      if (onConflict == OnConflict.UPDATE) {
        refuseOwnExport(link.stated().cells());
      }
    }
    if (link == null || !link.stated().cells().isOurs()) {
      return row;
    }
    if (onConflict == OnConflict.UPDATE && link.stated().cells().exportedAs().isEmpty()) {
      throw incomplete(); // It may be this server's own export.
    }
    if (onConflict != OnConflict.REPLACE) {
      return row;
    }
    try {
      SourceLink based = withBase(link);
      return row instanceof Row.Unreadable refused
          ? refused.about(based)
          : new Row.Read(row.position(), based);
    } catch (InvalidRowException fault) {
      return new Row.Unreadable(row.position(), fault.reason(), fault.diagnostic());
    }
  }

  /** An update would create the links that were purged since, and apply only some of the edits. */
  private void refuseOwnExport(ExportedCells cells) {
    if (ExportedValues.parse(cells.exportedAs().orElseThrow(), cells.text(LinkField.SHORT_URL))
        .filter(base -> base.server() == ExportedValues.serverOf(store))
        .isPresent()) {
      throw new TransferException(
          "the file is this server's own CSV export, so there is no other service to sync with;"
              + " apply its edits with -on-conflict replace",
          Code.OWN_SHEET);
    }
  }

  /** Returns whether someone has added the row to a sheet that replaces links. */
  boolean isAdded(SourceLink row) {
    return onConflict == OnConflict.REPLACE
        && row.stated().cells().exportedAs().filter(String::isEmpty).isPresent();
  }

  private SourceLink withBase(SourceLink row) throws InvalidRowException {
    ExportedCells cells = row.stated().cells();
    if (cells.exportedAs().isEmpty() || !cells.columns().containsKey(LinkField.SHORT_URL)) {
      throw incomplete();
    }
    if (cells.exportedAs().get().isEmpty()) {
      return withoutCodesIfTaken(row);
    }
    ExportedValues base =
        ExportedValues.parse(cells.exportedAs().get(), cells.text(LinkField.SHORT_URL))
            .orElseThrow(() -> mismatch(row));
    if (domains.key(row.domain(), row.code()).isEmpty()) {
      throw missingLink(row.code());
    }
    SourceLink based = row.withStated(row.stated().withBase(Optional.of(base)));
    return withCodes(based, addsAliases(based, base) ? row.metadata().aliases() : List.of());
  }

  private boolean addsAliases(SourceLink row, ExportedValues base) {
    List<String> listed = row.metadata().aliases();
    return !listed.isEmpty()
        && Checksums.ofAliases(listed) != base.get(LinkField.ALIASES)
        && find(row)
            .map(CodeHolder::link)
            .filter(link -> base.areOf(link, domains.existing(row.domain()).name()))
            .map(link -> new SheetMerge(store, link, row.stated()))
            .filter(sheet -> sheet.fault().isEmpty())
            .filter(sheet -> sheet.compareAliases() == LinkMerge.Changed.IN_FILE)
            .isPresent();
  }

  /** An existing link gets only the aliases that it lists, whose records a crash may have lost. */
  private SourceLink withoutCodesIfTaken(SourceLink row) {
    List<String> listed = row.metadata().aliases();
    Optional<Link> link =
        listed.isEmpty() && row.origin().previousCodes().isEmpty()
            ? Optional.empty()
            : find(row).map(CodeHolder::link).filter(it -> !it.settings().isUndone());
    return link.map(it -> listed.stream().filter(it.metadata().aliases()::contains).toList())
        .map(own -> withCodes(row, own))
        .orElse(row);
  }

  private static SourceLink withCodes(SourceLink row, List<String> aliases) {
    return aliases.equals(row.metadata().aliases()) && row.origin().previousCodes().isEmpty()
        ? row
        : row.withMetadata(row.metadata().withAliases(aliases))
            .withOrigin(row.origin().withPreviousCodes(List.of()));
  }

  private Optional<CodeHolder> find(SourceLink row) {
    return domains.key(row.domain(), row.code()).flatMap(codes::find);
  }

  private static TransferException incomplete() {
    return new TransferException(
        "the file is Goto's CSV export, but lacks the column shortUrl or exportedAs, so its edits"
            + " cannot be told from later changes in Goto; export again and repeat the edits, or"
            + " add only the missing links with -on-conflict keep",
        Code.INCOMPLETE_SHEET);
  }

  private static InvalidRowException mismatch(SourceLink row) {
    return new InvalidRowException(
        QuotedText.code(row.code())
            + ": exportedAs was edited, or belongs to another shortUrl; to add a link, clear"
            + " exportedAs, and otherwise export again",
        Code.MISMATCHED_ROW.of(ExportedValues.COLUMN));
  }

  static InvalidRowException missingLink(String code) {
    return new InvalidRowException(
        QuotedText.code(code)
            + ": the link that this row was exported from is not on this server; if its code is free,"
            + " -on-conflict keep creates it",
        Code.MISSING_LINK.of());
  }
}
