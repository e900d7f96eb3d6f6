package gotourl.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.code.LinkKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * Checksums of the values that a link had in the source of its import. A later import of that
 * source uses them to tell the source's changes from edits made in Goto. Edits leave the baseline
 * as it is. Its first two bytes identify the row, and only the importer interprets the rest.
 */
public final class ImportBaseline {

  /** The baseline of a link that was not imported. */
  public static final ImportBaseline NONE = new ImportBaseline(new byte[0]);

  private final byte[] bytes;

  private ImportBaseline(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Reads all remaining bytes of the buffer. */
  public static ImportBaseline read(ByteBuffer in) {
    byte[] bytes = new byte[in.remaining()];
    in.get(bytes);
    return new ImportBaseline(bytes);
  }

  /** Returns the checksum that identifies a row by its code and creation time. */
  public static short row(LinkKey key, ImportOrigin origin) {
    String row =
        origin.created().map(at -> key.code() + " " + at.toEpochMilli()).orElse(key.code());
    CRC32C checksum = new CRC32C();
    checksum.update(row.getBytes(UTF_8));
    return (short) (checksum.getValue() >> 1);
  }

  public boolean isOfRow(LinkKey key, ImportOrigin origin) {
    return bytes.length >= Short.BYTES && ByteBuffer.wrap(bytes).getShort() == row(key, origin);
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
    return other instanceof ImportBaseline baseline && Arrays.equals(bytes, baseline.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(bytes);
  }
}
