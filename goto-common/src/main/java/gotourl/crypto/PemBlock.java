package gotourl.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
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

  private static final Pattern BOUNDARY = Pattern.compile("-----(BEGIN|END) ([A-Z0-9 ]+)-----");

  /** Returns the text of a block, which ends with a line break. */
  public static String encode(String label, byte[] bytes) {
    String lines = Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(US_ASCII)).encodeToString(bytes);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }

  /** Returns the blocks of a file, and ignores the text around them. */
  public static List<PemBlock> all(String file) {
    List<PemBlock> blocks = new ArrayList<>();
    // The start of each open block, by label. A block that lacks its END line includes the next
    // one with that label, so that it is reported as damaged.
    Map<String, Integer> starts = new HashMap<>();
    for (Matcher boundary = BOUNDARY.matcher(file); boundary.find(); ) {
      String label = boundary.group(2);
      Integer start = starts.get(label);
      if (boundary.group(1).equals("BEGIN")) {
        starts.putIfAbsent(label, boundary.end());
      } else if (start != null) {
        blocks.add(new PemBlock(label, file.substring(start, boundary.start())));
        starts = new HashMap<>();
      }
    }
    return List.copyOf(blocks);
  }

  /**
   * Returns whether the last block with this label lacks its END line, so {@link #all} omits it.
   */
  public static boolean isLastTruncated(String file, String label) {
    return file.lastIndexOf("-----BEGIN " + label + "-----")
        > file.lastIndexOf("-----END " + label + "-----");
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
