package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.field.LinkField;
import gotourl.link.service.CodeHolder;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.Respelling;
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
    if (row != null && row.stated().base().isPresent()) {
      return new Row.Read(refused.position(), row); // The merge knows what the link had.
    }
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

  /** Restores the aliases and previous codes that a spreadsheet has respelled, such as 007. */
  SourceLink withExportedCodes(SourceLink row) {
    List<String> aliases = row.metadata().aliases();
    List<String> previous = row.origin().previousCodes();
    if (!row.stated().cells().isOurs() || (aliases.isEmpty() && previous.isEmpty())) {
      return row;
    }
    ExportedCells cells = row.stated().cells();
    return find(row)
        .map(holder -> holder.record().metadata())
        .map(own ->
            row.withMetadata(
                    row.metadata()
                        .withAliases(
                            restored(aliases, cells.text(LinkField.ALIASES), own.aliases())))
                .withOrigin(
                    row.origin()
                        .withPreviousCodes(
                            restored(
                                previous,
                                cells.text(LinkField.FORMER_CODES),
                                own.previousCodes()))))
        .orElse(row);
  }

  private static List<String> restored(List<String> listed, String cell, List<String> own) {
    return !listed.isEmpty() && Respelling.isPossible(String.join(" ", own), cell) ? own : listed;
  }

  private Optional<CodeHolder> find(SourceLink row) {
    return domains.key(row.domain(), row.code()).flatMap(codes::find);
  }
}
