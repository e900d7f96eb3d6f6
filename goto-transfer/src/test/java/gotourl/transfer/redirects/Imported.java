package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.transfer.file.SourceFile;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Rows;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceLink;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;

/** Describes import rows in one line each, such as {@code docs https://a.test/ 301 append}. */
final class Imported {

  private Imported() {}

  static List<String> file(String text) throws IOException {
    return file(text.getBytes(UTF_8), TextOptions.DEFAULT);
  }

  /** Reads a file in the format that is detected. */
  static List<String> file(byte[] bytes, TextOptions options) throws IOException {
    try (SourceFile file = SourceFile.of(new ByteArrayInputStream(bytes));
        Source source = file.source(file.format(options).orElseThrow(), options)) {
      return Rows.of(source).stream().filter(Imported::isSpecific).map(Imported::describe).toList();
    }
  }

  /** Returns false for the general note on trailing slashes, which most files with paths get. */
  static boolean isSpecific(Row row) {
    return !(row instanceof Row.Warning warning
        && warning.diagnostic().code() == Diagnostic.Code.TRAILING_SLASH);
  }

  static String describe(Row row) {
    return switch (row) {
      case Row.Read read -> describe(read.link());
      case Row.Unreadable refused -> "refused " + describe(refused.diagnostic(), refused.reason());
      case Row.Warning warning -> "warning " + describe(warning.diagnostic(), warning.message());
      default -> row.toString();
    };
  }

  private static String describe(Diagnostic diagnostic, String message) {
    return diagnostic.code() == Diagnostic.Code.NONE ? message : diagnostic.code().word();
  }

  private static String describe(SourceLink link) {
    LinkSettings settings = link.settings();
    return (link.domain().isEmpty() ? "" : link.domain() + " ")
        + link.code()
        + " "
        + link.target()
        + (settings.redirectStatus() == 0 ? "" : " " + settings.redirectStatus())
        + (settings.forwardsQuery() ? " query" : "")
        + (settings.extraPath() == ExtraPath.NONE ? "" : " " + settings.extraPath().label())
        + settings.template().map(template -> " " + template.text()).orElse("")
        + settings.validUntil().map(until -> " until " + until).orElse("")
        + (link.title().isEmpty() ? "" : " title " + link.title());
  }
}
