package gotourl.transfer.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.List;

/**
 * Writes CSV (RFC 4180) in which no text becomes a formula, and leaves its stream open. The file
 * starts with a UTF-8 byte order mark, because Excel otherwise assumes the system charset.
 */
public final class SpreadsheetWriter {

  /** A spreadsheet may split at semicolons or tabs, which must not start a new cell either. */
  private static final QuoteStrategy OTHER_SEPARATORS =
      new QuoteStrategy() {
        @Override
        public boolean quoteValue(int line, int column, String value) {
          return value.indexOf(';') >= 0 || value.indexOf('\t') >= 0;
        }
      };

  private final CsvWriter rows;

  public SpreadsheetWriter(OutputStream out) throws IOException {
    Writer text = new OutputStreamWriter(out, UTF_8);
    text.write('\uFEFF');
    rows =
        CsvWriter.builder()
            .lineDelimiter(LineDelimiter.CRLF)
            .quoteStrategy(OTHER_SEPARATORS)
            .build(text);
  }

  public void write(List<String> cells) throws IOException {
    String[] guarded = new String[cells.size()];
    Arrays.setAll(guarded, i -> FormulaGuard.on(cells.get(i)));
    try {
      rows.writeRecord(guarded);
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  public void flush() throws IOException {
    rows.flush();
  }
}
