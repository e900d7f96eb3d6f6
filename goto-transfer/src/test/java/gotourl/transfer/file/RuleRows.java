package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.transfer.file.table.OwnUrls;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TableOptions.Inactive;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.RowText;
import gotourl.transfer.model.Rows;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.redirects.TargetSite;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Reads files of redirects for tests. It first checks that format detection finds the expected
 * format.
 */
final class RuleRows {

  private static final TextOptions OPTIONS =
      new TextOptions(
          Optional.empty(),
          UTC,
          TableOptions.DEFAULT,
          new TargetSite("https://site.test"),
          false,
          OwnUrls.NONE);

  private RuleRows() {}

  static TextOptions options(Map<String, String> columns, Inactive inactive) {
    return new TextOptions(
        Optional.empty(), UTC, new TableOptions(columns, Optional.empty(), inactive));
  }

  static List<Row> read(ImportFormat format, byte[] bytes, TextOptions options) throws IOException {
    try (SourceFile file = SourceFile.of(new ByteArrayInputStream(bytes))) {
      assertThat(file.format(options)).contains(format);
      try (Source source = file.source(format, options)) {
        return Rows.of(source);
      }
    }
  }

  static List<Row> read(ImportFormat format, String text) throws IOException {
    return read(format, text.getBytes(UTF_8), OPTIONS);
  }

  static List<SourceLink> links(ImportFormat format, String text) throws IOException {
    return Rows.links(read(format, text));
  }

  /** Returns one line per row. For a link, it shows only the fields that affect the redirect. */
  static List<String> of(ImportFormat format, String text) throws IOException {
    return of(format, text.getBytes(UTF_8));
  }

  static List<String> of(ImportFormat format, byte[] bytes) throws IOException {
    return read(format, bytes, OPTIONS).stream().map(RuleRows::line).toList();
  }

  private static String line(Row row) {
    return row.position().number()
        + " "
        + switch (row) {
          case Row.Read read -> line(read.link());
          case Row.Unreadable refused -> "refused: " + refused.reason();
          case Row.Warning warning -> "warning: " + warning.message();
          default -> row.toString();
        };
  }

  private static String line(SourceLink link) {
    LinkSettings settings = link.settings();
    return RowText.of(SourceLink.of(link.code(), link.target()))
        + (settings.redirectStatus() == 0 ? "" : " " + settings.redirectStatus())
        + (settings.forwardsQuery() ? " query" : "")
        + (settings.extraPath() == ExtraPath.NONE
            ? ""
            : " " + settings.extraPath().name().toLowerCase(Locale.ROOT))
        + settings.template().map(template -> " " + template.text()).orElse("");
  }
}
