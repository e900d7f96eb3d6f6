package gotourl.cli.compare;

import gotourl.link.url.RequestUrl;
import gotourl.link.url.WebUrl;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a response that are compared.
 *
 * <p>Targets are equal if they differ only in the case of the scheme or host, a default port, an
 * empty path or query, or encoding that does not change their meaning.
 *
 * @param location the absolute target of a redirect, or an empty string
 */
record Reply(int status, String location) {
  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
  private static final Pattern QUERY = Pattern.compile("([^?#]*)\\?([^#]*)");
  private static final Pattern RAW_BYTE = Pattern.compile("[\\x80-\\xff]");
  private static final Pattern ABSOLUTE = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*:");

  /** Creates a reply from a Location header, which has one character for each byte. */
  static Reply of(RequestUrl url, int status, String header) {
    if (status / 100 != 3 || header.isEmpty()) {
      return new Reply(status, "");
    }
    String text =
        RAW_BYTE.matcher(header).replaceAll(raw -> "%%%02X".formatted((int) raw.group().charAt(0)));
    String fragment = text.contains("#") ? text.substring(text.indexOf('#')) : "";
    String absolute =
        ABSOLUTE.matcher(text).lookingAt()
            ? text
            : url.resolve(text).map(resolved -> resolved.text() + fragment).orElse(text);
    return new Reply(status, WebUrl.normalize(absolute).orElse(absolute));
  }

  boolean isRedirect() {
    return !location.isEmpty();
  }

  boolean isMissing() {
    return status == 404 || status == 410;
  }

  boolean matches(Reply other) {
    return status == other.status && redirectsTo(other.location);
  }

  boolean redirectsTo(String target) {
    return meaning(location).equals(meaning(WebUrl.normalize(target).orElse(target)));
  }

  /** A URL without its query, and the decoded name and value of each parameter, in order. */
  private record Meaning(String page, List<List<String>> parameters) {}

  private static Meaning meaning(String url) {
    Matcher parts = QUERY.matcher(url);
    if (!parts.lookingAt()) {
      return new Meaning(canonical(url), List.of());
    }
    // In other schemes, such as mailto, a plus sign is not a space.
    boolean isWeb = url.startsWith("http:") || url.startsWith("https:");
    String query = isWeb ? parts.group(2).replace('+', ' ') : parts.group(2);
    return new Meaning(
        canonical(parts.group(1) + url.substring(parts.end())),
        query.isEmpty()
            ? List.of()
            : Stream.of(query.split("&", -1)).map(Reply::parameter).toList());
  }

  private static List<String> parameter(String text) {
    return Stream.of(text.split("=", 2)).map(part -> decode(part, _ -> true)).toList();
  }

  /** Returns whether this is a redirect to a site other than the URL's. */
  boolean leaves(RequestUrl url) {
    return isRedirect()
        && RequestUrl.parse(location)
            .filter(to -> to.host().equals(url.host()))
            .filter(to -> to.port() == url.port() || to.isSecure() != url.isSecure())
            .isEmpty();
  }

  /** Returns this reply with each match of a regular expression in its target replaced. */
  Reply replacing(String regex, String text) {
    return new Reply(status, location.replaceAll(regex, Matcher.quoteReplacement(text)));
  }

  /** Returns whether the target differs at most in scheme, port, "www." and a trailing slash. */
  boolean redirectsToItself(RequestUrl url) {
    Optional<RequestUrl> target = RequestUrl.parse(location);
    return target.isPresent() && bare(target.get()).equals(bare(url));
  }

  private static String bare(RequestUrl url) {
    return (url.host() + canonical(url.pathAndQuery())).replaceAll("^www\\.|/$", "");
  }

  /** Normalizes escapes as in RFC 3986, section 6.2.2. An encoded slash is not a slash. */
  private static String canonical(String url) {
    return decode(url, c -> c < 0x80 && (Character.isLetterOrDigit(c) || "-._~".indexOf(c) >= 0));
  }

  /** Decodes the chosen bytes to one character each, because they need not be UTF-8. */
  private static String decode(String text, IntPredicate isChosen) {
    return ESCAPE
        .matcher(text)
        .replaceAll(escape -> {
          int c = Integer.parseInt(escape.group(1), 16);
          return isChosen.test(c)
              ? Matcher.quoteReplacement(Character.toString(c))
              : escape.group().toUpperCase(Locale.ROOT);
        });
  }

  @Override
  public String toString() {
    return (status + " " + location).strip();
  }
}
