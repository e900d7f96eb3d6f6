package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.TagName;
import java.nio.ByteBuffer;
import java.time.Instant;

/**
 * Encodes and decodes the records of tags (docs/internals/records.md, "Tags"). No other class knows
 * their byte layout.
 *
 * <pre>
 * name     time | number | length | UTF-8 | [link count, in checkpoints only]
 * delete   time | number
 * </pre>
 */
public final class TagCodec {

  static final int NAME = 11;
  static final int DELETE = 12;

  /** The minimum size of a delete frame: checksum, length, kind, time and number. */
  static final int MIN_FRAME_BYTES = 4 + 1 + 1 + 1 + 1;

  private static final int MAX_CHAR_BYTES = 4;

  /** An upper bound for the combined size of the time, number, length and link count. */
  private static final int MAX_NUMBERS_BYTES = 10 + 5 + 2 + 10;

  private TagCodec() {}

  static boolean isTag(int kind) {
    return kind == NAME || kind == DELETE;
  }

  public static int maxBytes() {
    return MAX_NUMBERS_BYTES + TagName.MAX_CHARS * MAX_CHAR_BYTES;
  }

  /** Writes a payload with times relative to {@code epochMillis}, and returns the frame's kind. */
  static int encode(ByteBuffer out, long epochMillis, JournalRecord.OfTag record) {
    Varint.writeZigzag(out, record.time().toEpochMilli() - epochMillis);
    Varint.write(out, record.number());
    return switch (record) {
      case JournalRecord.TagNamed(int number, TagName name, Instant time, long links) -> {
        RecordText.write(out, name.text());
        if (links > 0) {
          Varint.write(out, links);
        }
        yield NAME;
      }
      case JournalRecord.TagDeleted deleted -> DELETE;
    };
  }

  /** Reads the part of a payload that follows its time. */
  static JournalRecord.OfTag decode(Instant time, int kind, ByteBuffer in) {
    long number = Varint.read(in);
    if (number < TagTable.MIN_NUMBER || number > TagTable.MAX_NUMBER) {
      throw new MalformedRecordException("invalid tag number " + number);
    }
    JournalRecord.OfTag record =
        switch (kind) {
          case NAME -> decodeName(in, (int) number, time);
          case DELETE -> new JournalRecord.TagDeleted((int) number, time);
          default -> throw new IllegalArgumentException("unexpected frame kind " + kind);
        };
    if (in.hasRemaining()) {
      throw new MalformedRecordException("a tag has unknown fields");
    }
    return record;
  }

  private static JournalRecord.TagNamed decodeName(ByteBuffer in, int number, Instant time) {
    ByteBuffer bytes = RecordText.readBytes(in);
    long links = in.hasRemaining() ? Varint.read(in) : 0;
    if (links < 0) {
      throw new MalformedRecordException("a tag has the invalid link count " + links);
    }
    String text = RecordText.decode(bytes);
    return switch (TagName.parse(text)) {
      case TagName.Valid(TagName name) when name.text().equals(text) ->
          new JournalRecord.TagNamed(number, name, time, links);
      case TagName.Valid _, TagName.Invalid _ ->
          throw new MalformedRecordException("a tag has an invalid name");
    };
  }
}
