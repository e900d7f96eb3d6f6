package gotourl.access;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.StringTokenizer;

/**
 * A user authenticated by a trusted proxy.
 *
 * @param name the name as the proxy sent it, which may be invalid
 */
public record RemoteUser(String name, Set<String> groups) {

  public RemoteUser {
    groups = Set.copyOf(groups);
  }

  /**
   * Parses the values of the proxy's headers.
   *
   * @param separator the character between groups; empty if the proxy sends no groups
   * @return empty if the name is blank, which means that nobody is signed in
   */
  public static Optional<RemoteUser> parse(String name, String groups, String separator) {
    if (name.isBlank()) {
      return Optional.empty();
    }
    Set<String> parsed = new HashSet<>();
    for (var tokens = new StringTokenizer(groups, separator); tokens.hasMoreTokens(); ) {
      parsed.add(tokens.nextToken().strip());
    }
    parsed.remove("");
    return Optional.of(new RemoteUser(name.strip(), parsed));
  }

  /**
   * Returns why a user name is invalid, such as "contains a comma". Commas are rejected because
   * repeated headers are joined with commas, and the client could have forged the first header.
   */
  public static Optional<String> whyInvalid(String name) {
    if (name.indexOf(',') >= 0) {
      return Optional.of("contains a comma");
    }
    return NewCredential.isName(name)
        ? Optional.empty()
        : Optional.of(
            "is longer than %s characters or contains a control character"
                .formatted(NewCredential.MAX_NAME_LENGTH));
  }

  /**
   * Returns the form in which the names of users and groups are compared: an email address in lower
   * case, and any other name unchanged.
   */
  static String normalize(String name) {
    int at = name.lastIndexOf('@');
    if (at <= 0 || at == name.length() - 1) {
      return name;
    }
    StringBuilder lower = new StringBuilder(name.length());
    name.codePoints().map(RemoteUser::toLowerCase).forEach(lower::appendCodePoint);
    return lower.toString();
  }

  /**
   * Converts to lower case, except for look-alikes such as the Kelvin sign (which would become
   * "k").
   */
  private static int toLowerCase(int codePoint) {
    int lower = Character.toLowerCase(codePoint);
    return Character.toUpperCase(lower) == codePoint ? lower : codePoint;
  }
}
