package gotourl.store.cassandra.list;

import gotourl.link.SearchTerm;
import gotourl.link.TextFilter;
import gotourl.link.url.UrlParts;
import java.net.IDN;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Splits texts, hosts and search terms into words, for a store that indexes words. Words are
 * normalized like the text of a {@link SearchTerm}. They are stored, so a change to these rules
 * requires indexing all links again.
 */
final class SearchWords {

  /** Emoji, and scripts in which spaces do not separate words. Each character counts as a word. */
  private static final String UNSPACED =
      "[\\p{So}\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}"
          + "\\p{IsThai}\\p{IsLao}\\p{IsKhmer}\\p{IsMyanmar}]";

  private static final Pattern SINGLE_CHARACTER = Pattern.compile(UNSPACED);

  private static final Pattern WORD =
      Pattern.compile(
          "%1$s|[\\p{L}\\p{N}&&[^%1$s]][\\p{L}\\p{N}\\p{M}&&[^%1$s]]*".formatted(UNSPACED));

  private static final Pattern SCHEME = Pattern.compile("^[a-z][a-z0-9+.-]*+://");
  private static final Pattern AUTHORITY_END = Pattern.compile("[/?#]");
  private static final Pattern PORT = Pattern.compile(":[0-9]*+$");

  private static final Pattern UTM = Pattern.compile("(?i)[?&]utm_\\w++=([^&#]*+)");
  private static final String WWW = "www.";

  private static final int MAX_HOST_WORDS = 8;

  private SearchWords() {}

  /** Returns the distinct words of a text in order. Punctuation separates words. */
  static List<String> ofText(String text) {
    return split(text).stream().distinct().toList();
  }

  private static List<String> split(String text) {
    return WORD.matcher(TextFilter.normalize(text)).results().map(MatchResult::group).toList();
  }

  /**
   * Returns the last words of a host name, without {@code www} and the top-level domain, which most
   * links have in common. They include the words of every parent domain that contains a dot.
   */
  static List<String> ofHost(String name) {
    int lastDot = name.lastIndexOf('.');
    String rest = lastDot < 0 ? name : name.substring(0, lastDot);
    List<String> words = split(IDN.toUnicode(rest, IDN.ALLOW_UNASSIGNED));
    return words.stream()
        .skip(Math.max(0, words.size() - MAX_HOST_WORDS))
        .filter(word -> !word.equals("www"))
        .distinct()
        .toList();
  }

  /** Returns the words of a URL's decoded path. Queries are mostly tracking codes and tokens. */
  static List<String> ofPath(String url) {
    return ofText(UrlParts.decode(UrlParts.split(UrlParts.withoutQuery(url)).path()));
  }

  /** Returns the words of the decoded values of a URL's UTM parameters. */
  static List<String> ofUtmValues(String url) {
    return UTM.matcher(url)
        .results()
        .flatMap(value -> split(UrlParts.decode(value.group(1))).stream())
        .distinct()
        .toList();
  }

  /** Returns the words of a term. If it looks like a URL or its beginning, only the host counts. */
  static List<String> ofTerm(SearchTerm term) {
    String rest = SCHEME.matcher(term.text()).replaceFirst("");
    String authority = AUTHORITY_END.split(rest, 2)[0];
    boolean isUrl = rest.length() < term.text().length() || authority.indexOf('.') > 0;
    if (!isUrl || authority.contains(" ")) {
      return ofText(term.text());
    }
    String host = PORT.matcher(authority.substring(authority.indexOf('@') + 1)).replaceFirst("");
    // Without this, the "exam" of a half-typed "www.exam" would count as the top-level domain.
    host = host.startsWith(WWW) ? host.substring(WWW.length()) : host;
    // Trailing dots stand for the DNS root, or end a sentence.
    int end = host.length();
    while (end > 0 && host.charAt(end - 1) == '.') {
      end--;
    }
    return ofHost(host.substring(0, end));
  }

  /** Returns whether a word is an emoji or a character of a script without spaces. */
  static boolean isSingleCharacter(String word) {
    return SINGLE_CHARACTER.matcher(word).matches();
  }
}
