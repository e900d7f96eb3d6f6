package gotourl.visitor;

import org.jspecify.annotations.Nullable;

/**
 * The operating system of the visitor's device, detected from the user agent. Command-line clients
 * are {@link #OTHER}. The detection must not change, or stored redirect rules would match other
 * visitors; {@link UserAgent} corrects it for statistics.
 */
public enum Device {
  ANDROID("android"),
  IOS("ios"),
  WINDOWS("windows"),
  MACOS("macos"),
  LINUX("linux"),
  CHROMEOS("chromeos"),
  OTHER("other");

  /** Markers of Linux devices that are not computers, such as televisions and some phones. */
  private static final String[] NON_COMPUTER_MARKERS = {"TV", "Tizen", "Web0S", "KAIOS"};

  private final String label;

  Device(String label) {
    this.label = label;
  }

  /** Returns the name used in statistics. */
  String label() {
    return label;
  }

  /**
   * Detects the operating system. The order matters, because ChromeOS, Android and iOS also mention
   * the systems they derive from, and old Windows phones mention Android.
   */
  static Device of(String userAgent) {
    if (userAgent.contains("Windows")) {
      return userAgent.contains("Windows Phone") ? OTHER : WINDOWS;
    }
    if (userAgent.contains("iPhone") || userAgent.contains("iPad") || userAgent.contains("iPod")) {
      return IOS;
    }
    if (userAgent.contains("Android")) {
      return ANDROID;
    }
    if (userAgent.contains("Mac OS X") || userAgent.contains("Macintosh")) {
      return MACOS;
    }
    if (userAgent.contains("CrOS")) {
      return CHROMEOS;
    }
    return userAgent.contains("Linux") && isComputer(userAgent) ? LINUX : OTHER;
  }

  private static boolean isComputer(String userAgent) {
    for (String sign : NON_COMPUTER_MARKERS) {
      if (userAgent.contains(sign)) {
        return false;
      }
    }
    return true;
  }

  /** The device groups that redirect rules can match. The names are the same as in Shlink. */
  public enum DeviceGroup {
    ANDROID("android"),
    IOS("ios"),
    MOBILE("mobile"),
    WINDOWS("windows"),
    MACOS("macos"),
    LINUX("linux"),
    CHROMEOS("chromeos"),
    DESKTOP("desktop");

    private final String label;

    DeviceGroup(String label) {
      this.label = label;
    }

    /** Returns the name used in redirect rules. */
    public String label() {
      return label;
    }

    public boolean has(Device device) {
      return switch (this) {
        case ANDROID -> device == Device.ANDROID;
        case IOS -> device == Device.IOS;
        case MOBILE -> device == Device.ANDROID || device == Device.IOS;
        case WINDOWS -> device == Device.WINDOWS;
        case MACOS -> device == Device.MACOS;
        case LINUX -> device == Device.LINUX;
        case CHROMEOS -> device == Device.CHROMEOS;
        case DESKTOP ->
            WINDOWS.has(device) || MACOS.has(device) || LINUX.has(device) || CHROMEOS.has(device);
      };
    }

    public static @Nullable DeviceGroup named(String label) {
      for (DeviceGroup group : values()) {
        if (group.label.equalsIgnoreCase(label)) {
          return group;
        }
      }
      return null;
    }
  }
}
