package gotourl.api.message;

import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Parses the IDs and versions in paths, query parameters and entity tags. */
public final class PositiveInteger {

  /** Matches the canonical form, so that "03" and "+3" are not other names for 3. */
  private static final Pattern CANONICAL = Pattern.compile("[1-9][0-9]{0,9}");

  private PositiveInteger() {}

  /** Returns empty unless the text is a number from 1 to {@link Integer#MAX_VALUE}. */
  public static OptionalInt parse(String text) {
    return CANONICAL.matcher(text).matches() && Long.parseLong(text) <= Integer.MAX_VALUE
        ? OptionalInt.of(Integer.parseInt(text))
        : OptionalInt.empty();
  }
}
