package gotourl.config;

import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives the default host of short URLs, and recognises local hosts. */
final class PublicHost {

  /**
   * Matches host:port. Port 0 is excluded, because the actual port is not known until it is bound.
   */
  private static final Pattern ADDRESS = Pattern.compile("(?<host>.*):(?<port>[1-9]\\d{0,4})");

  private PublicHost() {}

  static boolean isLocal(BaseUrl base) {
    return UrlPolicy.isLoopback(
        base.authority().replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT));
  }

  /**
   * Derives the default of {@code -host} from the first listener whose address is valid in a URL,
   * so that links work wherever the server listens. With {@code -https-redirect} the server is
   * public, so the host is not derived from {@code -https} and the operator must set it.
   */
  static Optional<ConfiguredValue> byDefault(SettingValues values) {
    return of(values, Setting.HTTP, "")
        .or(() ->
            values.isGiven(Setting.HTTPS_REDIRECT)
                ? Optional.empty()
                : of(values, Setting.HTTPS, "https://"));
  }

  /** Adds https:// to a host without a scheme if an {@code -https} listener uses its port. */
  static String withScheme(String host, SettingValues values) {
    Matcher address = ADDRESS.matcher(host.split("/", 2)[0]);
    return address.matches()
            && values.texts(Setting.HTTPS).stream()
                .anyMatch(tls -> tls.endsWith(":" + address.group("port")))
        ? "https://" + host
        : host;
  }

  private static Optional<ConfiguredValue> of(
      SettingValues values, Setting setting, String scheme) {
    return values.texts(setting).stream()
        .map(ADDRESS::matcher)
        .filter(Matcher::matches)
        .filter(address -> Integer.parseInt(address.group("port")) <= ListenAddress.MAX_PORT)
        .map(address -> scheme + named(address.group("host")) + ":" + address.group("port"))
        // Without a scheme, port 443 would mean HTTPS.
        .map(host -> scheme.isEmpty() && host.endsWith(":443") ? "http://" + host : host)
        .filter(PublicHost::isHost)
        .findFirst()
        .map(host -> new ConfiguredValue(host, "-" + setting.key()));
  }

  /**
   * Returns whether the text is a valid URL host. An IPv6 address with a zone, such as {@code
   * fe80::1%eth0}, is not valid.
   */
  private static boolean isHost(String text) {
    try {
      var _ = BaseUrl.parse(text);
      return true;
    } catch (IllegalArgumentException noHost) {
      return false;
    }
  }

  private static String named(String host) {
    boolean isHere = List.of("", "0.0.0.0", "[::]", "127.0.0.1", "[::1]").contains(host);
    return isHere ? "localhost" : host;
  }
}
