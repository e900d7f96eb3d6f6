package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Click;
import gotourl.io.ExternalSort;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;

/**
 * Encodes and decodes imported clicks for {@link ExternalSort}. After sorting, the records of a
 * link are adjacent: first the holder records, which identify the link on this server, and then its
 * clicks in time order.
 *
 * <pre>
 * name    owner number | code | 0     the {@link Name}
 * holder  name | 0 | link number      the link's number, {@link #TAKEN} or {@link #DELETED}
 * click   name | 1 | second number | 2 × row + past visit number | see {@link ClickCodec}
 * number  length u8 | big-endian bytes without leading zeros
 * </pre>
 */
@SuppressWarnings("ByteBufferBackingArray") // The buffers come from allocate().
final class ClickRecord {

  /** Marks a code that a different link uses on this server. It sorts after all link numbers. */
  static final long TAKEN = Long.MAX_VALUE;

  /** Marks a code whose row was skipped, because a user has deleted its link. */
  static final long DELETED = TAKEN - 1;

  private static final byte HOLDER = 0;
  private static final byte CLICK = 1;

  /**
   * Identifies a link in the source. An empty code stands for orphan clicks, which have no link.
   *
   * @param owner the domain number, or the pseudo link number of the orphan clicks
   * @param code the short code, as returned by {@link gotourl.link.code.LinkKey#code}
   */
  record Name(long owner, String code) {

    boolean isOrphan() {
      return code.isEmpty();
    }
  }

  private final ClickCodec codec;

  ClickRecord(ClickCodec codec) {
    this.codec = codec;
  }

  /** Starts a record that has space for exactly this many more bytes. */
  private static ByteBuffer begin(Name name, byte kind, int contentBytes) {
    byte[] code = name.code.getBytes(UTF_8);
    ByteBuffer out = ByteBuffer.allocate(size(name.owner) + code.length + 2 + contentBytes);
    return putNumber(out, name.owner).put(code).put((byte) 0).put(kind);
  }

  static byte[] holder(Name name, long link) {
    return putNumber(begin(name, HOLDER, size(link)), link).array();
  }

  byte[] click(Name name, Click click, long row, boolean isPastVisit) {
    long second = click.time().getEpochSecond();
    byte[] properties = codec.encode(click);
    long origin = 2 * row + (isPastVisit ? 1 : 0);
    ByteBuffer out = begin(name, CLICK, size(second) + size(origin) + properties.length);
    return putNumber(putNumber(out, second), origin).put(properties).array();
  }

  private static int size(long number) {
    return 1 + Long.BYTES - Long.numberOfLeadingZeros(number) / Byte.SIZE;
  }

  /** Writes a number so that its bytes sort like its unsigned value, which a varint's do not. */
  private static ByteBuffer putNumber(ByteBuffer out, long number) {
    int length = size(number) - 1;
    out.put((byte) length);
    for (int i = length - 1; i >= 0; i--) {
      out.put((byte) (number >>> (i * Byte.SIZE)));
    }
    return out;
  }

  private static long number(byte[] record, int at) {
    long number = 0;
    for (int i = at + 1; i < numberEnd(record, at); i++) {
      number = number << Byte.SIZE | Byte.toUnsignedLong(record[i]);
    }
    return number;
  }

  private static int numberEnd(byte[] record, int at) {
    return at + 1 + record[at];
  }

  private static int nameEnd(byte[] record) {
    int end = numberEnd(record, 0);
    while (record[end] != 0) {
      end++;
    }
    return end;
  }

  static Name name(byte[] record) {
    int from = numberEnd(record, 0);
    return new Name(number(record, 0), new String(record, from, nameEnd(record) - from, UTF_8));
  }

  static boolean haveSameLink(byte[] one, byte[] other) {
    int end = nameEnd(one) + 1;
    return other.length >= end && Arrays.equals(one, 0, end, other, 0, end);
  }

  static boolean isClick(byte[] record) {
    return record[nameEnd(record) + 1] == CLICK;
  }

  private static int contentAt(byte[] record) {
    return nameEnd(record) + 2;
  }

  private static int rowAt(byte[] click) {
    return numberEnd(click, contentAt(click));
  }

  static long link(byte[] holder) {
    return number(holder, contentAt(holder));
  }

  static long row(byte[] click) {
    return number(click, rowAt(click)) / 2;
  }

  static boolean isPastVisit(byte[] click) {
    return number(click, rowAt(click)) % 2 != 0;
  }

  Click read(byte[] click, long link) {
    Instant time = Instant.ofEpochSecond(number(click, contentAt(click)));
    return codec.decode(
        link, time, ByteBuffer.wrap(click).position(numberEnd(click, rowAt(click))));
  }
}
