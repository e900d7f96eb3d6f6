package gotourl.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/** Divides an input at separators, so that a mutation can change the length of one part. */
public final class InputParts {
  private static final String SEPARATOR = "<~>";

  private InputParts() {}

  public static byte[] join(List<byte[]> parts) {
    return String.join(SEPARATOR, parts.stream().map(part -> new String(part, ISO_8859_1)).toList())
        .getBytes(ISO_8859_1);
  }

  /** Returns at least one part. */
  public static List<byte[]> split(byte[] input) {
    return Arrays.stream(new String(input, ISO_8859_1).split(SEPARATOR, -1))
        .map(part -> part.getBytes(ISO_8859_1))
        .toList();
  }

  /** Returns one byte followed by the content. */
  public static byte[] tagged(int tag, ByteBuffer content) {
    return ByteBuffer.allocate(1 + content.remaining())
        .put((byte) tag)
        .put(content.duplicate())
        .array();
  }

  /** Returns the bytes after the first one. */
  public static byte[] rest(byte[] part) {
    return Arrays.copyOfRange(part, 1, part.length);
  }

  public static byte[] bytes(ByteBuffer content) {
    return rest(tagged(0, content));
  }

  public static int crc32c(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
