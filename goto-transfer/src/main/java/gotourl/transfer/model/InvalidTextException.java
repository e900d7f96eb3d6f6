package gotourl.transfer.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row.RowPosition;
import java.io.IOException;
import java.nio.charset.Charset;

/** Thrown if a text file has bytes that are not valid in its charset. */
public final class InvalidTextException extends IOException {

  /** The advice for a file that was read as UTF-8. */
  public static final String NAME_CHARSET =
      "name the file's encoding, such as -charset windows-1252 for Western European text"
          + " (charset=windows-1252 in the API)";

  private final Code code;
  private final Row example;

  /** No option helps a file with a byte order mark, because the mark wins. */
  public InvalidTextException(long line, Charset charset, boolean hasMark) {
    super("line " + line + " is not valid " + charset.name() + "; " + advice(charset, hasMark));
    this.code = hasMark ? Code.NONE : Code.UNKNOWN_CHARSET;
    this.example =
        new Row.Warning(
            new RowPosition(RowPosition.Unit.LINE, line),
            "the text is not valid " + charset.name(),
            code.of());
  }

  private static String advice(Charset charset, boolean hasMark) {
    return hasMark
        ? "the file's byte order mark states that encoding, so correct the line"
        : "in Excel, save the file as \"CSV UTF-8\", or "
            + (charset.equals(UTF_8) ? NAME_CHARSET : "name another encoding with -charset");
  }

  Code code() {
    return code;
  }

  /** Returns the line of the report that has the position. */
  public Row example() {
    return example;
  }
}
