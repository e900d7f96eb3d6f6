package gotourl.transfer;

import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the rows of a file, and notices if none of them is understood. A link or rule that is
 * refused for a specific reason, such as its password, has been understood. So has a file without
 * links that has a recognized header, or is valid in the format that the user named.
 */
final class UnderstoodRows implements Source {

  static final String REMEDY =
      "save the links as CSV with the columns code and url, map its columns with -columns, or name"
          + " its format with -from (see goto help import)";

  private static final Set<Code> NOT_UNDERSTOOD =
      Set.of(
          Code.NONE, Code.MISSING_CODE, Code.MISSING_URL, Code.EXTRA_CELLS, Code.UNKNOWN_COLUMNS);

  /** Matches common directives of Apache and Caddy, for which any text is valid syntax. */
  private static final Pattern DIRECTIVE =
      Pattern.compile(
          "(?i)(?:rewrite|server|error|expires|auth|ssl|directory|document|proxy|php|setenv|custom)\\w+"
              + "|add(?:type|handler|\\w*charset|\\w*filter\\w*)|options|header|require|deny|listen"
              + "|root|respond|file_server|reverse_proxy|encode|tls|log");

  /** The formats whose rows are recognized by their field names, even if a value is missing. */
  private static final Set<ImportFormat> WITH_FIELDS =
      Set.of(ImportFormat.GOTO, ImportFormat.JSON_LINES, ImportFormat.YOURLS);

  private final Source source;
  private final ImportFormat format;
  private final boolean isFormatNamed;
  private boolean hasUnderstood;
  private boolean hasUnreadable;

  /** The position of a row that is not a link but is valid in the format, or null. */
  private @Nullable RowPosition valid;

  /** The first message about something that was not understood, or null. */
  private @Nullable String reason;

  private Code code = Code.UNSUPPORTED_FILE;

  UnderstoodRows(Source source, ImportFormat format, boolean isFormatNamed) {
    this.source = source;
    this.format = format;
    this.isFormatNamed = isFormatNamed;
  }

  @Override
  public @Nullable Row next() throws IOException {
    Row row = source.next();
    if (hasUnderstood) {
      return row;
    }
    switch (row) {
      case null -> {
        if (valid != null && !hasUnreadable) {
          hasUnderstood = true;
          return Row.Warning.noLinks(valid, "the file has no links");
        }
      }
      case Row.Read(RowPosition place, SourceLink link) when link.isPartial() -> {
        note(row, "the code or the destination is missing", Code.UNKNOWN_COLUMNS);
        if ((isFormatNamed || WITH_FIELDS.contains(format))
            && !(link.code() + link.target()).isEmpty()) {
          valid = place;
        }
      }
      case Row.Unreadable refused when NOT_UNDERSTOOD.contains(refused.diagnostic().code()) -> {
        note(row, refused.reason(), refused.diagnostic().code());
        hasUnreadable = true;
        if (refused.diagnostic().code() == Code.UNKNOWN_COLUMNS) {
          // The failure has the advice, so the row only says what is wrong.
          String fault = refused.reason().split("; ", 2)[0];
          return new Row.Unreadable(refused.position(), fault, refused.diagnostic());
        }
      }
      case Row.Warning warning when warning.diagnostic().code() == Code.IGNORED_DIRECTIVES -> {
        note(row, warning.message(), Code.NONE);
        boolean areKnown =
            warning.diagnostic().values().stream().anyMatch(DIRECTIVE.asMatchPredicate());
        if (isFormatNamed && (areKnown || format == ImportFormat.NGINX)) {
          valid = row.position();
        }
      }
      case Row.Warning warning -> hasUnderstood = warning.diagnostic().code() == Code.NO_LINKS;
      case Row.Changed _ -> {}
      default -> hasUnderstood = true;
    }
    return row;
  }

  static boolean hasAdvice(String reason) {
    return reason.contains("-columns");
  }

  private void note(Row row, String message, Code cause) {
    if (reason == null) {
      reason = row.position() + ": " + message;
      code = cause == Code.UNKNOWN_COLUMNS ? cause : Code.UNSUPPORTED_FILE;
    }
  }

  /** Throws an exception if the file had content, but nothing in it was understood. */
  void requireAny(String name) {
    if (!hasUnderstood && reason != null) {
      throw new TransferException(
          "no link was recognized in "
              + name
              + "; "
              + reason
              + (hasAdvice(reason) ? "" : "; " + REMEDY),
          code);
    }
  }
}
