package gotourl.compat.shlink;

import gotourl.click.Click;
import java.util.Locale;
import java.util.Map;

/**
 * Builds a user agent from a click's browser, system and device. Goto never stores the real one,
 * but Shlink's clients parse it to draw their charts. The version numbers mean nothing.
 */
final class SyntheticUserAgent {
  private static final String WEBKIT = " AppleWebKit/537.36 (KHTML, like Gecko)";
  private static final String CHROME = WEBKIT + " Chrome/100.0 Safari/537.36";

  /** What follows the platform, for the browsers that common parsers know. */
  private static final Map<String, String> BROWSERS =
      Map.of(
          "chrome", CHROME,
          "firefox", " Gecko/20100101 Firefox/100.0",
          "safari", WEBKIT + " Version/15.0 Safari/605.1.15",
          "edge", CHROME + " Edg/100.0",
          "opera", CHROME + " OPR/100.0",
          "samsung", CHROME + " SamsungBrowser/20.0",
          "vivaldi", CHROME + " Vivaldi/5.0",
          "yandex", CHROME + " YaBrowser/22.0",
          "whale", CHROME + " Whale/3.0",
          "uc", CHROME + " UCBrowser/13.0");

  private SyntheticUserAgent() {}

  /** Returns an empty string if neither the browser nor the system is known. */
  static String of(Click click) {
    String platform = platform(click);
    String browser = BROWSERS.getOrDefault(click.browser().toLowerCase(Locale.ROOT), "");
    if (platform.isEmpty() && browser.isEmpty()) {
      return "";
    }
    boolean isPhone = click.device().equalsIgnoreCase("mobile");
    return "Mozilla/5.0 (" + platform + ")" + browser + (isPhone ? " Mobile" : "");
  }

  private static String platform(Click click) {
    return switch (click.system().toLowerCase(Locale.ROOT)) {
      case "android" -> "Linux; Android 10";
      case "ios" ->
          click.device().equalsIgnoreCase("tablet")
              ? "iPad; CPU OS 15_0 like Mac OS X"
              : "iPhone; CPU iPhone OS 15_0 like Mac OS X";
      case "windows" -> "Windows NT 10.0";
      case "macos" -> "Macintosh; Intel Mac OS X 10_15_7";
      case "linux" -> "X11; Linux x86_64";
      case "chromeos" -> "X11; CrOS x86_64 14541.0.0";
      default -> "";
    };
  }
}
