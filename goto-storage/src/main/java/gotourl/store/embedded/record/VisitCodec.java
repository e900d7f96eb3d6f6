package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import java.nio.ByteBuffer;
import java.time.Instant;

/**
 * Encodes and decodes the records of visits (docs/internals/records.md, "Visits"). No other class
 * knows their byte layout.
 *
 * <pre>
 * visits   time | number | 1 + count     the visits charged against this link's limit
 * visits   time | number | 0             the counts of all links below this number are unknown
 * </pre>
 */
public final class VisitCodec {

  static final int VISITS = 10;

  private static final long IN_DOUBT = 0;

  private static final int MAX_BYTES = 3 * 10;

  private VisitCodec() {}

  public static boolean isVisits(int kind) {
    return kind == VISITS;
  }

  public static int maxBytes() {
    return MAX_BYTES;
  }

  /** Writes a payload with times relative to {@code epochMillis}, and returns the frame's kind. */
  public static int encode(ByteBuffer out, long epochMillis, JournalRecord.OfVisits record) {
    Varint.writeZigzag(out, record.time().toEpochMilli() - epochMillis);
    switch (record) {
      case JournalRecord.Visited(long number, int count, _) -> {
        Varint.write(out, number);
        Varint.write(out, 1L + count);
      }
      case JournalRecord.VisitsInDoubt(long end, _) -> {
        Varint.write(out, end);
        Varint.write(out, IN_DOUBT);
      }
    }
    return VISITS;
  }

  /** Reads the part of a payload that follows its time. */
  static JournalRecord.OfVisits decode(Instant time, ByteBuffer in) {
    long number = Varint.read(in);
    long counted = Varint.read(in);
    if (number < 0 || counted < 0 || counted > 1L + Integer.MAX_VALUE || in.hasRemaining()) {
      throw new MalformedRecordException(
          "invalid visit record for link " + number + ": " + counted);
    }
    return counted == IN_DOUBT
        ? new JournalRecord.VisitsInDoubt(number, time)
        : new JournalRecord.Visited(number, (int) (counted - 1), time);
  }
}
