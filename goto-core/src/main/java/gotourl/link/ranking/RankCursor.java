package gotourl.link.ranking;

import gotourl.click.ClickStore.Rank;
import gotourl.link.Cursor;
import gotourl.link.ListRequest.Order;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A position in a list of links sorted by clicks or visits. Its text form is URL-safe and opaque to
 * clients.
 *
 * <pre>
 * text = base64url of  version u8 | clicks u64 big endian | number u64 | CRC32C u32
 * </pre>
 *
 * @param clicks the click count of the last link before this position. It is 0 for links without
 *     clicks, which are sorted by link number.
 * @param number the link number of that link
 */
public record RankCursor(Measure measure, long clicks, long number) {

  public enum Measure {
    /** Sorts by the non-bot clicks that Goto has recorded. */
    CLICKS(1),

    /** Sorts by the recorded non-bot clicks plus imported visits. */
    VISITS(2);

    /**
     * The first byte of the encoded cursor, which distinguishes it from an encoded {@link Cursor}.
     */
    private final byte version;

    Measure(int version) {
      this.version = (byte) version;
    }

    /** Returns the corresponding value of the API's {@code order} parameter. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final int CHECK_AT = Byte.BYTES + 2 * Long.BYTES;
  private static final int BYTES = CHECK_AT + Integer.BYTES;
  private static final int TEXT_CHARS = BYTES / 3 * 4;

  public static RankCursor start(Measure measure) {
    return new RankCursor(measure, Rank.FIRST.clicks(), Rank.FIRST.link());
  }

  public RankCursor after(Rank rank) {
    return new RankCursor(measure, rank.clicks(), rank.link());
  }

  /** Converts a list cursor to a position among the unclicked links at the end of the ranking. */
  public RankCursor unclicked(Cursor cursor) {
    return new RankCursor(measure, 0, cursor.number());
  }

  public boolean isUnclicked() {
    return clicks == 0;
  }

  public Rank rank() {
    return new Rank(clicks, number);
  }

  public Cursor cursor() {
    return new Cursor(Order.NEWEST, number);
  }

  /**
   * Parses the output of {@link #text}. Returns empty if the text is invalid or belongs to a list
   * that is sorted by a different measure.
   */
  public static Optional<RankCursor> parse(Measure measure, String text) {
    if (text.length() != TEXT_CHARS) {
      return Optional.empty();
    }
    ByteBuffer bytes;
    try {
      bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
    } catch (IllegalArgumentException garbled) {
      return Optional.empty();
    }
    if (bytes.get() != measure.version) {
      return Optional.empty();
    }
    RankCursor cursor = new RankCursor(measure, bytes.getLong(), bytes.getLong());
    return bytes.getInt() == check(bytes.array()) && cursor.clicks >= 0 && cursor.number >= 0
        ? Optional.of(cursor)
        : Optional.empty();
  }

  /** Encodes the cursor as 28 base64url characters. */
  public String text() {
    ByteBuffer bytes =
        ByteBuffer.allocate(BYTES).put(measure.version).putLong(clicks).putLong(number);
    bytes.putInt(check(bytes.array()));
    return Base64.getUrlEncoder().encodeToString(bytes.array());
  }

  private static int check(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, CHECK_AT);
    return (int) crc.getValue();
  }
}
