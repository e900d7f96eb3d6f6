package gotourl.transfer.file.table;

import java.util.Locale;
import java.util.regex.Pattern;

public final class ColumnName {

  private static final Pattern NON_ALPHANUMERIC = Pattern.compile("[^\\p{L}\\p{N}]+");

  /** Matches the date range in parentheses that Bitly appends to the name of a count column. */
  private static final Pattern DATES = Pattern.compile("\\([^()\\d]*+\\d[^()]*+\\)\\s*$");

  private ColumnName() {}

  /** Returns only the letters and digits of a name, in lower case. */
  public static String normalize(String name) {
    if (name.chars().allMatch(c -> (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'))) {
      // Most names have only letters, and a map has them in every entry.
      return name.toLowerCase(Locale.ROOT);
    }
    String words = DATES.matcher(name).replaceFirst("").toLowerCase(Locale.ROOT);
    return NON_ALPHANUMERIC.matcher(words).replaceAll("");
  }
}
