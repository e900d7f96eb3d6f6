package gotourl.visitor;

/**
 * The type of the visitor's device, detected from the user agent. An iPad counts as a {@link
 * #DESKTOP} when Safari requests desktop sites, as it does by default, because it then claims to be
 * a Mac.
 */
enum FormFactor {
  MOBILE("mobile"),
  TABLET("tablet"),
  DESKTOP("desktop"),

  /** Televisions, game consoles, headsets, non-browser apps and command-line clients. */
  OTHER("other");

  /**
   * Markers of televisions, Fire TV, Chromecast, consoles and VR headsets, whose user agents
   * otherwise look like a computer, phone or tablet.
   */
  private static final String[] OTHER_SIGNS = {
    "TV", "BRAVIA", "; AFT", "CrKey", "Xbox", "PlayStation", "Nintendo", " VR "
  };

  private final String label;

  FormFactor(String label) {
    this.label = label;
  }

  /** Returns the name used in statistics. */
  String label() {
    return label;
  }

  static FormFactor of(String userAgent, Device system, ClientHints hints) {
    for (String sign : OTHER_SIGNS) {
      if (userAgent.contains(sign)) {
        return OTHER;
      }
    }
    // Opera Mini and Opera Mobile run on phones, but do not send "Mobile".
    if (hints.isMobile() || (isMobileOpera(userAgent) && system != Device.IOS)) {
      return MOBILE;
    }
    return switch (system) {
      case WINDOWS, MACOS, LINUX, CHROMEOS -> DESKTOP;
      case IOS -> userAgent.contains("iPad") ? TABLET : MOBILE;
      case ANDROID -> userAgent.contains("Mobile") ? MOBILE : androidTablet(userAgent);
      // HarmonyOS tablets also send "Mobile", so check for "Tablet" first.
      case OTHER ->
          userAgent.contains("Tablet") ? TABLET : userAgent.contains("Mobile") ? MOBILE : OTHER;
    };
  }

  private static boolean isMobileOpera(String userAgent) {
    return userAgent.contains("Opera Mini") || userAgent.contains("Opera Mobi");
  }

  /**
   * Classifies an Android user agent without "Mobile", which is a tablet browser or a non-browser
   * app.
   */
  private static FormFactor androidTablet(String userAgent) {
    return userAgent.startsWith("Mozilla/") || userAgent.contains("Opera Tablet") ? TABLET : OTHER;
  }
}
