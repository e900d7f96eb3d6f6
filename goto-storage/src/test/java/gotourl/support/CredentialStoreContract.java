package gotourl.support;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.AccessServices;
import gotourl.access.ApiKey;
import gotourl.access.ApiKeyService;
import gotourl.access.AuthenticatorApp;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.access.NewCredential;
import gotourl.access.PackedUser;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.access.TwoFactorService;
import gotourl.access.User;
import gotourl.access.UserSessions;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.visitor.UserAgent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The behavior that every {@link CredentialStore} must have. */
public abstract class CredentialStoreContract {

  /** The current time of the store's clock. */
  protected Instant now = Instant.parse("2026-11-23T12:00:00Z");

  private final Random random = new Random(7);
  private CredentialStore store;

  /** Creates an empty store whose clock returns {@link #now}. */
  protected abstract CredentialStore create() throws Exception;

  /** Opens the same credentials again, as a restart or another server would. */
  protected abstract CredentialStore reopen() throws Exception;

  /** Waits for the outcome of a change. */
  protected <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  @BeforeEach
  void open() throws Exception {
    store = create();
  }

  @Test
  void anApiKeyAuthenticatesAsItsCredential() throws Exception {
    CredentialLimits limits = new CredentialLimits(Set.of("go.example"), Set.of("shop"), 10);
    ApiKey secret = createKey(new NewCredential("shop", Set.of(Scope.CREATE), limits, null));
    for (CredentialStore each : List.of(store, reopen())) {
      assertThat(secrets(each).authenticate(secret.reveal()))
          .contains(new Credential(1, "shop", Set.of(Scope.CREATE), limits));
      assertThat(each.all())
          .singleElement()
          .satisfies(stored -> {
            assertThat(stored.created()).isEqualTo(now);
            assertThat(stored.isAdminSecret()).isFalse();
          });
    }
  }

  @Test
  void anApiKeyIsRejectedFromTheMomentItExpires() throws Exception {
    Instant expires = now.plusSeconds(60);
    ApiKey secret =
        createKey(new NewCredential("a", Set.of(Scope.READ), CredentialLimits.NONE, expires));
    now = expires.minusMillis(1);
    assertThat(authenticates(store, secret)).isTrue();
    now = expires;
    assertThat(authenticates(store, secret)).isFalse();
    CredentialStore again = reopen();
    assertThat(authenticates(again, secret)).isFalse();
    assertThat(again.all()).hasSize(1);
    now = expires.minusMillis(1);
    assertThat(authenticates(again, secret)).isTrue();
  }

  @Test
  void anApiKeyIsRejectedOnceItsRevocationIsAcknowledged() throws Exception {
    ApiKey secret = createKey("a");
    ApiKey other = createKey("b");
    assertThat(join(store.revoke(1))).isInstanceOf(CredentialStore.Gone.class);
    assertThat(authenticates(store, secret)).isFalse();
    assertThat(authenticates(store, other)).isTrue();
    assertThat(join(store.revoke(1))).isInstanceOf(CredentialStore.Missing.class);
    assertThat(join(store.revoke(3))).isInstanceOf(CredentialStore.Missing.class);
    CredentialStore again = reopen();
    assertThat(authenticates(again, secret)).isFalse();
    assertThat(again.all()).extracting(each -> each.credential().name()).containsExactly("b");
  }

  @Test
  void aRevokedApiKeyIsRemembered() throws Exception {
    Instant made = now;
    createKey("anna");
    createKey("shop");
    now = made.plusSeconds(9);
    join(store.revoke(1));
    RevokedCredential anna = new RevokedCredential(1, "anna", made, now);
    assertThat(store.revoked()).containsExactly(anna);
    assertThat(reopen().revoked()).containsExactly(anna);
  }

  @Test
  void noNumberIsAssignedTwice() throws Exception {
    createKey("a");
    createKey("b");
    join(store.revoke(2));
    assertThat(store.nextNumber()).isEqualTo(3);
    store = reopen();
    assertThat(store.nextNumber()).isEqualTo(3);
    createKey("c");
    assertThat(store.all()).extracting(each -> each.credential().number()).containsExactly(1, 3);
  }

  @Test
  void concurrentChangesSeeEachOther() {
    List<CompletionStage<ApiKeyService.CreateOutcome>> making = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      making.add(secrets(store).create(request("n" + i)));
    }
    List<Integer> numbers = new ArrayList<>();
    for (var each : making) {
      ApiKeyService.Created created = created(each);
      assertThat(authenticates(store, created.secret())).isTrue();
      numbers.add(created.stored().credential().number());
    }
    assertThat(numbers).doesNotHaveDuplicates();
    assertThat(store.all())
        .extracting(each -> each.credential().number())
        .containsExactlyInAnyOrderElementsOf(numbers);
  }

  @Test
  void anApiKeyBelongsOnlyToItsLatestCredential() {
    ApiKey secret = ApiKey.random(random);
    join(store.add(request("a"), secret.hash()));
    join(store.add(request("b"), secret.hash()));
    assertThat(store.all()).extracting(each -> each.credential().name()).containsExactly("b");
    assertThat(store.find(secret.hash()))
        .hasValueSatisfying(found -> assertThat(found.credential().number()).isEqualTo(2));
  }

  @Test
  void onlyTheLatestAdminSecretIsActive() throws Exception {
    ApiKey other = createKey("other");
    ApiKey first = ApiKey.random(random);
    ApiKey second = ApiKey.random(random);
    for (ApiKey each : List.of(first, second)) {
      join(secrets(store).replaceAdminSecret(each));
      assertThat(secrets(store).isAdmin(each)).isTrue();
    }
    for (CredentialStore each : List.of(store, reopen())) {
      assertThat(authenticates(each, first)).isFalse();
      assertThat(secrets(each).isAdmin(first)).isFalse();
      assertThat(secrets(each).isAdmin(other)).isFalse();
      assertThat(authenticates(each, other)).isTrue();
      assertThat(secrets(each).authenticate(second.reveal()))
          .hasValueSatisfying(who -> assertThat(who.allows(Scope.WRITE)).isTrue());
      assertThat(each.all()).hasSize(2);
    }
  }

  /**
   * The admin secret is the API key that the operator supplies at startup. Once it is revoked,
   * supplying it again at a restart must not bring it back. A secret that was only replaced by
   * another one may be used again.
   */
  @Test
  void onlyAnExplicitlyRevokedAdminSecretIsBarred() throws Exception {
    ApiKey replaced = ApiKey.random(random);
    ApiKey leaked = ApiKey.random(random);
    join(secrets(store).replaceAdminSecret(replaced));
    join(secrets(store).replaceAdminSecret(leaked));
    ApiKey reader = createKey("reader");
    join(store.revoke(2));
    join(store.revoke(3));
    for (CredentialStore each : List.of(store, reopen())) {
      assertThat(secrets(each).isBarred(leaked)).isTrue();
      assertThat(secrets(each).isBarred(replaced)).isFalse();
      assertThat(secrets(each).isBarred(reader)).isFalse();
      assertThat(each.all()).isEmpty();
    }
  }

  /**
   * At startup, the server calls {@code hasNoAdmin} to decide whether to create an admin
   * credential. Imported API keys without the admin scope must not prevent that.
   */
  @Test
  void reportsWhetherAnAdminCredentialExists() throws Exception {
    assertThat(secrets(store).hasNoAdmin()).isTrue();
    join(store.adopt(elsewhere(5, Scope.READ, null)));
    assertThat(secrets(store).hasNoAdmin()).isTrue();
    join(secrets(store).replaceAdminSecret(ApiKey.random(random)));
    assertThat(secrets(store).hasNoAdmin()).isFalse();
    store = reopen();
    assertThat(secrets(store).hasNoAdmin()).isFalse();
    join(store.revoke(6));
    assertThat(secrets(store).hasNoAdmin()).isTrue();
    join(store.adopt(elsewhere(7, Scope.ADMIN, null)));
    assertThat(secrets(store).hasNoAdmin()).isFalse();
  }

  @Test
  void anAdoptedCredentialKeepsItsNumberUnlessThatIsUsedUp() throws Exception {
    StoredCredential known = elsewhere(5, Scope.WRITE, now.minusSeconds(60));
    assertThat(join(store.adopt(known))).isEqualTo(new CredentialStore.New(known));
    assertThat(join(store.adopt(elsewhere(3, Scope.READ, null))))
        .isInstanceOfSatisfying(
            CredentialStore.New.class,
            added -> assertThat(added.stored().credential().number()).isEqualTo(6));
    assertThat(reopen().all()).first().isEqualTo(known);
  }

  @Test
  void adoptingACredentialAgainChangesNothing() throws Exception {
    StoredCredential known = elsewhere(5, Scope.WRITE, null);
    join(store.adopt(known));
    assertThat(join(store.adopt(known))).isEqualTo(new CredentialStore.New(known));
    assertThat(store.nextNumber()).isEqualTo(6);
  }

  @Test
  void skippedNumbersAreNeverAssigned() throws Exception {
    join(store.skipNumbers(10));
    join(store.skipNumbers(4));
    assertThat(store.nextNumber()).isEqualTo(10);
    store = reopen();
    createKey("a");
    assertThat(store.all())
        .singleElement()
        .satisfies(stored -> assertThat(stored.credential().number()).isEqualTo(10));
  }

  @Test
  void theLastUsesOfValidApiKeysAreKept() throws Exception {
    createKey("a");
    createKey("b");
    createKey("c");
    join(store.revoke(3));
    Instant used = now.plusSeconds(60);
    assertThat(join(store.recordUses(Map.of(1, now, 3, now))))
        .isInstanceOf(CredentialStore.Written.class);
    join(store.recordUses(Map.of(1, used)));
    for (CredentialStore each : List.of(store, reopen())) {
      assertThat(each.all()).extracting(StoredCredential::lastUsed).containsExactly(used, null);
    }
  }

  @Test
  void aUserIsStoredWithTheirSessionsAndKeys() throws Exception {
    User user = addUser("anna@example.org");

    for (CredentialStore each : List.of(store, reopen())) {
      assertThat(each.users().table().find(user.number())).contains(user);
      assertThat(each.users().table().withEmail("Anna@Example.org")).contains(user);
      assertThat(each.users().table().withHash(user.keys().getFirst().hash())).contains(user);
    }
  }

  @Test
  void aTwoFactorCodeWorksOnceEvenForConcurrentRequests() throws Exception {
    TwoFactorService service = services(store).twoFactor();
    TwoFactorService.Setup setup = service.beginSetup(addUser("anna@example.org"));
    AuthenticatorApp app = new AuthenticatorApp(setup.secret());
    TwoFactorService.Enabled enabled =
        successes(1, () -> service.enable(setup.token(), app.codeAt(now))).getFirst();
    User user = enabled.user();
    List<String> codes =
        List.of(app.codeAt(now.plusSeconds(30)), enabled.recoveryCodes().getFirst());

    for (String code : codes) {
      assertThat(successes(3, () -> service.redeem(user, code))).hasSize(1);
    }

    TwoFactorService elsewhere = services(reopen()).twoFactor();
    for (String code : codes) {
      assertThat(successes(1, () -> elsewhere.redeem(user, code))).isEmpty();
    }
    assertThat(successes(1, () -> elsewhere.redeem(user, enabled.recoveryCodes().getLast())))
        .containsExactly(true);
  }

  /**
   * Runs a blocking call on several threads at once, and returns the results of those that succeed.
   */
  private <T> List<T> successes(int threads, Callable<T> call) {
    List<FutureTask<T>> tasks =
        Stream.generate(() -> new FutureTask<>(call)).limit(threads).toList();
    tasks.forEach(Thread::startVirtualThread);
    Eventually.until(
        "all calls have ended",
        () -> {
          // Some test stores have no background thread, and process pending writes only inside
          // join(). Call it with a dummy future so that the blocked threads can finish.
          join(CompletableFuture.completedFuture(true));
          return tasks.stream().allMatch(Future::isDone);
        });
    return tasks.stream()
        .filter(task -> task.state() == Future.State.SUCCESS)
        .map(Future::resultNow)
        .toList();
  }

  @Test
  void signingAUserOutEndsAllTheirSessionsAndKeepsTheirKeys() throws Exception {
    User anna = addUser("anna@example.org");
    User ben = addUser("ben@example.org");
    now = anna.created(); // Their keys have not expired yet.
    AccessServices services = services(store);
    UserSessions sessions = services.sessions(services.keys());
    List<String> ended = successes(1, () -> startSessions(sessions, anna)).getFirst();
    List<String> kept = successes(1, () -> startSessions(sessions, ben)).getFirst();
    assertThat(ended).allMatch(token -> sessions.authenticate(token).isPresent());

    Callable<User> signOut =
        () -> {
          sessions.endAllOf(anna.number());
          return anna;
        };
    assertThat(successes(1, signOut)).hasSize(1);

    assertThat(ended).allMatch(token -> sessions.authenticate(token).isEmpty());
    assertThat(kept).allMatch(token -> sessions.authenticate(token).isPresent());
    assertThat(sessions.allRemembered().map(session -> session.credential().number()))
        .containsOnly(ben.number());
    assertThat(services.keys().find(anna.keys().getFirst().hash())).isPresent();
    User stored = reopen().users().table().find(anna.number()).orElseThrow();
    assertThat(stored.sessions()).isEmpty();
    assertThat(stored.invitation()).isEqualTo(anna.invitation());
  }

  /** Starts an ordinary session, a remembered one, and one with a personal API key. */
  private static List<String> startSessions(UserSessions sessions, User user) throws Exception {
    UserAgent browser = UserAgent.of("");
    return List.of(
        sessions.signIn(user, browser, false).token(),
        sessions.signIn(user, browser, true).token(),
        sessions.create(user.keys().getFirst().hash(), browser));
  }

  @Test
  void anOutdatedRevisionOfAUserIsRefused() throws Exception {
    User user = addUser("anna@example.org");
    User changed = TestUsers.withEmail(user, "first@example.org");

    assertThat(put(changed)).isEqualTo(new UserStore.Done());
    assertThat(put(TestUsers.withEmail(user, "second@example.org")))
        .isEqualTo(UserStore.Refused.OUTDATED);

    assertThat(reopen().users().table().find(user.number())).contains(changed);
  }

  @Test
  void aLimitOnDomainsIsStoredAndCanBeChangedAndLifted() throws Exception {
    User user = addUser("anna@example.org");

    for (String[] domains : new String[][] {{"DEFAULT", "a.example"}, {"b.example"}, {}}) {
      User changed = TestUsers.limited(user, domains);
      assertThat(put(changed)).isEqualTo(new UserStore.Done());
      assertThat(put(TestUsers.limited(user, "late.example")))
          .isEqualTo(UserStore.Refused.OUTDATED);

      store = reopen();
      assertThat(store.users().table().find(user.number())).contains(changed);
      assertThat(services(store).owners().domainsOf(user.id())).containsExactlyInAnyOrder(domains);
      user = changed;
    }
  }

  @Test
  void anEmailAddressIsUniqueRegardlessOfCase() throws Exception {
    addUser("anna@example.org");
    User ben = addUser("ben@example.org");

    assertThat(put(TestUsers.user(claimNumber(), "ANNA@example.org")))
        .isEqualTo(UserStore.Refused.EMAIL_TAKEN);
    assertThat(put(TestUsers.withEmail(ben, "Anna@example.org")))
        .isEqualTo(UserStore.Refused.EMAIL_TAKEN);

    assertThat(reopen().users().table().size()).isEqualTo(2);
  }

  @Test
  void aDeletedUserStaysDeletedAndFreesTheirEmailAddress() throws Exception {
    User user = addUser("anna@example.org");

    assertThat(join(store.users().delete(user.number()))).isEqualTo(new UserStore.Done());
    assertThat(join(store.users().delete(user.number()))).isEqualTo(UserStore.Refused.MISSING);
    assertThat(put(user.next().build())).isEqualTo(UserStore.Refused.OUTDATED);

    store = reopen();
    assertThat(store.users().table().size()).isZero();
    assertThat(addUser("anna@example.org").number()).isGreaterThan(user.number());
  }

  @Test
  void ofTwoChangesThatEachNeedTheOthersUserOnlyOneIsSaved() {
    User anna = addUser("anna@example.org");
    User ben = addUser("ben@example.org");
    Predicate<UserTable> isUntouched =
        users ->
            users.find(anna.number()).equals(Optional.of(anna))
                && users.find(ben.number()).isPresent();

    var edit = store.users().put(PackedUser.of(anna.next().build()), isUntouched);
    var deletion = store.users().delete(ben.number(), isUntouched);

    assertThat(List.of(join(edit), join(deletion)))
        .containsExactlyInAnyOrder(new UserStore.Done(), UserStore.Refused.LAST_ADMIN);
  }

  @Test
  void aClaimedNumberIsNeverGivenToACredential() throws Exception {
    createKey("a");
    assertThat(claimNumber()).isEqualTo(2);
    createKey("b");
    assertThat(claimNumber()).isEqualTo(4);

    store = reopen();
    createKey("c");

    assertThat(store.all()).extracting(each -> each.credential().number()).containsExactly(1, 3, 5);
    assertThat(store.revoked()).isEmpty();
  }

  private User addUser(String email) {
    User user = TestUsers.user(claimNumber(), email);
    assertThat(put(user)).isEqualTo(new UserStore.Done());
    return user;
  }

  private UserStore.Outcome put(User user) {
    return join(store.users().put(PackedUser.of(user)));
  }

  private int claimNumber() {
    return ((CredentialStore.Claimed) join(store.claimNumber())).number();
  }

  private StoredCredential elsewhere(int number, Scope scope, @Nullable Instant used) {
    return new StoredCredential(
        new Credential(number, "elsewhere", Set.of(scope), CredentialLimits.NONE),
        ApiKey.random(random).hash(),
        false,
        now,
        null,
        used);
  }

  private ApiKeyService secrets(CredentialStore of) {
    return services(of).keys();
  }

  private AccessServices services(CredentialStore of) {
    return new AccessServices(of, () -> now, random);
  }

  /** Checks an API key without recording a use, which would have to be saved. */
  private boolean authenticates(CredentialStore into, ApiKey secret) {
    return secrets(into).find(secret.hash()).isPresent();
  }

  private ApiKey createKey(String name) {
    return createKey(request(name));
  }

  private ApiKey createKey(NewCredential request) {
    return created(secrets(store).create(request)).secret();
  }

  private ApiKeyService.Created created(CompletionStage<ApiKeyService.CreateOutcome> made) {
    return (ApiKeyService.Created) join(made);
  }

  private static NewCredential request(String name) {
    return new NewCredential(name, Set.of(Scope.READ), CredentialLimits.NONE, null);
  }
}
