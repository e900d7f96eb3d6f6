package gotourl.store.embedded.record;

import gotourl.access.PackedUser;
import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/**
 * Encodes and decodes the records of users (docs/internals/records.md, "Users").
 *
 * <pre>
 * user          time | sequence | packed user
 * user deleted  time | sequence | number
 * </pre>
 */
public final class UserCodec {

  private static final int SET = 18;
  private static final int DELETE = 19;

  private UserCodec() {}

  static boolean isUser(int kind) {
    return kind == SET || kind == DELETE;
  }

  /** Returns the maximum size of a payload for a packed user of this size, or 0 for a deletion. */
  public static int maxBytes(int userBytes) {
    return 2 * Varint.MAX_LONG_BYTES + Varint.MAX_INT_BYTES + userBytes;
  }

  /** Writes a payload with times relative to {@code epochMillis}, and returns the frame's kind. */
  static int encode(ByteBuffer out, long epochMillis, JournalRecord.OfUser record) {
    Varint.writeZigzag(out, record.time().toEpochMilli() - epochMillis);
    Varint.write(out, record.sequence());
    if (record.user().isEmpty()) {
      Varint.write(out, record.number());
      return DELETE;
    }
    out.put(record.user().get().bytes());
    return SET;
  }

  /** Reads the part of a payload that follows its time. */
  static JournalRecord.OfUser decode(Instant time, int kind, ByteBuffer in) {
    long sequence = Varint.read(in);
    if (kind == DELETE) {
      long number = Varint.read(in);
      if (number < 1 || number > Integer.MAX_VALUE || in.hasRemaining()) {
        throw new MalformedRecordException("the deletion of a user is invalid");
      }
      return new JournalRecord.OfUser(sequence, (int) number, Optional.empty(), time);
    }
    PackedUser user = PackedUser.read(in);
    return new JournalRecord.OfUser(sequence, user.number(), Optional.of(user), time);
  }
}
