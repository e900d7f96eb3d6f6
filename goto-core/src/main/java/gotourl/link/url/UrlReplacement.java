package gotourl.link.url;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces a host, a prefix or a text in a stored URL. The result is not validated. Instances are
 * immutable.
 */
public sealed interface UrlReplacement {

  /** Returns the new URL, or the argument if it does not match. */
  String apply(String url);

  /** Works like {@link #apply}, but ignores the text within the placeholders of a template. */
  default String applyToTemplate(String template) {
    return apply(template);
  }

  /** A host with an optional port, such as {@code example.com:8443}. */
  record HostAndPort(String name, Optional<Integer> port) {

    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):([0-9]{1,5})");
    private static final int MAX_PORT = 65_535;

    /** Returns empty if the text is not a host, for example because it is a URL. */
    public static Optional<HostAndPort> parse(String text) {
      Matcher parts = WITH_PORT.matcher(text.strip());
      Optional<Integer> port =
          parts.matches() ? Optional.of(Integer.parseInt(parts.group(2))) : Optional.empty();
      return TargetHost.parse(port.isPresent() ? parts.group(1) : text.strip())
                  instanceof TargetHost.Valid(TargetHost host)
              && port.orElse(0) <= MAX_PORT
          ? Optional.of(new HostAndPort(host.name(), port))
          : Optional.empty();
    }
  }

  /**
   * Replaces a host. Without a port, {@code from} matches every port, and a URL keeps its port
   * unless {@code to} has one. A subdomain keeps its own labels.
   */
  record OfHost(HostAndPort from, HostAndPort to, boolean includesSubdomains)
      implements UrlReplacement {

    private static final Pattern ORIGIN =
        Pattern.compile(
            "http(?<tls>s?)://(?:[^/?#]*@)?(?<host>\\[[^]]*]|[^:/?#]*)(?::(?<port>[0-9]{1,5}))?");

    @Override
    public String apply(String url) {
      Matcher origin = ORIGIN.matcher(url);
      if (!origin.lookingAt()
          || !(TargetHost.parse(origin.group("host")) instanceof TargetHost.Valid(var host))
          || !matches(host.name())
          || from.port.filter(port -> port != portOf(origin)).isPresent()) {
        return url;
      }
      boolean keepsPort = from.port.isEmpty() && to.port.isEmpty();
      return url.substring(0, origin.start("host"))
          + host.name().substring(0, host.name().length() - from.name.length())
          + to.name
          + to.port.map(port -> ":" + port).orElse("")
          + url.substring(keepsPort ? origin.end("host") : origin.end());
    }

    private static int portOf(Matcher origin) {
      String port = origin.group("port");
      return port != null ? Integer.parseInt(port) : origin.group("tls").isEmpty() ? 80 : 443;
    }

    private boolean matches(String host) {
      // When a site moves to one of its own subdomains, the links that are already there stay.
      boolean hasMoved =
          isBelow(to.name, from.name) && (host.equals(to.name) || isBelow(host, to.name));
      return host.equals(from.name)
          || (includesSubdomains && isBelow(host, from.name) && !hasMoved);
    }

    private static boolean isBelow(String host, String parent) {
      return host.endsWith("." + parent);
    }
  }

  /**
   * Replaces the beginning of a URL. A match ends with a whole path segment or query parameter, so
   * {@code /docs} does not match {@code /docs-old}. If the new prefix is below the old one, the
   * URLs that are already there stay.
   */
  final class OfPrefix implements UrlReplacement {

    private static final Pattern DOT_AFTER_HOST =
        Pattern.compile("^(https?://[^/?#]*)\\.(?=(:[0-9]+)?/)");

    private final Pattern prefix;

    /** The delimiter at the end of the old prefix, or an empty string. */
    private final String delimiter;

    private final String to;

    /** Both arguments must be results of {@link WebUrl#normalize}. */
    public OfPrefix(String from, String to) {
      Pattern old = Pattern.compile(beginning(from));
      this.prefix =
          old.matcher(to).lookingAt() ? Pattern.compile("(?!" + beginning(to) + ")" + old) : old;
      this.delimiter = delimiter(from);
      this.to = to;
    }

    /** Returns a regular expression for the beginning of the URLs that have this prefix. */
    private static String beginning(String prefix) {
      String end = prefix.contains("?") ? "(?=[&#]|$)" : "(?=[/?#]|$)";
      return spellings(withoutDot(prefix)) + (delimiter(prefix).isEmpty() ? end : "");
    }

    private static String delimiter(String prefix) {
      String last = prefix.substring(prefix.length() - 1);
      return "/?&#".contains(last) ? last : "";
    }

    private static String withoutDot(String url) {
      return DOT_AFTER_HOST.matcher(url).replaceFirst("$1");
    }

    @Override
    public String apply(String url) {
      String normalized = withoutDot(url);
      Matcher match = prefix.matcher(normalized);
      return match.lookingAt() ? join(normalized.substring(match.end())) : url;
    }

    /** Appends the rest with the one delimiter that fits the new prefix. */
    private String join(String unmatched) {
      boolean isEndOfPath = delimiter.equals("/") && UrlParts.withoutQuery(unmatched).isEmpty();
      String rest = isEndOfPath ? unmatched : delimiter + unmatched;
      if (rest.isEmpty()) {
        return to;
      }
      String next = rest.substring(0, 1);
      if (next.equals("?") || next.equals("&")) {
        next = to.contains("?") && !to.endsWith("?") ? "&" : "?";
      }
      return to + (to.endsWith(next) ? "" : next) + rest.substring(1);
    }
  }

  /** Replaces every occurrence of a text. A match never begins within a percent escape. */
  final class OfText implements UrlReplacement {

    private final Pattern inUrl;
    private final Pattern inTemplate;
    private final String to;

    /** {@code from} must not be empty. */
    public OfText(String from, String to) {
      // The other alternatives consume what the search must skip as a whole.
      this.inUrl = Pattern.compile("(" + spellings(from) + ")|%\\p{XDigit}{2}");
      this.inTemplate = Pattern.compile(inUrl + "|" + UrlTemplate.PLACEHOLDER);
      this.to = PercentEncoding.OPAQUE.encode(to);
    }

    @Override
    public String apply(String url) {
      return replace(inUrl, url);
    }

    @Override
    public String applyToTemplate(String template) {
      return replace(inTemplate, template);
    }

    /** Stops replacing once the result is too long to be valid, which limits its size. */
    private String replace(Pattern pattern, String url) {
      StringBuilder out = new StringBuilder();
      Matcher match = pattern.matcher(url);
      int copied = 0;
      while (out.length() <= UrlPolicy.MAX_TARGET_LENGTH && match.find()) {
        if (match.start(1) >= 0) {
          out.append(url, copied, match.start()).append(to);
          copied = match.end();
        }
      }
      return out.append(url, copied, url.length()).toString();
    }
  }

  /**
   * Returns a regular expression for a text, in which the characters that a URL parser encodes may
   * be percent-encoded. Delimiters may not, because {@code %2F} differs from {@code /}.
   */
  private static String spellings(String text) {
    // A run of escapes is one unit, because matching takes stack space for each unit.
    return Pattern.compile("(?s)(%\\p{XDigit}{2})++|.")
        .matcher(ReadableUrl.decode(text))
        .replaceAll(unit -> Matcher.quoteReplacement(spellingsOfUnit(unit.group())));
  }

  private static String spellingsOfUnit(String unit) {
    if (unit.startsWith("%")) {
      return unit.length() > 1 ? "(?i:" + unit + ")" : "(?:%25|%(?!\\p{XDigit}{2}))";
    }
    return ReadableUrl.isEncoded(unit.codePointAt(0))
        ? "(?:%s|(?i:%s))".formatted(Pattern.quote(unit), PercentEncoding.COMPONENT.encode(unit))
        : Pattern.quote(unit);
  }
}
