package gotourl.transfer.file;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Wraps the source of a text file and emits one warning if its charset had to be guessed. */
final class CharsetWarningSource implements Source {

  private final Source rows;
  private final Utf8InputStream text;
  private @Nullable Row held;

  CharsetWarningSource(Source rows, Utf8InputStream text) {
    this.rows = rows;
    this.text = text;
  }

  @Override
  public @Nullable Row next() throws IOException {
    Row row = held;
    held = null;
    if (row != null) {
      return row;
    }
    row = rows.next();
    String warning = text.takeWarning();
    if (warning.isEmpty()) {
      return row;
    }
    held = row;
    return new Row.Warning(
        new RowPosition(RowPosition.Unit.LINE, text.line()), warning, Code.UNKNOWN_CHARSET.of());
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
