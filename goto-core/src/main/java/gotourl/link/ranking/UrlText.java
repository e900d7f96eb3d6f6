package gotourl.link.ranking;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.visitor.QueryParameters;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Turns parts of a URL, which visitors control, into text that is safe to store and show. Escapes
 * are decoded as UTF-8. Invalid bytes and control characters become U+FFFD, and long values are
 * truncated. In the arguments, each char is one byte of the request.
 */
public final class UrlText {

  private static final char REPLACEMENT = '\ufffd';

  private static final Pattern PARAMETERS = Pattern.compile("[?#;]|&[^&=]*+=");

  private UrlText() {}

  /** Returns the value of a UTM parameter. It ends at a second query, which some mailers append. */
  public static String campaignValue(String raw) {
    return clean(decode(raw.split("\\?", 2)[0]).strip(), Campaign.MAX_CHARS).stripTrailing();
  }

  /**
   * Returns a requested path. It ends at anything that looks like a parameter or fragment, because
   * those can hold tokens and email addresses.
   *
   * @param hasApiKey if this accepts the decoded path, the result is empty
   */
  public static String path(String raw, Predicate<String> hasApiKey) {
    // Unlike in a query, a plus sign in a path is not a space.
    String path = decode(raw.replace("+", "%2B"));
    return hasApiKey.test(path) ? "" : clean(PARAMETERS.split(path, 2)[0], Click.MAX_PATH_CHARS);
  }

  private static String decode(String raw) {
    return QueryParameters.decode(new String(raw.getBytes(ISO_8859_1), UTF_8));
  }

  private static String clean(String text, int maxChars) {
    int length = Math.min(text.length(), maxChars);
    if (length > 0 && Character.isHighSurrogate(text.charAt(length - 1))) {
      length--;
    }
    StringBuilder clean = new StringBuilder(length);
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      clean.append(Character.isISOControl(c) ? REPLACEMENT : c);
    }
    return clean.toString();
  }
}
