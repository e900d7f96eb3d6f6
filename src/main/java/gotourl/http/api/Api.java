package gotourl.http.api;

import gotourl.access.Authenticator;
import gotourl.access.CreationQuotas;
import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.access.SecretService;
import gotourl.access.UserSessions;
import gotourl.access.VisitPasses;
import gotourl.audit.AuditLog;
import gotourl.audit.ExternalUserAudit;
import gotourl.click.ClickStore;
import gotourl.click.UnsupportedQueryException;
import gotourl.http.api.ApiRoute.Streaming;
import gotourl.http.api.audit.AuditLogResource;
import gotourl.http.api.audit.RouteAuditor;
import gotourl.http.api.click.QueryPool;
import gotourl.http.api.key.RegisteredKeys;
import gotourl.http.api.message.AccessDenied;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.Problem;
import gotourl.http.api.message.StreamingApiRequest;
import gotourl.http.api.openapi.Examples;
import gotourl.http.api.openapi.OpenApi;
import gotourl.http.api.openapi.Operation;
import gotourl.http.api.owner.OwnersResource;
import gotourl.http.api.route.RouteTable.Match;
import gotourl.http.api.user.AccountResource;
import gotourl.http.api.user.IdentityResource;
import gotourl.http.api.user.PasskeysResource;
import gotourl.http.api.user.UserProblems;
import gotourl.http.api.user.UsersResource;
import gotourl.http.api.user.VisitTokensResource;
import gotourl.http.api.webhook.WebhooksResource;
import gotourl.link.IdempotentCreation;
import gotourl.link.LinkService;
import gotourl.link.Passwords;
import gotourl.link.ShortUrls;
import gotourl.link.Shortener;
import gotourl.link.UnreachableException;
import gotourl.link.click.LinkClicks;
import gotourl.link.click.Ranking;
import gotourl.link.document.Shares;
import gotourl.link.redirect.Explainer;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.oidc.SingleSignOn;
import gotourl.owner.OwnerDirectory;
import gotourl.owner.OwnerRules;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of the API: authenticates requests and dispatches them through {@link ApiRoutes}.
 * Thread-safe. Calls may block on the store.
 */
public final class Api {

  /** The path of the API, without the leading slash. */
  public static final String ROOT = "-/api/v1";

  /** The error message for a request whose caller loses access while it is running. */
  public static final String ACCESS_LOST =
      "The call was stopped because its API key was revoked or has expired, its session has ended,"
          + " or its user has lost a scope. Changes made so far are kept.";

  /** The path of the OpenAPI document, which needs no authentication. */
  private static final List<String> DESCRIPTION = List.of("openapi.json");

  /** How long a client is asked to wait before retrying when the server is busy. */
  private static final int BUSY_RETRY_SECONDS = 1;

  private final BaseUrl base;
  private final BearerAuthentication bearer;
  private final CreationAuthorization creationAuthorization;
  private final AccessScope access;
  private final Authenticator credentials;
  private final Services services;
  private final Webhooks webhooks;

  // The resources that the handlers in ApiRoutes call.
  final SessionResource session;
  final SessionsResource sessions;
  final SignInLinkResource signInLinks;
  final VisitTokensResource visitTokens;

  final LinksResource links;
  final BulkCreation bulk;
  final BulkChange changes;
  final LinkResource link;
  final LinkHistoryResource versions;
  final ExplainResource explanation;
  final QrCodeResource qrCodes;
  final IconResource icons;
  final SecretsResource secrets;
  final UsersResource users;
  final AccountResource account;
  final PasskeysResource passkeys;
  final IdentityResource identity;
  final DomainsResource domains;
  final TagsResource tags;
  final HostResource hosts;
  final OwnersResource owners;
  final ClicksResource clicks;
  final SharesResource shares;
  final SharedStatisticsResource sharedStatistics;
  final UtmTemplatesResource utmTemplates;
  final ImportResource imports;
  final ExportResource exports;
  final JobsResource jobs;
  final BackupResource backups;
  final ServerResource server;
  final AuditLogResource auditLog;
  final RouteAuditor auditor;

  /**
   * Creates the API. The caller must close {@code passwords}. The {@code server} supplier may
   * block.
   */
  public Api(
      Authenticator credentials,
      SecretService secrets,
      Shortener shortener,
      LinkService stored,
      ClickStore clicks,
      Function<LinkClicks, Ranking> ranking,
      IdempotentCreation retries,
      Explainer explainer,
      Passwords passwords,
      Transfer transfer,
      Jobs jobs,
      AuditLog audit,
      Webhooks webhooks,
      Optional<BackupResource.BackupTarget> backup,
      Supplier<ServerReport> server,
      Features features,
      @Nullable SingleSignOn signOn,
      BaseUrl base) {
    OwnerDirectory directory = secrets.owners();
    LinkService links = stored.withOwnerRules(OwnerRules.of(directory));
    ShortUrls urls = new ShortUrls(base, links.domains());
    LinkClicks totals = new LinkClicks(links, clicks);
    QueryPool queries = new QueryPool();
    ResultMapper mapper = new ResultMapper(urls, links, totals, directory);
    CreationQuotas quotas = new CreationQuotas(System::nanoTime);
    UserSessions sessions = secrets.sessions(credentials);
    secrets.setListener(new ExternalUserAudit(audit));
    this.base = base;
    this.webhooks = webhooks;
    this.access = new AccessScope(links);
    this.credentials = credentials;
    this.services = new Services(links, totals, urls, queries);
    this.bearer = new BearerAuthentication(credentials, sessions, secrets.remoteUsers());
    this.users = new UsersResource(secrets.users(), base);
    this.account = new AccountResource(secrets.users(), sessions);
    this.passkeys = new PasskeysResource(secrets.passkeys(), account, base);
    this.identity = new IdentityResource(account, signOn, base);
    this.session =
        new SessionResource(
            credentials,
            secrets.signInTokens(),
            sessions,
            account,
            passkeys,
            clicks.hasGroups(),
            features,
            base);
    this.sessions = new SessionsResource(sessions);
    this.signInLinks = new SignInLinkResource(secrets.signInTokens(), base, InstantSource.system());
    this.visitTokens = new VisitTokensResource(secrets.visitPasses(credentials, sessions), urls);
    this.creationAuthorization =
        new CreationAuthorization(credentials, sessions, secrets.remoteUsers(), quotas, audit);
    LinkCreation creation = new LinkCreation(shortener, links, passwords, quotas, directory);
    this.links =
        new LinksResource(
            shortener,
            links,
            creation,
            retries,
            mapper,
            urls,
            ranking.apply(totals),
            queries,
            directory);
    this.bulk = new BulkCreation(shortener, creation, mapper, urls);
    this.changes = new BulkChange(shortener, links, passwords, mapper, urls, directory);
    this.link = new LinkResource(shortener, links, passwords, mapper, directory);
    this.versions = new LinkHistoryResource(links, mapper);
    this.explanation = new ExplainResource(links, explainer);
    this.qrCodes = new QrCodeResource(shortener, links, passwords, urls);
    this.icons = new IconResource(features.icons());
    this.secrets = new SecretsResource(secrets, links);
    this.domains = new DomainsResource(links, urls);
    Shares shared = new Shares(links);
    this.tags = new TagsResource(links, shared);
    this.hosts = new HostResource(links.changes().hostDisabling());
    this.owners = new OwnersResource(directory, access::withinDomains, mapper::of);
    this.clicks = new ClicksResource(links, totals, urls, queries);
    this.shares = new SharesResource(shared, urls);
    this.sharedStatistics = new SharedStatisticsResource(shared, this.clicks, urls);
    this.utmTemplates = new UtmTemplatesResource(links.documents());
    this.imports = new ImportResource(transfer, jobs, audit);
    this.exports = new ExportResource(transfer, jobs, access, audit);
    this.jobs = new JobsResource(jobs, transfer);
    this.backups = new BackupResource(backup, jobs);
    this.server = new ServerResource(server);
    this.auditLog = new AuditLogResource(audit);
    this.auditor = new RouteAuditor(audit, secrets::knownUsers);
  }

  /** Returns the audit log, for sign-ins outside the API. */
  public AuditLog audit() {
    return auditLog.audit();
  }

  /** Creates the resource on demand, so that a server without webhooks does not load it. */
  WebhooksResource webhooks() {
    return new WebhooksResource(webhooks.administration(), services.links);
  }

  /** Calls a GET route on behalf of another call. */
  ApiResponse get(RoutedCall call, List<String> path) throws IOException {
    Match<ApiRoute> match = match(path);
    try {
      return match.route("GET").orElseThrow(AccessDenied::notFound).handle(this, call.to(match));
    } catch (ApiException refused) {
      return refused.response();
    }
  }

  /** Returns the authorization for creating links outside the API, such as with the web form. */
  public CreationAuthorization creationAuthorization() {
    return creationAuthorization;
  }

  public VisitPasses visitPasses() {
    return visitTokens.passes();
  }

  /** Returns the OpenID Connect sign-in, or {@code null} if it is not configured. */
  public @Nullable SingleSignOn singleSignOn() {
    return identity.signOn();
  }

  public UserSessions userSessions() {
    return account.sessions();
  }

  /**
   * Returns the links within a credential's tag and owner limits. The caller checks scopes and
   * domains.
   */
  public LinkService linksOf(Credential credential) {
    return access.of(credential);
  }

  /**
   * Returns the URL that signs a browser in.
   *
   * @param token a token from {@link gotourl.access.SignInTokens}
   */
  public static String signInLink(BaseUrl base, String token) {
    return SignInLinkResource.url(base, token);
  }

  /**
   * The services that a compatibility API reads from. It makes changes through {@link #handleAs}.
   */
  public record Services(LinkService links, LinkClicks clicks, ShortUrls urls, QueryPool queries) {}

  /** Returns the services, with the links limited to those that a credential can access. */
  public Services servicesOf(Credential credential) {
    return new Services(
        access.withinDomains(credential), services.clicks, services.urls, services.queries);
  }

  public Authenticator authenticator() {
    return credentials;
  }

  public RegisteredKeys registeredKeys() {
    return secrets.registeredKeys();
  }

  public BaseUrl base() {
    return base;
  }

  /**
   * Returns a check for whether the holder of an API key may still do all that it could at first.
   *
   * @param current reloads the credential
   */
  public static BooleanSupplier accessCheck(
      Credential credential, Supplier<Optional<Credential>> current) {
    return new Caller(credential, Caller.Proof.SECRET, current)::hasAccess;
  }

  /** Handles a request. May block on the store. Throws only for internal errors. */
  public ApiResponse handle(ApiRequest call) {
    return respond(() -> route(call, () -> authenticate(call)));
  }

  /** Handles a request for the holder of an API key, whom a compatibility API has authenticated. */
  public ApiResponse handleAs(
      Credential credential, Supplier<Optional<Credential>> current, ApiRequest call) {
    return respond(() -> route(call, () -> new Caller(credential, Caller.Proof.SECRET, current)));
  }

  /** A step in handling a request. */
  public interface Step<T> {
    T run() throws ApiException, IOException;
  }

  /** Runs a step, and converts the expected failures of the services to an {@link ApiException}. */
  public static <T> T attempt(Step<T> step) throws ApiException, IOException {
    try {
      return step.run();
    } catch (UserSessions.NotEndedException e) {
      throw new ApiException(UserProblems.response(e.reason()));
    } catch (UnreachableException | CompletionException e) {
      throw new ApiException(unreachable(e));
    } catch (UnsupportedQueryException unanswered) {
      throw new ApiException(notSupported(unanswered));
    }
  }

  private static ApiResponse respond(Step<ApiResponse> handler) {
    try {
      return attempt(handler);
    } catch (ApiException refused) {
      return refused.response();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns 503 if the cluster is unreachable, and rethrows any other failure. */
  static ApiResponse unreachable(RuntimeException failure) {
    return UnreachableException.in(failure)
        .map(found ->
            Problem.later(
                Problem.BUSY,
                "The database cannot be reached right now. Try again in a moment.",
                found.retryAfter().toSeconds()))
        .orElseThrow(() -> failure);
  }

  /** Returns whether a request must go to {@link #handle(StreamingApiRequest)}. */
  public static boolean isStreamed(
      String method, @Nullable List<String> segments, String contentType, String accept) {
    return match(segments)
        .route(method)
        .filter(route -> route.isStreamed(method, contentType, accept))
        .isPresent();
  }

  /** Returns whether a streamed call is an event stream, which is long-lived but mostly idle. */
  public static boolean isLive(ApiRequest call) {
    return streamedRoute(call).streaming() == Streaming.EVENTS;
  }

  /**
   * Returns whether a streamed request reports an error at the end of its response. All other
   * streamed responses are downloads, which are aborted when an error occurs.
   */
  public static boolean reportsErrorsInline(ApiRequest call) {
    return streamedRoute(call).streaming() != Streaming.FILE;
  }

  private static ApiRoute streamedRoute(ApiRequest call) {
    return match(call.segments()).route(call.method()).orElseThrow();
  }

  private static Match<ApiRoute> match(@Nullable List<String> segments) {
    return ApiRoutes.TABLE.match(segments == null ? List.of() : segments);
  }

  /**
   * Handles a call that {@link #isStreamed}. May block on the store and on the client. Throws only
   * for internal errors.
   *
   * @return the response, or {@code null} if it has already been streamed
   * @throws IOException if the client has disconnected
   */
  public @Nullable ApiResponse handle(StreamingApiRequest call) throws IOException {
    try {
      return streamedRoute(call).stream(
          this, admit(call, match(call.segments()), authenticate(call)), call);
    } catch (ApiException refused) {
      return call.isAccessLost() ? accessLost() : refused.response();
    } catch (UnsupportedQueryException unanswered) {
      return notSupported(unanswered);
    }
  }

  /** Authenticates a call, and makes it end early if its caller loses access. */
  private Caller authenticate(ApiRequest call) throws ApiException {
    try {
      Caller caller = bearer.authenticate(call);
      call.watchAccess(caller::hasAccess);
      return caller;
    } catch (UnreachableException | CompletionException e) {
      throw new ApiException(unreachable(e));
    }
  }

  private static ApiResponse notSupported(UnsupportedQueryException unanswered) {
    return notSupported(unanswered.reason());
  }

  /** Returns the 501 response for a request that this server cannot handle. */
  public static ApiResponse notSupported(String detail) {
    return Problem.of(Problem.NOT_SUPPORTED, detail);
  }

  /** Authenticates before routing, so that anonymous clients cannot tell which paths exist. */
  private ApiResponse route(ApiRequest request, Step<Caller> authentication)
      throws ApiException, IOException {
    if (DESCRIPTION.equals(request.segments())) {
      return describe(request);
    }
    Match<ApiRoute> match = match(request.segments());
    Optional<ApiRoute> route = match.route(request.method());
    boolean isPublic = route.filter(ApiRoute::isPublic).isPresent();
    RoutedCall call = admit(request, match, isPublic ? null : authentication.run());
    if (route.isPresent()) {
      return route.get().handle(this, call);
    }
    if (request.method().equals("OPTIONS")) {
      return AccessDenied.options(match.allow());
    }
    throw AccessDenied.notAllowed(match.allow());
  }

  /**
   * Runs the access checks that apply to every HTTP method on a path. If all routes on the path
   * need the admin scope, the path is hidden from callers without that scope.
   */
  private RoutedCall admit(ApiRequest request, Match<ApiRoute> match, @Nullable Caller caller)
      throws ApiException {
    RoutedCall call = new RoutedCall(request, match, caller);
    boolean isAdminOnly = match.routes().stream().allMatch(ApiRoute::needsAdmin);
    if (match.routes().isEmpty() || (isAdminOnly && !call.credential().allows(Scope.ADMIN))) {
      throw AccessDenied.notFound();
    }
    for (ApiRoute route : match.routes()) {
      route.checkPath(this, call);
    }
    return call;
  }

  private ApiResponse describe(ApiRequest call) throws ApiException {
    if (!call.method().equals("GET") && !call.method().equals("HEAD")) {
      throw AccessDenied.notAllowed("GET, HEAD");
    }
    List<Operation> operations =
        ApiRoutes.TABLE.routes().stream().map(ApiRoute::operation).toList();
    byte[] document =
        OpenApi.document(
            base.url() + "/" + ROOT,
            operations,
            ApiSchemas.all(),
            Examples.json(DomainJson.example()));
    return ApiResponse.json(200, document).with("Cache-Control", "no-cache");
  }

  /**
   * Returns the response for a request that the HTTP layer has rejected, with a full sentence as
   * its detail.
   */
  public static ApiResponse problem(int status, String detail) {
    Problem problem = Problem.ofStatus(status);
    return problem == Problem.BUSY
        ? Problem.later(problem, detail, BUSY_RETRY_SECONDS)
        : Problem.of(problem, detail);
  }

  /** Returns the 401 response for a request whose caller lost access while it was running. */
  public static ApiResponse accessLost() {
    return Problem.of(Problem.UNAUTHENTICATED, ACCESS_LOST)
        .with("WWW-Authenticate", BearerAuthentication.INVALID_TOKEN);
  }

  /** Returns the 503 response that is sent when too many requests are in progress. */
  public static ApiResponse busy() {
    return problem(
        Problem.BUSY.status(), "Too many requests are in progress. Try again in a moment.");
  }

  /**
   * Returns whether any route accepts this query parameter. An unknown parameter could be a
   * misplaced API key, so its name and value must never be logged.
   */
  public static boolean knowsParameter(String name) {
    return ApiRoutes.PARAMETERS.contains(name);
  }
}
