package gotourl.link;

import gotourl.link.code.LinkKey;
import gotourl.link.code.TextNormalizer;
import gotourl.text.Utf16;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Selects the links that match every word of a search text, in any order and in any of the fields
 * that a {@link SearchTerm} covers. A link also matches if it matches the text as a phrase.
 */
public final class TextFilter implements LinkFilter.Condition {

  /**
   * The maximum search length. It equals the target URL limit, so longer text could never match.
   */
  public static final int MAX_CHARS = 8_192;

  /**
   * The maximum number of different words, each of which adds to the cost of a search. A longer
   * text was most likely pasted, and is matched only as a phrase.
   */
  public static final int MAX_WORDS = 16;

  private static final Pattern WHITESPACE = Pattern.compile("\\p{IsWhite_Space}+");

  private final SearchTerm phrase;
  private final List<SearchTerm> words;
  private final List<List<SearchTerm>> alternatives;

  /** Selects the aliases and previous codes by which their link matches. Empty if none do. */
  private final Optional<LinkFilter> otherCodes;

  private final Map<Long, LinkKey> resolved;
  private final Optional<UrlStart> urlStart;

  /** The beginning of a short URL, which matches the links whose codes continue it. */
  public record UrlStart(int domain, String code) {

    public boolean isOf(LinkKey key) {
      return key.domain() == domain
          && SearchText.fold(key.code()).startsWith(SearchText.fold(code));
    }
  }

  private TextFilter(
      SearchTerm phrase,
      List<SearchTerm> words,
      Optional<LinkFilter> otherCodes,
      Map<Long, LinkKey> resolved,
      Optional<UrlStart> urlStart) {
    this.resolved = resolved;
    this.urlStart = urlStart;
    this.otherCodes = otherCodes;
    this.phrase = phrase;
    this.words = words;
    this.alternatives =
        !words.contains(phrase) && phrase.matchesMoreThanItsWords()
            ? List.of(words, List.of(phrase))
            : List.of(words);
  }

  public sealed interface Parsed {}

  public record Valid(TextFilter text) implements Parsed {}

  public record Invalid(Fault fault) implements Parsed {}

  public enum Fault {
    EMPTY("the search text must not be empty"),
    TOO_LONG("the search text must be at most " + MAX_CHARS + " characters long"),
    MALFORMED("the search text must be well-formed Unicode");

    private final String message;

    Fault(String message) {
      this.message = message;
    }

    public String message() {
      return message;
    }
  }

  public static Parsed parse(String given) {
    if (given.isEmpty()) {
      return new Invalid(Fault.EMPTY);
    }
    if (!Utf16.fits(given, MAX_CHARS)) {
      return new Invalid(Fault.TOO_LONG);
    }
    if (!Utf16.isWellFormed(given)) {
      return new Invalid(Fault.MALFORMED);
    }
    SearchTerm phrase = SearchTerm.of(given);
    String text = SearchTerm.trim(given);
    List<String> words =
        WHITESPACE
            .splitAsStream(text)
            .filter(word -> !SearchText.fold(SearchTerm.trim(word)).isEmpty())
            .distinct()
            .toList();
    boolean isPhrase = words.isEmpty() || words.size() > MAX_WORDS || words.contains(text);
    return new Valid(
        new TextFilter(
            phrase,
            isPhrase ? List.of(phrase) : words.stream().map(SearchTerm::ofWord).toList(),
            Optional.empty(),
            Map.of(),
            Optional.empty()));
  }

  /** Returns a filter in which a short URL also matches its link. */
  public TextFilter withShortUrls(ShortUrls urls) {
    return new TextFilter(
        phrase.withShortUrls(urls),
        words.stream().map(word -> word.withShortUrls(urls)).toList(),
        otherCodes,
        resolved,
        urlStart);
  }

  /**
   * Returns a filter in which a link also matches by its aliases and previous codes.
   *
   * @param restrictions the caller's restrictions, which can hide the domain of a previous code
   */
  public TextFilter withOtherCodes(LinkFilter restrictions) {
    return new TextFilter(phrase, words, Optional.of(restrictions), resolved, urlStart);
  }

  /** Returns a filter that also matches these links, and those whose short URL starts like this. */
  public TextFilter withResolved(List<Link> links, Optional<UrlStart> start) {
    return new TextFilter(
        phrase,
        words,
        otherCodes,
        links.stream().collect(Collectors.toUnmodifiableMap(Link::number, Link::key)),
        start);
  }

  public String given() {
    return phrase.given();
  }

  /** Returns the links that match because the text redirects to them, by their numbers. */
  public Map<Long, LinkKey> resolved() {
    return resolved;
  }

  public Optional<UrlStart> urlStart() {
    return urlStart;
  }

  public boolean coversOtherCodes() {
    return otherCodes.isPresent();
  }

  /** Normalizes a link's text for comparison with {@link SearchTerm#text}. It is idempotent. */
  public static String normalize(String text) {
    return TextNormalizer.searchable(text);
  }

  /**
   * Returns the ways to match, of which there is usually one. A link matches if it matches all
   * terms in any of the lists.
   */
  public List<List<SearchTerm>> alternatives() {
    return alternatives;
  }

  @Override
  public boolean isMetBy(Link link) {
    List<String> texts = SearchText.of(link);
    return resolved.containsKey(link.number())
        || urlStart.filter(start -> start.isOf(link.key())).isPresent()
        || alternatives.stream()
            .anyMatch(terms ->
                terms.stream()
                    .allMatch(term -> term.isMetBy(link, texts) || isInOtherCodes(term, link)));
  }

  private boolean isInOtherCodes(SearchTerm term, Link link) {
    return otherCodes.isPresent()
        && link.otherKeys().stream().filter(otherCodes.get()::canPass).anyMatch(term::isIn);
  }

  /** Returns whether the name of this tag contains the text as a phrase. */
  public boolean isIn(TagName tag) {
    return phrase.isIn(tag);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TextFilter text
        && text.alternatives.equals(alternatives)
        && text.otherCodes.equals(otherCodes)
        && text.resolved.equals(resolved)
        && text.urlStart.equals(urlStart);
  }

  @Override
  public int hashCode() {
    return alternatives.hashCode();
  }

  @Override
  public String toString() {
    return "contains " + words;
  }
}
