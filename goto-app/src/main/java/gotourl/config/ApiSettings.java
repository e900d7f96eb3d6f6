package gotourl.config;

import gotourl.http.handler.ApiOptions;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the settings for the compatibility APIs and for CORS. */
final class ApiSettings {
  /** Any scheme is allowed, because browser extensions have their own. */
  private static final Pattern ORIGIN =
      Pattern.compile(
          "([a-z][a-z0-9+.-]*)://([a-z0-9._-]+|\\[[0-9a-f:.]+\\])(?::([1-9][0-9]{0,4}))?/?");

  private static final int MAX_PORT = 65_535;

  private ApiSettings() {}

  static ApiOptions of(SettingValues values) {
    return new ApiOptions(
        values.read(Setting.SHLINK_API, SettingParsers::onOrOff),
        values.read(Setting.YOURLS_API, SettingParsers::onOrOff),
        Set.copyOf(values.readAll(Setting.CORS, ApiSettings::origin)));
  }

  /**
   * Returns an origin as browsers send it: in lower case, and without a default port or a slash.
   */
  private static String origin(String text) throws InvalidSettingException {
    if (text.equals(ApiOptions.ANY_ORIGIN)) {
      return text;
    }
    Matcher origin = ORIGIN.matcher(text.toLowerCase(Locale.ROOT));
    if (!origin.matches()
        || (origin.group(3) != null && Integer.parseInt(origin.group(3)) > MAX_PORT)) {
      throw new InvalidSettingException(
          "must be * or an origin without a path, such as https://app.example or http://localhost:5173");
    }
    String scheme = origin.group(1);
    String port = origin.group(3);
    boolean isDefaultPort =
        port == null
            || (scheme.equals("http") && port.equals("80"))
            || (scheme.equals("https") && port.equals("443"));
    return scheme + "://" + origin.group(2) + (isDefaultPort ? "" : ":" + port);
  }
}
