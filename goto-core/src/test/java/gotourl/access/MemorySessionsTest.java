package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey.SecretHash;
import gotourl.support.KnownSecrets;
import gotourl.support.MemoryCredentials;
import gotourl.visitor.UserAgent;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemorySessionsTest {

  /** The fake nanosecond clock. It starts close to overflowing, as {@link System#nanoTime} may. */
  private long now = Long.MAX_VALUE - Duration.ofHours(2).toNanos();

  private Instant time = Instant.parse("2026-01-31T08:00:00Z");

  private final KnownSecrets secrets = new KnownSecrets();
  private final String secret = secrets.of(Scope.CREATE);
  private final MemorySessions sessions = over(secrets);

  private MemorySessions over(Authenticator credentials) {
    return new MemorySessions(credentials, () -> time, () -> now, new SecureRandom());
  }

  private String begin(String bearer) {
    return sessions.create(SecretHash.ofText(bearer), UserAgent.of(""));
  }

  private void pass(Duration duration) {
    now += duration.toNanos();
    time = time.plus(duration);
  }

  @Test
  void aTokenAuthenticatesAsItsApiKey() {
    String token = begin(secret);
    assertThat(token).matches("[0-9a-f]{32}");
    assertThat(sessions.authenticate(token)).isEqualTo(secrets.authenticate(secret));
    for (String none : new String[] {"", secret, token + "0", "0".repeat(32), "x".repeat(4_000)}) {
      assertThat(sessions.authenticate(none)).as(none).isEmpty();
    }
  }

  @Test
  void tokensAreUnique() {
    Set<String> tokens = new HashSet<>();
    for (int i = 0; i < 1_000; i++) {
      assertThat(tokens.add(begin(secret))).isTrue();
    }
  }

  @Test
  void aSessionEndsAnHourAfterItsLastUse() {
    String token = begin(secret);
    for (int i = 0; i < 3; i++) {
      pass(SessionStore.MAX_IDLE.minusNanos(1));
      assertThat(sessions.authenticate(token)).isPresent();
    }
    pass(SessionStore.MAX_IDLE);
    assertThat(sessions.authenticate(token)).isEmpty();
  }

  @Test
  void findDoesNotExtendASession() {
    String token = begin(secret);
    pass(SessionStore.MAX_IDLE.minusNanos(1));
    assertThat(sessions.find(token)).isEqualTo(secrets.authenticate(secret));
    pass(Duration.ofNanos(1));
    assertThat(sessions.find(token)).isEmpty();
  }

  @Test
  void aSessionEndsAtItsMaximumLifetimeEvenIfActive() {
    String token = begin(secret);
    Duration pause = Duration.ofMinutes(30);
    for (Duration age = pause; age.compareTo(SessionStore.MAX_LIFE) < 0; age = age.plus(pause)) {
      pass(pause);
      assertThat(sessions.authenticate(token)).as(age.toString()).isPresent();
    }
    pass(pause);
    assertThat(sessions.authenticate(token)).isEmpty();
  }

  @Test
  void revokingAnApiKeyEndsItsSessions() {
    String other = secrets.of(Scope.READ);
    String token = begin(secret);
    String others = begin(other);
    secrets.revoke(secret);
    assertThat(sessions.authenticate(token)).isEmpty();
    assertThat(sessions.authenticate(others)).isPresent();
    assertThat(sessions.size()).isEqualTo(1);
  }

  @Test
  void anExpiredApiKeyEndsItsSessions() {
    ApiKeyService stored =
        new AccessServices(new MemoryCredentials(), () -> time, new SecureRandom()).keys();
    NewCredential newCredential =
        new NewCredential("a", Set.of(Scope.CREATE), CredentialLimits.NONE, time.plusSeconds(10));
    ApiKeyService.CreateOutcome made = stored.create(newCredential).toCompletableFuture().join();
    assertThat(made).isInstanceOf(ApiKeyService.Created.class);
    SessionStore store = over(stored);
    String token = store.create(((ApiKeyService.Created) made).secret().hash(), UserAgent.of(""));
    assertThat(store.authenticate(token)).isPresent();
    pass(Duration.ofSeconds(10));
    assertThat(store.authenticate(token)).isEmpty();
  }

  @Test
  void signingOutEndsOnlyOneSession() {
    String token = begin(secret);
    String another = begin(secret);
    sessions.end(token);
    sessions.end("none");
    assertThat(sessions.authenticate(token)).isEmpty();
    assertThat(sessions.authenticate(another)).isPresent();
  }

  @Test
  void oneApiKeyCannotEvictTheSessionsOfOthers() {
    String others = begin(secrets.of(Scope.READ));
    String first = begin(secret);
    String second = begin(secret);
    assertThat(sessions.authenticate(first)).isPresent();
    for (int i = 1; i < SessionStore.MAX_SESSIONS_OF_SECRET; i++) {
      var _ = begin(secret);
    }
    assertThat(sessions.authenticate(second)).as("least recently used").isEmpty();
    assertThat(sessions.authenticate(first)).isPresent();
    assertThat(sessions.authenticate(others)).isPresent();
    assertThat(sessions.size()).isEqualTo(SessionStore.MAX_SESSIONS_OF_SECRET + 1);
  }

  @Test
  void theNumberOfSessionsIsLimited() {
    String first = begin(secret);
    String second = begin(secret);
    assertThat(sessions.authenticate(first)).isPresent();
    String bearer = "";
    for (int i = 2; i <= SessionStore.MAX_SESSIONS; i++) {
      bearer = i % SessionStore.MAX_SESSIONS_OF_SECRET == 2 ? secrets.of(Scope.READ) : bearer;
      var _ = begin(bearer);
    }
    assertThat(sessions.size()).isEqualTo(SessionStore.MAX_SESSIONS);
    assertThat(sessions.authenticate(second)).as("least recently used").isEmpty();
    assertThat(sessions.authenticate(first)).isPresent();
  }

  @Test
  void expiredSessionsAreEvictedFirst() {
    for (int i = 0; i < 50; i++) {
      var _ = begin(secret);
    }
    pass(SessionStore.MAX_IDLE);
    var _ = begin(secret);
    assertThat(sessions.size()).isEqualTo(1);
  }

  @Test
  void sessionsAreListedWithoutTheirTokens() {
    String other = secrets.of(Scope.READ);
    String first = begin(secret);
    pass(Duration.ofMinutes(1));
    String second = begin(other);
    pass(Duration.ofMinutes(1));
    assertThat(sessions.authenticate(first)).isPresent();
    List<SessionStore.SessionInfo> shown = sessions.list(second);
    assertThat(shown)
        .extracting(session -> session.credential().number())
        .as("last used first")
        .containsExactly(1, 2);
    assertThat(shown).extracting(SessionStore.SessionInfo::isCurrent).containsExactly(false, true);
    assertThat(shown.getFirst().started()).isEqualTo("2026-01-31T08:00:00Z");
    assertThat(shown.getFirst().lastUsed()).isEqualTo("2026-01-31T08:02:00Z");
    assertThat(shown).extracting(SessionStore.SessionInfo::id).doesNotHaveDuplicates();
    assertThat(shown.toString()).doesNotContain(first, second);
    assertThat(sessions.authenticate(shown.getFirst().id())).as("an id lets nobody in").isEmpty();
  }

  @Test
  void endedSessionsAreNotListed() {
    var _ = begin(secret);
    pass(SessionStore.MAX_IDLE);
    String other = secrets.of(Scope.READ);
    var _ = begin(other);
    assertThat(sessions.list("")).hasSize(1);
    secrets.revoke(other);
    assertThat(sessions.list("")).isEmpty();
  }

  @Test
  void aSessionCanBeEndedById() {
    String token = begin(secret);
    String another = begin(secret);
    String id =
        sessions.list(token).stream()
            .filter(SessionStore.SessionInfo::isCurrent)
            .findAny()
            .orElseThrow()
            .id();
    sessions.endById("none");
    sessions.endById(id);
    assertThat(sessions.authenticate(token)).isEmpty();
    assertThat(sessions.authenticate(another)).isPresent();
  }
}
