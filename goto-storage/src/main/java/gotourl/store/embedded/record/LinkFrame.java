package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.journal.FrameReader;
import gotourl.journal.SegmentHeader;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Parses the frame of a link in place, without allocating, because lookups and recovery read
 * millions of them. See {@link RecordCodec} for the layout. Not thread-safe.
 */
public final class LinkFrame implements Varint.Source<RuntimeException> {

  /**
   * The value of {@link #previousSegment()} if no earlier version of the link is known to be on
   * disk.
   */
  public static final long NO_SEGMENT = 0;

  private static final byte[] NOTHING = {};

  /** An upper bound for the size of the first two fields: the change time and the link number. */
  private static final int MAX_NUMBER_BYTES = 2 * 10;

  private byte[] bytes = NOTHING;

  /** A reusable buffer for payloads that are not backed by an array. */
  private byte[] copied = NOTHING;

  private int at;
  private int end;
  private int kind;
  private int kindAndFields;

  private long changedMillis;
  private long createdMillis;
  private long number;
  private int version;
  private long previousSegment;
  private int codeAt;
  private int codeBytes;
  private int fieldsAt;
  private int fieldsBytes;
  private int domain;

  public static boolean isLink(int kind) {
    int plain = kind & ~RecordCodec.HAS_FIELDS;
    return plain >= RecordCodec.ADD && plain <= RecordCodec.REMOVE;
  }

  /** Reads only the link number of a frame for which {@link #isLink} is true. */
  public long number(SegmentHeader segment, int frameKind, ByteBuffer payload) {
    load(payload, payload.position(), Math.min(payload.remaining(), MAX_NUMBER_BYTES));
    Varint.fromZigzag(Varint.read(this)); // Skip the change time.
    return segment.base()
        + ((frameKind & ~RecordCodec.HAS_FIELDS) == RecordCodec.ADD
            ? Varint.read(this)
            : Varint.fromZigzag(Varint.read(this)));
  }

  public LinkFrame of(FrameReader frame) {
    return of(frame.segment(), frame.kind(), frame.bytes(), frame.payloadAt(), frame.payloadEnd());
  }

  /**
   * Parses the payload of a frame for which {@link #isLink} is true.
   *
   * @throws MalformedRecordException if the payload is invalid
   */
  public LinkFrame of(SegmentHeader segment, int frameKind, ByteBuffer payload) {
    load(payload, payload.position(), payload.remaining());
    return of(segment, frameKind, bytes, at, end);
  }

  private void load(ByteBuffer payload, int from, int count) {
    if (count > copied.length) {
      copied = new byte[Math.max(count, 2 * copied.length)];
    }
    payload.get(from, copied, 0, count);
    bytes = copied;
    at = 0;
    end = count;
  }

  /** Parses a payload in place. The caller must not modify the buffer while the frame is in use. */
  public LinkFrame of(SegmentHeader segment, int frameKind, byte[] buffer, int from, int to) {
    kindAndFields = frameKind;
    kind = frameKind & ~RecordCodec.HAS_FIELDS;
    bytes = buffer;
    at = from;
    end = to;
    changedMillis = segment.epochMillis() + Varint.fromZigzag(Varint.read(this));
    createdMillis = changedMillis;
    version = 1;
    previousSegment = NO_SEGMENT;
    if (kind == RecordCodec.ADD) {
      number = segment.base() + Varint.read(this);
    } else {
      number = segment.base() + Varint.fromZigzag(Varint.read(this));
      version = (int) Varint.read(this);
      long back = Varint.read(this);
      previousSegment = back == 0 ? NO_SEGMENT : segment.number() - (back - 1);
      if (kind == RecordCodec.REPLACE) {
        createdMillis = segment.epochMillis() + Varint.fromZigzag(Varint.read(this));
      }
    }
    codeBytes = nextByte() & 0xff;
    codeAt = at;
    skip(codeBytes);
    fieldsBytes = (frameKind & RecordCodec.HAS_FIELDS) == 0 ? 0 : (int) Varint.read(this);
    fieldsAt = at;
    skip(fieldsBytes);
    domain =
        fieldsBytes == 0
            ? DomainKey.DEFAULT_NUMBER
            : DomainField.read(bytes, fieldsAt, fieldsBytes);
    return this;
  }

  private void skip(int count) {
    if (count < 0 || count > end - at) {
      throw truncated();
    }
    at += count;
  }

  @Override
  public byte nextByte() {
    if (at >= end) {
      throw truncated();
    }
    return bytes[at++];
  }

  private static MalformedRecordException truncated() {
    return new MalformedRecordException("the payload is truncated");
  }

  public boolean isTombstone() {
    return kind == RecordCodec.REMOVE;
  }

  /** Returns whether this is an ADD frame, which always holds version 1 of a link. */
  public boolean isAdd() {
    return kind == RecordCodec.ADD;
  }

  /** Returns the frame kind as stored, including the {@link RecordCodec#HAS_FIELDS} bit. */
  int frameKind() {
    return kindAndFields;
  }

  /** Copies the segment-independent end of the payload, starting at the code's length byte. */
  public void copyRest(ByteBuffer out) {
    int from = codeAt - 1;
    out.put(bytes, from, end - from);
  }

  /** Returns the number of bytes that {@link #copyRest} copies. */
  public int restBytes() {
    return end - codeAt + 1;
  }

  public long number() {
    return number;
  }

  public int version() {
    return version;
  }

  public long changedMillis() {
    return changedMillis;
  }

  public long createdMillis() {
    return createdMillis;
  }

  /** Returns the number of the segment with the previous version, or {@link #NO_SEGMENT}. */
  public long previousSegment() {
    return previousSegment;
  }

  /** Returns whether the frame has this domain, and the code in the first {@code count} bytes. */
  public boolean hasKey(int wantedDomain, byte[] code, int count) {
    if (domain != wantedDomain || count != codeBytes) {
      return false;
    }
    for (int i = 0; i < count; i++) {
      if (bytes[codeAt + i] != code[i]) {
        return false;
      }
    }
    return true;
  }

  public long hash(LinkKeyHash hash) {
    return hash.of(domain, bytes, codeAt, codeBytes);
  }

  public byte[] code() {
    return copy(codeAt, codeBytes);
  }

  public int domain() {
    return domain;
  }

  public LinkKey key() {
    // A stored code is already normalized, so the domain's case sensitivity is irrelevant.
    return LinkKey.ofStored(
        new DomainKey(domain, false), new String(code(), StandardCharsets.UTF_8));
  }

  public int fieldsBytes() {
    return fieldsBytes;
  }

  /** Reads only the tag numbers. A trashed link has none, as it is excluded from tag counts. */
  public int[] countedTags() {
    return TagField.countedIn(bytes, fieldsAt, fieldsBytes);
  }

  /** Returns whether this may be the frame of an alias or a previous code. */
  public boolean mayBeOtherCode() {
    return hasField(tag -> tag == LinkFrameCodec.MOVED_TO);
  }

  public boolean mayHaveExternalId() {
    return hasField(tag -> tag == LinkFrameCodec.EXTERNAL_ID);
  }

  public boolean hasSeveralCodes() {
    return hasField(tag -> tag == LinkFrameCodec.PREVIOUS_CODES || tag == LinkFrameCodec.LINEAGE);
  }

  /** Returns {@link JournalRecord.Tombstone#heir}, or empty if the fields are malformed. */
  public OptionalLong heir() {
    return numberField(LinkFrameCodec.HEIR);
  }

  /** Returns whether this is a tombstone with {@link JournalRecord.Tombstone#erasesHistory}. */
  public boolean erasesHistory() {
    return isTombstone() && numberField(LinkFrameCodec.ERASES_HISTORY).isPresent();
  }

  private OptionalLong numberField(int wanted) {
    ByteBuffer in = ByteBuffer.wrap(bytes, fieldsAt, fieldsBytes);
    try {
      while (in.hasRemaining()) {
        long tag = Varint.read(in);
        ByteBuffer value = RecordText.readBytes(in);
        if (tag == wanted) {
          return OptionalLong.of(Varint.read(value));
        }
      }
      return OptionalLong.empty();
    } catch (MalformedRecordException e) {
      return OptionalLong.empty();
    }
  }

  /** Returns whether no field can affect redirects, without decoding the fields. */
  public boolean hasOnlyMetadata() {
    return !hasField(tag -> !LinkFrameCodec.isMetadata(tag));
  }

  /** Returns whether a field is present, which is assumed if the fields are malformed. */
  private boolean hasField(LongPredicate isWanted) {
    int target = at;
    at = fieldsAt;
    try {
      while (at < fieldsAt + fieldsBytes) {
        if (isWanted.test(Varint.read(this))) {
          return true;
        }
        skip((int) Varint.read(this));
      }
      return false;
    } catch (MalformedRecordException e) {
      return true; // Decoding the fields reports the problem.
    } finally {
      at = target;
    }
  }

  public LinkFrameCodec fields() {
    return LinkFrameCodec.read(bytes, fieldsAt, fieldsBytes);
  }

  public String target() {
    return new String(bytes, at, end - at, StandardCharsets.ISO_8859_1);
  }

  public Link link(LinkKey key, TagTable tags) {
    LinkFrameCodec fields = fields();
    return link(key, fields.settings(), fields.metadata(tags), fields.author(), fields.lineage());
  }

  /** Returns the link without any of its optional fields. */
  public Link bareLink(LinkKey key) {
    return link(key, LinkSettings.NONE, LinkMetadata.EMPTY, LinkContent.NO_AUTHOR, Lineage.NONE);
  }

  private Link link(
      LinkKey key, LinkSettings settings, LinkMetadata metadata, int author, Lineage lineage) {
    Instant created = Instant.ofEpochMilli(createdMillis);
    Instant changed =
        changedMillis == createdMillis ? created : Instant.ofEpochMilli(changedMillis);
    return new Link(
        number, version, key, target(), settings, metadata, author, created, changed, lineage);
  }

  /** Like {@link #link}, but returns null if the fields are malformed. */
  public @Nullable Link linkIfValid(LinkKey key, TagTable tags) {
    try {
      return link(key, tags);
    } catch (MalformedRecordException e) {
      return null;
    }
  }

  private byte[] copy(int from, int count) {
    return Arrays.copyOfRange(bytes, from, from + count);
  }
}
