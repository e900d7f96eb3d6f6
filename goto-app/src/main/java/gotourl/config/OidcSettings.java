package gotourl.config;

import gotourl.access.ExternalIdentity;
import gotourl.access.Role;
import gotourl.access.SignUpRules;
import gotourl.outbound.oidc.OidcOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses the settings for OpenID Connect. */
final class OidcSettings {

  private static final String NO_GROUPS = "none";

  private OidcSettings() {}

  /** Returns empty without {@code -oidc-issuer}. */
  static Optional<OidcOptions> of(SettingValues values) {
    if (!values.isGiven(Setting.OIDC_ISSUER)) {
      for (Setting setting : Setting.values()) {
        if (setting.name().startsWith("OIDC_") && isChanged(values, setting)) {
          values.addError(setting, "requires -oidc-issuer");
        }
      }
      return Optional.empty();
    }
    String claim = values.read(Setting.OIDC_GROUPS_CLAIM, OidcSettings::claim);
    for (Setting setting : List.of(Setting.OIDC_ALLOWED_GROUPS, Setting.OIDC_ROLES)) {
      if (claim.equals(NO_GROUPS) && values.isGiven(setting)) {
        values.addError(setting, "cannot be combined with -oidc-groups-claim none");
      }
    }
    return Optional.of(
        new OidcOptions(
            values.read(Setting.OIDC_ISSUER, OidcSettings::issuer),
            required(values, Setting.OIDC_CLIENT_ID, "-oidc-client-id"),
            required(
                values,
                Setting.OIDC_CLIENT_SECRET,
                "GOTO_OIDC_CLIENT_SECRET_FILE or GOTO_OIDC_CLIENT_SECRET"),
            values.read(Setting.OIDC_SCOPES, OidcSettings::scopes),
            claim.equals(NO_GROUPS) ? Optional.empty() : Optional.of(claim),
            values.read(Setting.OIDC_LABEL, SettingParsers::siteName),
            rules(values),
            values.read(Setting.OIDC_TRUST_EMAIL, SettingParsers::onOrOff),
            values.read(Setting.OIDC_USERINFO, SettingParsers::onOrOff),
            values.read(Setting.OIDC_LOGOUT, SettingParsers::onOrOff)));
  }

  private static boolean isChanged(SettingValues values, Setting setting) {
    return values.isGiven(setting) && !setting.isDefault(values.read(setting, text -> text));
  }

  private static String required(SettingValues values, Setting setting, String how) {
    String value = values.read(setting, String::strip);
    if (value.isEmpty()) {
      values.addError(Setting.OIDC_ISSUER, "requires " + how);
    }
    return value;
  }

  private static SignUpRules rules(SettingValues values) {
    Map<String, Role> roles = new HashMap<>();
    for (Map.Entry<String, Role> pair : values.readAll(Setting.OIDC_ROLES, OidcSettings::pair)) {
      if (roles.put(pair.getKey(), pair.getValue()) != null) {
        values.addError(Setting.OIDC_ROLES, "lists the group \"" + pair.getKey() + "\" twice");
      }
    }
    if (values.isGiven(Setting.OIDC_DEFAULT_ROLE)
        && !values.isGiven(Setting.OIDC_ALLOWED_DOMAINS)
        && !values.isGiven(Setting.OIDC_ALLOWED_GROUPS)) {
      values.addError(
          Setting.OIDC_DEFAULT_ROLE, "requires -oidc-allowed-domains or -oidc-allowed-groups");
    }
    return new SignUpRules(
        Set.copyOf(values.readAll(Setting.OIDC_ALLOWED_DOMAINS, OidcSettings::domain)),
        Set.copyOf(values.readAll(Setting.OIDC_ALLOWED_GROUPS, OidcSettings::group)),
        roles,
        values.read(Setting.OIDC_DEFAULT_ROLE, OidcSettings::role));
  }

  private static String issuer(String text) throws InvalidSettingException {
    if (text.isEmpty()) {
      return text;
    }
    if (!text.matches("https?://[^/?#@]+(/[^?#]*)?")
        || !hasHost(text)
        || !ExternalIdentity.isPart(text)) {
      throw new InvalidSettingException(
          "must be a URL such as https://id.example.org, without a query, of at most %d characters"
              .formatted(ExternalIdentity.MAX_LENGTH));
    }
    if (text.endsWith("/.well-known/openid-configuration")) {
      throw new InvalidSettingException(
          "must be the issuer; remove /.well-known/openid-configuration");
    }
    if (!OidcOptions.isSecure(text)) {
      throw new InvalidSettingException("must use https, unless the provider is on localhost");
    }
    return text;
  }

  private static boolean hasHost(String url) {
    try {
      return new URI(url).getHost() != null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private static List<String> scopes(String text) throws InvalidSettingException {
    List<String> scopes = List.of(text.strip().split("[, ]+", -1));
    if (!scopes.stream().allMatch(scope -> scope.matches("[!-~&&[^\"\\\\]]+"))) {
      throw new InvalidSettingException("must be a list of scopes, such as openid,profile,email");
    }
    return scopes;
  }

  private static String claim(String text) throws InvalidSettingException {
    if (text.isBlank()) {
      throw new InvalidSettingException("must be the name of a claim, or none");
    }
    return text.strip();
  }

  private static String domain(String text) throws InvalidSettingException {
    if (!text.matches("[\\p{L}\\p{N}-]+(\\.[\\p{L}\\p{N}-]+)*")) {
      throw new InvalidSettingException("must be a domain such as example.org, without @ or *");
    }
    return text.toLowerCase(Locale.ROOT);
  }

  private static String group(String text) throws InvalidSettingException {
    if (text.isEmpty()) {
      throw new InvalidSettingException("must name a group");
    }
    return text;
  }

  private static Map.Entry<String, Role> pair(String text) throws InvalidSettingException {
    int equals = text.lastIndexOf('=');
    if (equals < 0) {
      throw new InvalidSettingException("must have the form GROUP=ROLE, such as staff=member");
    }
    return Map.entry(
        group(text.substring(0, equals).strip()), role(text.substring(equals + 1).strip()));
  }

  private static Role role(String text) throws InvalidSettingException {
    return Role.parse(text)
        .orElseThrow(() ->
            new InvalidSettingException("must name the role viewer, member, editor or admin"));
  }
}
