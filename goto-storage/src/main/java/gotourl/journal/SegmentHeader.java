package gotourl.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header of a segment, stored twice at its start (see docs/internals/journal.md). Only this
 * class knows its byte layout.
 *
 * @param content the content type of the frames
 * @param journal the journal ID, which is the same in all its segments
 * @param number the segment number, starting at 1
 * @param salt a random value that is part of every frame's checksum
 * @param epochMillis the time at which the segment was created
 * @param base a number that the journal's owner defines
 * @param previousEnd the end of the previous segment, or 0 in segment 1
 * @param previousCheck the checksum of the previous segment's last frame, or 0 if it has none
 * @param compacted the additional fields of a compacted segment, or null in an original one
 */
public record SegmentHeader(
    int content,
    UUID journal,
    long number,
    long salt,
    long epochMillis,
    long base,
    long previousEnd,
    int previousCheck,
    @Nullable Compacted compacted) {

  /**
   * The additional header fields of a compacted segment, which replaces the segments from {@code
   * first} up to its own number. The header's {@code previousEnd} and {@code previousCheck} are
   * copied from the header of segment {@code first}.
   *
   * @param generation at least 1, and higher than any earlier generation in this journal
   * @param end the end offset of the compacted segment's frames
   * @param continuedEnd the end of the last replaced segment, according to the next header
   * @param continuedCheck the checksum of that segment's last frame, from the same header
   */
  public record Compacted(
      long generation, long first, long end, long continuedEnd, int continuedCheck) {}

  /** Creates the header of an original (uncompacted) segment. */
  public SegmentHeader(
      int content,
      UUID journal,
      long number,
      long salt,
      long epochMillis,
      long base,
      long previousEnd,
      int previousCheck) {
    this(content, journal, number, salt, epochMillis, base, previousEnd, previousCheck, null);
  }

  /**
   * The format that this release writes, and the highest that it reads. A release that stores
   * anything new in the data directory raises it, so that older releases refuse the directory.
   */
  public static final int FORMAT = 1;

  static final int COPY_BYTES = 128;

  /**
   * The combined size of the two copies of the header, which is also the offset of the first frame.
   */
  static final int BYTES = 2 * COPY_BYTES;

  private static final long MAGIC = 0x1A0A0D4F544F4789L;

  private static final int MAGIC_AT = 0;
  private static final int FORMAT_AT = 8;
  private static final int CONTENT_AT = 10;
  private static final int JOURNAL_AT = 16;
  private static final int NUMBER_AT = 32;
  private static final int SALT_AT = 40;
  private static final int EPOCH_AT = 48;
  private static final int BASE_AT = 56;
  private static final int PREVIOUS_END_AT = 64;
  private static final int PREVIOUS_CHECK_AT = 72;
  private static final int GENERATION_AT = 76;
  private static final int FIRST_AT = 80;
  private static final int END_AT = 88;
  private static final int CONTINUED_END_AT = 96;
  private static final int CONTINUED_CHECK_AT = 104;
  private static final int CHECK_AT = 124;

  ByteBuffer encode() {
    return encode(FORMAT);
  }

  ByteBuffer encode(int format) {
    ByteBuffer buffer = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
    buffer.putLong(MAGIC_AT, MAGIC);
    buffer.putShort(FORMAT_AT, (short) format);
    buffer.putShort(CONTENT_AT, (short) content);
    buffer.putLong(JOURNAL_AT, journal.getMostSignificantBits());
    buffer.putLong(JOURNAL_AT + 8, journal.getLeastSignificantBits());
    buffer.putLong(NUMBER_AT, number);
    buffer.putLong(SALT_AT, salt);
    buffer.putLong(EPOCH_AT, epochMillis);
    buffer.putLong(BASE_AT, base);
    buffer.putLong(PREVIOUS_END_AT, previousEnd);
    buffer.putInt(PREVIOUS_CHECK_AT, previousCheck);
    buffer.putLong(FIRST_AT, first());
    if (compacted != null) {
      buffer.putInt(GENERATION_AT, (int) compacted.generation);
      buffer.putLong(END_AT, compacted.end);
      buffer.putLong(CONTINUED_END_AT, compacted.continuedEnd);
      buffer.putInt(CONTINUED_CHECK_AT, compacted.continuedCheck);
    }
    buffer.putInt(CHECK_AT, crc(buffer, 0));
    buffer.put(COPY_BYTES, buffer, 0, COPY_BYTES);
    return buffer;
  }

  sealed interface Decoded {
    /**
     * A header with at least one valid copy. {@code damagedAt} is the offset of the damaged copy,
     * or -1 if both copies are valid.
     */
    record Valid(SegmentHeader header, int damagedAt, int format) implements Decoded {}

    record Newer(int format) implements Decoded {}

    /** A header whose two copies are both damaged, or that has a negative number or offset. */
    record Damaged() implements Decoded {}
  }

  static Decoded read(Disk.Reader segment) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    segment.read(bytes, 0);
    return decode(bytes.flip());
  }

  /** Decodes the header from the first {@link #BYTES} bytes of a file. The file may be shorter. */
  static Decoded decode(ByteBuffer buffer) {
    ByteBuffer le = buffer.duplicate().order(ByteOrder.LITTLE_ENDIAN);
    boolean first = isValid(le, 0);
    boolean second = isValid(le, COPY_BYTES);
    if (!first && !second) {
      return new Decoded.Damaged();
    }
    int at = first ? 0 : COPY_BYTES;
    int format = le.getShort(at + FORMAT_AT) & 0xffff;
    if (format > FORMAT) {
      return new Decoded.Newer(format);
    }
    SegmentHeader header =
        new SegmentHeader(
            le.getShort(at + CONTENT_AT) & 0xffff,
            new UUID(le.getLong(at + JOURNAL_AT), le.getLong(at + JOURNAL_AT + 8)),
            le.getLong(at + NUMBER_AT),
            le.getLong(at + SALT_AT),
            le.getLong(at + EPOCH_AT),
            le.getLong(at + BASE_AT),
            le.getLong(at + PREVIOUS_END_AT),
            le.getInt(at + PREVIOUS_CHECK_AT),
            compacted(le, at));
    long end = header.compacted == null ? 0 : header.compacted.end;
    if ((header.number | header.first() | header.previousEnd | end) < 0) {
      return new Decoded.Damaged();
    }
    return new Decoded.Valid(header, first && second ? -1 : COPY_BYTES - at, format);
  }

  private static @Nullable Compacted compacted(ByteBuffer le, int at) {
    long generation = le.getInt(at + GENERATION_AT) & 0xffffffffL;
    return generation == 0
        ? null
        : new Compacted(
            generation,
            le.getLong(at + FIRST_AT),
            le.getLong(at + END_AT),
            le.getLong(at + CONTINUED_END_AT),
            le.getInt(at + CONTINUED_CHECK_AT));
  }

  private static boolean isValid(ByteBuffer le, int at) {
    return le.limit() >= at + COPY_BYTES
        && le.getLong(at + MAGIC_AT) == MAGIC
        && le.getInt(at + CHECK_AT) == crc(le, at);
  }

  private static int crc(ByteBuffer le, int at) {
    CRC32C crc = new CRC32C();
    crc.update(le.slice(at, CHECK_AT));
    return (int) crc.getValue();
  }

  SegmentHeader withEnd(long end) {
    Compacted c = Objects.requireNonNull(compacted);
    return new SegmentHeader(
        content,
        journal,
        number,
        salt,
        epochMillis,
        base,
        previousEnd,
        previousCheck,
        new Compacted(c.generation, c.first, end, c.continuedEnd, c.continuedCheck));
  }

  /** Returns the generation of a compacted segment, or 0 if the segment is not compacted. */
  public long generation() {
    return compacted == null ? 0 : compacted.generation;
  }

  /**
   * Returns the number of the first segment that this compacted segment replaces. An uncompacted
   * segment returns its own number.
   */
  public long first() {
    return compacted == null ? number : compacted.first;
  }

  /**
   * Matches segment file names, which consist of the segment number and, for a compacted segment,
   * the generation. An example is {@code 000000000000002a.00000001.seg}.
   */
  static final Pattern FILE_NAME = Pattern.compile("[0-9a-f]{16}(\\.[0-9a-f]{8})?\\.seg");

  public String fileName() {
    return compacted == null ? fileName(number) : fileName(number, compacted.generation);
  }

  /** Returns the file name of an original (uncompacted) segment. */
  static String fileName(long number) {
    return "%016x.seg".formatted(number);
  }

  static String fileName(long number, long generation) {
    return "%016x.%08x.seg".formatted(number, generation);
  }
}
