package gotourl.outbound.oidc;

import gotourl.access.ExternalIdentity;
import gotourl.access.SignUpRules.ProviderProfile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a user's profile from the claims in their ID token and their UserInfo. */
record ClaimReader(
    OidcOptions options,
    ExternalIdentity identity,
    Map<String, Object> idToken,
    Map<String, Object> userInfo) {

  ProviderProfile profile() {
    return new ProviderProfile(
        identity,
        name().orElse(""),
        email().orElse(""),
        options.groupsClaim().map(this::groups),
        text(idToken, "hd").orElse(""));
  }

  /** Returns whether every claim that Goto needs is present. */
  boolean isComplete() {
    return name().isPresent()
        && email().isPresent()
        && options.groupsClaim().map(claim -> !values(claim).isEmpty()).orElse(true);
  }

  private Optional<String> name() {
    return text("name").or(() -> text("preferred_username"));
  }

  private Optional<String> email() {
    return sources()
        .flatMap(claims -> verifiedEmail(claims).stream())
        .findFirst()
        .or(() -> options.trustsEmail() ? text("email") : Optional.empty());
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

  /**
   * A flag vouches only for the address next to it. Entra ID sends {@code xms_edov} if the owner of
   * the address's domain is verified. Some providers send the flag as a string.
   */
  private static Optional<String> verifiedEmail(Map<String, Object> claims) {
    boolean isVerified =
        String.valueOf(claims.get("email_verified")).equals("true")
            || String.valueOf(claims.get("xms_edov")).matches("true|1");
    return isVerified ? text(claims, "email") : Optional.empty();
  }

  private Set<String> groups(String claim) {
    return values(claim).stream().flatMap(ClaimReader::names).collect(Collectors.toSet());
  }

  /** Returns the values of the claims with exactly this name, or else of those at this path. */
  private List<Object> values(String claim) {
    List<Object> exact = sources().flatMap(claims -> Stream.ofNullable(claims.get(claim))).toList();
    return exact.isEmpty() ? sources().flatMap(claims -> at(claims, claim)).toList() : exact;
  }

  /** Follows a path such as {@code realm_access.roles}, whose names may contain dots too. */
  private static Stream<Object> at(@Nullable Object json, String path) {
    if (!(json instanceof Map<?, ?> object)) {
      return Stream.empty();
    }
    return Stream.concat(
        Stream.<Object>ofNullable(object.get(path)),
        IntStream.range(0, path.length())
            .filter(i -> path.charAt(i) == '.')
            .boxed()
            .flatMap(dot -> at(object.get(path.substring(0, dot)), path.substring(dot + 1))));
  }

  /** Reads an array, a single value, or an object whose keys are the names (as Zitadel sends). */
  private static Stream<String> names(Object value) {
    return switch (value) {
      case Collection<?> items -> items.stream().map(ClaimReader::groupName);
      case Map<?, ?> object -> object.keySet().stream().map(ClaimReader::groupName);
      default -> Stream.of(groupName(value));
    };
  }

  /**
   * Returns an empty string for any other type, so that the value is reported as an invalid name.
   */
  private static String groupName(@Nullable Object value) {
    return value instanceof String || value instanceof Number ? value.toString() : "";
  }
}
