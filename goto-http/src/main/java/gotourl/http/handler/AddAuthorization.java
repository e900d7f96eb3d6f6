package gotourl.http.handler;

import gotourl.access.ApiKey;
import gotourl.access.Credential;
import gotourl.access.UserSessions;
import gotourl.api.Api;
import gotourl.api.access.Callers;
import gotourl.api.access.Callers.Identity;
import gotourl.api.access.CreationAuthorization;
import gotourl.api.access.Presented;
import gotourl.api.endpoint.Caller;
import gotourl.api.endpoint.CallerAccess;
import gotourl.audit.AuditLog.SignInMethod;
import gotourl.audit.AuditParty;
import gotourl.http.limit.ClientRateLimiter;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.message.Header;
import gotourl.http.message.PercentDecoder;
import gotourl.http.message.Request;
import gotourl.link.Domains;
import gotourl.link.url.BaseUrl;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides who may add links at {@code /add}. */
final class AddAuthorization {

  private final AddMode mode;
  private final boolean hasLimit;
  private final ClientRateLimiter anonymousLinks;
  private final Domains domains;
  private final @Nullable Api api;
  private final @Nullable SessionCookies cookies;

  /** Creates an instance. {@code api} is {@code null} if the API is turned off. */
  AddAuthorization(
      AddMode mode, Optional<Rate> limit, @Nullable Api api, BaseUrl base, Domains domains) {
    this.mode = mode;
    this.hasLimit = limit.isPresent();
    this.anonymousLinks = new ClientRateLimiter(limit, System::nanoTime);
    this.domains = domains;
    this.api = api;
    this.cookies = api == null ? null : new SessionCookies(api.callers().sessions(), base);
  }

  /**
   * The sign-in state of the client that requests a page.
   *
   * @param needsSecret whether the form must ask for an API key
   * @param signedInAs the name of the session's API key or user, or an empty string
   * @param cookie the cookie to set with the page, if any
   */
  record Visitor(boolean needsSecret, String signedInAs, @Nullable Header cookie) {

    private static final Visitor FREE = new Visitor(false, "", null);

    private static Visitor signedOut(@Nullable Header cookie) {
      return new Visitor(true, "", cookie);
    }

    private static Visitor signedIn(Credential credential, @Nullable Header cookie) {
      return new Visitor(false, credential.name(), cookie);
    }
  }

  /** Returns whether the client is neither known nor trusted for being on this machine. */
  boolean isStranger(Identity identity) {
    return mode == AddMode.OPEN && identity.reader().isEmpty();
  }

  boolean isOff() {
    return mode == AddMode.OFF;
  }

  /** Returns whether the client needs an API key to add links. */
  boolean needsSecret(Request request) {
    // A code that is already taken would tell an anonymous client that a private link exists.
    return domains.current().ofDefault().isPrivate()
        || switch (mode) {
          case OPEN -> false;
          case LOCAL -> !request.isLocal();
          case SECRET, OFF -> true;
        };
  }

  /**
   * Returns whether handling this request involves a session lookup or sign-in, which may block.
   */
  boolean mayBlock(Request request) {
    return cookies != null
        && (needsSecret(request) || HttpMethod.POST.equals(request.method()))
        && !(cookies.token(request).isEmpty() && request.form().secret().isEmpty());
  }

  /**
   * Registers a user whom a trusted proxy has signed in for the first time. Returns a stage to wait
   * for, or empty if there is nothing to do.
   */
  Optional<CompletionStage<?>> registerProxyUser(Request request) {
    return api == null || cookies == null || !needsSecret(request)
        ? Optional.empty()
        : api.callers().register(cookies.user(request));
  }

  /** Returns whether the URL has a query parameter whose name suggests an API key. */
  static boolean hasSecretInUrl(Request request) {
    return !request.query().isEmpty()
        && Stream.of(request.query().split("&", -1))
            .map(part -> PercentDecoder.decodeField(part.split("=", 2)[0]))
            .anyMatch(name -> name != null && CreationAuthorization.isApiKeyParameter(name));
  }

  /**
   * Finds out who adds a link. A session and a proxy's user count only for POST requests, so that
   * merely opening a URL can never add a link on behalf of a signed-in user.
   */
  Identity identify(Request request) {
    if (api == null || cookies == null) {
      return Callers.ANONYMOUS;
    }
    boolean isPost = HttpMethod.POST.equals(request.method());
    boolean isInForm = hasSecretInForm(request);
    Identity identity =
        api.callers()
            .identify(
                new Presented(
                    isInForm
                        ? request.form().secret()
                        : Presented.keyIn(request.header(HttpHeaderNames.AUTHORIZATION)),
                    isPost ? cookies.token(request) : "",
                    isPost && !isInForm ? cookies.user(request) : Optional.empty()));
    if (identity instanceof Callers.InvalidKey && isInForm) {
      creations().audit().signInFailed(null, SignInMethod.KEY, request.client().text());
    }
    return identity;
  }

  /** A key in the header wins over one in the form, unless it is the proxy's own token. */
  private static boolean hasSecretInForm(Request request) {
    if (request.form().secret().isEmpty()) {
      return false;
    }
    String key = Presented.keyIn(request.header(HttpHeaderNames.AUTHORIZATION));
    return key.isEmpty() || Presented.isProxyToken(key, request.user());
  }

  /**
   * Returns whether a client that needs no API key adds its link anonymously. One that has sent a
   * key never does, but a signed-in user who may not create links does.
   */
  static boolean staysAnonymous(Request request, Identity identity) {
    return switch (identity) {
      case Callers.Known(Caller caller) ->
          caller.proof() != Caller.Proof.SECRET
              && !CreationAuthorization.mayCreate(caller.credential());
      case Callers.InvalidKey _ -> !hasOwnKey(request);
      default -> true;
    };
  }

  /** Returns whether the request has one of Goto's API keys, and not a proxy's credentials. */
  private static boolean hasOwnKey(Request request) {
    return ApiKey.appearsIn(request.header(HttpHeaderNames.AUTHORIZATION))
        || ApiKey.appearsIn(request.form().secret());
  }

  /**
   * Returns the client's ID in {@link #anonymousLinks}. Private IP addresses count too, so that a
   * proxy that is not trusted cannot turn off the limit.
   */
  long clientId(Request request) {
    return hasLimit
        ? ClientRateLimiter.siteId(request.client().address())
        : ClientRateLimiter.NOT_COUNTED;
  }

  ClientRateLimiter anonymousLinks() {
    return anonymousLinks;
  }

  private Api api() {
    return Objects.requireNonNull(api, "there are no credentials without the API");
  }

  CallerAccess access(Credential credential) {
    return api().accessOf(credential);
  }

  CreationAuthorization creations() {
    return api().creationAuthorization();
  }

  Visitor visitor(Request request) {
    if (!needsSecret(request)) {
      return Visitor.FREE;
    }
    return api == null || cookies == null
        ? Visitor.signedOut(null)
        : api.callers()
            .identify(new Presented("", cookies.token(request), cookies.user(request)))
            .reader()
            .filter(CreationAuthorization::mayCreate)
            .map(credential -> Visitor.signedIn(credential, null))
            .orElseGet(() -> Visitor.signedOut(cookies.trialCookie(request)));
  }

  /**
   * Returns the sign-in state after an API key was accepted. If a browser sent the key in the form,
   * this starts a session so that the key need not be entered again.
   */
  Visitor signIn(Request request, Credential credential) {
    if (cookies == null
        || !hasSecretInForm(request)
        || !request.prefersHtml()
        || !cookies.canBegin(request)) {
      return visitor(request);
    }
    try {
      Header cookie = cookies.begin(request, request.form().secret());
      creations()
          .audit()
          .signedIn(AuditParty.of(credential), SignInMethod.KEY, request.client().text());
      return Visitor.signedIn(credential, cookie);
    } catch (UserSessions.NotEndedException e) {
      return visitor(request); // The browser keeps the session that it has.
    }
  }
}
