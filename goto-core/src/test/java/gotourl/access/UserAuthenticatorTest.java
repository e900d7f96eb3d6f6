package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey.SecretHash;
import gotourl.support.MemoryCredentials;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserAuthenticatorTest {
  private Instant now = Instant.parse("2026-01-31T12:00:00Z");
  private final AccessServices services =
      new AccessServices(new MemoryCredentials(), () -> now, new SecureRandom());
  private final UserService users = services.users();
  private final int ada = users.invite(profile(Role.EDITOR)).user().number();

  UserAuthenticatorTest() throws UserException {}

  @Test
  void aPersonalKeyEndsWhenItExpiresOrLosesItsLastScope() throws UserException {
    SecretHash reader = key(Scope.READ);
    SecretHash writer = key(Scope.WRITE);

    users.edit(ada, _ -> profile(Role.VIEWER), false);
    assertThat(services.keys().find(reader)).isPresent();
    assertThat(services.keys().find(writer)).isEmpty();

    now = now.plus(Duration.ofDays(1));
    assertThat(services.keys().find(reader)).isEmpty();
  }

  @Test
  void theUseOfAKeyIsSavedOnceAnHour() throws UserException {
    SecretHash key = key(Scope.READ);
    Instant first = now;

    assertThat(useAt(first, key)).contains(first);
    assertThat(useAt(first.plusSeconds(60), key)).contains(first);
    assertThat(useAt(first.plusSeconds(7_200), key)).contains(first.plusSeconds(7_200));
  }

  @Test
  void aDisabledUserHasNoSession() throws UserException {
    User disabled =
        users.edit(ada, old -> new UserProfile(old.name(), old.email(), old.role(), true), false);

    assertThat(services.keys().find(disabled.sessionKey())).isEmpty();
  }

  private Optional<Instant> useAt(Instant time, SecretHash key) throws UserException {
    now = time;
    assertThat(services.keys().authenticate(key)).isPresent();
    return users.get(ada).key(key).orElseThrow().lastUsed();
  }

  private SecretHash key(Scope scope) throws UserException {
    var request =
        new NewCredential(
            "key", Set.of(scope), CredentialLimits.NONE, now.plus(Duration.ofDays(1)));
    return users.createKey(ada, request).secret().hash();
  }

  private static UserProfile profile(Role role) {
    return new UserProfile("Ada", "ada@example.org", role, false);
  }
}
