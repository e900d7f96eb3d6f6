package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.LinkMetadata;
import gotourl.link.service.CodeHolder;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.SourceLink;
import java.util.List;
import java.util.Optional;

/**
 * Prepares the rows that can be read only beside the existing link that they were exported from.
 */
record OwnRows(ImportDomains domains, CodeImport codes, OnConflict onConflict) {

  /** Returns a valid row if the row was refused only for values that its link has here. */
  Row complete(Row.Unreadable refused) {
    SourceLink row = refused.link().filter(it -> !it.stated().withheld().isEmpty()).orElse(null);
    Link link = row == null ? null : find(row).map(CodeHolder::link).orElse(null);
    if (row == null
        || link == null
        || link.settings().isUndone()
        || (onConflict == OnConflict.RENAME && !link.target().equals(row.target()))) {
      return refused;
    }
    InvalidRowException fault = row.stated().lackedBy(link.content()).orElse(null);
    return fault == null
        ? new Row.Read(refused.position(), row)
        : new Row.Unreadable(refused.position(), fault.reason(), fault.diagnostic()).about(row);
  }

  /** Restores the aliases and previous codes that a spreadsheet has rewritten, such as 007. */
  SourceLink withExportedCodes(SourceLink row) {
    if (!row.stated().cells().isOurs()) {
      return row;
    }
    List<String> movedTo = row.settings().movedTo().stream().toList();
    List<String> aliases = row.metadata().aliases();
    List<String> previous = row.origin().previousCodes();
    if (movedTo.isEmpty() && aliases.isEmpty() && previous.isEmpty()) {
      return row;
    }
    Link record = find(row).map(CodeHolder::record).orElse(null);
    if (record == null) {
      return row;
    }
    LinkMetadata own = record.metadata();
    Optional<String> link =
        ExportedCells.restored(movedTo, record.settings().movedTo().stream().toList()).stream()
            .findFirst();
    return row.withSettings(row.settings().withMovedTo(link))
        .withMetadata(row.metadata().withAliases(ExportedCells.restored(aliases, own.aliases())))
        .withOrigin(
            row.origin().withPreviousCodes(ExportedCells.restored(previous, own.previousCodes())));
  }

  private Optional<CodeHolder> find(SourceLink row) {
    return domains.key(row.domain(), row.code()).flatMap(codes::find);
  }
}
