package gotourl.access;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which of an identity provider's users have access, and with which role.
 *
 * @param domains the allowed domains of verified email addresses, in lower case
 * @param groups the allowed groups
 * @param roles the role of each group
 * @param defaultRole the role of a user who is in none of the groups in {@code roles}
 */
public record SignUpRules(
    Set<String> domains, Set<String> groups, Map<String, Role> roles, Role defaultRole) {

  private static final String GOOGLE = "https://accounts.google.com";
  private static final Set<String> GOOGLE_MAIL = Set.of("gmail.com", "googlemail.com");

  public SignUpRules {
    domains = Set.copyOf(domains);
    groups = Set.copyOf(groups);
    roles = Map.copyOf(roles);
  }

  /** Returns whether a user who meets the conditions gets an account without an invitation. */
  boolean allowsSignUp() {
    return hasAllowList() || !roles.isEmpty();
  }

  private boolean hasAllowList() {
    return !domains.isEmpty() || !groups.isEmpty();
  }

  /** Returns the condition that a user does not meet, as the end of a log message. */
  Optional<String> objection(ProviderProfile user) {
    if (!domains.isEmpty() && !domains.contains(domainOf(user.verifiedEmail()))) {
      return Optional.of("has no verified email address in -oidc-allowed-domains");
    }
    if (!domains.isEmpty() && isForeignGoogleAccount(user)) {
      return Optional.of("has a Google account that no domain in -oidc-allowed-domains manages");
    }
    if (!groups.isEmpty() && groupsOf(user).noneMatch(groups::contains)) {
      return Optional.of("is in none of the groups in -oidc-allowed-groups");
    }
    if (!hasAllowList() && !roles.isEmpty() && groupsOf(user).noneMatch(roles::containsKey)) {
      return Optional.of("is in none of the groups in -oidc-roles");
    }
    return Optional.empty();
  }

  /** A private Google account keeps its verified address after its owner has lost the mailbox. */
  private boolean isForeignGoogleAccount(ProviderProfile user) {
    return user.identity().issuer().equals(GOOGLE)
        && !domains.contains(user.hostedDomain().toLowerCase(Locale.ROOT))
        && !GOOGLE_MAIL.contains(domainOf(user.verifiedEmail()));
  }

  /** Returns the highest role of a user's groups, or empty if admins assign the roles. */
  Optional<Role> roleOf(ProviderProfile user) {
    if (roles.isEmpty()) {
      return Optional.empty();
    }
    Stream<Role> mapped = groupsOf(user).filter(roles::containsKey).map(roles::get);
    return Optional.of(mapped.max(Comparator.naturalOrder()).orElse(defaultRole));
  }

  boolean mentions(String group) {
    return groups.contains(group) || roles.containsKey(group);
  }

  private static Stream<String> groupsOf(ProviderProfile user) {
    return user.groups().stream().flatMap(Set::stream);
  }

  private static String domainOf(String email) {
    return UserProfile.isEmail(email) ? UserProfile.normalize(email).split("@", 2)[1] : "";
  }

  /**
   * What an identity provider says about a user. Only the identity has been validated.
   *
   * @param name the display name, or an empty string
   * @param verifiedEmail the email address if the provider has verified it, or an empty string
   * @param groups all of the user's groups, or empty if groups are not read from the provider
   * @param hostedDomain the domain that manages a Google account ({@code hd}), or an empty string
   */
  public record ProviderProfile(
      ExternalIdentity identity,
      String name,
      String verifiedEmail,
      Optional<Set<String>> groups,
      String hostedDomain) {

    /** Identifies the user in a log message. */
    @Override
    public String toString() {
      String subject = "subject \"" + identity.subject() + "\"";
      return UserProfile.isEmail(verifiedEmail) ? verifiedEmail + " (" + subject + ")" : subject;
    }
  }
}
