package gotourl.config;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.PasswordPolicy;
import gotourl.access.Role;
import gotourl.access.SignUpRules;
import gotourl.outbound.oidc.OidcOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OidcSettingsTest {

  private final Map<String, String> environment =
      new HashMap<>(
          Map.of(
              "GOTO_OIDC_ISSUER", "https://id.example.org/",
              "GOTO_OIDC_CLIENT_ID", "goto",
              "GOTO_OIDC_CLIENT_SECRET", "hunter2"));

  @Test
  void threeSettingsAreEnoughAndTheSecretIsNeverShown() {
    Configuration configuration = valid();
    assertThat(configuration.oidc())
        .contains(
            new OidcOptions(
                "https://id.example.org/",
                "goto",
                "hunter2",
                List.of("openid", "profile", "email"),
                Optional.of("groups"),
                "SSO",
                new SignUpRules(Set.of(), Set.of(), Map.of(), Role.MEMBER),
                false,
                true,
                false));
    assertThat(configuration.toString()).doesNotContain("hunter2");
    assertThat(errors(Map.of(Setting.OIDC_CLIENT_SECRET, "hunter2")).getFirst())
        .contains("other users can read the command line");
  }

  @Test
  void theSwitchesChangeTheirOptions() {
    environment.put("GOTO_OIDC_TRUST_EMAIL", "true");
    assertThat(valid().oidc().orElseThrow().trustsEmail()).isTrue();
    environment.put("GOTO_OIDC_USERINFO", "off");
    assertThat(valid().oidc().orElseThrow().readsUserInfo()).isFalse();
    environment.put("GOTO_OIDC_LOGOUT", "true");
    assertThat(valid().oidc().orElseThrow().signsOut()).isTrue();
  }

  @Test
  void theRulesAreLists() {
    environment.put("GOTO_OIDC_ALLOWED_DOMAINS", "Example.org, example.com");
    environment.put("GOTO_OIDC_ALLOWED_GROUPS", "All staff");
    environment.put("GOTO_OIDC_ROLES", "cn=it=admin, sales = editor");
    environment.put("GOTO_OIDC_DEFAULT_ROLE", "viewer");
    assertThat(valid().oidc().orElseThrow().rules())
        .isEqualTo(
            new SignUpRules(
                Set.of("example.org", "example.com"),
                Set.of("All staff"),
                Map.of("cn=it", Role.ADMIN, "sales", Role.EDITOR),
                Role.VIEWER));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://localhost:8080/realms/a", "http://127.0.0.1", "http://[::1]:1"})
  void anIssuerOnLoopbackMayUsePlainHttp(String issuer) {
    environment.put("GOTO_OIDC_ISSUER", issuer);
    assertThat(valid().oidc().orElseThrow().issuer()).isEqualTo(issuer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          OIDC_ISSUER          | ''                                             | requires -oidc-issuer
          OIDC_ISSUER          | http://10.0.0.1                                | must use https
          OIDC_ISSUER          | http://127.0.0.1.example.org                   | must use https
          OIDC_ISSUER          | id.example.org                                 | must be a URL
          OIDC_ISSUER          | https://id.example.org/?a                      | must be a URL
          OIDC_ISSUER          | https://a.org/.well-known/openid-configuration | must be the issuer
          OIDC_CLIENT_ID       | ''                                             | requires -oidc-client-id
          OIDC_CLIENT_SECRET   | ''                                             | requires GOTO_OIDC_CLIENT_SECRET
          OIDC_SCOPES          | openid,                                        | must be a list of scopes
          OIDC_ALLOWED_DOMAINS | @example.org                                   | must be a domain
          OIDC_ALLOWED_GROUPS  | a,                                             | must name a group
          OIDC_ROLES           | staff                                          | GROUP=ROLE
          OIDC_ROLES           | staff=boss                                     | must name the role
          OIDC_ROLES           | a=admin,a=viewer                               | twice
          OIDC_DEFAULT_ROLE    | editor                                         | requires -oidc-allowed-domains
          """)
  void anInvalidValueIsExplained(Setting setting, String value, String error) {
    assertThat(errors(Map.of(setting, value)).getFirst()).contains(error);
  }

  @Test
  void rulesForGroupsNeedAGroupsClaim() {
    assertThat(errors(Map.of(Setting.OIDC_GROUPS_CLAIM, "none", Setting.OIDC_ROLES, "it=admin")))
        .containsExactly("-oidc-roles: cannot be combined with -oidc-groups-claim none");
  }

  @Test
  void ssoOnlyNeedsAProviderAndOverridesTheRequiredSecondFactor() {
    assertThat(valid().passwordPolicy()).isEqualTo(PasswordPolicy.ALLOWED);
    environment.put("GOTO_REQUIRE_2FA", "true");
    assertThat(valid().passwordPolicy()).isEqualTo(PasswordPolicy.TWO_FACTOR);
    environment.put("GOTO_SSO_ONLY", "true");
    assertThat(valid().passwordPolicy()).isEqualTo(PasswordPolicy.SSO_ONLY);

    environment.clear();
    assertThat(errors(Map.of(Setting.SSO_ONLY, "true")))
        .singleElement()
        .asString()
        .startsWith("-sso-only: requires -oidc-issuer or -trust-user-header");
  }

  private Configuration valid() {
    return ((Configuration.Valid) Configuration.load(Map.of(), environment)).configuration();
  }

  private List<String> errors(Map<Setting, String> flags) {
    return ((Configuration.Invalid) Configuration.load(flags, environment)).errors();
  }
}
