package gotourl.outbound.oidc;

import gotourl.access.ExternalIdentity;
import gotourl.access.SignUpRules.ProviderProfile;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a user's profile from the claims in their ID token and their UserInfo. */
record ClaimReader(
    ExternalIdentity identity, Map<String, Object> idToken, Map<String, Object> userInfo) {

  ProviderProfile profile(Optional<String> groupsClaim) {
    return new ProviderProfile(
        identity,
        text("name").or(() -> text("preferred_username")).orElse(""),
        sources().flatMap(claims -> verifiedEmail(claims).stream()).findFirst().orElse(""),
        groupsClaim.map(this::groups));
  }

  /** Returns whether a claim is only referred to, as Entra ID does with more than 200 groups. */
  boolean isDistributed(String claim) {
    return sources()
        .anyMatch(claims ->
            claims.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(claim));
  }

  private Stream<Map<String, Object>> sources() {
    return Stream.of(userInfo, idToken);
  }

  private Optional<String> text(String claim) {
    return sources().flatMap(claims -> text(claims, claim).stream()).findFirst();
  }

  private static Optional<String> text(Map<String, Object> claims, String claim) {
    return claims.get(claim) instanceof String text && !text.isBlank()
        ? Optional.of(text)
        : Optional.empty();
  }

  /** The flag vouches only for the address next to it. Some providers send it as a string. */
  private static Optional<String> verifiedEmail(Map<String, Object> claims) {
    boolean isVerified = String.valueOf(claims.get("email_verified")).equals("true");
    return isVerified ? text(claims, "email") : Optional.empty();
  }

  private Set<String> groups(String claim) {
    return sources().flatMap(claims -> names(claims.get(claim))).collect(Collectors.toSet());
  }

  /** Reads an array, a single value, or an object whose keys are the names (as Zitadel sends). */
  private static Stream<String> names(@Nullable Object value) {
    return switch (value) {
      case null -> Stream.empty();
      case Collection<?> items -> items.stream().map(ClaimReader::name);
      case Map<?, ?> object -> object.keySet().stream().map(ClaimReader::name);
      default -> Stream.of(name(value));
    };
  }

  /**
   * Returns an empty string for any other type, so that the value is reported as an invalid name.
   */
  private static String name(@Nullable Object value) {
    return value instanceof String || value instanceof Number ? value.toString() : "";
  }
}
