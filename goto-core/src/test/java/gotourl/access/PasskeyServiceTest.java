package gotourl.access;

import static gotourl.support.SoftwarePasskey.cborMap;
import static gotourl.support.SoftwarePasskey.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import gotourl.json.JsonReader;
import gotourl.support.MemoryUsers;
import gotourl.support.SoftwarePasskey;
import gotourl.support.TestUsers;
import gotourl.webauthn.WebAuthnVerifier.AuthenticatorResponse.Assertion;
import gotourl.webauthn.WebAuthnVerifier.AuthenticatorResponse.Attestation;
import gotourl.webauthn.WebAuthnVerifier.RelyingParty;
import gotourl.webauthn.WebAuthnVerifier.WebAuthnException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests passkeys on two servers that share their users and tokens, as in a cluster. */
class PasskeyServiceTest {

  private static final RelyingParty PARTY = new RelyingParty("go.example", "https://go.example");

  private final MemoryUsers users = new MemoryUsers();
  private final SignInTokens tokens = new MemorySignInTokens(System::nanoTime, new Random(1));
  private final SoftwarePasskey passkey = newPasskey();

  /**
   * Edits that simulate a second server. Each time the server {@link #here} is about to save a
   * user, the next edit in this queue is applied to that user first.
   */
  private final Queue<UserWriter.Edit> concurrent = new ArrayDeque<>();

  private final PasskeyService here = server(new InterruptedStore(), 2);
  private final PasskeyService there = server(users, 3);
  private final User ada = TestUsers.user(2, "ada@example.org");

  private PasskeyService server(UserStore store, int seed) {
    return new PasskeyService(
        store, () -> PasswordPolicy.ALLOWED, tokens, InstantSource.system(), new Random(seed));
  }

  @BeforeEach
  void addUser() throws Exception {
    new UserWriter(users).add(ada);
    register(passkey);
  }

  private static SoftwarePasskey newPasskey() {
    return new SoftwarePasskey(PARTY.origin(), SoftwarePasskey.Algorithm.ES256);
  }

  private void register(SoftwarePasskey passkey) throws Exception {
    Map<String, Object> options =
        Map.of(
            "challenge", there.beginRegistration(ada),
            "user", Map.of("id", PasskeyService.userHandle(ada)));
    Object json = JsonReader.read(passkey.create(options));
    here.register(
        PARTY,
        ada,
        "phone",
        new Attestation(response(json, "clientDataJSON"), response(json, "attestationObject")));
  }

  private static Named<Consumer<SoftwarePasskey>> fault(
      String name, Consumer<SoftwarePasskey> change) {
    return named(name, change);
  }

  static Stream<Named<Consumer<SoftwarePasskey>>> faults() {
    return Stream.of(
        fault("another host", key -> key.origin = "https://evil.example"),
        fault("a subdomain", key -> key.origin = "https://evil.go.example"),
        fault("plain HTTP", key -> key.origin = "http://go.example"),
        fault("another port", key -> key.origin = "https://go.example:8080"),
        fault("localhost", key -> key.origin = "http://localhost"),
        fault("a frame", key -> key.isCrossOrigin = true),
        fault("another RP ID", key -> key.rpId = "example"),
        fault("another ceremony", key -> key.type = "payment.get"),
        fault("an unknown challenge", key -> key.challenge = "A".repeat(75)),
        fault("an empty challenge", key -> key.challenge = ""),
        fault("no user verification", key -> key.flags = SoftwarePasskey.PRESENT),
        fault("no user presence", key -> key.flags = SoftwarePasskey.VERIFIED),
        fault("truncated data", key -> key.changeData = data -> Arrays.copyOf(data, 30)));
  }

  static Stream<Named<Consumer<SoftwarePasskey>>> registrationFaults() {
    byte[] zeros = new byte[32];
    byte[] nested = new byte[20_000];
    Arrays.fill(nested, (byte) 0x81);
    byte[] modulus = new byte[1100];
    Arrays.fill(modulus, (byte) 0xff);
    byte[] exponent = {1, 0, 1};
    return Stream.of(
        fault("an empty ID", key -> key.id = new byte[0]),
        fault("a long ID", key -> key.id = new byte[1024]),
        fault("deeply nested CBOR", key -> key.changeData = _ -> nested),
        fault("no key", key -> key.changeKey = _ -> cborMap()),
        fault(
            "a large key",
            key -> key.changeKey = _ -> cborMap(1, 3, 3, -257, -1, modulus, -2, exponent)),
        fault("a private key", key -> key.changeKey = _ -> cborMap(1, 1, 3, -8, -1, 6, -4, zeros)),
        fault(
            "a key for another algorithm",
            key -> key.changeKey = _ -> cborMap(1, 1, 3, -7, -1, 6, -2, zeros)),
        fault("an ML-DSA key", key -> key.changeKey = _ -> cborMap(1, 7, 3, -48, -2, zeros)));
  }

  static Stream<Named<Consumer<SoftwarePasskey>>> signInFaults() {
    return Stream.of(
        fault("another key", key -> key.keys = newPasskey().keys),
        fault("an unknown ID", key -> key.id = new byte[16]),
        fault("an unknown user", key -> key.userHandle = "dXNlcjowMDAwMDAwMDAwMDA"),
        fault("an empty user handle", key -> key.userHandle = ""));
  }

  @ParameterizedTest
  @MethodSource({"faults", "registrationFaults"})
  void aFaultyRegistrationIsRefused(Consumer<SoftwarePasskey> fault) {
    SoftwarePasskey faulty = newPasskey();
    fault.accept(faulty);

    assertThatThrownBy(() -> register(faulty))
        .isInstanceOfAny(WebAuthnException.class, UserException.class);
    assertThat(users.table().find(ada.number()).orElseThrow().passkeys()).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource({"faults", "signInFaults"})
  void aFaultySignInIsRefused(Consumer<SoftwarePasskey> fault) {
    fault.accept(passkey);

    assertRefused(here, sign());
  }

  @Test
  void anyServerAcceptsAResponseButOnlyOnce() throws Exception {
    Assertion response = sign();

    assertThat(here.verify(PARTY, response).id()).isEqualTo(ada.id());
    assertRefused(there, response);
  }

  @Test
  void localhostAllowsAnyPortButNoOtherHost() throws Exception {
    RelyingParty local = new RelyingParty("localhost", "http://localhost:3000");
    passkey.rpId = local.id();
    passkey.origin = "http://localhost.example:3000";
    assertThatThrownBy(() -> here.verify(local, sign())).hasMessage("WRONG_PASSKEY");

    passkey.origin = "http://localhost:8080";
    assertThat(here.verify(local, sign()).id()).isEqualTo(ada.id());
  }

  @Test
  void aUserWithoutAPasswordCannotBypassTheirIdentityProvider() throws Exception {
    new UserWriter(users).update(ada.number(), next -> next.passwordHash = "");

    assertRefused(here, sign());
  }

  @Test
  void aPasskeyOverTheTotalLengthIsRefused() {
    String part = "A".repeat(Passkey.MAX_TOTAL_LENGTH / 2);
    concurrent.add(next ->
        next.passkeys.set(
            0, new Passkey(part, "large", part, 0, true, ada.created(), ada.lastSignIn())));

    assertThatThrownBy(() -> register(newPasskey())).hasMessage("TOO_MANY_PASSKEYS");
  }

  @Test
  void aRemovalDuringVerificationWins() {
    concurrent.add(next -> next.passkeys.clear());

    assertRefused(here, sign());
  }

  @Test
  void aConcurrentUseOfTheSameResponseWins() {
    Assertion response = sign();
    concurrent.add(_ -> there.verify(PARTY, response));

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
    assertThatThrownBy(() -> server.verify(PARTY, response)).hasMessage("WRONG_PASSKEY");
  }

  private final class InterruptedStore implements UserStore {
    @Override
    public UserTable table() {
      return users.table();
    }

    @Override
    public CompletionStage<Outcome> put(PackedUser user, Predicate<UserTable> keepsAdmin) {
      UserWriter.Edit edit = concurrent.poll();
      if (edit != null) {
        User.Builder next = users.table().find(user.number()).orElseThrow().next();
        assertThatCode(() -> edit.apply(next)).doesNotThrowAnyException();
        // Save the other server's edit first, so that the caller's write below conflicts with it.
        // Some edits save the user themselves. This write is then rejected as stale, which is
        // harmless.
        var _ = users.put(PackedUser.of(next.build()));
      }
      return users.put(user, keepsAdmin);
    }

    @Override
    public CompletionStage<Outcome> delete(int number, Predicate<UserTable> keepsAdmin) {
      return users.delete(number, keepsAdmin);
    }
  }
}
