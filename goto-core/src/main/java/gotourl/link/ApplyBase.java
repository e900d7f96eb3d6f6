package gotourl.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * What the file of {@code goto apply} has last said about a link. It begins with the checksum of
 * the file's tag, and a byte that is 1 if the file lists the link. {@code ApplyValues} interprets
 * the rest. Other changes leave it as it is, but it counts only while the link has that tag.
 */
public final class ApplyBase {

  /** The base of a link that no file manages. */
  public static final ApplyBase NONE = new ApplyBase(new byte[0]);

  private static final int HEAD_BYTES = Integer.BYTES + 1;

  private final byte[] bytes;

  private ApplyBase(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Returns a base with the remaining bytes of {@code values}. */
  public static ApplyBase of(TagName tag, boolean isListed, ByteBuffer values) {
    ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + values.remaining());
    return new ApplyBase(
        out.putInt(checksum(tag)).put((byte) (isListed ? 1 : 0)).put(values).array());
  }

  /** Reads all remaining bytes of the buffer. */
  public static ApplyBase read(ByteBuffer in) {
    byte[] bytes = new byte[in.remaining()];
    in.get(bytes);
    return bytes.length == 0 ? NONE : new ApplyBase(bytes);
  }

  private static int checksum(TagName tag) {
    CRC32C checksum = new CRC32C();
    checksum.update(tag.folded().getBytes(UTF_8));
    return (int) checksum.getValue();
  }

  public boolean isOf(TagName tag) {
    return bytes.length >= HEAD_BYTES && ByteBuffer.wrap(bytes).getInt() == checksum(tag);
  }

  public boolean isOfAny(Tags tags) {
    return !isNone() && tags.names().stream().anyMatch(this::isOf);
  }

  /** Returns whether a file lists the link that has these tags. */
  public boolean isListed(Tags tags) {
    return isOfAny(tags) && bytes[Integer.BYTES] == 1;
  }

  public ByteBuffer values() {
    return ByteBuffer.wrap(bytes).asReadOnlyBuffer().position(HEAD_BYTES);
  }

  public byte[] toBytes() {
    return bytes.clone();
  }

  /** Returns the number of bytes. */
  public int size() {
    return bytes.length;
  }

  public boolean isNone() {
    return bytes.length == 0;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ApplyBase base && Arrays.equals(bytes, base.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  /** Omits the bytes, because they can have the hash of a password. */
  @Override
  public String toString() {
    return "ApplyBase[" + bytes.length + " bytes]";
  }
}
