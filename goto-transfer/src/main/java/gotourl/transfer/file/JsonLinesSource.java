package gotourl.transfer.file;

import gotourl.transfer.model.JsonFault;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads the data file of the original program's later versions: JSON objects {@code
 * {"Key":"…","URL":"…"}}, with or without line breaks between them. Unknown fields are ignored. An
 * object never spans lines, so damage affects only one line.
 */
final class JsonLinesSource implements Source {

  /** The row size limit, enough for the longest target even if every character is escaped. */
  static final int MAX_ROW_BYTES = 1 << 16;

  static final int LOOKAHEAD_BYTES = MAX_ROW_BYTES + 1;

  private final LookaheadBuffer window;
  private long line = 1;

  JsonLinesSource(LookaheadBuffer window) {
    this.window = window;
  }

  @Override
  public @Nullable Row next() throws IOException {
    skipBlanks();
    if (!window.has(1)) {
      return null;
    }
    RowPosition place = new RowPosition(RowPosition.Unit.LINE, line);
    if (window.at(0) != '{') {
      window.skipLine();
      return new Row.Unreadable(place, "not a JSON object");
    }
    int length = objectBytes();
    if (length < 0) {
      window.skipLine();
      return new Row.Unreadable(
          place, "the JSON object is not closed on the same line or exceeds 64 KiB");
    }
    try (JsonParser parser = window.parser(length)) {
      Row row = read(place, parser);
      window.skip(length);
      return row;
    } catch (JacksonException e) {
      window.skipLine(); // The end of a malformed object is unknown, so skip the line.
      return new Row.Unreadable(place, JsonFault.message(e));
    }
  }

  /** Returns whether the input starts with a JSON object that has a "Key" or "URL" field. */
  static boolean beginsAt(LookaheadBuffer window) throws IOException {
    JsonLinesSource source = new JsonLinesSource(window);
    source.skipBlanks();
    return window.has(1)
        && window.at(0) == '{'
        && source.next() instanceof Row.Read read
        && !(read.link().code().isEmpty() && read.link().target().isEmpty());
  }

  /** Returns whether the text, which may be damaged, contains a Key or URL field name. */
  static boolean hasMembers(byte[] text) {
    String head = FileKind.latin(text);
    return head.contains("\"Key\"") || head.contains("\"URL\"");
  }

  void skipBlanks() throws IOException {
    while (window.has(1) && isBlank(window.at(0))) {
      if (window.at(0) == '\n') {
        line++;
      }
      window.skip(1);
    }
  }

  private static boolean isBlank(int octet) {
    return octet == ' ' || octet == '\t' || octet == '\r' || octet == '\n';
  }

  /** Returns the length of the next object, or -1 if it does not end on the same line. */
  private int objectBytes() throws IOException {
    int depth = 0;
    boolean inText = false;
    for (int i = 0; i < MAX_ROW_BYTES && window.has(i + 1); i++) {
      switch (window.at(i)) {
        case '\n' -> {
          return -1;
        }
        case '\\' -> i += inText ? 1 : 0; // Skip the escaped character, which may be a quote.
        case '"' -> inText = !inText;
        case '{' -> depth += inText ? 0 : 1;
        case '}' -> {
          depth -= inText ? 0 : 1;
          if (depth == 0) {
            return i + 1;
          }
        }
        default -> {}
      }
    }
    return -1;
  }

  private static Row read(RowPosition place, JsonParser parser) {
    parser.nextToken();
    String code = null;
    String target = null;
    String reason = null;
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = parser.currentName();
      JsonToken value = parser.nextToken();
      if (!name.equals("Key") && !name.equals("URL")) {
        parser.skipChildren();
      } else if (value != JsonToken.VALUE_STRING) {
        reason = name + " must be a string";
        parser.skipChildren();
      } else if (name.equals("Key")) {
        reason = code == null ? reason : "Key appears twice";
        code = parser.getString();
      } else {
        reason = target == null ? reason : "URL appears twice";
        target = parser.getString();
      }
    }
    return reason == null
        ? new Row.Read(place, code == null ? "" : code, target == null ? "" : target)
        : new Row.Unreadable(place, reason);
  }
}
