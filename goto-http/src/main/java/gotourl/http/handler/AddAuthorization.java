package gotourl.http.handler;

import gotourl.access.ApiKey;
import gotourl.access.Credential;
import gotourl.access.RemoteUser;
import gotourl.access.UserSessions;
import gotourl.api.Api;
import gotourl.api.access.CreationAuthorization;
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

  private static final CreationAuthorization.Result ANONYMOUS =
      new CreationAuthorization.Anonymous();

  private final AddMode mode;
  private final boolean hasLimit;
  private final ClientRateLimiter anonymousLinks;
  private final Domains domains;
  private final @Nullable Api api;
  private final @Nullable CreationAuthorization authorization;
  private final @Nullable SessionCookies cookies;

  /** Creates an instance. {@code api} is {@code null} if the API is turned off. */
  AddAuthorization(
      AddMode mode, Optional<Rate> limit, @Nullable Api api, BaseUrl base, Domains domains) {
    this.mode = mode;
    this.hasLimit = limit.isPresent();
    this.anonymousLinks = new ClientRateLimiter(limit, System::nanoTime);
    this.domains = domains;
    this.api = api;
    this.authorization = api == null ? null : api.creationAuthorization();
    this.cookies =
        authorization == null ? null : new SessionCookies(authorization.sessions(), base);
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
  boolean isStranger(Request request) {
    return mode == AddMode.OPEN && identify(request).isEmpty();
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
    return authorization == null || cookies == null || !needsSecret(request)
        ? Optional.empty()
        : authorization.registerProxyUser(cookies.user(request));
  }

  /** Returns whether the URL has a query parameter whose name suggests an API key. */
  static boolean hasSecretInUrl(Request request) {
    return !request.query().isEmpty()
        && Stream.of(request.query().split("&", -1))
            .map(part -> PercentDecoder.decodeField(part.split("=", 2)[0]))
            .anyMatch(name -> name != null && CreationAuthorization.isApiKeyParameter(name));
  }

  /**
   * Checks the API key or session of a request. Session cookies and sign-in through a proxy are
   * accepted only for POST requests, so that merely opening a URL can never add a link on behalf of
   * a signed-in user.
   */
  CreationAuthorization.Result authorize(Request request) {
    if (authorization == null || cookies == null) {
      return ANONYMOUS;
    }
    boolean isPost = HttpMethod.POST.equals(request.method());
    CreationAuthorization.Result result =
        authorization.authorize(
            request.header(HttpHeaderNames.AUTHORIZATION),
            request.form().secret(),
            isPost ? cookies.token(request) : "",
            isPost ? cookies.user(request) : Optional.empty());
    if (result instanceof CreationAuthorization.Unknown && hasSecretInForm(request)) {
      authorization.audit().signInFailed(null, SignInMethod.KEY, request.client().text());
    }
    return result;
  }

  /**
   * Returns whether a request has nothing that could identify its sender, which is quick to see.
   */
  boolean isPlainlyAnonymous(Request request) {
    return request.header(HttpHeaderNames.AUTHORIZATION).isEmpty()
        && request.form().secret().isEmpty()
        && (cookies == null
            || (cookies.token(request).isEmpty() && cookies.user(request).isEmpty()));
  }

  private static boolean hasSecret(Request request) {
    return hasSecretInHeader(request) || !request.form().secret().isEmpty();
  }

  private static boolean hasSecretInForm(Request request) {
    return !request.form().secret().isEmpty() && !hasSecretInHeader(request);
  }

  private static boolean hasSecretInHeader(Request request) {
    String header = request.header(HttpHeaderNames.AUTHORIZATION);
    return CreationAuthorization.secretIn(header, request.user()).isPresent();
  }

  /** Returns the user who adds a link although no API key is needed, so that they own it. */
  Optional<Credential> user(Request request) {
    return identify(request, request.header(HttpHeaderNames.AUTHORIZATION))
        .filter(who -> access(who).user().isUser() && CreationAuthorization.mayCreate(who));
  }

  /** Returns the valid API key or session of a request that needs neither. */
  Optional<Credential> identify(Request request) {
    String secret = request.form().secret();
    return identify(
        request,
        secret.isEmpty() ? request.header(HttpHeaderNames.AUTHORIZATION) : "Bearer " + secret);
  }

  private Optional<Credential> identify(Request request, String header) {
    if (authorization == null || cookies == null) {
      return Optional.empty();
    }
    boolean isPost = HttpMethod.POST.equals(request.method());
    String session = isPost ? cookies.token(request) : "";
    Optional<RemoteUser> proxyUser = isPost ? cookies.user(request) : Optional.empty();
    return header.isEmpty() && session.isEmpty() && proxyUser.isEmpty()
        ? Optional.empty()
        : authorization.identify(header, session, proxyUser);
  }

  /**
   * Authorizes a client that needs no API key, but has a key or a valid session. Returns empty if
   * the client counts as anonymous, as a signed-in user who may not create links does.
   */
  Optional<CreationAuthorization.Result> authorizeIfKnown(Request request) {
    return Optional.of(authorize(request))
        .filter(result ->
            result instanceof CreationAuthorization.Granted
                || result instanceof CreationAuthorization.UsedUp
                || (result instanceof CreationAuthorization.Forbidden && hasSecret(request))
                || (result instanceof CreationAuthorization.Unknown && hasOwnKey(request)));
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

  CallerAccess access(Credential credential) {
    return Objects.requireNonNull(api, "there are no credentials without the API")
        .accessOf(credential);
  }

  void refund(CreationAuthorization.Granted granted) {
    if (authorization != null) {
      authorization.refund(granted.credential());
    }
  }

  Visitor visitor(Request request) {
    if (!needsSecret(request)) {
      return Visitor.FREE;
    }
    return authorization == null || cookies == null
        ? Visitor.signedOut(null)
        : authorization
            .signedIn(cookies.token(request), cookies.user(request))
            .filter(CreationAuthorization::mayCreate)
            .map(credential -> Visitor.signedIn(credential, null))
            .orElseGet(() -> Visitor.signedOut(cookies.trialCookie(request)));
  }

  /**
   * Returns the sign-in state after an API key was accepted. If a browser sent the key in the form,
   * this starts a session so that the key need not be entered again.
   */
  Visitor signIn(Request request, Credential credential) {
    if (authorization == null
        || cookies == null
        || !hasSecretInForm(request)
        || !request.prefersHtml()
        || !cookies.canBegin(request)) {
      return visitor(request);
    }
    try {
      Header cookie = cookies.begin(request, request.form().secret());
      authorization
          .audit()
          .signedIn(AuditParty.of(credential), SignInMethod.KEY, request.client().text());
      return Visitor.signedIn(credential, cookie);
    } catch (UserSessions.NotEndedException e) {
      return visitor(request); // The browser keeps the session that it has.
    }
  }
}
