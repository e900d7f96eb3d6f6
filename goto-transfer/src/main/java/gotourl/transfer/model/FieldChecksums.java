package gotourl.transfer.model;

import static gotourl.link.field.Checksums.DEFAULT;
import static gotourl.link.field.Checksums.FIELDS;
import static gotourl.link.field.Checksums.FIELD_BYTES;
import static gotourl.link.field.Checksums.UNKNOWN;

import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.code.LinkKey;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.link.rule.Rules;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes, encodes and decodes the checksums in an {@link ImportBaseline}. The format is field 66
 * in docs/internals/records.md. An array of checksums is in the order of {@link Checksums#FIELDS}.
 */
public final class FieldChecksums {

  /** The fields that stop a link from redirecting, so that it matters if a row lacks them. */
  public static final List<LinkField> STOPS =
      List.of(
          LinkField.ENABLED, LinkField.VALID_SINCE, LinkField.VALID_UNTIL, LinkField.MAX_VISITS);

  /** The number of the entry that holds a count of visits instead of a checksum. */
  private static final byte PAST_VISITS = (byte) 255;

  private static final int ROW_BYTES = Short.BYTES;

  private FieldChecksums() {}

  /** Returns the baseline of a row, which it identifies by its code and creation time. */
  public static ImportBaseline baseline(LinkKey key, ImportOrigin origin, LinkContent content) {
    // Most rows have only a target, and an import computes this for each of them.
    boolean isBare =
        content.settings().equals(LinkSettings.NONE)
            && content.metadata().equals(LinkMetadata.EMPTY);
    return encode(
        ImportBaseline.row(key, origin),
        isBare ? new int[] {Checksums.of(content.target())} : of(content));
  }

  /** Returns the baseline of the same row as {@code row}, but with other checksums. */
  public static ImportBaseline baseline(ImportBaseline row, int[] checksums) {
    return encode(row(row), checksums);
  }

  /** Returns a baseline that identifies the same row, but knows none of the values that matter. */
  public static ImportBaseline unknown(ImportBaseline row) {
    int[] checksums = new int[FIELDS.size()];
    checksums[0] = UNKNOWN;
    STOPS.forEach(field -> checksums[FIELDS.indexOf(field)] = UNKNOWN);
    return baseline(row, checksums);
  }

  /** Returns whether a link has a baseline with any of the source's values. */
  public static boolean hasValues(ImportBaseline baseline) {
    return !baseline.isNone() && !baseline.equals(unknown(baseline));
  }

  /** Returns whether the field is known to have had a value in the source of a link. */
  public static boolean wasSet(ImportBaseline baseline, LinkField field) {
    int checksum = baseline.isNone() ? UNKNOWN : of(baseline)[FIELDS.indexOf(field)];
    return checksum != DEFAULT && checksum != UNKNOWN;
  }

  public static boolean isSameRow(ImportBaseline one, ImportBaseline other) {
    return !one.isNone() && !other.isNone() && row(one) == row(other);
  }

  private static short row(ImportBaseline baseline) {
    return ByteBuffer.wrap(baseline.toBytes()).getShort();
  }

  private static ImportBaseline encode(short row, int[] checksums) {
    ByteBuffer out = ByteBuffer.allocate(ROW_BYTES + FIELD_BYTES * checksums.length);
    out.putShort(row).putInt(checksums[0]);
    for (int i = 1; i < checksums.length; i++) {
      if (checksums[i] != DEFAULT) {
        out.put((byte) i).putInt(checksums[i]);
      }
    }
    return ImportBaseline.read(out.flip());
  }

  /** Returns how many of the source's visits were imported as clicks. */
  public static int pastVisits(ImportBaseline baseline) {
    int at = baseline.size() - FIELD_BYTES;
    ByteBuffer in = ByteBuffer.wrap(baseline.toBytes());
    return at > ROW_BYTES && in.get(at) == PAST_VISITS ? in.getInt(at + 1) : 0;
  }

  /** Sets that number. A link that was not imported keeps having no baseline. */
  public static ImportBaseline withPastVisits(ImportBaseline baseline, int count) {
    if (baseline.isNone() || count == 0) {
      return baseline;
    }
    byte[] fields = baseline(baseline, of(baseline)).toBytes();
    ByteBuffer out = ByteBuffer.allocate(fields.length + FIELD_BYTES);
    return ImportBaseline.read(out.put(fields).put(PAST_VISITS).putInt(count).flip());
  }

  /** Decodes a baseline. Skips the fields that a newer version has added. */
  public static int[] of(ImportBaseline baseline) {
    ByteBuffer in = ByteBuffer.wrap(baseline.toBytes()).position(ROW_BYTES);
    int[] checksums = new int[FIELDS.size()];
    checksums[0] = in.getInt();
    while (in.hasRemaining()) {
      int field = Byte.toUnsignedInt(in.get());
      int checksum = in.getInt();
      if (field < checksums.length) {
        checksums[field] = checksum;
      }
    }
    return checksums;
  }

  public static int[] of(LinkContent content) {
    int[] checksums = new int[FIELDS.size()];
    for (LinkField field : LinkPatch.between(LinkContent.to(""), content).fields()) {
      int position = FIELDS.indexOf(field);
      if (position >= 0) {
        checksums[position] = Checksums.of(field, content);
      }
    }
    return checksums;
  }

  /** Returns the checksums of Shlink's rules as releases up to 0.6.0 and 0.2.0 imported them. */
  public static IntStream ofEarlierImports(Rules rules) {
    return Stream.of("preferredLanguage", "language")
        .mapToInt(type -> Checksums.ofRules(rules.texts(), type));
  }
}
