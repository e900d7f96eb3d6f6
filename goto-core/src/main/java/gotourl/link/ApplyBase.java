package gotourl.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * What the file of {@code goto apply} has last said about a link. It has the checksum of the file's
 * tag, a byte that is 1 if the file lists the link, and values that {@code ApplyValues} interprets.
 * Other changes leave it as it is, but it counts only while the link has that tag.
 *
 * <p>The bytes begin with the two versions of {@link #savedAloneAfter}. Bases are equal if the file
 * has said the same, whatever those are.
 */
public final class ApplyBase {

  /** The base of a link that no file manages. */
  public static final ApplyBase NONE = new ApplyBase(new byte[0]);

  private static final int TAG_OFFSET = 2 * Integer.BYTES;
  private static final int LISTED_OFFSET = TAG_OFFSET + Integer.BYTES;
  private static final int HEAD_BYTES = LISTED_OFFSET + 1;

  private final byte[] bytes;

  private ApplyBase(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Returns a base with the remaining bytes of {@code values}. */
  public static ApplyBase of(TagName tag, boolean isListed, ByteBuffer values) {
    ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + values.remaining()).position(TAG_OFFSET);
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

  /** Returns this base for the link's next version, which changes nothing else and is no edit. */
  public ApplyBase savedAloneAfter(Link link) {
    return bytes.length < HEAD_BYTES
        ? this
        : new ApplyBase(
            ByteBuffer.wrap(toBytes())
                .putInt(link.version() + 1)
                .putInt(link.editedVersion())
                .array());
  }

  /** See {@link Link#editedVersion}. The argument is the version that has this base. */
  int editedVersion(int version) {
    return bytes.length >= HEAD_BYTES && ByteBuffer.wrap(bytes).getInt() == version
        ? ByteBuffer.wrap(bytes).getInt(Integer.BYTES)
        : version;
  }

  public boolean isOf(TagName tag) {
    return bytes.length >= HEAD_BYTES && ByteBuffer.wrap(bytes).getInt(TAG_OFFSET) == checksum(tag);
  }

  public boolean isOfAny(Tags tags) {
    return !isNone() && tags.names().stream().anyMatch(this::isOf);
  }

  /** Returns whether a file lists the link that has these tags. */
  public boolean isListed(Tags tags) {
    return isOfAny(tags) && isListed();
  }

  /** Returns whether the file lists the link, even if its tag has been renamed or deleted since. */
  public boolean isListed() {
    return bytes.length >= HEAD_BYTES && bytes[LISTED_OFFSET] == 1;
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
    return other instanceof ApplyBase base && compared().equals(base.compared());
  }

  @Override
  public int hashCode() {
    return compared().hashCode();
  }

  private ByteBuffer compared() {
    return ByteBuffer.wrap(bytes).position(bytes.length < HEAD_BYTES ? 0 : TAG_OFFSET);
  }

  /** Omits the bytes, because they can have the hash of a password. */
  @Override
  public String toString() {
    return "ApplyBase[" + bytes.length + " bytes]";
  }
}
