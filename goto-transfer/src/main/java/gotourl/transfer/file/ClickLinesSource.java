package gotourl.transfer.file;

import gotourl.transfer.click.ClickFields;
import gotourl.transfer.click.ClickFileColumn;
import gotourl.transfer.file.table.AssumedZone;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonFault;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads clicks from JSON Lines, one object per line. */
final class ClickLinesSource implements Source {

  /** The line length limit, several times the size of the largest fully escaped click. */
  private static final int MAX_ROW_BYTES = 1 << 14;

  static final int LOOKAHEAD_BYTES = MAX_ROW_BYTES + 1;

  private final LookaheadBuffer window;
  private final TextOptions options;
  private final AssumedZone assumedZone = new AssumedZone();
  private final Queue<Row> warnings = new ArrayDeque<>();
  private long line;

  private boolean hasReported;

  ClickLinesSource(LookaheadBuffer window, TextOptions options) {
    this.window = window;
    this.options = options;
  }

  /** Returns whether the first line looks like a click, even an invalid one. */
  static boolean beginsAt(LookaheadBuffer window) throws IOException {
    byte[] head = window.copy(window.lineBytes(MAX_ROW_BYTES));
    return ClickFileColumn.isClickHeader(JsonTable.shapeAt(head).outermostNames());
  }

  @Override
  public @Nullable Row next() throws IOException {
    if (!warnings.isEmpty()) {
      return warnings.remove();
    }
    while (window.has(1)) {
      line++;
      int bytes = window.lineBytes(MAX_ROW_BYTES);
      Row row = null;
      if (bytes == MAX_ROW_BYTES) {
        row =
            new Row.UnreadableClick(
                place(), "the line is too long (" + MAX_ROW_BYTES + " bytes or more)");
        window.skipLine();
      } else {
        row = isBlank(bytes) ? null : read(bytes);
        window.skip(bytes);
      }
      if (window.has(1)) {
        window.skip(1);
      }
      if (row != null) {
        return row;
      }
    }
    return null;
  }

  private RowPosition place() {
    return new RowPosition(RowPosition.Unit.LINE, line);
  }

  private boolean isBlank(int bytes) {
    for (int i = 0; i < bytes; i++) {
      if (window.at(i) > ' ') {
        return false;
      }
    }
    return true;
  }

  private Row read(int bytes) {
    try (JsonParser parser = window.parser(bytes)) {
      return read(parser);
    } catch (JacksonException e) {
      return new Row.UnreadableClick(place(), JsonFault.message(e));
    } catch (InvalidRowException fault) {
      return new Row.UnreadableClick(place(), fault.reason());
    }
  }

  private Row read(JsonParser parser) throws InvalidRowException {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      throw new InvalidRowException("not a JSON object");
    }
    ClickFields fields = new ClickFields(options.zone());
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = parser.currentName();
      JsonToken value = parser.nextToken();
      Optional<ClickFileColumn> column = ClickFileColumn.named(name);
      if (column.isPresent() && value.isScalarValue()) {
        fields.set(column.get(), value == JsonToken.VALUE_NULL ? "" : parser.getString());
      } else if (column.isPresent()) {
        throw new InvalidRowException(name + " must not be an array or an object");
      } else {
        if (!hasReported && !name.isEmpty() && !ClickFileColumn.isDerived(name)) {
          hasReported = true;
          warnings.add(
              new Row.Warning(
                  place(), "ignored field: " + QuotedText.of(name), Code.IGNORED_COLUMNS.of(name)));
        }
        parser.skipChildren();
      }
    }
    if (parser.nextToken() != null) {
      throw new InvalidRowException("unexpected text after the JSON object");
    }
    assumedZone
        .warning(place(), fields.timeText(), options, Optional.empty())
        .ifPresent(warnings::add);
    return new Row.OfClick(place(), fields.click(false));
  }
}
