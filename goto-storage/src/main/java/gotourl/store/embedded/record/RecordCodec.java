package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.journal.FrameReader;
import gotourl.journal.SegmentHeader;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.LinkKey;
import gotourl.text.Ascii;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * Encodes and decodes the records of links (docs/internals/records.md, "Links"). {@link
 * AuxiliaryCodec} and the codecs that it uses handle all other records.
 *
 * <pre>
 *   birth    flags u8 | secret 16 | time
 *   claim    sequence u8 | next
 *   add      time | number - base          |         | code length u8 | code | [fields] | target
 *   replace  time | number - base, zigzag  | version | previous | created | code length u8 | code | [fields] | target
 *   purge    time | number - base, zigzag
 *   remove   time | number - base, zigzag  | version | previous | code length u8 | code | [fields]
 * </pre>
 */
public final class RecordCodec {

  public static final int CONTENT = 1;

  /** An upper bound for the size of a link's frame, excluding code, target and fields. */
  public static final int FRAME_OVERHEAD_BYTES = 64;

  public static final int BIRTH = 1;
  public static final int CLAIM = 2;
  public static final int ADD = 3;
  static final int REPLACE = 4;
  public static final int REMOVE = 5;
  public static final int PURGE = 6;

  /** The bit in a link frame's kind that is set if fields precede the target. */
  public static final int HAS_FIELDS = 0x40;

  /**
   * The largest deltas that keep a frame compact: a time takes at most five bytes, and a link
   * number three (leaving room for the numbers that one batch may add).
   */
  private static final long MAX_TIME_DELTA = 1L << 34;

  private static final long MAX_NUMBER_DELTA = (1L << 21) - LinkStore.MAX_NUMBERS_AHEAD;

  private static final int FOLDS_CASE = 1;

  /** An empty tag table for callers that need tag numbers but not names. */
  private static final TagTable NO_NAMES = new TagTable();

  private RecordCodec() {}

  /** Returns whether a link created now needs a new segment. */
  public static boolean outgrows(SegmentHeader segment, long nowMillis, long nextNumber) {
    return Math.abs(nowMillis - segment.epochMillis()) >= MAX_TIME_DELTA
        || nextNumber - segment.base() >= MAX_NUMBER_DELTA;
  }

  /** Returns whether the link number fits in this segment's range. */
  public static boolean fitsNumber(SegmentHeader segment, long number) {
    return number - segment.base() < MAX_NUMBER_DELTA + LinkStore.MAX_NUMBERS_AHEAD;
  }

  public static int encodeBirth(
      ByteBuffer out, SegmentHeader segment, JournalRecord.StoreIdentity identity, Instant now) {
    out.put((byte) (identity.foldsCase() ? FOLDS_CASE : 0));
    out.put(identity.secret());
    writeTime(out, segment, now);
    return BIRTH;
  }

  public static int encodeClaim(ByteBuffer out, JournalRecord.Claim claim) {
    out.put((byte) claim.sequence());
    Varint.write(out, claim.next());
    return CLAIM;
  }

  /**
   * Encodes the last part of an ADD frame's payload: the short code, the fields and the target.
   *
   * @param fields the result of {@link LinkFrameCodec#write}
   */
  public static byte[] codeAndRest(LinkKey key, byte[] fields, String target) {
    String code = key.code();
    byte[] unusual =
        Ascii.isAscii(code) ? LinkFrameCodec.NO_BYTES : code.getBytes(StandardCharsets.UTF_8);
    int codeBytes = Math.max(code.length(), unusual.length);
    int targetAt = 1 + codeBytes + blockBytes(fields);
    byte[] bytes = new byte[targetAt + target.length()];
    bytes[0] = (byte) codeBytes;
    if (unusual.length == 0) {
      copyAscii(code, bytes, 1);
    } else {
      System.arraycopy(unusual, 0, bytes, 1, codeBytes);
    }
    if (fields.length > 0) {
      writeFields(ByteBuffer.wrap(bytes).position(1 + codeBytes), fields);
    }
    copyAscii(target, bytes, targetAt);
    return bytes;
  }

  private static int blockBytes(byte[] fields) {
    return fields.length == 0 ? 0 : Varint.bytes(fields.length) + fields.length;
  }

  private static void writeFields(ByteBuffer out, byte[] fields) {
    Varint.write(out, fields.length);
    out.put(fields);
  }

  /** Copies ASCII text with the deprecated getBytes method, which avoids a temporary array. */
  @SuppressWarnings("deprecation")
  private static void copyAscii(String text, byte[] into, int at) {
    text.getBytes(0, text.length(), into, at);
  }

  /**
   * Writes the first version of a link.
   *
   * @param codeAndRest the result of {@link #codeAndRest}
   */
  public static void encodeAdd(
      ByteBuffer out, SegmentHeader segment, long nowMillis, long number, byte[] codeAndRest) {
    Varint.writeZigzag(out, nowMillis - segment.epochMillis());
    Varint.write(out, number - segment.base());
    out.put(codeAndRest);
  }

  /** Writes a version of a link and returns the frame's kind. */
  public static int encodePut(ByteBuffer out, SegmentHeader segment, JournalRecord.Put put) {
    Link link = put.link();
    boolean first = link.version() == 1;
    writeTime(out, segment, link.changed());
    if (first) {
      Varint.write(out, link.number() - segment.base());
    } else {
      Varint.writeZigzag(out, link.number() - segment.base());
      Varint.write(out, link.version());
      writePrevious(out, segment, put.previousSegment());
      writeTime(out, segment, link.created());
    }
    writeCode(out, link.key());
    int kind = first ? ADD : REPLACE;
    byte[] fields = DomainField.before(link.key().domain(), put.fields().write());
    if (fields.length > 0) {
      writeFields(out, fields);
      kind |= HAS_FIELDS;
    }
    out.put(link.target().getBytes(StandardCharsets.US_ASCII));
    return kind;
  }

  public static int encodeTombstone(
      ByteBuffer out, SegmentHeader segment, JournalRecord.Tombstone tombstone) {
    writeTime(out, segment, tombstone.removed());
    Varint.writeZigzag(out, tombstone.number() - segment.base());
    Varint.write(out, tombstone.version());
    writePrevious(out, segment, tombstone.previousSegment());
    writeCode(out, tombstone.key());
    byte[] fields =
        DomainField.before(tombstone.key().domain(), LinkFrameCodec.ofTombstone(tombstone));
    if (fields.length == 0) {
      return REMOVE;
    }
    writeFields(out, fields);
    return REMOVE | HAS_FIELDS;
  }

  public static int encodePurge(ByteBuffer out, SegmentHeader segment, JournalRecord.Purge purge) {
    writeTime(out, segment, purge.purged());
    Varint.writeZigzag(out, purge.number() - segment.base());
    return PURGE;
  }

  /** Re-encodes a link's frame that is being moved from another segment to {@code segment}. */
  public static int encodeMoved(ByteBuffer out, SegmentHeader segment, LinkFrame frame) {
    Varint.writeZigzag(out, frame.changedMillis() - segment.epochMillis());
    if (frame.isAdd()) {
      Varint.write(out, frame.number() - segment.base());
    } else {
      Varint.writeZigzag(out, frame.number() - segment.base());
      Varint.write(out, frame.version());
      boolean previousIsHere =
          frame.previousSegment() >= segment.first() && frame.previousSegment() <= segment.number();
      writePrevious(out, segment, previousIsHere ? segment.number() : frame.previousSegment());
      if (!frame.isTombstone()) {
        Varint.writeZigzag(out, frame.createdMillis() - segment.epochMillis());
      }
    }
    frame.copyRest(out);
    return frame.frameKind();
  }

  /** Re-encodes the store's identity record when it is moved to another segment. */
  public static int encodeMovedBirth(
      ByteBuffer out, SegmentHeader segment, SegmentHeader from, ByteBuffer in) {
    out.put(in.get());
    out.put(in.slice(in.position(), CodeGenerator.SECRET_BYTES));
    in.position(in.position() + CodeGenerator.SECRET_BYTES);
    Varint.writeZigzag(out, from.epochMillis() + Varint.readZigzag(in) - segment.epochMillis());
    return BIRTH;
  }

  /**
   * Decodes a payload of any kind.
   *
   * @throws MalformedRecordException if the payload is invalid
   */
  public static JournalRecord decode(SegmentHeader segment, int kind, ByteBuffer in) {
    if (LinkFrame.isLink(kind)) {
      return record(new LinkFrame().of(segment, kind, in));
    }
    if (AuxiliaryCodec.isAuxiliary(kind)) {
      return AuxiliaryCodec.decode(segment.epochMillis(), kind, in);
    }
    try {
      return switch (kind) {
        case BIRTH -> decodeBirth(in);
        case CLAIM -> decodeClaim(in);
        case PURGE -> decodePurge(segment, in);
        default -> throw new MalformedRecordException("kind " + kind + " is unknown");
      };
    } catch (BufferUnderflowException e) {
      throw new MalformedRecordException("the payload is truncated");
    }
  }

  private static JournalRecord record(LinkFrame frame) {
    LinkKey key = frame.key();
    return frame.isTombstone()
        ? new JournalRecord.Tombstone(
            frame.number(),
            frame.version(),
            key,
            Instant.ofEpochMilli(frame.changedMillis()),
            frame.previousSegment(),
            frame.heir(),
            frame.erasesHistory())
        : new JournalRecord.Put(
            frame.link(key, NO_NAMES), frame.previousSegment(), frame.fields().unknown());
  }

  /** Returns the time of an identity frame, which the decoded record does not include. */
  public static Instant birthTime(SegmentHeader segment, ByteBuffer payload) {
    ByteBuffer in = payload.duplicate();
    in.position(in.position() + 1 + CodeGenerator.SECRET_BYTES);
    return Instant.ofEpochMilli(segment.epochMillis() + Varint.readZigzag(in));
  }

  private static JournalRecord decodeBirth(ByteBuffer in) {
    boolean foldsCase = (in.get() & FOLDS_CASE) != 0;
    byte[] secret = new byte[CodeGenerator.SECRET_BYTES];
    in.get(secret);
    return new JournalRecord.StoreIdentity(foldsCase, secret);
  }

  public static JournalRecord.Purge purgeOf(FrameReader reader) {
    return decodePurge(reader.segment(), reader.payload());
  }

  private static JournalRecord.Purge decodePurge(SegmentHeader segment, ByteBuffer in) {
    Instant purged = Instant.ofEpochMilli(segment.epochMillis() + Varint.readZigzag(in));
    return new JournalRecord.Purge(segment.base() + Varint.readZigzag(in), purged);
  }

  public static JournalRecord.Claim decodeClaim(ByteBuffer in) {
    int sequence = in.get() & 0xff;
    long next = Varint.read(in);
    if (sequence > LinkStore.MAX_SEQUENCE || next < 0) {
      throw new MalformedRecordException(
          "invalid claim of sequence " + sequence + " up to " + next);
    }
    return new JournalRecord.Claim(sequence, next);
  }

  /**
   * Writes a reference to the segment that holds the link's previous version. The value is the
   * difference between the segment numbers plus 1, or 0 if there is no such segment.
   */
  private static void writePrevious(ByteBuffer out, SegmentHeader segment, long previousSegment) {
    Varint.write(
        out, previousSegment == LinkFrame.NO_SEGMENT ? 0 : segment.number() - previousSegment + 1);
  }

  private static void writeTime(ByteBuffer out, SegmentHeader segment, Instant time) {
    Varint.writeZigzag(out, time.toEpochMilli() - segment.epochMillis());
  }

  private static void writeCode(ByteBuffer out, LinkKey key) {
    byte[] code = key.code().getBytes(StandardCharsets.UTF_8);
    out.put((byte) code.length);
    out.put(code);
  }
}
