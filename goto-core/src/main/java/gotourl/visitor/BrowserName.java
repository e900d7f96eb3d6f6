package gotourl.visitor;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The browsers and apps that statistics name but {@link Browser} does not. They are a separate type
 * because stored redirect rules use {@code Browser}: a rule for Chrome must keep matching Brave,
 * and a rule for "other" must keep matching Instagram.
 *
 * <p>The first match wins. Apps come first, because they also mention the browser that they embed.
 */
enum BrowserName {
  MESSENGER("FBAN/Messenger", "FBAN/Orca", "FB_IAB/Orca", "FB_IAB/MESSENGER"),
  THREADS(" Barcelona "),
  INSTAGRAM("Instagram"),
  WHATSAPP("WA4A/", "WAiOS/", "WhatsApp/"),
  FACEBOOK("FBAN/", "FBAV/", "FB_IAB/", "MetaIAB"),
  TIKTOK("musical_ly", "trill_", "AppName/ultralite", "TikTok "),
  LINKEDIN("LinkedInApp"),
  X("Twitter for ", "TwitterAndroid"),
  SNAPCHAT("Snapchat"),
  PINTEREST("[Pinterest/", "Pinterest for "),
  WECHAT("MicroMessenger/"),
  TELEGRAM("Telegram-Android/"),
  LINE(" Line/"),
  KAKAOTALK("KAKAOTALK"),
  NAVER("NAVER("),
  GOOGLE("GSA/", "GoogleApp/"),
  BING("Sapphire/", "BingWeb"),
  BAIDU("baiduboxapp", "BaiduBoxApp", "baidubrowser", "BIDUBrowser"),
  QQ("QQBrowser/", " QQ/"),
  BRAVE(" Brave/", " Brave Chrome/", "Safari/604.1 Brave", "Safari/605.1.15 Brave"),
  DUCKDUCKGO("DuckDuckGo/", "Ddg/"),
  ECOSIA("Ecosia"),
  VIVALDI("Vivaldi/"),
  YANDEX("YaBrowser/", "YaSearchBrowser/"),
  UC("UCBrowser", "UCWEB"),
  HUAWEI("HuaweiBrowser/"),
  XIAOMI("MiuiBrowser/"),
  WHALE("Whale/"),
  SILK("Silk/"),

  /** Any other app that shows pages in the web view of Android or iOS. */
  WEBVIEW;

  private static final List<BrowserName> ALL = List.of(values());

  private final String label = name().toLowerCase(Locale.ROOT);

  @SuppressWarnings("ImmutableEnumChecker") // The array is private and never changed.
  private final String[] markers;

  BrowserName(String... markers) {
    this.markers = markers;
  }

  /** Returns the name used in statistics. */
  String label() {
    return label;
  }

  /** Returns the most specific name of the browser: one of these or one of {@link Browser}. */
  static String labelOf(String userAgent, ClientHints hints) {
    for (BrowserName name : ALL) {
      for (String marker : name.markers) {
        if (userAgent.contains(marker)) {
          return name.label;
        }
      }
    }
    String hinted = hintedLabel(hints);
    if (hinted != null) {
      return hinted;
    }
    Browser browser = Browser.of(userAgent);
    return browser == Browser.OTHER && isWebView(userAgent) ? WEBVIEW.label : browser.label();
  }

  /** Names the browsers that send Chrome's user agent, always or for some sites. */
  private static @Nullable String hintedLabel(ClientHints hints) {
    for (String brand : hints.brandNames()) {
      String label =
          switch (brand) {
            case "Brave" -> BRAVE.label;
            case "DuckDuckGo" -> DUCKDUCKGO.label;
            case "Vivaldi" -> VIVALDI.label;
            case "YaBrowser", "Yandex" -> YANDEX.label;
            case "Whale" -> WHALE.label;
            case "Microsoft Edge" -> Browser.EDGE.label();
            case "Opera", "Opera GX" -> Browser.OPERA.label();
            case "Samsung Internet" -> Browser.SAMSUNG.label();
            default -> null;
          };
      if (label != null) {
        return label;
      }
    }
    return null;
  }

  /** Android marks its web view with "wv". The web view of iOS leaves out "Safari". */
  private static boolean isWebView(String userAgent) {
    return userAgent.contains("; wv)")
        || (userAgent.contains("like Mac OS X) AppleWebKit/") && !userAgent.contains("Safari"));
  }
}
