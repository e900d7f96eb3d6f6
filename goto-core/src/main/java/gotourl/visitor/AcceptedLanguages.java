package gotourl.visitor;

/**
 * An allocation-free cursor over the languages in an {@code Accept-Language} header (RFC 9110),
 * such as {@code de-CH, de;q=0.9, en;q=0.8}.
 */
final class AcceptedLanguages {

  /** The maximum number of header characters to parse. Browsers send at most ten short tags. */
  static final int MAX_FIELD_CHARS = 512;

  /** The weight for q=1, which also applies if the q parameter is missing or invalid. */
  static final int MAX_WEIGHT = 1_000_000;

  private final String field;

  /** The offset at which parsing stops. */
  private final int fieldEnd;

  private int next;
  private int start;
  private int end;

  AcceptedLanguages(String field) {
    this.field = field;
    this.fieldEnd =
        field.length() <= MAX_FIELD_CHARS
            ? field.length()
            // Truncate an overlong header after the last complete language that fits.
            : Math.max(field.lastIndexOf(',', MAX_FIELD_CHARS), 0);
  }

  /** Advances to the next entry, which may be empty. Returns false if there are no more entries. */
  boolean next() {
    if (next >= fieldEnd) {
      return false;
    }
    int comma = field.indexOf(',', next, fieldEnd);
    end = comma < 0 ? fieldEnd : comma;
    start = skipSpace(next);
    next = end + 1;
    return true;
  }

  int start() {
    return start;
  }

  /** Returns the end offset of the current language, including its parameters. */
  int end() {
    return end;
  }

  /** Returns whether the current language is this one or a more specific one, ignoring case. */
  boolean isIn(String range) {
    int rangeEnd = start + range.length();
    return rangeEnd <= end
        && field.regionMatches(true, start, range, 0, range.length())
        && isSubtagEnd(rangeEnd);
  }

  /** Returns whether the current language is this one, ignoring case. */
  boolean isExactly(String range) {
    return isIn(range) && !field.startsWith("-", start + range.length());
  }

  /** Returns whether a language tag or subtag ends at this position. */
  boolean isSubtagEnd(int at) {
    if (at == end) {
      return true;
    }
    char after = field.charAt(at);
    return after == '-' || after == ';' || isSpace(after);
  }

  /**
   * Returns the {@code q} parameter in millionths. The result is 0 ("not acceptable") only if q is
   * exactly zero.
   */
  int weight() {
    int semicolon = field.indexOf(';', start, end);
    int name = semicolon < 0 ? end : skipSpace(semicolon + 1);
    if (name == end || (field.charAt(name) | 0x20) != 'q') {
      return MAX_WEIGHT;
    }
    int equals = skipSpace(name + 1);
    if (equals == end || field.charAt(equals) != '=') {
      return MAX_WEIGHT;
    }
    return weight(skipSpace(equals + 1));
  }

  private int weight(int from) {
    int at = from;
    int weight = 0;
    int unit = MAX_WEIGHT;
    boolean isZero = true;
    while (at < end && !isSpace(field.charAt(at))) {
      char c = field.charAt(at);
      if (c >= '0' && c <= '9') {
        weight += (c - '0') * unit;
        unit /= 10;
        isZero &= c == '0';
      } else if (c != '.' || at != from + 1) {
        return MAX_WEIGHT;
      }
      at++;
    }
    boolean isValid = at > from && weight <= MAX_WEIGHT && skipSpace(at) == end;
    return isValid ? Math.max(weight, isZero ? 0 : 1) : MAX_WEIGHT;
  }

  private int skipSpace(int from) {
    int at = from;
    while (at < end && isSpace(field.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean isSpace(char c) {
    return c == ' ' || c == '\t';
  }
}
