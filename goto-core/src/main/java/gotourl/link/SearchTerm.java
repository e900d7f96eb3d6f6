package gotourl.link;

import gotourl.link.code.Accents;
import gotourl.link.code.LinkKey;
import gotourl.link.code.TextNormalizer;
import gotourl.link.url.ReadableUrl;
import gotourl.link.url.UrlTemplate;
import gotourl.text.Ascii;
import gotourl.text.Whitespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A word or phrase of a {@link TextFilter}. A link matches in any of these cases:
 *
 * <ul>
 *   <li>Its code, title, note, external ID or one of its tags contains the term, ignoring case,
 *       accents and Unicode composition.
 *   <li>Its target or template contains the term, ignoring case, either literally or serialized as
 *       a URL (with {@code %20} for a space, {@code xn--} for an international host, and no default
 *       port). A term without a scheme is also matched against the decoded target.
 *   <li>The term is its short URL, or its code with surrounding slashes or a preview {@code +}.
 * </ul>
 */
public final class SearchTerm {

  /** Unicode selectors for text or emoji style. They are stripped from the end of a term. */
  private static final String VARIATION_SELECTORS = "\uFE0E\uFE0F";

  /** An accent without a letter. Such a term is matched only as it is. */
  private static final Pattern LONE_ACCENT =
      Pattern.compile("(?<![\\p{L}\\u0300-\\u036F])[\\u0300-\\u036F]");

  private final String given;
  private final String text;
  private final String unaccented;
  private final List<String> urlForms;
  private final String decodedUrl;
  private final List<ExactCode> exactCodes;
  private final Optional<LinkKey> shortUrl;

  private SearchTerm(
      String given,
      String text,
      List<String> urlForms,
      String decodedUrl,
      List<ExactCode> exactCodes,
      Optional<LinkKey> shortUrl) {
    this.given = given;
    this.text = text;
    this.unaccented = LONE_ACCENT.matcher(text).find() ? text : Accents.fold(text);
    this.urlForms = urlForms;
    this.decodedUrl = decodedUrl;
    this.exactCodes = exactCodes;
    this.shortUrl = shortUrl;
  }

  /**
   * A code that must match exactly.
   *
   * @param domain the number of its domain, or {@link #ANY_DOMAIN}
   * @param code the code in NFC, with ASCII letters in lowercase
   */
  private record ExactCode(int domain, String code) {

    static final int ANY_DOMAIN = -1;

    boolean isOf(LinkKey key) {
      return (domain == ANY_DOMAIN || domain == key.domain())
          && code.equals(asciiLower(key.code()));
    }
  }

  /** Returns the term for a whole search text. */
  public static SearchTerm of(String given) {
    return of(given, false);
  }

  /**
   * Returns the term for one of several words. It is always matched against the decoded target,
   * because the phrase that it is part of would be.
   */
  static SearchTerm ofWord(String word) {
    return of(word, true);
  }

  private static SearchTerm of(String given, boolean alwaysDecodes) {
    String trimmed = trim(given);
    String text = trimmed.isEmpty() ? given : trimmed; // Allow searching for a space.
    List<String> urlForms = new ArrayList<>();
    if (Ascii.isAscii(text)) {
      urlForms.add(asciiLower(text));
    }
    Optional<String> url = ReadableUrl.serialise(text).map(SearchTerm::asciiLower);
    url.filter(other -> !urlForms.contains(other)).ifPresent(urlForms::add);
    // A template is stored like a URL, except that its braces are not encoded.
    if (UrlTemplate.parse(text) instanceof UrlTemplate.Valid(UrlTemplate template)
        && !urlForms.contains(asciiLower(template.text()))) {
      urlForms.add(asciiLower(template.text()));
    }
    boolean hasScheme = url.filter(each -> each.matches("https?://.*")).isPresent();
    String decoded =
        alwaysDecodes || (!hasScheme && text.codePoints().anyMatch(ReadableUrl::isEncoded))
            ? TextNormalizer.searchable(ReadableUrl.decode(text))
            : "";
    SearchTerm term =
        new SearchTerm(
            given,
            TextNormalizer.searchable(text),
            List.copyOf(urlForms),
            decoded,
            List.of(),
            Optional.empty());
    String code = term.code();
    return code.isEmpty() || code.equals(text) ? term : term.or(code, Optional.empty());
  }

  /** Removes the invisible characters around a term. */
  static String trim(String given) {
    return withoutSelectors(Whitespace.trim(given));
  }

  /** Returns a term that also matches the link whose short URL it is. */
  SearchTerm withShortUrls(ShortUrls urls) {
    return urls.find(given).map(key -> or(key.code(), Optional.of(key))).orElse(this);
  }

  /** Returns a term that also matches a code: in the domain of {@code url}, or else in any. */
  private SearchTerm or(String code, Optional<LinkKey> url) {
    if (code.length() > TextNormalizer.MAX_CHARS) {
      return this;
    }
    int domain = url.map(LinkKey::domain).orElse(ExactCode.ANY_DOMAIN);
    String composed = TextNormalizer.compose(code);
    List<ExactCode> all = new ArrayList<>(exactCodes);
    for (String form : List.of(composed, TextNormalizer.fold(composed))) {
      ExactCode other = new ExactCode(domain, asciiLower(form));
      if (!all.contains(other)) {
        all.add(other);
      }
    }
    return new SearchTerm(given, text, urlForms, decodedUrl, List.copyOf(all), url);
  }

  private static String withoutSelectors(String text) {
    int end = text.length();
    while (end > 0 && VARIATION_SELECTORS.indexOf(text.charAt(end - 1)) >= 0) {
      end--;
    }
    return text.substring(0, end);
  }

  /** Strips surrounding slashes and the preview suffix, so {@code /abc+} becomes {@code abc}. */
  private static String withoutSlashes(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && text.charAt(start) == '/') {
      start++;
    }
    while (end > start && (text.charAt(end - 1) == '/' || text.charAt(end - 1) == '+')) {
      end--;
    }
    return text.substring(start, end);
  }

  /**
   * Returns whether this phrase can match a link that lacks one of its words. Only a URL can,
   * because parsing it may drop or rewrite any part, as in {@code example.com/a b/../c}.
   */
  boolean matchesMoreThanItsWords() {
    String escaped = asciiLower(trim(given)).replace(" ", "%20");
    return !exactCodes.isEmpty()
        || urlForms.stream().anyMatch(url -> !url.replace(" ", "%20").equals(escaped));
  }

  String given() {
    return given;
  }

  /** Returns the normalized text to find in codes, titles, notes and tags. */
  public String text() {
    return text;
  }

  /** Returns the {@link #text} to find in fields after {@link Accents#fold}. */
  public String unaccented() {
    return unaccented;
  }

  /** Returns up to three ASCII forms of the term to look for in targets, ignoring case. */
  public List<String> urlForms() {
    return urlForms;
  }

  /**
   * Returns the normalized text to find in {@linkplain ReadableUrl#decode decoded} targets, or an
   * empty string if decoding cannot add matches.
   */
  public String decodedUrl() {
    return decodedUrl;
  }

  /**
   * Returns the short codes that a link can have to match exactly, rather than by substring. They
   * are in Unicode NFC, with ASCII letters in lowercase.
   */
  public List<String> codes() {
    return exactCodes.stream().map(ExactCode::code).distinct().toList();
  }

  /** Returns the term as a short code in its original case. The code may be invalid. */
  public String code() {
    return withoutSlashes(Whitespace.trim(given));
  }

  /** Returns the domain and code if the term is a short URL of this server. */
  public Optional<LinkKey> shortUrl() {
    return shortUrl;
  }

  public boolean isMetBy(Link link) {
    return isIn(link.key())
        || isInText(link.metadata().title())
        || isInTarget(link.target())
        || link.settings().template().filter(each -> isInTarget(each.text())).isPresent()
        || isInText(link.metadata().note())
        || isInText(link.metadata().externalId())
        || link.metadata().tags().names().stream().anyMatch(this::isIn);
  }

  boolean isIn(LinkKey key) {
    return isInText(key.code()) || exactCodes.stream().anyMatch(code -> code.isOf(key));
  }

  public boolean isIn(TagName tag) {
    return tag.folded().contains(text) || Accents.fold(tag.folded()).contains(unaccented);
  }

  /** Returns whether a code, title, note or external ID contains the term. */
  public boolean isInText(String field) {
    // For an ASCII field, the first test covers the second.
    return Accents.fold(field).contains(unaccented)
        || (!Ascii.isAscii(field) && TextNormalizer.searchable(field).contains(text));
  }

  /** Returns whether a target or template contains the term. */
  public boolean isInTarget(String target) {
    String lower = asciiLower(target);
    if (lower.contains(unaccented) || urlForms.stream().anyMatch(lower::contains)) {
      return true;
    }
    String decoded = ReadableUrl.decode(target);
    return (Accents.mayBeIn(decoded) && Accents.fold(decoded).contains(unaccented))
        || (!decodedUrl.isEmpty() && TextNormalizer.searchable(decoded).contains(decodedUrl));
  }

  private static String asciiLower(String text) {
    if (Ascii.isAscii(text)) {
      return text.toLowerCase(Locale.ROOT);
    }
    StringBuilder lower = new StringBuilder(text);
    for (int i = 0; i < lower.length(); i++) {
      char c = lower.charAt(i);
      lower.setCharAt(i, c >= 'A' && c <= 'Z' ? (char) (c | 0x20) : c);
    }
    return lower.toString();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SearchTerm term
        && term.text.equals(text)
        && term.urlForms.equals(urlForms)
        && term.decodedUrl.equals(decodedUrl)
        && term.exactCodes.equals(exactCodes);
  }

  @Override
  public int hashCode() {
    return Objects.hash(text, exactCodes);
  }

  @Override
  public String toString() {
    return text;
  }
}
