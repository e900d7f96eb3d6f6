package gotourl.outbound.oidc;

import gotourl.access.AccessServices;
import gotourl.access.ProviderUsers;
import gotourl.access.RefusedUserLog;
import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import gotourl.access.SignUpRules.ProviderProfile;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.access.UserSessions;
import gotourl.link.UnreachableException;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.OutboundClient;
import gotourl.visitor.UserAgent;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Signs users in through the OpenID Connect provider. It sends no request until a user needs one.
 * Thread-safe; calls block on the provider and on the store.
 */
public final class SingleSignOn implements AutoCloseable {

  /** The path of the redirect URI, without the base path and the leading slash. */
  public static final String CALLBACK = "-/oidc/callback";

  /** The page that the provider opens after a sign-out. It waits for the user to sign in again. */
  private static final String DASHBOARD = "-/";

  private final OidcOptions options;
  private final OutboundClient http;
  private final OidcClient provider;
  private final ProviderLogout logout;
  private final ProviderUsers users;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();

  /** Each reason has its own limit, so that forged callbacks cannot hide an outage or a refusal. */
  private final Map<Reason, RefusedUserLog> logs = new ConcurrentHashMap<>();

  /**
   * Creates the service, which will close {@code http}.
   *
   * @param timeout the limit for each request to the provider
   */
  public SingleSignOn(
      OidcOptions options,
      BaseUrl base,
      OutboundClient http,
      Duration timeout,
      AccessServices services,
      InstantSource clock) {
    this.options = options;
    this.http = http;
    this.provider =
        new OidcClient(
            options,
            URI.create(base.url() + "/" + CALLBACK),
            new ProviderHttp(http, timeout),
            clock);
    this.logout = provider.logout(URI.create(base.url() + "/" + DASHBOARD), clock);
    this.users = services.providerUsers(options.rules());
    this.clock = clock;
  }

  /** A flow that has begun. The browser must store it, and then open the provider's URL. */
  public record Begun(SignInFlow flow, String url) {}

  /** A session that has started, and the ID token that it came from. */
  public record SignedIn(String token, String idToken) {

    /** Leaves out the tokens, because this text may end up in a log. */
    @Override
    public String toString() {
      return "SignedIn";
    }
  }

  public ProviderLogout logout() {
    return logout;
  }

  public String label() {
    return options.label();
  }

  public Begun beginSignIn(String returnPath, boolean remember) throws SignOnException {
    return begin(returnPath, remember, "");
  }

  /** Begins to connect the account of a user whose password has just been verified. */
  public Begun beginConnecting(User verified, String returnPath) throws SignOnException {
    return begin(returnPath, false, ProviderUsers.ticket(verified, expiry()));
  }

  private Begun begin(String returnPath, boolean remember, String ticket) throws SignOnException {
    byte[] seed = new byte[32];
    random.nextBytes(seed);
    SignInFlow flow =
        new SignInFlow(HexFormat.of().formatHex(seed), expiry(), returnPath, remember, ticket);
    try {
      return new Begun(flow, provider.authorizationUrl(flow));
    } catch (SignOnException e) {
      throw refused(e);
    }
  }

  private Instant expiry() {
    return clock.instant().plus(SignInFlow.LIFE);
  }

  /**
   * Finishes a flow with the parameters of its callback.
   *
   * @param flow the flow with the callback's state, if the browser has one
   * @return the new session, or empty if a signed-in user has connected their account
   */
  public Optional<SignedIn> finish(
      Optional<SignInFlow> flow,
      Map<String, String> parameters,
      UserSessions sessions,
      UserAgent browser)
      throws SignOnException {
    try {
      SignInFlow valid = validate(flow, parameters.getOrDefault("state", ""));
      OidcClient.Redeemed user = provider.redeem(valid, parameters);
      return complete(valid, profileOf(user.claims()), sessions, user.session().mark(browser))
          .map(token -> new SignedIn(token, user.idToken().getParsedString()));
    } catch (SignOnException e) {
      throw refused(e);
    }
  }

  private SignInFlow validate(Optional<SignInFlow> flow, String state) throws SignOnException {
    if (flow.isEmpty() || !flow.get().hasState(state)) {
      throw new SignOnException(
          Reason.EXPIRED,
          "the browser sent no cookie for this sign-in; it has expired, or -host is wrong");
    }
    if (!clock.instant().isBefore(flow.get().expires())) {
      throw new SignOnException(Reason.EXPIRED, "the sign-in took too long");
    }
    return flow.get();
  }

  private ProviderProfile profileOf(ClaimReader claims) {
    ProviderProfile profile = claims.profile();
    if (options.groupsClaim().filter(claims::isDistributed).isPresent()) {
      log(
          Reason.NOT_ALLOWED,
          "single sign-on: the provider left out the groups of %s; configure it to send fewer groups"
              .formatted(profile));
    }
    return profile;
  }

  /** Every successful sign-in and connection ends here. */
  private Optional<String> complete(
      SignInFlow flow, ProviderProfile profile, UserSessions sessions, UserAgent browser)
      throws SignOnException {
    try {
      if (!flow.ticket().isEmpty()) {
        users.connect(flow.ticket(), profile);
        return Optional.empty();
      }
      User user = users.admit(profile);
      return Optional.of(sessions.signIn(user, browser, flow.remember()).token());
    } catch (UserException e) {
      throw explain(e, profile);
    } catch (UnreachableException e) {
      throw new SignOnException(Reason.BUSY, "the database cannot be reached");
    }
  }

  private static SignOnException explain(UserException failure, ProviderProfile profile) {
    return switch (failure.reason()) {
      case DISABLED -> new SignOnException(Reason.DISABLED, profile + " is disabled");
      case IDENTITY_TAKEN ->
          new SignOnException(Reason.IDENTITY_TAKEN, profile + " is connected to another user");
      case TOO_MANY_USERS ->
          new SignOnException(
              Reason.BUSY, "there is no room for " + profile + "; delete unused users");
      case UNSAVED -> new SignOnException(Reason.BUSY, profile + " could not be saved");
      default -> new SignOnException(Reason.BUSY, profile + " was changed during the sign-in");
    };
  }

  /** Every failed sign-in and connection ends here. */
  private SignOnException refused(SignOnException failure) {
    log(failure.reason(), "single sign-on failed: " + failure.getMessage());
    return failure;
  }

  private void log(Reason reason, String message) {
    logs.computeIfAbsent(reason, _ -> new RefusedUserLog(clock)).log(message);
  }

  @Override
  public void close() {
    http.close();
  }
}
