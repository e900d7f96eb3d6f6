package gotourl.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Records that a link's title was fetched from a page, rather than typed. It has checksums instead
 * of flags, so it stays correct when an edit, an import or an older version of Goto changes the
 * title or the target without knowing about it.
 *
 * @param version the version of the link that saved the title, or 0 if that is unknown
 * @param editedVersion the last version before it that was an edit
 */
public record FetchedTitle(int titleChecksum, int targetChecksum, int version, int editedVersion) {

  /** Stands for the target if the title still has to be fetched from the link's current one. */
  public static final String NO_TARGET = "";

  public static final int BYTES = 4 * Integer.BYTES;

  static FetchedTitle of(String title, String target, int version, int editedVersion) {
    return new FetchedTitle(checksum(title), checksum(target), version, editedVersion);
  }

  public static FetchedTitle read(ByteBuffer in) {
    return new FetchedTitle(in.getInt(), in.getInt(), in.getInt(), in.getInt());
  }

  public byte[] toBytes() {
    return ByteBuffer.allocate(BYTES)
        .putInt(titleChecksum)
        .putInt(targetChecksum)
        .putInt(version)
        .putInt(editedVersion)
        .array();
  }

  boolean describes(String title) {
    return titleChecksum == checksum(title);
  }

  boolean isFrom(String target) {
    return targetChecksum == checksum(target);
  }

  private static int checksum(String text) {
    CRC32C checksum = new CRC32C();
    checksum.update(text.getBytes(UTF_8));
    return (int) checksum.getValue();
  }
}
