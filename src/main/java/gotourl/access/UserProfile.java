package gotourl.access;

import java.util.regex.Pattern;

/**
 * The part of a user that admins edit.
 *
 * @param email the address that the user signs in with, which is unique regardless of case
 */
public record UserProfile(String name, String email, Role role, boolean isDisabled) {

  /** The longest address that SMTP allows (RFC 5321). */
  public static final int MAX_EMAIL_LENGTH = 254;

  private static final Pattern EMAIL = Pattern.compile("[^@,\\p{Z}\\p{C}]+@[^@,\\p{Z}\\p{C}]+");

  public static boolean isName(String text) {
    return NewCredential.isName(text);
  }

  public static boolean isEmail(String text) {
    return text.length() <= MAX_EMAIL_LENGTH && EMAIL.matcher(text).matches();
  }

  /** Returns the form in which email addresses are compared. */
  public static String normalize(String email) {
    return RemoteUser.normalize(email.strip());
  }
}
