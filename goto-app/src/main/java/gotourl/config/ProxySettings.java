package gotourl.config;

import gotourl.http.proxy.TrustedProxies;
import java.util.Locale;
import java.util.Map;

final class ProxySettings {

  /** The separator that each known proxy uses, by the lowercase name of its groups header. */
  private static final Map<String, String> GROUP_SEPARATORS =
      Map.of("remote-groups", ",", "x-forwarded-groups", ",", "x-authentik-groups", "|");

  private ProxySettings() {}

  static TrustedProxies of(SettingValues values) {
    TrustedProxies proxies = values.read(Setting.TRUST_PROXY, SettingParsers::proxies);
    String user = values.read(Setting.TRUST_USER_HEADER, SettingParsers::optionalHeader);
    String groups = values.read(Setting.TRUST_GROUPS_HEADER, SettingParsers::optionalHeader);
    String separator = groupSeparator(values, groups);
    if (values.isGiven(Setting.TRUST_USER_HEADER)) {
      if (!values.isGiven(Setting.TRUST_PROXY)) {
        values.addError(
            Setting.TRUST_USER_HEADER,
            "requires -trust-proxy, because any client could send this header");
      }
    } else {
      requireUserHeader(values, Setting.TRUST_GROUPS_HEADER);
      requireUserHeader(values, Setting.USER_SCOPES);
    }
    return proxies
        .withUserHeaders(user, groups, separator)
        .withCountryHeader(proxyHeader(values, Setting.COUNTRY_HEADER))
        .withClientIpHeader(proxyHeader(values, Setting.CLIENT_IP_HEADER));
  }

  private static String groupSeparator(SettingValues values, String header) {
    String given = values.read(Setting.TRUST_GROUPS_SEPARATOR, ProxySettings::separator);
    if (!given.isEmpty() && !values.isGiven(Setting.TRUST_GROUPS_HEADER)) {
      values.addError(Setting.TRUST_GROUPS_SEPARATOR, "requires -trust-groups-header");
    }
    if (header.isEmpty() || !given.isEmpty()) {
      return given;
    }
    String known = GROUP_SEPARATORS.getOrDefault(header.toLowerCase(Locale.ROOT), "");
    if (known.isEmpty()) {
      values.addError(
          Setting.TRUST_GROUPS_HEADER,
          "requires -trust-groups-separator for the header \"%s\"; set it to the character that your proxy puts between groups, such as \",\""
              .formatted(header));
    }
    return known;
  }

  private static String proxyHeader(SettingValues values, Setting setting) {
    String name = values.read(setting, SettingParsers::optionalHeader);
    if (!name.isEmpty() && !values.isGiven(Setting.TRUST_PROXY)) {
      values.addError(setting, "requires -trust-proxy, because any client could send this header");
    }
    return name;
  }

  private static String separator(String text) throws InvalidSettingException {
    if (!text.matches("\\p{Punct}?")) {
      throw new InvalidSettingException(
          "must be a single punctuation character, such as \",\" or \"|\"");
    }
    return text;
  }

  private static void requireUserHeader(SettingValues values, Setting setting) {
    if (values.isGiven(setting)) {
      values.addError(setting, "requires -trust-user-header");
    }
  }
}
