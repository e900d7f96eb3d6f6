package gotourl.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.url.PercentEncoding;
import gotourl.link.url.RequestUrl;
import gotourl.visitor.AddressBlock;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operator's proxy for HTTPS requests, and the hosts that are reached without it. */
final class HttpProxy {

  private final RequestUrl url;
  private final Map<String, String> headers;
  private final Predicate<RequestUrl> isExempt;
  private final boolean isFromEnvironment;

  private HttpProxy(
      RequestUrl url,
      Map<String, String> headers,
      Predicate<RequestUrl> isExempt,
      boolean isFromEnvironment) {
    this.url = url;
    this.headers = headers;
    this.isExempt = isExempt;
    this.isFromEnvironment = isFromEnvironment;
  }

  static Optional<HttpProxy> ofSystem() {
    return of(System.getenv(), System.getProperties());
  }

  /**
   * Reads Java's proxy properties, or else the variables that curl reads. A value that Goto cannot
   * use is only logged, because it may be meant for other programs.
   */
  static Optional<HttpProxy> of(Map<String, String> environment, Properties properties) {
    String host = properties.getProperty("https.proxyHost", "");
    String text =
        host.isEmpty()
            ? variable(environment, "https_proxy")
            : authority(host, properties.getProperty("https.proxyPort", "443"));
    if (text.isEmpty()) {
      return Optional.empty();
    }
    String patterns = properties.getProperty("http.nonProxyHosts", "");
    Optional<HttpProxy> proxy =
        parse(
            text,
            patterns.isEmpty()
                ? noProxy(variable(environment, "no_proxy"))
                : nonProxyHosts(patterns),
            host.isEmpty());
    if (proxy.isEmpty()) {
      System.getLogger(HttpProxy.class.getName())
          .log(
              Level.WARNING,
              host.isEmpty()
                  ? "HTTPS_PROXY is ignored: it must be a URL such as http://proxy.example:3128"
                  : "https.proxyHost and https.proxyPort are ignored: they must be a host and a port");
    }
    return proxy;
  }

  /** Returns the HTTP proxy that one of the JVM's selectors chooses for a URL. */
  static Optional<HttpProxy> selectedBy(ProxySelector selector, RequestUrl url) {
    // A browser allows quotes and braces in a host, but a URI does not.
    Proxy first =
        selector.select(URI.create(PercentEncoding.PATH.encode(url.root().text()))).getFirst();
    return first.type() == Proxy.Type.HTTP && first.address() instanceof InetSocketAddress address
        ? parse(authority(address.getHostString(), "" + address.getPort()), _ -> false, false)
        : Optional.empty();
  }

  private static String authority(String host, String port) {
    return (host.matches("[^\\[]*:.*") ? "[" + host + "]" : host) + ":" + port;
  }

  private static String variable(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "").strip();
    return value.isEmpty()
        ? environment.getOrDefault(name.toUpperCase(Locale.ROOT), "").strip()
        : value;
  }

  private static Optional<HttpProxy> parse(
      String text, Predicate<RequestUrl> isExempt, boolean isFromEnvironment) {
    // The groups are the optional scheme, the optional credentials and the rest.
    Matcher parts = Pattern.compile("(?s)(\\w+://)?(?:(.*)@)?(.*)").matcher(text);
    if (!parts.matches()) {
      throw new AssertionError("every part of the pattern is optional");
    }
    String scheme = parts.group(1) == null ? "http://" : parts.group(1);
    Map<String, String> headers =
        parts.group(2) == null ? Map.of() : Map.of("Proxy-Authorization", basic(parts.group(2)));
    return RequestUrl.parse(scheme + parts.group(3))
        .map(url -> new HttpProxy(url, headers, isExempt, isFromEnvironment));
  }

  /** Decodes only percent escapes, so that a password may contain a bare plus or percent sign. */
  private static String basic(String userInfo) {
    String escaped = userInfo.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
    String pair = URLDecoder.decode(escaped, UTF_8) + (userInfo.contains(":") ? "" : ":");
    return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
  }

  /** Parses a list such as {@code id.example.org|*.corp|10.*}. */
  private static Predicate<RequestUrl> nonProxyHosts(String list) {
    Pattern hosts =
        Pattern.compile(
            Stream.of(list.split("\\|"))
                .map(entry -> Pattern.quote(entry.strip()).replace("*", "\\E.*\\Q"))
                .collect(Collectors.joining("|")),
            Pattern.CASE_INSENSITIVE);
    return url -> hosts.matcher(url.host()).matches();
  }

  /** Parses a list such as {@code example.org,.corp,id.example:8443,10.0.0.0/8}. */
  private static Predicate<RequestUrl> noProxy(String list) {
    return Stream.of(list.toLowerCase(Locale.ROOT).split("[,\\s]+"))
        .filter(entry -> !entry.isEmpty())
        .map(HttpProxy::noProxyEntry)
        .reduce(_ -> false, Predicate::or);
  }

  private static Predicate<RequestUrl> noProxyEntry(String entry) {
    try {
      AddressBlock block = AddressBlock.parse(entry);
      return url -> literal(url).filter(block::contains).isPresent();
    } catch (IllegalArgumentException notAnAddress) {
      String suffix = "." + entry.replaceAll("^\\*?\\.|\\.$", "");
      return url ->
          entry.equals("*")
              || ("." + url.host()).endsWith(suffix)
              || ("." + url.host() + ":" + url.port()).endsWith(suffix);
    }
  }

  private static Optional<InetAddress> literal(RequestUrl url) {
    try {
      return Optional.of(InetAddress.ofLiteral(url.host()));
    } catch (IllegalArgumentException aName) {
      return Optional.empty();
    }
  }

  /** Returns whether a request goes through the proxy. Plain HTTP and loopback never do. */
  boolean isUsedFor(RequestUrl target) {
    return target.isSecure()
        && !("." + target.host()).endsWith(".localhost")
        && literal(target).filter(InetAddress::isLoopbackAddress).isEmpty()
        && !isExempt.test(target);
  }

  /** Returns whether the proxy comes from {@code HTTPS_PROXY} rather than the JVM's settings. */
  boolean isFromEnvironment() {
    return isFromEnvironment;
  }

  /** Returns the proxy's URL without its credentials. */
  RequestUrl url() {
    return url;
  }

  /** Returns the headers of a CONNECT request, which may contain the credentials. */
  Map<String, String> headers() {
    return headers;
  }
}
