package gotourl.access;

import java.util.Optional;
import java.util.Set;

/**
 * What an identity provider says about a user. Only the identity has been validated.
 *
 * @param name the display name, or an empty string
 * @param verifiedEmail the email address if the provider has verified it, or an empty string
 * @param groups all of the user's groups, or empty if groups are not read from the provider
 */
public record ProviderProfile(
    ExternalIdentity identity, String name, String verifiedEmail, Optional<Set<String>> groups) {

  /** Identifies the user in a log message. */
  @Override
  public String toString() {
    String subject = "subject \"" + identity.subject() + "\"";
    return UserProfile.isEmail(verifiedEmail) ? verifiedEmail + " (" + subject + ")" : subject;
  }
}
