package gotourl.link;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Checksums of the values that a link had in the source of its import. A later import of that
 * source uses them to tell the source's changes from edits made in Goto. Edits leave the baseline
 * as it is, and only the importer interprets its bytes.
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
