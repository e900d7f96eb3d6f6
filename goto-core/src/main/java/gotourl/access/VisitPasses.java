package gotourl.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.ApiKey.SecretHash;
import gotourl.crypto.Hmac;
import gotourl.visitor.UserAgent;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Issues and checks the passes with which browsers follow the private links of one domain.
 *
 * <p>A pass is the hash of a session's token, followed by an HMAC of that hash and the domain. The
 * HMAC's key is the credential hash that the session is stored with. A pass therefore needs no
 * storage, works on every server, ends with its session, and cannot be used as that session.
 *
 * <p>A browser gets its pass through a handoff, which works like OAuth's PKCE. It keeps a random
 * verifier in a cookie of the domain, and sends only the {@link #challenge} to the dashboard's
 * host. The token that it gets there works once, on that domain, and with that verifier.
 *
 * <p>This class is thread-safe. Its methods may block, because servers can share sessions.
 */
public final class VisitPasses {
  /** A token is redeemed at once, so this only has to cover a slow network and clock skew. */
  private static final Duration TOKEN_LIFE = Duration.ofMinutes(1);

  private static final HexFormat HEX = HexFormat.of();
  private static final String HASH = "([0-9a-f]{64})";
  private static final Pattern CHALLENGE = Pattern.compile(HASH);
  private static final Pattern PASS = Pattern.compile(HASH + "-" + HASH);

  /** A sign-in token, and then the claims: the session, whether it is remembered, and an expiry. */
  private static final Pattern TOKEN =
      Pattern.compile("([0-9a-f]{32})-(" + HASH + "-(true|false)-([0-9]{1,18}))");

  private final Authenticator credentials;
  private final SessionStore sessions;
  private final SignInTokens tokens;
  private final CredentialStore store;
  private final RemoteUsers remoteUsers;
  private final InstantSource clock;

  VisitPasses(
      Authenticator credentials,
      SessionStore sessions,
      SignInTokens tokens,
      CredentialStore store,
      RemoteUsers remoteUsers,
      InstantSource clock) {
    this.credentials = credentials;
    this.sessions = sessions;
    this.tokens = tokens;
    this.store = store;
    this.remoteUsers = remoteUsers;
    this.clock = clock;
  }

  /** A new pass, and whether it should outlast the browser's session. */
  public record Pass(String text, boolean isRemembered) {}

  /** Returns whether a credential may follow all private links of a domain. */
  public static boolean mayVisit(Credential credential, String domain) {
    return credential.allows(Scope.READ)
        && credential.limits().allowsDomain(domain)
        && credential.limits().tags().isEmpty();
  }

  public static String challenge(String verifier) {
    return HEX.formatHex(SecretHash.ofText(verifier).bytes());
  }

  public static boolean isChallenge(String text) {
    return CHALLENGE.matcher(text).matches();
  }

  /** Issues the token of a handoff, given the token of a valid session. */
  public String issueToken(String session, int domain, String challenge) {
    String claims =
        HEX.formatHex(SecretHash.ofText(session).bytes())
            + ("-" + UserSessions.isRemembered(session))
            + ("-" + clock.instant().plus(TOKEN_LIFE).getEpochSecond());
    return tokens.issue(binding(claims, domain, challenge)) + "-" + claims;
  }

  /**
   * Starts a session for a user whom a proxy has signed in, and returns its token. The token must
   * not leave the server. Returns empty if the user has just been removed.
   */
  public Optional<String> startSession(Credential user, UserAgent browser) {
    return store
        .users()
        .table()
        .find(user.number())
        .map(User::sessionKey)
        .or(() ->
            store.all().stream()
                .filter(stored -> stored.credential().number() == user.number())
                .map(StoredCredential::hash)
                .findAny())
        .map(key -> sessions.create(key, browser));
  }

  /** Consumes the token of a handoff. Both texts come from a request, and may be anything. */
  public Optional<Pass> redeem(String token, int domain, String verifier) {
    Matcher parts = TOKEN.matcher(token);
    if (!parts.matches() || verifier.isEmpty()) {
      return Optional.empty();
    }
    SecretHash expected = binding(parts.group(2), domain, challenge(verifier));
    if (tokens.redeem(parts.group(1)).filter(expected::equals).isEmpty()
        || clock.instant().getEpochSecond() >= Long.parseLong(parts.group(5))) {
      return Optional.empty();
    }
    String session = parts.group(3);
    boolean isRemembered = Boolean.parseBoolean(parts.group(4));
    return keyOf(session)
        .map(key ->
            new Pass(session + "-" + HEX.formatHex(sign(key, session, domain)), isRemembered));
  }

  /** Returns the value that a token is stored with. No credential has this hash. */
  private static SecretHash binding(String claims, int domain, String challenge) {
    return SecretHash.ofText("visit " + claims + " " + domain + " " + challenge);
  }

  /** Returns the credential behind a pass, and extends its session. The pass may be any text. */
  public Optional<Credential> authenticate(String pass, int domain) {
    Matcher parts = PASS.matcher(pass);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String session = parts.group(1);
    byte[] signature = HEX.parseHex(parts.group(2));
    return keyOf(session)
        .filter(key -> MessageDigest.isEqual(sign(key, session, domain), signature))
        .flatMap(this::credentialOf);
  }

  /** The stored scopes of a proxy user are only a placeholder. */
  private Optional<Credential> credentialOf(SecretHash key) {
    return store
        .find(key)
        .filter(StoredCredential::isRemoteUser)
        .map(stored -> remoteUsers.withCurrentScopes(stored).credential())
        .or(() -> credentials.authenticate(key));
  }

  /**
   * Loads the changes to users that other servers have made. Throws if the database is unreachable,
   * so that a server that is cut off does not admit visitors who have lost access.
   */
  public void refresh() {
    var _ = store.users().latest();
  }

  private Optional<SecretHash> keyOf(String session) {
    return sessions.use(SecretHash.of(HEX.parseHex(session)));
  }

  private static byte[] sign(SecretHash key, String session, int domain) {
    return Hmac.sign(key.bytes(), (session + " " + domain).getBytes(UTF_8));
  }
}
