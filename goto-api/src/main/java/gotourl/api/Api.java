package gotourl.api;

import gotourl.access.AccessServices;
import gotourl.access.Authenticator;
import gotourl.access.CreationQuotas;
import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.access.UserSessions;
import gotourl.access.VisitPasses;
import gotourl.api.ApiRoutes.Resources;
import gotourl.api.ApiRoutes.Row;
import gotourl.api.access.AccessApi;
import gotourl.api.access.Callers;
import gotourl.api.access.CreationAuthorization;
import gotourl.api.access.RegisteredApiKeys;
import gotourl.api.click.ClickApi;
import gotourl.api.domain.DomainApi;
import gotourl.api.endpoint.ApiRoute.Streaming;
import gotourl.api.endpoint.Caller;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerClicks;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RouteAuditor;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.job.BackupResource;
import gotourl.api.job.JobApi;
import gotourl.api.link.LinkApi;
import gotourl.api.link.ListFilters;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Privilege;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField;
import gotourl.api.message.StoreFailures;
import gotourl.api.message.StreamingApiRequest;
import gotourl.api.route.RouteTable.Match;
import gotourl.api.server.Features;
import gotourl.api.server.ServerApi;
import gotourl.api.server.ServerReport;
import gotourl.api.webhook.WebhookApi;
import gotourl.audit.AuditLog;
import gotourl.audit.ExternalUserAudit;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.link.ShortUrls;
import gotourl.link.UnreachableException;
import gotourl.link.document.Shares;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.Ranking;
import gotourl.link.redirect.Explainer;
import gotourl.link.service.IdempotentCreation;
import gotourl.link.service.LinkService;
import gotourl.link.service.Passwords;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.oidc.SingleSignOn;
import gotourl.owner.OwnerDirectory;
import gotourl.owner.OwnerRules;
import gotourl.reference.References;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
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
  public static final String ROOT = ApiRequest.ROOT;

  public static final String ACCESS_LOST = AccessDenied.ACCESS_LOST;

  /** The path of the OpenAPI document, which needs no authentication. */
  private static final List<String> DESCRIPTION = List.of("openapi.json");

  private final BaseUrl base;
  private final CallerAccess.Factory callers;
  private final Authenticator credentials;
  private final UserSessions sessions;
  private final @Nullable SingleSignOn signOn;
  private final AuditLog audit;
  private final LinkClicks totals;
  private final ShortUrls urls;
  private final QueryPool queries = new QueryPool();
  private final AccessApi access;

  /** Creates the resources for the first API request, so that they do not delay the start. */
  private final Supplier<Resources> newResources;

  private volatile @Nullable Resources resources;
  private final RouteAuditor auditor;

  /**
   * Creates the API. The caller must close {@code passwords}. The {@code server} supplier may
   * block.
   */
  public Api(
      Authenticator credentials,
      AccessServices services,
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
    OwnerDirectory directory = services.owners();
    LinkService links = stored.withOwnerRules(OwnerRules.of(directory));
    this.urls = new ShortUrls(base, links.domains());
    this.totals = new LinkClicks(links, clicks);
    CreationQuotas quotas = new CreationQuotas(System::nanoTime);
    Shares shares = new Shares(links, directory);
    var references =
        new References(shares, webhooks, services.keys(), services.users(), audit, urls);
    this.sessions = services.sessions(credentials);
    services.setListener(new ExternalUserAudit(audit));
    this.base = base;
    this.callers = new CallerAccess.Factory(links, shortener, directory, clicks);
    this.credentials = credentials;
    this.signOn = signOn;
    this.audit = audit;
    this.access =
        new AccessApi(
            credentials,
            services,
            sessions,
            signOn,
            quotas,
            audit,
            links,
            references,
            clicks.hasGroups(),
            features,
            urls,
            base);
    Ranking ranks = ranking.apply(totals);
    this.newResources =
        () ->
            new Resources(
                new LinkApi(
                    links,
                    totals,
                    ranks,
                    retries,
                    explainer,
                    passwords,
                    quotas,
                    directory,
                    references,
                    transfer,
                    features,
                    new ListFilters(urls, jobs),
                    queries),
                new ClickApi(
                    callers::ofShare,
                    totals,
                    shares,
                    passwords,
                    urls,
                    jobs,
                    queries,
                    features.geoip()),
                new DomainApi(urls, references),
                new WebhookApi(webhooks),
                access,
                new ServerApi(server, audit),
                new JobApi(transfer, jobs, backup, audit, new ListFilters(urls, jobs), queries));
    this.auditor = new RouteAuditor(audit, services::knownUsers, this::get);
  }

  private Resources resources() {
    Resources known = resources;
    return known == null ? createResources() : known;
  }

  private synchronized Resources createResources() {
    Resources created = Objects.requireNonNullElseGet(resources, newResources);
    resources = created;
    return created;
  }

  /** Returns the audit log, for sign-ins outside the API. */
  public AuditLog audit() {
    return audit;
  }

  /** Calls a GET route on behalf of another call. */
  private ApiResponse get(RoutedCall call, List<String> path) throws IOException {
    Match<Row<?>> match = match(path);
    try {
      return match
          .route("GET")
          .orElseThrow(AccessDenied::notFound)
          .handle(resources(), call.to(match.variables()), auditor);
    } catch (ApiException refused) {
      return refused.response();
    }
  }

  /** Returns the authorization for creating links outside the API, such as with the web form. */
  public CreationAuthorization creationAuthorization() {
    return access.creationAuthorization();
  }

  public Callers callers() {
    return access.callers();
  }

  public VisitPasses visitPasses() {
    return access.visitPasses();
  }

  /** Returns the OpenID Connect sign-in, or {@code null} if it is not configured. */
  public @Nullable SingleSignOn singleSignOn() {
    return signOn;
  }

  public UserSessions userSessions() {
    return sessions;
  }

  public CallerAccess accessOf(Credential credential) {
    return callers.of(credential);
  }

  /**
   * Returns the URL that signs a browser in.
   *
   * @param token a token from {@link gotourl.access.SignInTokens}
   */
  public static String signInLink(BaseUrl base, String token) {
    return AccessApi.signInLink(base, token);
  }

  /**
   * The services that a compatibility API reads from. It makes changes through {@link #handleAs}.
   */
  public record Services(
      LinkService links,
      LinkClicks clicks,
      CallerClicks visibleClicks,
      ShortUrls urls,
      QueryPool queries) {}

  /** Returns the services, limited to the links that the caller can access. */
  public Services servicesOf(CallerAccess access) {
    return new Services(access.links(), totals, access.clicks(), urls, queries);
  }

  public Authenticator authenticator() {
    return credentials;
  }

  public RegisteredApiKeys registeredKeys() {
    return access.registeredKeys();
  }

  public ShortUrls urls() {
    return urls;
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
      throw new ApiException(AccessApi.response(e));
    } catch (RuntimeException e) {
      throw StoreFailures.ofQuery(e);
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

  /** Returns whether a request must go to {@link #handle(StreamingApiRequest)}. */
  public static boolean isStreamed(
      String method, @Nullable List<String> segments, String contentType, String accept) {
    return match(segments)
        .route(method)
        .filter(row -> row.route().isStreamed(method, contentType, accept))
        .isPresent();
  }

  /** Returns whether a route is reachable from the networks that may not manage links. */
  public static boolean isOpenToAllNetworks(String method, @Nullable List<String> segments) {
    return match(segments)
        .route(method)
        .filter(row -> row.route().isOpenToAllNetworks())
        .isPresent();
  }

  /** Returns whether the route allows a compressed response to this request. */
  public static boolean isCompressible(ApiRequest call) {
    return match(call.segments())
        .route(call.method())
        .filter(row -> row.route().isCompressible(call))
        .isPresent();
  }

  /** Returns the query parameters of a route, which must exist. */
  public static List<RequestField> queryParameters(String method, List<String> segments) {
    return match(segments).route(method).orElseThrow().route().queryParameters();
  }

  /** Returns whether a streamed call is an event stream, which is long-lived but mostly idle. */
  public static boolean isLive(ApiRequest call) {
    return streamedRoute(call).route().streaming() == Streaming.EVENTS;
  }

  /**
   * Returns whether a streamed request reports an error at the end of its response. All other
   * streamed responses are downloads, which are aborted when an error occurs.
   */
  public static boolean reportsErrorsInline(ApiRequest call) {
    return streamedRoute(call).route().streaming() != Streaming.FILE;
  }

  private static Row<?> streamedRoute(ApiRequest call) {
    return match(call.segments()).route(call.method()).orElseThrow();
  }

  private static Match<Row<?>> match(@Nullable List<String> segments) {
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
          resources(), admit(call, match(call.segments()), authenticate(call)), call);
    } catch (ApiException refused) {
      return call.isAccessLost() ? AccessDenied.accessLost() : refused.response();
    } catch (UnsupportedQueryException unanswered) {
      return StoreFailures.ofQuery(unanswered).response();
    }
  }

  /** Authenticates a call, and makes it end early if its caller loses access. */
  public Caller authenticate(ApiRequest call) throws ApiException {
    try {
      Caller caller = access.authenticate(call);
      call.admit(Privilege.of(caller.credential()));
      call.watchAccess(caller::hasAccess);
      return caller;
    } catch (UnreachableException | CompletionException e) {
      throw new ApiException(StoreFailures.unreachable(e));
    }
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
    Match<Row<?>> match = match(request.segments());
    Optional<Row<?>> route = match.route(request.method());
    boolean isPublic = route.filter(row -> row.route().isPublic()).isPresent();
    RoutedCall call = admit(request, match, isPublic ? null : authentication.run());
    if (route.isPresent()) {
      return route.get().handle(resources(), call, auditor);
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
  private RoutedCall admit(ApiRequest request, Match<Row<?>> match, @Nullable Caller caller)
      throws ApiException {
    List<RequestField> declared =
        match.route(request.method()).map(row -> row.route().queryParameters()).orElse(List.of());
    RoutedCall call =
        new RoutedCall(
            request,
            match.variables(),
            declared,
            caller,
            caller == null ? null : accessOf(caller.credential()));
    boolean isAdminOnly = match.routes().stream().allMatch(row -> row.route().needsAdmin());
    if (match.routes().isEmpty() || (isAdminOnly && !call.credential().allows(Scope.ADMIN))) {
      throw AccessDenied.notFound();
    }
    for (Row<?> row : match.routes()) {
      row.checkPath(resources(), call);
    }
    return call;
  }

  private ApiResponse describe(ApiRequest call) throws ApiException {
    if (!call.method().equals("GET") && !call.method().equals("HEAD")) {
      throw AccessDenied.notAllowed("GET, HEAD");
    }
    byte[] document = ApiRoutes.document(base.url() + "/" + ROOT);
    return ApiResponse.json(200, document).with("Cache-Control", "no-cache");
  }

  public static ApiResponse problem(int status, String detail) {
    return Problem.rejected(status, detail);
  }

  /** Returns the response to a request whose body is too large, with its route's advice. */
  public static ApiResponse tooLarge(ApiRequest call, String detail) {
    String advice =
        match(call.segments())
            .route(call.method())
            .map(row -> row.route().tooLargeAdvice())
            .orElse("");
    return problem(413, (detail.strip() + " " + advice).strip());
  }

  public static ApiResponse accessLost() {
    return AccessDenied.accessLost();
  }

  public static ApiResponse busy() {
    return Problem.busy();
  }

  /**
   * Returns whether any route accepts this query parameter. An unknown parameter could be a
   * misplaced API key, so its name and value must never be logged.
   */
  public static boolean knowsParameter(String name) {
    return ApiRoutes.PARAMETERS.contains(name);
  }
}
