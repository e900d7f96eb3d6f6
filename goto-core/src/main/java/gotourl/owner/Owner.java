package gotourl.owner;

import gotourl.text.Utf16;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The user or group that owns a link, or {@link #NONE}.
 *
 * <p>A user is identified by a random ID rather than by their number or email address. Numbers
 * differ between servers and addresses are reassigned, and neither an import nor a new colleague
 * may inherit someone else's links.
 *
 * @param text {@code user:ID}, {@code group:NAME} or an empty string
 */
public record Owner(String text) {

  /** The maximum length of a group name in code points. */
  public static final int MAX_GROUP_LENGTH = 100;

  private static final String USER = "user:";
  private static final String GROUP = "group:";
  private static final int ID_DIGITS = 12;

  /** The maximum length of {@link #text} in code points. */
  public static final int MAX_LENGTH = GROUP.length() + MAX_GROUP_LENGTH;

  public static final Owner NONE = new Owner("");

  public Owner {
    if (!isValid(text)) {
      throw new IllegalArgumentException("invalid owner: " + text);
    }
  }

  /** Parses the text of an owner. An empty string is {@link #NONE}. */
  public static Optional<Owner> parse(String text) {
    return isValid(text) ? Optional.of(of(text)) : Optional.empty();
  }

  /** Like the constructor, but shares {@link #NONE}. */
  public static Owner of(String text) {
    return text.isEmpty() ? NONE : new Owner(text);
  }

  public static Owner ofGroup(String name) {
    return new Owner(GROUP + name);
  }

  /** Generates the ID of a new user. */
  public static Owner newUser(RandomGenerator random) {
    return new Owner(USER + HexFormat.of().toHexDigits(random.nextLong(), ID_DIGITS));
  }

  /** Returns whether a group can have this name. Names are case-sensitive. */
  public static boolean isGroupName(String name) {
    return !name.isEmpty()
        && name.equals(name.strip())
        && name.codePointCount(0, name.length()) <= MAX_GROUP_LENGTH
        && Utf16.isWellFormed(name)
        && name.chars().noneMatch(Character::isISOControl);
  }

  private static boolean isValid(String text) {
    if (text.startsWith(GROUP)) {
      return isGroupName(text.substring(GROUP.length()));
    }
    return text.isEmpty() || (text.startsWith(USER) && hasId(text));
  }

  private static boolean hasId(String text) {
    for (int i = USER.length(); i < text.length(); i++) {
      char digit = text.charAt(i);
      if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) {
        return false;
      }
    }
    return text.length() == USER.length() + ID_DIGITS;
  }

  public boolean isNone() {
    return text.isEmpty();
  }

  public boolean isUser() {
    return text.startsWith(USER);
  }

  /** Returns the group's name, or empty if this is not a group. */
  public Optional<String> group() {
    return text.startsWith(GROUP) ? Optional.of(text.substring(GROUP.length())) : Optional.empty();
  }
}
