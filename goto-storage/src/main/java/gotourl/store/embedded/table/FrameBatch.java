package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.journal.SegmentHeader;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkFrameCodec;
import java.nio.ByteBuffer;

/**
 * A batch of link frames from one segment that have been read but not yet applied. Each frame hits
 * a random index slot, so prefetching all slots of a batch lets their cache misses overlap.
 */
final class FrameBatch {

  interface ErrorListener {
    void malformed(
        SegmentHeader segment, int kind, ByteBuffer payload, MalformedRecordException reason);
  }

  private static final int FRAMES = 128;
  private static final int INITIAL_BYTES = 1 << 14;

  private final LinkTable table;
  private final TableRecovery recovery;
  private final ErrorListener errors;
  private final LinkFrame frame = new LinkFrame();

  private final int[] kinds = new int[FRAMES];
  private final int[] ends = new int[FRAMES];
  private final long[] positions = new long[FRAMES];
  private final long[] hashes = new long[FRAMES];
  private byte[] payloads = new byte[INITIAL_BYTES];
  private int count;
  private int bytes;

  FrameBatch(LinkTable table, TableRecovery recovery, ErrorListener errors) {
    this.table = table;
    this.recovery = recovery;
    this.errors = errors;
  }

  /** Adds a frame. The payload is copied. */
  void add(SegmentHeader segment, int kind, long position, ByteBuffer payload) {
    int more = payload.remaining();
    if (bytes + more > payloads.length) {
      apply(segment);
      if (more > payloads.length) {
        payloads = new byte[2 * more];
      }
    }
    payload.get(payload.position(), payloads, bytes, more);
    bytes += more;
    kinds[count] = kind;
    positions[count] = position;
    ends[count] = bytes;
    count++;
    if (count == FRAMES) {
      apply(segment);
    }
  }

  /** Applies all frames in the batch. The frames must belong to the given segment. */
  void apply(SegmentHeader segment) {
    for (int i = 0; i < count; i++) {
      try {
        hashes[i] = parse(segment, i).hash(table.keyHash());
      } catch (MalformedRecordException e) {
        hashes[i] = 0; // The last loop below reports the error, so that errors stay in order.
      }
    }
    for (int i = 0; i < count; i++) {
      table.touch(hashes[i]);
    }
    for (int i = 0; i < count; i++) {
      try {
        apply(parse(segment, i), i);
      } catch (MalformedRecordException e) {
        errors.malformed(
            segment, kinds[i], ByteBuffer.wrap(payloads, start(i), ends[i] - start(i)), e);
      }
    }
    count = 0;
    bytes = 0;
  }

  private void apply(LinkFrame parsed, int i) {
    if (parsed.number() < 0 || parsed.number() > NumberIndex.MAX_NUMBER) {
      throw new MalformedRecordException("invalid link number " + parsed.number());
    }
    LinkFrameCodec fields = parsed.fields();
    recovery.link(parsed, positions[i], hashes[i], fields);
    if (fields.unknown().length > 0) {
      recovery.retry(parsed, fields.unknown());
      recovery.importedVisits(parsed.number(), fields.unknown());
    }
  }

  private LinkFrame parse(SegmentHeader segment, int i) {
    return frame.of(segment, kinds[i], payloads, start(i), ends[i]);
  }

  private int start(int i) {
    return i == 0 ? 0 : ends[i - 1];
  }
}
