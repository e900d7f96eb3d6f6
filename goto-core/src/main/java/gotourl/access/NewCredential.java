package gotourl.access;

import gotourl.text.Utf16;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request to create a credential.
 *
 * @param name a display name, which need not be unique
 * @param expires the expiry time, or {@code null} if it never expires
 */
public record NewCredential(
    String name, Set<Scope> scopes, CredentialLimits limits, @Nullable Instant expires) {

  /** The maximum name length, chosen so that a name fits on one line in a list. */
  public static final int MAX_NAME_LENGTH = 100;

  /** The maximum number of domains or tags that a credential can be restricted to. */
  public static final int MAX_LIMITED_TO = 16;

  /** The length of the longest DNS name plus a port. */
  public static final int MAX_DOMAIN_LENGTH = 253 + 6;

  public static final int MAX_TAG_LENGTH = 100;

  /** The largest quota. A higher one would not limit anything in practice. */
  public static final int MAX_CREATIONS = 1_000_000;

  /** The latest allowed expiry time, which is the last second of the year 9999. */
  public static final Instant MAX_EXPIRES = Instant.parse("9999-12-31T23:59:59Z");

  /**
   * A validation error in one field.
   *
   * @param part the field: {@code name}, {@code scopes}, {@code domains}, {@code tags}, {@code
   *     quota} or {@code expires}
   * @param reason the message that follows the field name
   */
  public record Fault(String part, String reason) {}

  public NewCredential {
    scopes = Set.copyOf(scopes);
  }

  /** Returns the validation errors in this request, or an empty list if it is valid. */
  public List<Fault> faults(Instant now) {
    List<Fault> faults = new ArrayList<>();
    if (!isName(name)) {
      faults.add(
          new Fault(
              "name",
              "must be 1 to " + MAX_NAME_LENGTH + " characters long, without control characters"));
    }
    if (scopes.isEmpty()) {
      faults.add(new Fault("scopes", "must include at least one scope"));
    }
    checkLimitedTo(faults, "domains", limits.domains(), MAX_DOMAIN_LENGTH);
    checkLimitedTo(faults, "tags", limits.tags(), MAX_TAG_LENGTH);
    if (limits.creationsPerHour() < CredentialLimits.NO_QUOTA
        || limits.creationsPerHour() > MAX_CREATIONS) {
      faults.add(new Fault("quota", "must be between 1 and " + MAX_CREATIONS + " links per hour"));
    }
    if (scopes.contains(Scope.ADMIN) && !limits.equals(CredentialLimits.NONE)) {
      faults.add(
          new Fault(
              "scopes",
              "must not combine the admin scope with limits, because an admin can create "
                  + "unrestricted API keys"));
    }
    if (expires != null && !(expires.isAfter(now) && !expires.isAfter(MAX_EXPIRES))) {
      faults.add(new Fault("expires", "must be in the future and before the year 10000"));
    }
    return faults;
  }

  private static void checkLimitedTo(
      List<Fault> faults, String part, Set<String> names, int maxLength) {
    if (names.size() > MAX_LIMITED_TO
        || !names.stream().allMatch(each -> isText(each, maxLength))) {
      faults.add(
          new Fault(
              part,
              ("must have at most %d entries, each 1 to %d characters long, without "
                      + "control characters")
                  .formatted(MAX_LIMITED_TO, maxLength)));
    }
  }

  static boolean isName(String text) {
    return isText(text, MAX_NAME_LENGTH);
  }

  private static boolean isText(String text, int maxLength) {
    return !text.isBlank()
        && text.codePointCount(0, text.length()) <= maxLength
        && Utf16.isWellFormed(text)
        && text.codePoints().noneMatch(Character::isISOControl);
  }
}
