package gotourl.link.url;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Converts between human-readable and serialized URLs. */
public final class ReadableUrl {

  /** ASCII characters that the parser encodes in some part of a URL. */
  private static final String ENCODED = " \"'<>^`{}";

  private static final String USUAL_SCHEME = "https://";

  private ReadableUrl() {}

  /**
   * Serializes a URL or the beginning of a URL. If the text has no scheme, the result has none
   * either. Returns empty if the text cannot be the beginning of an http or https URL.
   */
  public static Optional<String> serialise(String text) {
    String clean = UrlParser.clean(text);
    String scheme = UrlParser.scheme(clean);
    boolean isWhole = scheme != null && (scheme.equals("http") || scheme.equals("https"));
    if (clean.isEmpty() || (!isWhole && UrlParser.isSlash(clean.charAt(0)))) {
      return Optional.empty();
    }
    try {
      String url =
          scheme != null && isWhole
              ? UrlParser.parse(scheme, clean).serialise()
              : UrlParser.parse("https", USUAL_SCHEME + clean)
                  .serialise()
                  .substring(USUAL_SCHEME.length());
      boolean isSlashAdded =
          url.endsWith("/") && !UrlParser.isSlash(clean.charAt(clean.length() - 1));
      return Optional.of(isSlashAdded ? url.substring(0, url.length() - 1) : url);
    } catch (InvalidUrlException noUrl) {
      return Optional.empty();
    }
  }

  /** Returns whether serializing a URL may percent-encode this character. */
  public static boolean isEncoded(int codePoint) {
    return codePoint >= 0x80 || ENCODED.indexOf(codePoint) >= 0;
  }

  /**
   * Decodes the percent-encoded characters for which {@link #isEncoded} is true. Other escapes are
   * kept, because decoding them could change the meaning of the URL ({@code %2F} is not the same as
   * {@code /}).
   */
  public static String decode(String url) {
    int percent = url.indexOf('%');
    if (percent < 0) {
      return url;
    }
    StringBuilder out = new StringBuilder(url.length());
    byte[] bytes = new byte[4];
    int i = 0;
    while (i < url.length()) {
      int count = encodedBytes(url, i, bytes);
      String character = count == 0 ? "" : new String(bytes, 0, count, StandardCharsets.UTF_8);
      if (count > 0
          && character.codePointCount(0, character.length()) == 1
          && character.charAt(0) != '\uFFFD'
          && isEncoded(character.codePointAt(0))) {
        out.append(character);
        i += 3 * count;
      } else {
        out.append(url.charAt(i));
        i++;
      }
    }
    return out.toString();
  }

  /**
   * Reads the percent-encoded bytes of one character and returns their count, or 0 if there are
   * none.
   */
  private static int encodedBytes(String url, int at, byte[] into) {
    int first = encodedByte(url, at);
    if (first < 0) {
      return 0;
    }
    int count = first < 0x80 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
    for (int i = 0; i < count; i++) {
      int next = encodedByte(url, at + 3 * i);
      if (next < 0) {
        return 0;
      }
      into[i] = (byte) next;
    }
    return count;
  }

  private static int encodedByte(String url, int at) {
    if (at + 2 >= url.length() || url.charAt(at) != '%') {
      return -1;
    }
    int high = Character.digit(url.charAt(at + 1), 16);
    int low = Character.digit(url.charAt(at + 2), 16);
    return high < 0 || low < 0 ? -1 : high << 4 | low;
  }
}
