package gotourl.visitor;

import org.jspecify.annotations.Nullable;

/**
 * The browsers that redirect rules can match. In-app browsers are {@link #OTHER}. The detection
 * must not change, or stored rules would match other visitors; add names to {@link BrowserName}.
 */
public enum Browser {
  CHROME("chrome"),
  FIREFOX("firefox"),
  SAFARI("safari"),
  EDGE("edge"),
  OPERA("opera"),
  SAMSUNG("samsung"),
  OTHER("other");

  private static final String[] EDGE_SIGNS = {"Edg/", "EdgA/", "EdgiOS/", "Edge/"};
  private static final String[] OPERA_SIGNS = {"OPR/", "OPT/", "OPX/", "OPiOS/", "Opera"};

  /**
   * Substrings that identify other browsers whose user agents mention Chrome, Firefox or Safari.
   */
  private static final String[] OTHER_SIGNS = {
    "Vivaldi/",
    "YaBrowser/",
    "UCBrowser/",
    "Whale/",
    "HuaweiBrowser/",
    "MiuiBrowser/",
    "QQBrowser/",
    "DuckDuckGo/",
    "Ddg/",
    "Seamonkey/",
    "SeaMonkey/",
    "; wv)",
    "FBAN/",
    "FBAV/",
    "Instagram",
    "Electron/",
  };

  private final String label;

  Browser(String label) {
    this.label = label;
  }

  /** Returns the name used in redirect rules. */
  public String label() {
    return label;
  }

  public static @Nullable Browser named(String label) {
    for (Browser browser : values()) {
      if (browser.label.equalsIgnoreCase(label)) {
        return browser;
      }
    }
    return null;
  }

  /**
   * Detects the browser. Most user agents also mention Safari and Chrome, so the more specific
   * names are checked first.
   */
  static Browser of(String userAgent) {
    if (hasOne(userAgent, EDGE_SIGNS)) {
      return EDGE;
    }
    if (hasOne(userAgent, OPERA_SIGNS)) {
      return OPERA;
    }
    if (userAgent.contains("SamsungBrowser/")) {
      return SAMSUNG;
    }
    if (hasOne(userAgent, OTHER_SIGNS)) {
      return OTHER;
    }
    if (userAgent.contains("Firefox/") || userAgent.contains("FxiOS/")) {
      return FIREFOX;
    }
    if (userAgent.contains("Chrome/") || userAgent.contains("CriOS/")) {
      return CHROME;
    }
    // The old Android browser also sends "Safari/" and "Version/".
    boolean safari = userAgent.contains("Safari/") && userAgent.contains("Version/");
    return safari && !userAgent.contains("Android") ? SAFARI : OTHER;
  }

  private static boolean hasOne(String userAgent, String[] signs) {
    for (String sign : signs) {
      if (userAgent.contains(sign)) {
        return true;
      }
    }
    return false;
  }
}
