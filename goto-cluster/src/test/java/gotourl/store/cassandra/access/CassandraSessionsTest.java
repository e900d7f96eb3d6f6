package gotourl.store.cassandra.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.AccessServices;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Authenticator;
import gotourl.access.Scope;
import gotourl.access.SessionStore;
import gotourl.access.VisitPasses;
import gotourl.store.cassandra.TestKeyspace;
import gotourl.support.KnownSecrets;
import gotourl.support.MemoryCredentials;
import gotourl.visitor.UserAgent;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests sessions and sign-in tokens across two servers. */
@Tag("cluster")
class CassandraSessionsTest {

  private static final UserAgent FIREFOX =
      UserAgent.of("Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0");

  private static TestKeyspace keyspace;

  private Instant now = Instant.now();
  private final KnownSecrets secrets = new KnownSecrets();
  private final String secret = secrets.of(Scope.CREATE);
  private final CassandraSessions here = server(secrets);
  private final CassandraSessions there = server(secrets);

  @BeforeAll
  static void connect() throws Exception {
    keyspace = new TestKeyspace();
  }

  @AfterAll
  static void disconnect() {
    keyspace.close();
  }

  @BeforeEach
  void clear() {
    keyspace.clear("sessions");
  }

  private CassandraSessions server(Authenticator credentials) {
    return new CassandraSessions(keyspace.session, credentials, () -> now, new SecureRandom());
  }

  private String signIn(String bearer) {
    return here.create(SecretHash.ofText(bearer), FIREFOX);
  }

  @Test
  void signingInOnOneServerSignsInOnAll() {
    String token = signIn(secret);
    assertThat(token).matches("[0-9a-f]{32}");
    assertThat(there.authenticate(token)).isEqualTo(secrets.authenticate(secret));
    assertThat(here.authenticate(token)).isPresent();
    for (String none : new String[] {"", secret, token + "0", "0".repeat(32), "x".repeat(4_000)}) {
      assertThat(there.authenticate(none)).as(none).isEmpty();
    }
  }

  @Test
  void signingOutTakesEffectEverywhereWithinASecond() throws Exception {
    String token = signIn(secret);
    String another = signIn(secret);
    assertThat(there.authenticate(token)).isPresent();
    here.end(token);
    here.end("none");
    assertThat(here.authenticate(token)).isEmpty();
    Thread.sleep(Duration.ofSeconds(1));
    assertThat(there.authenticate(token)).isEmpty();
    assertThat(there.authenticate(another)).isPresent();
  }

  @Test
  void theSessionsOfOneKeyEndTogether() {
    String first = signIn(secret);
    String second = signIn(secret);
    String other = signIn(secrets.of(Scope.READ));

    there.endStartedWith(Set.of(SecretHash.ofText(secret)));

    assertThat(here.authenticate(first)).isEmpty();
    assertThat(here.authenticate(second)).isEmpty();
    assertThat(here.authenticate(other)).isPresent();
  }

  @Test
  void aVisitIsHandedOffOnceOnAnyServerAndEndsWithItsSession() throws Exception {
    String session = signIn(secret);
    VisitPasses first = passes(here);
    VisitPasses second = passes(there);
    String token = first.issueToken(session, 0, VisitPasses.challenge("verifier"));

    String pass = second.redeem(token, 0, "verifier").orElseThrow().text();
    assertThat(first.redeem(token, 0, "verifier")).isEmpty();
    assertThat(first.authenticate(pass, 0)).isEqualTo(secrets.authenticate(secret));
    assertThat(second.authenticate(pass, 0)).isPresent();

    here.end(session);
    Thread.sleep(Duration.ofSeconds(1));
    assertThat(second.authenticate(pass, 0)).isEmpty();
  }

  private VisitPasses passes(CassandraSessions sessions) {
    SecureRandom random = new SecureRandom();
    var tokens = new CassandraSignInTokens(keyspace.session, random);
    return new AccessServices(new MemoryCredentials(), () -> now, random, tokens, _ -> sessions)
        .visitPasses(secrets, sessions);
  }

  @Test
  void aConcurrentUseDoesNotReviveAnEndedSession() throws Exception {
    String token = signIn(secret);
    assertThat(there.authenticate(token)).isPresent();
    here.end(token);
    now = now.plusSeconds(90);
    assertThat(there.authenticate(token)).as("has not heard of it, and extends it").isPresent();
    assertThat(there.authenticate(token)).isEmpty();
    assertThat(here.list("")).isEmpty();
  }

  @Test
  void findDoesNotExtendASessionAndSeesItsEndOnAnotherServer() throws Exception {
    String token = signIn(secret);
    Instant lastUsed = here.list("").getFirst().lastUsed();
    now = now.plusSeconds(90);
    assertThat(there.find(token)).isEqualTo(secrets.authenticate(secret));
    assertThat(here.list("").getFirst().lastUsed()).isEqualTo(lastUsed);
    here.end(token);
    Thread.sleep(Duration.ofSeconds(1));
    assertThat(there.find(token)).isEmpty();
  }

  @Test
  void useExtendsASessionAfterTheClockIsSetBack() {
    Instant begun = now;
    String token = signIn(secret);
    now = now.minusSeconds(3_600);
    assertThat(here.authenticate(token)).isPresent();
    assertThat(here.list("").getFirst().lastUsed()).isBefore(begun.minusSeconds(60));
  }

  @Test
  void aSessionEndsAfterItsMaximumLifetime() {
    String token = signIn(secret);
    now = now.plus(SessionStore.MAX_LIFE).minusSeconds(1);
    assertThat(here.authenticate(token)).isPresent();
    now = now.plusSeconds(1);
    assertThat(here.authenticate(token)).isEmpty();
    assertThat(here.list(token)).isEmpty();
  }

  @Test
  void revokingAnApiKeyEndsItsSessions() {
    String token = signIn(secret);
    secrets.revoke(secret);
    assertThat(there.authenticate(token)).isEmpty();
    assertThat(there.list(token)).isEmpty();
  }

  @Test
  void allSessionsAreListedAndEndedAtAnyServer() {
    String first = signIn(secret);
    now = now.plusSeconds(10);
    String second = there.create(SecretHash.ofText(secrets.of(Scope.READ)), FIREFOX);
    List<SessionStore.SessionInfo> shown = here.list(first);
    assertThat(shown).extracting(SessionStore.SessionInfo::isCurrent).containsExactly(false, true);
    assertThat(shown).extracting(each -> each.credential().number()).containsExactly(2, 1);
    assertThat(shown).extracting(each -> each.browser().browser()).containsOnly("firefox");
    assertThat(here.authenticate(shown.getFirst().id())).as("an id lets nobody in").isEmpty();
    here.endById("none");
    here.endById(shown.getFirst().id());
    assertThat(here.authenticate(second)).isEmpty();
    assertThat(here.authenticate(first)).isPresent();
  }

  @Test
  void oneApiKeyCannotEndTheSessionsOfOthers() {
    String others = signIn(secrets.of(Scope.READ));
    List<String> own = new ArrayList<>();
    for (int i = 0; i <= SessionStore.MAX_SESSIONS_OF_SECRET; i++) {
      now = now.plusMillis(1);
      own.add(signIn(secret));
    }
    assertThat(here.authenticate(own.getFirst())).as("least recently used").isEmpty();
    assertThat(here.authenticate(own.get(1))).isPresent();
    assertThat(here.authenticate(others)).isPresent();
    assertThat(here.list("")).hasSize(SessionStore.MAX_SESSIONS_OF_SECRET + 1);
  }

  @Test
  @Tag("three-nodes")
  void serversThatCreateTheSigningKeyAtOnceAgreeOnIt() {
    List<SecretHash> keys =
        IntStream.range(0, 4)
            .parallel()
            .mapToObj(
                _ -> new CassandraSignInTokens(keyspace.session, new SecureRandom()).signingKey())
            .toList();

    assertThat(keys)
        .containsOnly(new CassandraSignInTokens(keyspace.session, new SecureRandom()).signingKey());
  }

  @Test
  @Tag("three-nodes")
  void aSignInLinkWorksOnceAcrossAllServers() {
    List<CassandraSignInTokens> servers =
        List.of(
            new CassandraSignInTokens(keyspace.session, new SecureRandom()),
            new CassandraSignInTokens(keyspace.session, new SecureRandom()));
    SecretHash hash = SecretHash.ofText(secret);
    for (int round = 0; round < 5; round++) {
      String token = servers.getFirst().issue(hash);
      assertThat(servers.getLast().redeem(token + "0")).isEmpty();
      List<SecretHash> signedIn =
          IntStream.range(0, 4)
              .parallel()
              .mapToObj(i -> servers.get(i % 2).redeem(token))
              .flatMap(Optional::stream)
              .toList();
      assertThat(signedIn).containsExactly(hash);
    }
  }
}
