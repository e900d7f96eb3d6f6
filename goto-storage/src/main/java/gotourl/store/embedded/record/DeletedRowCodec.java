package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.DeletedRow;
import java.nio.ByteBuffer;
import java.time.Instant;

/**
 * Encodes and decodes the records of deleted rows (docs/internals/records.md, "Deleted rows").
 *
 * <pre>
 * row deleted    time | number | hash | created, zigzag
 * row forgotten  time | number
 * </pre>
 */
public final class DeletedRowCodec {

  static final int MAX_BYTES = 10 + 5 + 10 + 10;
  public static final int MAX_FRAME_BYTES = MAX_BYTES + RecordCodec.FRAME_OVERHEAD_BYTES;

  private static final int DELETED = 22;
  private static final int FORGOTTEN = 23;

  private DeletedRowCodec() {}

  static boolean isDeletedRow(int kind) {
    return kind == DELETED || kind == FORGOTTEN;
  }

  /** Writes a payload with times relative to {@code epochMillis}, and returns the frame's kind. */
  static int encode(ByteBuffer out, long epochMillis, JournalRecord.OfDeletedRow record) {
    Varint.writeZigzag(out, record.time().toEpochMilli() - epochMillis);
    return switch (record) {
      case JournalRecord.RowDeleted(int number, DeletedRow row, _) -> {
        Varint.write(out, number);
        Varint.write(out, row.hash());
        Varint.writeZigzag(out, row.created());
        yield DELETED;
      }
      case JournalRecord.RowForgotten(int number, _) -> {
        Varint.write(out, number);
        yield FORGOTTEN;
      }
    };
  }

  /** Reads the part of a payload that follows its time. */
  static JournalRecord.OfDeletedRow decode(Instant time, int kind, ByteBuffer in) {
    long number = Varint.read(in);
    if (number < 1 || number >= Integer.MAX_VALUE) {
      throw new MalformedRecordException("invalid number of a deleted row: " + number);
    }
    JournalRecord.OfDeletedRow record =
        kind == DELETED
            ? new JournalRecord.RowDeleted(
                (int) number, new DeletedRow(Varint.read(in), Varint.readZigzag(in)), time)
            : new JournalRecord.RowForgotten((int) number, time);
    if (in.hasRemaining()) {
      throw new MalformedRecordException("a deleted row has unknown fields");
    }
    return record;
  }
}
