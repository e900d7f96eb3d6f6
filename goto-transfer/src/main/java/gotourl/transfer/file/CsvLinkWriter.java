package gotourl.transfer.file;

import gotourl.link.Link;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkValues;
import gotourl.transfer.file.table.ExportedColumns;
import gotourl.transfer.model.FieldValues;
import gotourl.transfer.model.FormatWriter;
import gotourl.transfer.model.FormatWriter.ExportedLinks;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SpreadsheetWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Writes links as CSV (RFC 4180) for spreadsheets. Columns are named after the API's fields. {@link
 * CsvSource} can read the file back, even if a spreadsheet has reordered its columns.
 *
 * <p>Redirect rules and passwords are not exported. Their columns only show whether a link has
 * them. An import keeps the existing link's rules and password, and otherwise rejects the row,
 * because the imported link would redirect elsewhere or be unprotected.
 *
 * <p>The click total is empty for an alias or a previous code, whose clicks count for its link.
 */
public final class CsvLinkWriter implements FormatWriter {

  private final OutputStream out;
  private final Function<Link, OptionalLong> clicks;
  private final LinkValues values;
  private final Consumer<String> omissions;

  /**
   * Creates a writer that leaves {@code out} open.
   *
   * @param clicks returns the click total of a link, or empty to leave its cell blank
   * @param omissions receives a message for each password or rule set that is left out
   */
  public CsvLinkWriter(
      OutputStream out,
      LinkValues values,
      Function<Link, OptionalLong> clicks,
      Consumer<String> omissions) {
    this.clicks = clicks;
    this.out = out;
    this.values = values;
    this.omissions = omissions;
  }

  @Override
  public long write(ExportedLinks links) throws IOException {
    long[] count = {0};
    SpreadsheetWriter rows = new SpreadsheetWriter(out);
    rows.write(ExportedColumns.ALL.stream().map(LinkField::label).toList());

    links.forEach((link, domain) -> {
      write(rows, link, domain.isPrivate());
      count[0]++;
    });
    rows.flush();
    return count[0];
  }

  private void write(SpreadsheetWriter rows, Link link, boolean isInPrivateDomain)
      throws IOException {
    rows.write(
        ExportedColumns.ALL.stream().map(column -> cell(column, link, isInPrivateDomain)).toList());
    if (link.isCurrentCode() && link.settings().password().isPresent()) {
      omissions.accept(named(link) + "its password was not exported");
    }
    if (link.isCurrentCode() && !link.settings().rules().isEmpty()) {
      omissions.accept(named(link) + "its rules were not exported");
    }
  }

  private static String named(Link link) {
    return QuotedText.code(link.key().code()) + ": ";
  }

  private String cell(LinkField column, Link link, boolean isInPrivateDomain) {
    // The file has no row for the domain, so its links would be public on another server.
    if (column == LinkField.PRIVATE && isInPrivateDomain) {
      return "true";
    }
    if (column == LinkField.CLICKS) {
      OptionalLong total = clicks.apply(link);
      return total.isPresent() ? String.valueOf(total.getAsLong()) : "";
    }
    if (column == LinkField.RULES) {
      int count = link.settings().rules().rules().size();
      return count == 0 ? "" : String.valueOf(count);
    }
    return FieldValues.text(
        column,
        column == LinkField.FORMER_CODES
            ? values.codes().previousCodes(link)
            : values.get(column, link));
  }
}
