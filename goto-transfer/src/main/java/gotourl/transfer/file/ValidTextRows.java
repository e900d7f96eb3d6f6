package gotourl.transfer.file;

import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the rows before the first invalid byte of a text file, and then fails.
 *
 * <p>The format's reader still sees the text after that byte, because later rows decide how earlier
 * ones are read. The rows that are saved are therefore the same as with the right charset.
 */
final class ValidTextRows implements Source {

  /** Limits the rows that wait for a later line. With more, the import stops at them. */
  private static final int MAX_HELD = 1 << 10;

  /** Matches the replacement of invalid bytes, which a template has in percent-encoding. */
  private static final Pattern REPLACED = Pattern.compile(EncodedText.REPLACEMENT + "|%EF%BF%BD");

  private final Source rows;
  private final EncodedText text;
  private final Queue<Row> ready = new ArrayDeque<>();

  /** The rows that may continue into the invalid line, because no later row has begun yet. */
  private final Queue<Row> held = new ArrayDeque<>();

  private long heldLine;
  private boolean isStopped;

  ValidTextRows(Source rows, EncodedText text) {
    this.rows = rows;
    this.text = text;
  }

  @Override
  public @Nullable Row next() throws IOException {
    while (ready.isEmpty()) {
      if (isStopped) {
        throw text.failure();
      }
      Row row = read();
      if (text.invalidLine() == 0) {
        return row;
      }
      isStopped = row == null || !tryHold(row);
    }
    return ready.remove();
  }

  /** Reports invalid bytes before any other failure, because they may have caused it. */
  private @Nullable Row read() throws IOException {
    try {
      return rows.next();
    } catch (IOException e) {
      if (text.invalidLine() == 0) {
        throw e;
      }
      IOException failure = text.failure();
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private boolean tryHold(Row row) {
    long line = row.position().number();
    if (line > heldLine && line <= text.invalidLine()) {
      ready.addAll(held);
      held.clear();
      heldLine = line;
    }
    held.add(row);
    return line < text.invalidLine() && held.size() < MAX_HELD && !hasInvalidText(row);
  }

  /** A link can have text from a later line, such as another rule for the same code. */
  private static boolean hasInvalidText(Row row) {
    return row instanceof Row.Read read && REPLACED.matcher(read.link().toString()).find();
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
