package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.SignUpRules.ProviderProfile;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignUpRulesTest {

  @ParameterizedTest
  @CsvSource({
    "https://accounts.google.com, ada@example.org, Example.org, true",
    "https://accounts.google.com, ada@example.org, '', false",
    "https://accounts.google.com, ada@example.org, other.example, false",
    "https://accounts.google.com, ada@gmail.com, '', true",
    "https://id.example.org, ada@example.org, '', true"
  })
  void anAllowedDomainMustManageAGoogleAccount(
      String issuer, String email, String hostedDomain, boolean isAllowed) {
    var rules =
        new SignUpRules(Set.of("example.org", "gmail.com"), Set.of(), Map.of(), Role.MEMBER);
    var user =
        new ProviderProfile(
            new ExternalIdentity(issuer, "1"), "Ada", email, Optional.empty(), hostedDomain);
    assertThat(rules.objection(user).isEmpty()).isEqualTo(isAllowed);
  }
}
