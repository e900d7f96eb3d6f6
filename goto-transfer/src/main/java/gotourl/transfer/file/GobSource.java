package gotourl.transfer.file;

import gotourl.transfer.file.GobCursor.GobFormatException;
import gotourl.transfer.file.GobTypes.GobType;
import gotourl.transfer.file.GobTypes.GobType.Field;
import gotourl.transfer.file.GobTypes.GobType.Struct;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the data file of the original {@code goto} program: a stream of {@code struct{ Key, URL
 * string }} in Go's {@code encoding/gob}.
 *
 * <p>Source: "Encoding Details" of the Go package {@code encoding/gob}. A stream is a sequence of
 * messages:
 *
 * <pre>
 *   length of what follows, unsigned
 *   signed number n:  n &lt; 0   the definition of type -n
 *                     n &gt; 0   a value of type n; unless it is a struct, after a byte 0
 * </pre>
 *
 * <p>A file has one stream for each run of the program, and a crash can truncate the last message
 * of a run. The truncated message then runs into the first type definition of the next run. That
 * begins with bytes that are not valid UTF-8, so a truncated record is never accepted as complete.
 * After damage, reading continues at the next complete message: a type definition, or a record of a
 * known type. Gob has no checksums: a changed byte inside a text cannot be detected.
 */
final class GobSource implements Source {

  /** The size limit, far above what a link needs. Longer messages are skipped as damaged. */
  static final int MAX_MESSAGE_BYTES = 1 << 20;

  /** The longest length prefix: a count byte and three bytes for {@link #MAX_MESSAGE_BYTES}. */
  private static final int MAX_LENGTH_BYTES = 4;

  static final int LOOKAHEAD_BYTES = MAX_LENGTH_BYTES + MAX_MESSAGE_BYTES;

  /** A placeholder position for records that are parsed only to check that they are complete. */
  private static final RowPosition HERE = new RowPosition(RowPosition.Unit.BYTE, 0);

  private final LookaheadBuffer window;
  private final GobTypes types = new GobTypes();

  GobSource(LookaheadBuffer window) {
    this.window = window;
  }

  @Override
  public @Nullable Row next() throws IOException {
    while (window.has(1)) {
      RowPosition place = new RowPosition(RowPosition.Unit.BYTE, window.offset());
      try {
        int header = headerBytes();
        int message = messageBytes(header);
        Row row = read(place, window.cursor(header, header + message));
        window.skip(header + message);
        if (row != null) {
          return row;
        }
      } catch (GobFormatException damage) {
        return new Row.Unreadable(place, damage.reason() + "; " + skipDamage());
      }
    }
    return null;
  }

  static boolean beginsAt(LookaheadBuffer window) throws IOException {
    return new GobSource(window).isCompleteDefinition();
  }

  /** Returns whether the input looks like a type definition cut off by the end of the file. */
  static boolean isTruncatedDefinition(LookaheadBuffer window) throws IOException {
    GobSource source = new GobSource(window);
    try {
      int header = source.headerBytes();
      return !window.has(header + source.lengthAt(header))
          && (!window.has(header + 1) || source.mayBeDefined(header));
    } catch (GobFormatException damage) {
      return false;
    }
  }

  /** Skips to the next complete message or the end of the file, and describes what was skipped. */
  private String skipDamage() throws IOException {
    long from = window.offset();
    do {
      window.skip(1);
    } while (window.has(1) && !isCompleteDefinition() && !isCompleteRecord());
    long skipped = window.offset() - from;
    return window.has(1)
        ? "skipped " + skipped + " bytes to the next complete gob message"
        : "skipped the last " + skipped + " bytes of the file";
  }

  /** Returns the size in bytes of the length prefix at the current position. */
  private int headerBytes() throws GobFormatException, IOException {
    if (!window.has(1)) {
      throw new GobFormatException("expected a gob message");
    }
    int first = window.at(0);
    int bytes = first < 0x80 ? 1 : 1 + 0x100 - first;
    if (first == 0 || bytes > MAX_LENGTH_BYTES) {
      throw new GobFormatException("invalid gob message length");
    }
    return bytes;
  }

  private int lengthAt(int header) throws GobFormatException, IOException {
    if (!window.has(header)) {
      throw new GobFormatException("truncated gob message");
    }
    long length = window.cursor(0, header).unsigned();
    if (length == 0 || length > MAX_MESSAGE_BYTES) {
      throw new GobFormatException("invalid gob message length");
    }
    return (int) length;
  }

  private int messageBytes(int header) throws GobFormatException, IOException {
    int length = lengthAt(header);
    if (!window.has(header + length)) {
      throw new GobFormatException("truncated gob message");
    }
    return length;
  }

  /** Reads a message as a row. A type definition is stored instead, and null is returned. */
  private @Nullable Row read(RowPosition place, GobCursor message) throws GobFormatException {
    GobCursor again = message.fork();
    long number = message.signed();
    if (number < 0) {
      GobDefinition definition = GobDefinition.read(again);
      types.define(definition.number(), definition.type());
      return null;
    }
    if (number >= GobTypes.MIN_DEFINED
        && types.type(number) instanceof Struct struct
        && isRecord(struct)) {
      return record(place, struct, message);
    }
    return foreign(place, number, message);
  }

  private static boolean isRecord(Struct struct) {
    return struct.fields().contains(new Field("Key", GobTypes.STRING))
        && struct.fields().contains(new Field("URL", GobTypes.STRING));
  }

  private Row.Read record(RowPosition place, Struct struct, GobCursor in)
      throws GobFormatException {
    String code = "";
    String target = "";
    List<Field> fields = struct.fields();
    int number = -1;
    while ((number = in.field(number, fields.size())) >= 0) {
      Field field = fields.get(number);
      switch (field.name()) {
        case "Key" -> code = in.string();
        case "URL" -> target = in.string();
        default -> types.skip(field.type(), in);
      }
    }
    expectEnd(in);
    return new Row.Read(place, code, target);
  }

  /** Reports a valid value that is not a link, such as one written by another program. */
  private Row foreign(RowPosition place, long number, GobCursor in) throws GobFormatException {
    GobType type = types.type(number);
    if (type == null) {
      throw new GobFormatException("a value has the undefined type " + number);
    }
    if (!(type instanceof Struct) && in.unsigned() != 0) {
      throw new GobFormatException("a non-struct value does not start with a zero byte");
    }
    types.skip(number, in);
    expectEnd(in);
    return new Row.Unreadable(
        place,
        "a value of type " + QuotedText.of(type.name()) + " lacks the string fields Key and URL");
  }

  private static void expectEnd(GobCursor in) throws GobFormatException {
    if (in.remaining() > 0) {
      throw new GobFormatException("unexpected bytes after a value");
    }
  }

  private boolean isCompleteDefinition() throws IOException {
    return isCompleteMessage(true);
  }

  private boolean isCompleteRecord() throws IOException {
    return isCompleteMessage(false);
  }

  /** Returns whether the byte after the length prefix could start a user-defined type number. */
  private boolean mayBeDefined(int header) {
    return window.at(header) >= GobTypes.MIN_DEFINED_FIRST_BYTE;
  }

  /** Checks whether a message at this position is complete, without changing any state. */
  private boolean isCompleteMessage(boolean definition) throws IOException {
    try {
      int header = headerBytes();
      if (!window.has(header + 1) || !mayBeDefined(header)) {
        return false;
      }
      int length = messageBytes(header);
      GobCursor message = window.cursor(header, header + length);
      if (definition) {
        GobDefinition.read(message);
        return true;
      }
      // Ignore empty records, because their three bytes also occur inside every definition.
      return types.type(message.signed()) instanceof Struct struct
          && isRecord(struct)
          && !record(HERE, struct, message).link().isPartial();
    } catch (GobFormatException damage) {
      return false;
    }
  }
}
