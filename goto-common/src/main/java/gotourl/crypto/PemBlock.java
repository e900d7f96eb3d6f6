package gotourl.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A block of a PEM file (RFC 7468).
 *
 * @param label the content type from the BEGIN line
 * @param text the base64 content, possibly preceded by legacy header lines
 */
public record PemBlock(String label, String text) {

  public static final String PRIVATE_KEY = "PRIVATE KEY";
  public static final String PUBLIC_KEY = "PUBLIC KEY";
  public static final String CERTIFICATE = "CERTIFICATE";

  private static final int LINE_CHARS = 64;

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  /** Returns the text of a block, which ends with a line break. */
  public static String encode(String label, byte[] bytes) {
    String lines = Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(US_ASCII)).encodeToString(bytes);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }

  /** Returns the blocks of a file, and ignores the text around them. */
  public static List<PemBlock> all(String file) {
    return BLOCK
        .matcher(file)
        .results()
        .map(each -> new PemBlock(each.group(1), each.group(2)))
        .toList();
  }

  /**
   * Returns the content of the first block with this label, or empty if it is missing or damaged.
   */
  public static Optional<byte[]> decode(String file, String label) {
    try {
      return all(file).stream()
          .filter(each -> each.label.equals(label))
          .findFirst()
          .map(PemBlock::bytes);
    } catch (IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  /** Throws {@link IllegalArgumentException} if the text is not valid base64. */
  public byte[] bytes() {
    return Base64.getDecoder().decode(text.replaceAll("\\s", ""));
  }
}
