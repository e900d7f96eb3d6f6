package gotourl.visitor;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The client hints that Chromium-based browsers send with every HTTPS request. Each value is the
 * raw header, or empty if it was not sent.
 *
 * @param brands the Sec-CH-UA header, such as {@code "Brave";v="143", "Chromium";v="143"}
 * @param platform the Sec-CH-UA-Platform header, such as {@code "Android"} (with the quotes)
 * @param mobile the Sec-CH-UA-Mobile header: {@code ?1} or {@code ?0}
 */
public record ClientHints(String brands, String platform, String mobile) {

  /** The hints of a request that has none. */
  public static final ClientHints NONE = new ClientHints("", "", "");

  /** The number of brands that are read. Browsers send at most five. */
  private static final int MAX_BRANDS = 8;

  /** Returns the quoted names in {@link #brands}, without their versions. */
  List<String> brandNames() {
    List<String> names = new ArrayList<>();
    int open = brands.indexOf('"');
    while (open >= 0 && names.size() < MAX_BRANDS) {
      int close = brands.indexOf('"', open + 1);
      if (close < 0) {
        break;
      }
      if (!brands.startsWith("=", open - 1)) {
        names.add(brands.substring(open + 1, close));
      }
      open = brands.indexOf('"', close + 1);
    }
    return names;
  }

  /** Returns whether this is an automated Chrome, which may well send another user agent. */
  boolean isHeadless() {
    return brands.contains("\"HeadlessChrome\"");
  }

  boolean isMobile() {
    return mobile.equals("?1");
  }

  /**
   * Returns the operating system, or null if the user agent is the better source. That includes
   * "Linux", which televisions send too.
   */
  @Nullable Device system() {
    return switch (platform) {
      case "\"Android\"" -> Device.ANDROID;
      case "\"Windows\"" -> Device.WINDOWS;
      case "\"macOS\"" -> Device.MACOS;
      case "\"Chrome OS\"", "\"Chromium OS\"" -> Device.CHROMEOS;
      default -> null;
    };
  }
}
