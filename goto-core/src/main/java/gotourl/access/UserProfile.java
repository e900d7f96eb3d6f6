package gotourl.access;

import gotourl.text.Utf16;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The part of a user that admins edit.
 *
 * @param email the address that the user signs in with, which is unique regardless of case. It can
 *     be empty if the user has an {@link ExternalIdentity}.
 * @param groups the names of the user's groups, which the constructor sorts
 */
public record UserProfile(
    String name, String email, Role role, List<String> groups, boolean isDisabled) {

  /** The longest address that SMTP allows (RFC 5321). */
  public static final int MAX_EMAIL_LENGTH = 254;

  /** The limit on a user's groups, each of which a cluster reads to list the user's links. */
  public static final int MAX_GROUPS = 50;

  private static final Pattern EMAIL = Pattern.compile("[^@,\\p{Z}\\p{C}]+@[^@,\\p{Z}\\p{C}]+");

  public UserProfile {
    groups = groups.stream().distinct().sorted().toList();
  }

  /** Creates a profile without groups. */
  public UserProfile(String name, String email, Role role, boolean isDisabled) {
    this(name, email, role, List.of(), isDisabled);
  }

  /** Returns the email address, or the name if there is none, for use in messages. */
  public String label() {
    return email.isEmpty() ? name : email;
  }

  public static boolean isName(String text) {
    return NewCredential.isName(text);
  }

  public static boolean isEmail(String text) {
    return Utf16.fits(text, MAX_EMAIL_LENGTH) && EMAIL.matcher(text).matches();
  }

  /** Returns the form in which email addresses are compared. */
  public static String normalize(String email) {
    return RemoteUser.normalize(email.strip());
  }
}
