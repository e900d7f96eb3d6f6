package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.journal.SegmentHeader;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkFrameCodec;
import gotourl.store.embedded.record.NewerVersionException;
import java.nio.ByteBuffer;

/**
 * A batch of link frames from one segment that have been read but not yet applied. Each frame hits
 * a random index slot, so prefetching all slots of a batch lets their cache misses overlap.
 */
final class FrameBatch {

  interface ErrorListener {
    void malformed(SegmentHeader segment, int kind, MalformedRecordException reason);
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
        errors.malformed(segment, kinds[i], e);
      }
    }
    count = 0;
    bytes = 0;
  }

  private void apply(LinkFrame parsed, int i) {
    if (parsed.number() < 0 || parsed.number() > NumberIndex.MAX_NUMBER) {
      throw new MalformedRecordException("invalid link number " + parsed.number());
    }
    LinkFrameCodec fields;
    try {
      fields = parsed.fields();
    } catch (NewerVersionException e) {
      // The previous version is outdated, so the link must not be served from it.
      recovery.link(parsed, positions[i], hashes[i], LinkFrameCodec.NONE);
      recovery.understood(parsed.number(), positions[i], false);
      throw e;
    }
    recovery.link(parsed, positions[i], hashes[i], fields);
    recovery.understood(parsed.number(), positions[i], true);
    if (fields.unknown().length > 0) {
      recovery.retry(parsed, fields.unknown());
      recovery.importedVisits(parsed.number(), fields.unknown());
    }
  }

  private LinkFrame parse(SegmentHeader segment, int i) {
    int from = i == 0 ? 0 : ends[i - 1];
    return frame.of(segment, kinds[i], payloads, from, ends[i]);
  }
}
