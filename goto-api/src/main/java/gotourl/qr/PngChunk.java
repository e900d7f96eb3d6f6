package gotourl.qr;

import static gotourl.qr.InvalidLogoException.damaged;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32;

/**
 * A chunk of a PNG file. A file is a signature followed by chunks, each with a length, a name, its
 * content and a CRC-32. Source: W3C, "Portable Network Graphics", third edition, section 5.
 */
record PngChunk(String name, ByteBuffer content) {

  private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1A, '\n'};
  private static final int NAME_BYTES = 4;

  /** The size of the length, the name and the checksum. */
  private static final int FRAME_BYTES = 12;

  /** Checks the signature of a file, and returns a buffer that starts at its first chunk. */
  static ByteBuffer open(byte[] file) throws InvalidLogoException {
    if (!Arrays.equals(Arrays.copyOf(file, SIGNATURE.length), SIGNATURE)) {
      throw new InvalidLogoException("The logo is not a PNG file. Convert it to PNG.");
    }
    return ByteBuffer.wrap(file).position(SIGNATURE.length);
  }

  /** Reads the next chunk and verifies its checksum. */
  static PngChunk read(ByteBuffer file) throws InvalidLogoException {
    if (file.remaining() < FRAME_BYTES) {
      throw damaged("it is truncated");
    }
    int length = file.getInt();
    if (length < 0 || length > file.remaining() - NAME_BYTES - Integer.BYTES) {
      throw damaged("it is truncated");
    }
    byte[] letters = new byte[NAME_BYTES];
    file.get(letters);
    String name = new String(letters, US_ASCII);
    if (!name.chars().allMatch(c -> c < 0x80 && Character.isLetter(c))) {
      throw damaged("a chunk has an invalid name");
    }
    PngChunk chunk = new PngChunk(name, file.slice(file.position(), length));
    if (file.position(file.position() + length).getInt() != chunk.checksum()) {
      throw damaged("the " + name + " chunk has a wrong checksum");
    }
    return chunk;
  }

  /** Returns the file that consists of these chunks. */
  static byte[] write(Iterable<PngChunk> chunks) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes(SIGNATURE);
    for (PngChunk chunk : chunks) {
      file.writeBytes(
          ByteBuffer.allocate(FRAME_BYTES + chunk.length())
              .putInt(chunk.length())
              .put(chunk.name.getBytes(US_ASCII))
              .put(chunk.content.duplicate())
              .putInt(chunk.checksum())
              .array());
    }
    return file.toByteArray();
  }

  static PngChunk of(String name, byte[] content) {
    return new PngChunk(name, ByteBuffer.wrap(content));
  }

  int length() {
    return content.limit();
  }

  int unsignedByte(int index) {
    return Byte.toUnsignedInt(content.get(index));
  }

  /** Returns whether a decoder must reject the file if it does not know this chunk. */
  boolean isCritical() {
    return Character.isUpperCase(name.charAt(0));
  }

  private int checksum() {
    CRC32 crc = new CRC32();
    crc.update(name.getBytes(US_ASCII));
    crc.update(content.duplicate());
    return (int) crc.getValue();
  }
}
