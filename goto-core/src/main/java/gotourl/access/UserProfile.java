package gotourl.access;

import gotourl.text.Utf16;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The part of a user that admins edit.
 *
 * @param email the address that the user signs in with, which is unique regardless of case. It can
 *     be empty if the user has an {@link ExternalIdentity}.
 * @param groups the names of the user's groups, which the constructor sorts
 * @param domains the names of the domains that the user is limited to, or empty for all domains. A
 *     name stays when its domain is deleted, so that the limit never disappears by itself.
 */
public record UserProfile(
    String name,
    String email,
    Role role,
    List<String> groups,
    boolean isDisabled,
    Set<String> domains) {

  /** The longest address that SMTP allows (RFC 5321). */
  public static final int MAX_EMAIL_LENGTH = 254;

  /** The limit on a user's groups, each of which a cluster reads to list the user's links. */
  public static final int MAX_GROUPS = 50;

  private static final Pattern EMAIL = Pattern.compile("[^@,\\p{Z}\\p{C}]+@[^@,\\p{Z}\\p{C}]+");

  private static final Pattern DOMAIN = Pattern.compile("DEFAULT|[a-z0-9._-]{1,253}");

  public UserProfile {
    groups = groups.stream().distinct().sorted().toList();
    domains = Set.copyOf(domains);
  }

  /** Creates a profile that is not limited to domains. */
  public UserProfile(
      String name, String email, Role role, List<String> groups, boolean isDisabled) {
    this(name, email, role, groups, isDisabled, Set.of());
  }

  /** Creates a profile without groups. */
  public UserProfile(String name, String email, Role role, boolean isDisabled) {
    this(name, email, role, List.of(), isDisabled);
  }

  public boolean isLimited() {
    return !domains.isEmpty();
  }

  public CredentialLimits limits() {
    return CredentialLimits.ofDomains(domains);
  }

  /** Returns the highest role up to this one that the user can have. An admin has no limits. */
  public Role cap(Role granted) {
    return isLimited() && granted == Role.ADMIN ? Role.EDITOR : granted;
  }

  /** Returns whether a user can be limited to these normalized domain names. */
  public static boolean areDomains(Set<String> names) {
    return names.size() <= NewCredential.MAX_LIMITED_TO
        && names.stream().allMatch(DOMAIN.asMatchPredicate());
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
