package gotourl.link;

import gotourl.link.ListRequest.Order;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.CRC32C;

/**
 * A position between two links in a list. It is based on link numbers and creation times, which
 * never change, so concurrent changes cannot make a link appear on two pages or be skipped.
 *
 * <p>Its text form is URL-safe and opaque to clients. It need not be secret, since a forged cursor
 * is only a position in a list that the client may read anyway.
 *
 * <pre>
 * text = base64url of  version &lt;&lt; 4 | order u8 | number u64 big endian | check u24
 *
 * In the order by creation time, the number is followed by  createdMillis i64 | check u32
 * </pre>
 *
 * @param number the exclusive upper bound of the next page (newest first), or its inclusive lower
 *     bound (oldest first)
 * @param createdMillis the creation time of the previous link in {@link Order#CREATED}, where
 *     {@code number} only breaks ties. It is 0 in other orders.
 */
public record Cursor(Order order, long number, long createdMillis) {

  private static final int VERSION = 1;
  private static final int VERSION_SHIFT = 4;
  private static final int ORDER_MASK = (1 << VERSION_SHIFT) - 1;

  private static final int NUMBER_AT = Byte.BYTES;
  private static final int TIME_AT = NUMBER_AT + Long.BYTES;

  // Both sizes are multiples of 3, so that every bit of the base64 text is checked.
  private static final int BYTES = TIME_AT + 3;
  private static final int BYTES_WITH_TIME = TIME_AT + Long.BYTES + 4;

  public Cursor {
    if (number < 0) {
      throw new IllegalArgumentException("a link number must not be negative: " + number);
    }
  }

  public Cursor(Order order, long number) {
    this(order, number, 0);
  }

  public static Cursor start(Order order) {
    return switch (order) {
      case NEWEST -> new Cursor(order, Long.MAX_VALUE);
      case OLDEST -> new Cursor(order, 0);
      case CREATED -> new Cursor(order, Long.MAX_VALUE, Long.MAX_VALUE);
    };
  }

  /** Returns the position of the page that follows this link. */
  public static Cursor after(Order order, Link link) {
    return switch (order) {
      case NEWEST -> new Cursor(order, link.number());
      case OLDEST -> new Cursor(order, link.number() + 1);
      case CREATED -> new Cursor(order, link.number(), link.created().toEpochMilli());
    };
  }

  public sealed interface Parsed {}

  public record Valid(Cursor cursor) implements Parsed {}

  public record Invalid(Fault fault) implements Parsed {}

  public enum Fault {
    GARBLED("the cursor is invalid; request the first page again without a cursor"),
    OTHER_VERSION("the cursor is from a different server version; request the first page again"),
    OTHER_ORDER("the cursor belongs to a list with a different sort order");

    private final String message;

    Fault(String message) {
      this.message = message;
    }

    public String message() {
      return message;
    }
  }

  /** Parses the output of {@link #text} for a list of this order. */
  public static Parsed parse(Order order, String text) {
    byte[] bytes = decoded(text);
    if (bytes.length == 0 || !Arrays.equals(bytes, withCheck(bytes.clone()))) {
      return new Invalid(Fault.GARBLED);
    }
    if ((bytes[0] & 0xff) >>> VERSION_SHIFT != VERSION) {
      return new Invalid(Fault.OTHER_VERSION);
    }
    long number = ByteBuffer.wrap(bytes).getLong(NUMBER_AT);
    int stored = bytes[0] & ORDER_MASK;
    if (number < 0
        || Arrays.stream(Order.values())
            .noneMatch(each -> code(each) == stored && size(each) == bytes.length)) {
      return new Invalid(Fault.GARBLED);
    }
    if (stored != code(order)) {
      return new Invalid(Fault.OTHER_ORDER);
    }
    long created = order == Order.CREATED ? ByteBuffer.wrap(bytes).getLong(TIME_AT) : 0;
    return new Valid(new Cursor(order, number, created));
  }

  /** Returns whether a link comes after this position in {@link Order#CREATED}. */
  public boolean precedes(long linkCreatedMillis, long linkNumber) {
    return linkCreatedMillis < createdMillis
        || (linkCreatedMillis == createdMillis && linkNumber < number);
  }

  /** Encodes the cursor as 16 or 28 base64url characters. */
  public String text() {
    return text(VERSION);
  }

  /** Encodes the cursor with the given format version. Visible for testing. */
  String text(int version) {
    ByteBuffer bytes = ByteBuffer.allocate(size(order));
    bytes.put((byte) (version << VERSION_SHIFT | code(order))).putLong(number);
    if (order == Order.CREATED) {
      bytes.putLong(createdMillis);
    }
    return Base64.getUrlEncoder().encodeToString(withCheck(bytes.array()));
  }

  private static int size(Order order) {
    return order == Order.CREATED ? BYTES_WITH_TIME : BYTES;
  }

  private static int code(Order order) {
    return switch (order) {
      case NEWEST -> 0;
      case OLDEST -> 1;
      case CREATED -> 2;
    };
  }

  /** Returns the bytes of a cursor, or none if the text is not base64url of a valid size. */
  private static byte[] decoded(String text) {
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(text);
      return bytes.length == BYTES || bytes.length == BYTES_WITH_TIME ? bytes : new byte[0];
    } catch (IllegalArgumentException garbled) {
      return new byte[0];
    }
  }

  /** Writes the checksum to the last bytes of the array, and returns the array. */
  private static byte[] withCheck(byte[] bytes) {
    int checkAt = bytes.length == BYTES ? TIME_AT : TIME_AT + Long.BYTES;
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, checkAt);
    for (int i = checkAt; i < bytes.length; i++) {
      bytes[i] = (byte) (crc.getValue() >>> (Byte.SIZE * (i - checkAt)));
    }
    return bytes;
  }
}
