package gotourl.transfer.file;

import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.LinkWithCodes;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkValues;
import gotourl.transfer.file.table.ExportedColumns;
import gotourl.transfer.model.ExportedValues;
import gotourl.transfer.model.FieldValues;
import gotourl.transfer.model.FormatWriter;
import gotourl.transfer.model.FormatWriter.ExportedLinks;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SpreadsheetWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes links as CSV (RFC 4180) for spreadsheets. Columns are named after the API's fields. {@link
 * CsvSource} can read the file back, even if a spreadsheet has reordered its columns.
 *
 * <p>Redirect rules and passwords are not exported. Their columns only show whether a link has
 * them. An import keeps the existing link's rules and password, and otherwise rejects the row,
 * because the imported link would redirect elsewhere or be unprotected.
 *
 * <p>Each link has one row, which lists the aliases and previous codes that redirect, and ends with
 * its {@link ExportedValues}.
 */
public final class CsvLinkWriter implements FormatWriter {

  private final OutputStream out;
  private final int server;
  private final Function<LinkKey, Optional<Link>> find;
  private final ToLongFunction<Link> clicks;
  private final LinkValues values;
  private final Consumer<String> omissions;

  /**
   * Creates a writer that leaves {@code out} open.
   *
   * @param server see {@link ExportedValues#serverOf}
   * @param find finds the record of an alias or previous code
   * @param clicks returns the click total of a link
   * @param omissions receives a message for each password, rule set or code that is left out
   */
  public CsvLinkWriter(
      OutputStream out,
      int server,
      LinkValues values,
      Function<LinkKey, Optional<Link>> find,
      ToLongFunction<Link> clicks,
      Consumer<String> omissions) {
    this.find = find;
    this.clicks = clicks;
    this.out = out;
    this.server = server;
    this.values = values;
    this.omissions = omissions;
  }

  @Override
  public long write(ExportedLinks links) throws IOException {
    long[] count = {0};
    SpreadsheetWriter rows = new SpreadsheetWriter(out);
    List<String> header = new ArrayList<>();
    ExportedColumns.ALL.forEach(column -> header.add(column.label()));
    header.add(ExportedValues.COLUMN);
    rows.write(header);

    links.forEach((link, domain) -> {
      if (link.isCurrentCode()) {
        Link shown = ExportedValues.shown(LinkWithCodes.of(link, find), domain.isPrivate());
        rows.write(cells(shown, domain.name(), clicks.applyAsLong(link)));
        reportOmissions(link, shown);
        count[0]++;
      }
    });
    rows.flush();
    return count[0];
  }

  private List<String> cells(Link link, String domain, long total) {
    List<String> cells = new ArrayList<>(ExportedColumns.ALL.size() + 1);
    for (LinkField column : ExportedColumns.ALL) {
      Object value = column == LinkField.CLICKS ? Long.valueOf(total) : value(column, link);
      cells.add(FieldValues.text(column, value));
    }
    Function<LinkField, String> cell = column -> cells.get(ExportedColumns.ALL.indexOf(column));
    cells.add(
        ExportedValues.of(server, link, domain, cell).toCell(cell.apply(LinkField.SHORT_URL)));
    return cells;
  }

  /**
   * A cell is empty instead of saying that its link is open to visitors. Otherwise, a file without
   * {@code exportedAs} would open the links that were closed after the export.
   */
  private @Nullable Object value(LinkField column, Link link) {
    LinkSettings settings = link.settings();
    return switch (column) {
      case ENABLED -> settings.enabled() ? null : false;
      case HAS_PASSWORD -> settings.password().isPresent() ? true : null;
      case PRIVATE -> settings.isPrivate() ? true : null;
      case RULES -> settings.rules().isEmpty() ? null : settings.rules().rules().size();
      case FORMER_CODES -> values.codes().previousCodes(link);
      default -> values.get(column, link);
    };
  }

  private void reportOmissions(Link link, Link shown) {
    if (link.settings().password().isPresent()) {
      omit(link, "its password was not exported");
    }
    if (!link.settings().rules().isEmpty()) {
      omit(link, "its rules were not exported");
    }
    if (link.hasOtherCodes()) {
      List<String> inactive = otherCodes(link);
      inactive.removeAll(otherCodes(shown));
      inactive.forEach(code ->
          omit(
              link,
              "its code "
                  + QuotedText.of(code)
                  + " was not exported, because it does not redirect"));
    }
  }

  private List<String> otherCodes(Link link) {
    List<String> codes = new ArrayList<>(link.metadata().aliases());
    codes.addAll(values.codes().previousCodes(link));
    return codes;
  }

  private void omit(Link link, String message) {
    omissions.accept(QuotedText.code(link.key().code()) + ": " + message);
  }
}
