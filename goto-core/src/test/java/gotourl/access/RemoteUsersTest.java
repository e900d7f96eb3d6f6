package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.RemoteUsers.Outcome;
import gotourl.access.RemoteUsers.SignedIn;
import gotourl.owner.Owner;
import gotourl.support.LogLines;
import gotourl.support.MemoryCredentials;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemoteUsersTest {

  private static final RemoteUser ADA = new RemoteUser("ada", Set.of());

  private Instant now = Instant.parse("2026-01-31T08:00:00Z");
  private final MemoryCredentials store = new MemoryCredentials();
  private final AccessServices services = new AccessServices(store, () -> now, new SecureRandom());
  private final RemoteUsers users = services.remoteUsers();

  private static Outcome outcome(CompletionStage<Outcome> stage) {
    return stage.toCompletableFuture().join();
  }

  private int number(RemoteUser user) {
    return ((SignedIn) outcome(users.signIn(user))).credential().number();
  }

  @Test
  void aUserAlwaysKeepsTheSameNumber() {
    assertThat(users.find(ADA)).isEmpty();
    int number = number(ADA);
    assertThat(number(ADA)).isEqualTo(number);
    assertThat(number(new RemoteUser("bob", Set.of()))).isNotEqualTo(number);
    assertThat(users.find(ADA).map(Credential::number)).contains(number);
    assertThat(store.all()).hasSize(2);
  }

  /**
   * If a user and an API key with the same name shared a credential, they would get each other's
   * permissions.
   */
  @Test
  void anApiKeyWithTheSameNameIsASeparateCredential() {
    services
        .keys()
        .create(new NewCredential("ada", Set.of(Scope.ADMIN), CredentialLimits.NONE, null))
        .toCompletableFuture()
        .join();
    assertThat(number(ADA)).isEqualTo(2);
    assertThat(users.find(ADA).map(Credential::scopes))
        .contains(Set.of(Scope.CREATE, Scope.READ, Scope.WRITE));
  }

  @Test
  void noApiKeyTextMatchesTheHashOfAUser() {
    SecretHash hash = SecretHash.ofUser("ada");
    for (String text : new String[] {"ada", "\u00ffada", "\ufffdada"}) {
      assertThat(SecretHash.ofText(text)).isNotEqualTo(hash);
    }
  }

  @Test
  void aProxyUserDoesNotCountAsAStoredAdmin() {
    users.permit(TestScopes.of("ada = admin"));
    assertThat(((SignedIn) outcome(users.signIn(ADA))).credential().allows(Scope.ADMIN)).isTrue();
    assertThat(services.keys().hasNoAdmin()).isTrue();
  }

  @Test
  void permissionsAreEvaluatedOnEveryRequest() {
    int number = number(ADA);
    users.permit(TestScopes.of("ada = read"));
    assertThat(users.find(ADA).map(Credential::number)).contains(number);
    assertThat(users.find(ADA).map(Credential::scopes)).contains(Set.of(Scope.READ));
    users.permit(TestScopes.of("ada = none"));
    assertThat(users.find(ADA)).isEmpty();
    assertThat(outcome(users.signIn(ADA))).isInstanceOf(RemoteUsers.NoAccess.class);
  }

  @Test
  void aFirstSignInThatIsNotSavedIsTriedAgain() {
    store.refuseWith(new CredentialStore.Unsaved("a test", Duration.ofSeconds(9)));
    assertThat(outcome(users.signIn(ADA))).isInstanceOf(RemoteUsers.Unknown.class);
    store.refuseWith(null);
    assertThat(outcome(users.signIn(ADA))).isInstanceOf(SignedIn.class);
  }

  @Test
  void twoConcurrentRequestsCreateOneUser() {
    CompletableFuture<CredentialStore.Added> saved = new CompletableFuture<>();
    int[] adds = {0};
    MemoryCredentials slow =
        new MemoryCredentials() {
          @Override
          public synchronized CompletionStage<Added> add(NewCredential grant, SecretHash hash) {
            adds[0]++;
            return saved.thenCompose(_ -> super.add(grant, hash));
          }
        };
    RemoteUsers late =
        new AccessServices(slow, InstantSource.system(), new SecureRandom()).remoteUsers();
    CompletionStage<Outcome> first = late.signIn(ADA);
    CompletionStage<Outcome> second = late.signIn(ADA);
    saved.complete(new CredentialStore.Full());
    assertThat(outcome(first)).isEqualTo(outcome(second)).isInstanceOf(SignedIn.class);
    assertThat(adds[0]).isEqualTo(1);
  }

  @Test
  void groupsAreSplitAtTheGivenSeparatorsOnly() {
    assertThat(RemoteUser.parse(" ", "a", ",")).isEmpty();
    assertThat(RemoteUser.parse(" ada ", "a, b|c, ", ",|"))
        .contains(new RemoteUser("ada", Set.of("a", "b", "c")));
    assertThat(RemoteUser.parse("ada", "a, b|c", "|"))
        .contains(new RemoteUser("ada", Set.of("a, b", "c")));
    assertThat(RemoteUser.parse("ada", "a, b|c", ","))
        .contains(new RemoteUser("ada", Set.of("a", "b|c")));
  }

  @Test
  void invalidNamesAreRefusedAndLogged() {
    try (LogLines log = LogLines.of(RefusedUserLog.class)) {
      for (String name : List.of("eve, ada", "a\u0007", "x".repeat(10_000))) {
        assertThat(outcome(users.signIn(user(name)))).isInstanceOf(RemoteUsers.InvalidName.class);
      }
      assertThat(log.lines()).hasSize(3).allMatch(line -> line.length() < 400);
      assertThat(log.lines().getFirst()).contains("\"eve, ada\", which contains a comma");
    }
    assertThat(store.all()).isEmpty();
  }

  @Test
  void refusalsAreLoggedAtALimitedRate() {
    users.permit(TestScopes.of(""));
    try (LogLines log = LogLines.of(RefusedUserLog.class)) {
      outcome(users.signIn(ADA));
      outcome(users.signIn(ADA));
      assertThat(log.lines()).singleElement().asString().contains("\"ada\" has no access");
      IntStream.range(0, 100).forEach(i -> outcome(users.signIn(user("user" + i))));
      assertThat(log.lines()).hasSize(RefusedUserLog.MAX_MESSAGES);
      now = now.plus(RefusedUserLog.INTERVAL);
      outcome(users.signIn(ADA));
      assertThat(log.lines()).hasSize(RefusedUserLog.MAX_MESSAGES + 1);
    }
  }

  @Test
  void newUserKeepsTheFirstSpellingOfTheAddress() {
    assertThat(number(user("Eve@Example.org"))).isEqualTo(number(user("EVE@example.org")));
    assertThat(store.all())
        .singleElement()
        .matches(StoredCredential::isRemoteUser)
        .matches(stored -> stored.credential().name().equals("Eve@Example.org"));
    assertThat(number(user("Ada"))).as("not an address").isNotEqualTo(number(ADA));
  }

  @Test
  void userStoredByAnEarlierVersionMatchesEverySpelling() {
    var key = new NewCredential("eve@example.org", Set.of(Scope.READ), CredentialLimits.NONE, null);
    services.keys().create(key).toCompletableFuture().join();
    int eve = storeAsEarlierVersion("Eve@Example.org");
    for (String name : List.of("Eve@Example.org", "eve@example.org", "EVE@example.org")) {
      assertThat(number(user(name))).as(name).isEqualTo(eve);
    }
    assertThat(store.all()).hasSize(2);
  }

  @Test
  void duplicatesOfAnEarlierVersionBecomeOneUser() {
    storeAsEarlierVersion("Eve@example.org");
    int second = storeAsEarlierVersion("EVE@example.org");
    assertThat(number(user("EVE@example.org"))).isEqualTo(second);
    assertThat(number(user("Eve@example.org"))).isEqualTo(second);
    assertThat(store.users().table().size()).isEqualTo(1);
  }

  @Test
  void aUserOfAnEarlierVersionKeepsWorkingWhileTheDiskIsFull() {
    int number = storeAsEarlierVersion("ada");
    store.users().refuseWith(new CredentialStore.Unsaved("a test", Duration.ofSeconds(9)));
    assertThat(number(ADA)).isEqualTo(number);

    store.users().refuseWith(null);
    assertThat(users.isUpToDate(ADA)).as("no save during the pause").isTrue();
    now = now.plus(RemoteUsers.PAUSE_AFTER_FAILURE);
    assertThat(number(ADA)).isEqualTo(number);
    assertThat(stored(number).identity()).contains(ExternalIdentity.ofProxyUser("ada"));
  }

  @Test
  void aUserIsSavedOnlyWhenTheirRoleOrGroupsChange() {
    users.permit(TestScopes.of("* = editor"));
    RemoteUser inStaff = new RemoteUser("ada", Set.of("staff"));
    int number = number(inStaff);
    now = now.plus(Duration.ofDays(9));
    number(inStaff);
    assertThat(stored(number).revision()).isEqualTo(1);

    users.permit(TestScopes.of("@staff = member"));
    assertThat(users.isUpToDate(inStaff)).isFalse();
    number(inStaff);
    assertThat(stored(number).revision()).isEqualTo(2);
    assertThat(stored(number).profile().role()).isEqualTo(Role.MEMBER);
    Owner id = stored(number).id();
    assertThat(users.find(inStaff).map(Credential::ownership))
        .contains(new Ownership(id, Set.of(id, Owner.ofGroup("staff")), Ownership.Limit.CHANGES));
  }

  private User stored(int number) {
    return store.users().table().find(number).orElseThrow();
  }

  @Test
  void findDoesNotCountAsAUse() {
    number(ADA);
    Instant signedIn = now;
    now = now.plusSeconds(600);
    assertThat(users.find(ADA)).isPresent();
    assertThat(services.keys().list().getFirst().lastUsed()).isEqualTo(signedIn);
  }

  private static RemoteUser user(String name) {
    return new RemoteUser(name, Set.of());
  }

  private int storeAsEarlierVersion(String name) {
    var user = new NewCredential(name, Set.of(Scope.READ), CredentialLimits.NONE, null);
    var added = store.add(user, SecretHash.ofUser(name)).toCompletableFuture().join();
    return ((CredentialStore.New) added).stored().credential().number();
  }
}
