package gotourl.access;

import static gotourl.support.SoftwarePasskey.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.json.JsonReader;
import gotourl.support.MemoryUsers;
import gotourl.support.SoftwarePasskey;
import gotourl.support.TestUsers;
import gotourl.webauthn.AuthenticatorResponse.Assertion;
import gotourl.webauthn.AuthenticatorResponse.Attestation;
import gotourl.webauthn.RelyingParty;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Passkeys on two servers that share their users and tokens, as in a cluster. */
class PasskeyServiceTest {

  private static final RelyingParty LOCAL = new RelyingParty("localhost", "http://localhost:3000");

  private final MemoryUsers users = new MemoryUsers();
  private final SignInTokens tokens = new MemorySignInTokens(System::nanoTime, new Random(1));
  private final SoftwarePasskey passkey =
      new SoftwarePasskey(LOCAL.origin(), SoftwarePasskey.Algorithm.ES256);

  /** Changes that another server makes just before {@link #here} saves a user. */
  private final Queue<UserWriter.Edit> concurrent = new ArrayDeque<>();

  private final PasskeyService here = server(new InterruptedStore(), 2);
  private final PasskeyService there = server(users, 3);
  private final User ada = TestUsers.user(2, "ada@example.org");

  private PasskeyService server(UserStore store, int seed) {
    return new PasskeyService(store, tokens, InstantSource.system(), new Random(seed));
  }

  @BeforeEach
  void register() throws Exception {
    new UserWriter(users).add(ada);
    Map<String, Object> options =
        Map.of(
            "challenge", there.beginRegistration(ada),
            "user", Map.of("id", PasskeyService.userHandle(ada)));
    Object json = JsonReader.read(passkey.create(options));
    here.register(
        LOCAL,
        ada,
        "phone",
        new Attestation(response(json, "clientDataJSON"), response(json, "attestationObject")));
  }

  @Test
  void anyServerAcceptsAResponseButOnlyOnce() throws Exception {
    Assertion response = sign();

    assertThat(here.verify(LOCAL, response).id()).isEqualTo(ada.id());
    assertRefused(there, response);
  }

  @Test
  void localhostAllowsAnyPortButNoOtherHost() throws Exception {
    passkey.origin = "http://localhost.example:3000";
    assertRefused(here, sign());

    passkey.origin = "http://localhost:8080";
    assertThat(here.verify(LOCAL, sign()).id()).isEqualTo(ada.id());
  }

  @Test
  void aUserWithoutAPasswordCannotBypassTheirIdentityProvider() throws Exception {
    new UserWriter(users).update(ada.number(), next -> next.passwordHash = "");

    assertRefused(here, sign());
  }

  @Test
  void aRemovalDuringVerificationWins() {
    concurrent.add(next -> next.passkeys.clear());

    assertRefused(here, sign());
  }

  @Test
  void aConcurrentUseOfTheSameResponseWins() {
    Assertion response = sign();
    concurrent.add(_ -> there.verify(LOCAL, response));

    assertRefused(here, response);
  }

  private Assertion sign() {
    Object json = JsonReader.read(passkey.get(Map.of("challenge", there.beginSignIn())));
    return new Assertion(
        SoftwarePasskey.encode(passkey.id),
        passkey.userHandle,
        response(json, "clientDataJSON"),
        response(json, "authenticatorData"),
        response(json, "signature"));
  }

  private static String response(@Nullable Object json, String name) {
    return (String) member(member(json, "response"), name);
  }

  private static void assertRefused(PasskeyService server, Assertion response) {
    assertThatThrownBy(() -> server.verify(LOCAL, response)).hasMessage("WRONG_PASSKEY");
  }

  private final class InterruptedStore implements UserStore {
    @Override
    public UserTable table() {
      return users.table();
    }

    @Override
    public CompletionStage<Outcome> put(PackedUser user) {
      UserWriter.Edit edit = concurrent.poll();
      if (edit != null) {
        User.Builder next = users.table().find(user.number()).orElseThrow().next();
        assertThatCode(() -> edit.apply(next)).doesNotThrowAnyException();
        // This is outdated if the edit has already saved a change of its own.
        var _ = users.put(PackedUser.of(next.build()));
      }
      return users.put(user);
    }

    @Override
    public CompletionStage<Outcome> delete(int number) {
      return users.delete(number);
    }
  }
}
