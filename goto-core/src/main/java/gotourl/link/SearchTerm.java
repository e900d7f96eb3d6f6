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

/**
 * A word or phrase of a {@link TextFilter}. A link matches in any of these cases:
 *
 * <ul>
 *   <li>One of its {@linkplain SearchText#of texts} or tags contains the term.
 *   <li>Its target or template contains the term decoded, or serialized as a URL (with {@code %20}
 *       for a space, {@code xn--} for an international host, and no default port).
 *   <li>The term is its short URL, or its code with surrounding slashes or a preview {@code +}.
 * </ul>
 */
public final class SearchTerm {

  /** Unicode selectors for text or emoji style. They are stripped from the end of a term. */
  private static final String VARIATION_SELECTORS = "\uFE0E\uFE0F";

  private final String given;
  private final String text;
  private final String unaccented;
  private final List<String> urlForms;
  private final List<String> otherForms;
  private final List<ExactCode> exactCodes;
  private final Optional<LinkKey> shortUrl;

  private SearchTerm(
      String given,
      String text,
      List<String> urlForms,
      List<String> otherForms,
      List<ExactCode> exactCodes,
      Optional<LinkKey> shortUrl) {
    this.given = given;
    this.text = text;
    this.unaccented = unaccented(text);
    this.urlForms = urlForms;
    this.otherForms = otherForms;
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
    List<String> otherForms = new ArrayList<>(urlForms);
    if (alwaysDecodes || (!hasScheme && text.codePoints().anyMatch(ReadableUrl::isEncoded))) {
      otherForms.add(unaccented(ReadableUrl.decode(text)));
    }
    SearchTerm term =
        new SearchTerm(
            given,
            TextNormalizer.searchable(text),
            List.copyOf(urlForms),
            otherForms.stream()
                .filter(form -> !form.isEmpty() && !form.contains(unaccented(text)))
                .distinct()
                .toList(),
            List.of(),
            Optional.empty());
    String code = term.code();
    return code.isEmpty() || code.equals(text) ? term : term.or(code, Optional.empty());
  }

  /** Folds a term. One that has only accents keeps them, or it would match every link. */
  private static String unaccented(String text) {
    String folded = SearchText.fold(text);
    return folded.isEmpty() ? text : folded;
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
    return new SearchTerm(given, text, urlForms, otherForms, List.copyOf(all), url);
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

  /** Returns the case-folded term, with its accents. */
  public String text() {
    return text;
  }

  /** Returns the term as it is looked for in folded texts. */
  public String unaccented() {
    return unaccented;
  }

  /** Returns the other spellings of the term, which match only in a target or template. */
  public List<String> otherForms() {
    return otherForms;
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

  /** Returns whether a link matches, given its {@linkplain SearchText#of texts}. */
  boolean isMetBy(Link link, List<String> texts) {
    return texts.stream().anyMatch(folded -> folded.contains(unaccented))
        || (!otherForms.isEmpty()
            && SearchText.urlsOf(link).stream()
                .anyMatch(url -> otherForms.stream().anyMatch(url::contains)))
        || isCodeOf(link.key())
        || link.metadata().tags().names().stream().anyMatch(this::isIn);
  }

  boolean isIn(LinkKey key) {
    return SearchText.fold(key.code()).contains(unaccented) || isCodeOf(key);
  }

  private boolean isCodeOf(LinkKey key) {
    return exactCodes.stream().anyMatch(code -> code.isOf(key));
  }

  public boolean isIn(TagName tag) {
    return Accents.fold(tag.folded()).contains(unaccented);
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
        && term.otherForms.equals(otherForms)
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
