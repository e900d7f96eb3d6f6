package gotourl.link.service;

import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.PathSuffix;
import gotourl.link.url.ReadableUrl;
import gotourl.link.url.UrlParts;
import gotourl.link.url.UrlTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The request that a search text stands for.
 *
 * @param segments the decoded segments of the path
 * @param query the query string and fragment as typed, with the leading {@code ?} or {@code #}
 */
public record TypedPath(NamedDomain domain, List<String> segments, String query) {

  private static final Pattern WHITESPACE = Pattern.compile("\\p{IsWhite_Space}+");
  private static final Pattern SEPARATOR = Pattern.compile(" ?/ ?| ");
  private static final Pattern URL = Pattern.compile("(?i)(https?://)?([^/ ]+)(.*)");

  /** Reads a text in which spaces and slashes both separate segments. */
  public static TypedPath ofWords(NamedDomain domain, String text) {
    return ofWords(domain, text, text.length());
  }

  /** Reads the first {@code count} words as segments, and splits the rest only at slashes. */
  public static TypedPath ofWords(NamedDomain domain, String text, int count) {
    // Further slashes are kept, because they can be part of a URL that is passed to a link.
    String clean =
        collapse(text)
            .replaceFirst("^[ /]+", "")
            .replaceFirst("^([^ /:]++)([ /])[ /]*", "$1$2")
            .replaceFirst("^([^ /]++)[ /]$", "$1");
    List<String> segments = new ArrayList<>(List.of(SEPARATOR.split(clean, count + 1)));
    segments.addAll(List.of(segments.removeLast().split("/", -1)));
    return new TypedPath(domain, clean.isEmpty() ? List.of() : segments, "");
  }

  /** Reads the words for the link that they match. Those that are one value keep their spaces. */
  public static TypedPath ofWords(NamedDomain domain, String text, CodeResolver.Match match) {
    // A question mark is part of a forwarded path, and otherwise starts a query.
    TypedPath encoded = ofEncoded(domain, text);
    if (match.suffix().isEmpty() && !encoded.query.isEmpty()) {
      return encoded;
    }
    TypedPath words = ofWords(domain, text);
    PathSuffix all = PathSuffix.of(words.segments);
    return all != null
            && match.link().settings().template().filter(UrlTemplate::takesText).isPresent()
        ? ofWords(domain, text, all.depth() - match.suffix().depth())
        : words;
  }

  /** Reads a text as the part of a URL after the host, with escapes and a query string. */
  public static TypedPath ofEncoded(NamedDomain domain, String text) {
    String clean = collapse(text);
    String path = UrlParts.withoutQuery(clean);
    List<String> segments = ofWords(domain, path).segments.stream().map(UrlParts::decode).toList();
    return new TypedPath(domain, segments, clean.substring(path.length()));
  }

  /** Reads a text that starts with a host of this server. The scheme is optional. */
  public static Optional<TypedPath> ofUrl(ShortUrls urls, String text) {
    Matcher url = URL.matcher(collapse(text));
    if (!url.matches()) {
      return Optional.empty();
    }
    String rest = url.group(3);
    // A single word such as "go" is an ordinary search, even if a domain has that name.
    boolean isUrl = rest.startsWith("/") || (rest.isEmpty() && url.group().matches(".*[.:].*"));
    String path = rest.isEmpty() ? "" : urls.base().path().relativize(rest);
    return isUrl && path != null
        ? urls.domainAt(Objects.requireNonNullElse(url.group(1), "") + url.group(2))
            .map(domain -> ofEncoded(domain, path))
        : Optional.empty();
  }

  private static String collapse(String text) {
    return WHITESPACE.matcher(text).replaceAll(" ").strip();
  }

  public String path() {
    return String.join("/", segments);
  }

  /** Returns whether the path can be put into a URL. See {@link PathSuffix#of}. */
  public boolean isSafe() {
    return PathSuffix.of(segments) != null;
  }

  /** Returns the encoded URL of a {@linkplain #isSafe safe} path. */
  public String url(ShortUrls urls) {
    PathSuffix path = Objects.requireNonNull(PathSuffix.of(segments));
    String url = Objects.requireNonNull(path.appendTo(urls.baseOf(domain).url() + "/"));
    return query.isEmpty() ? url : ReadableUrl.serialise(url + query).orElse(url);
  }
}
