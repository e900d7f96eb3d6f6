package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.QuickUserPasswords;
import gotourl.access.Scope;
import gotourl.api.Api;
import gotourl.api.message.ApiResponse;
import gotourl.api.server.Features;
import gotourl.api.server.ServerReport;
import gotourl.click.Click;
import gotourl.http.limit.ClientRateLimiter;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Header;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.http.message.StreamingExchange;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import gotourl.http.redirect.RedirectServices;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.journal.FileDisk;
import gotourl.link.BrokenLinks;
import gotourl.link.ranking.Ranking;
import gotourl.link.redirect.Explainer;
import gotourl.link.redirect.Redirector;
import gotourl.link.redirect.RobotsTxt;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.service.AutoTitles;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.IdempotentCreation;
import gotourl.link.service.LinkService;
import gotourl.link.service.Passwords;
import gotourl.link.service.QuickLinkPasswords;
import gotourl.link.service.Shortener;
import gotourl.link.service.SiteIcons;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.store.webhook.WebhookFiles;
import gotourl.support.Keys;
import gotourl.support.KnownSecrets;
import gotourl.support.MemoryAuditEvents;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.TestWebhooks;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.VisitorFactory;
import gotourl.webhook.Webhooks;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.FieldSupport;
import org.jspecify.annotations.Nullable;

/**
 * The APIs of a server with a few links, called on the current thread. It has no sockets, and its
 * webhook requests are only recorded.
 */
public final class InMemoryServer implements AutoCloseable {
  static final BaseUrl BASE = BaseUrl.parse("goto.example");
  static final String API = "/" + Api.ROOT;

  /** A link with all kinds of redirect rules, and a value in most fields. */
  static final String LINK =
      """
      {"shortCode":"menu","longUrl":"https://old.example/menu?a=1#b","title":"Menu","note":"a\\nb",\
      "tags":["shop","spring sale"],"aliases":["food"],"forwardQuery":true,"extraPath":"append",\
      "validSince":"2020-01-31T12:00:00.5+01:00","redirectStatus":307,"owner":"group:sales","rules":[\
      {"longUrl":"https://example.org/1","conditions":[{"type":"device","value":"android,ios"},\
      {"type":"browser","value":"chrome"},{"type":"country","value":"DE"},{"type":"share","value":"50"}]},\
      {"longUrl":"https://example.org/2","conditions":[{"type":"language","value":"de-CH"},\
      {"type":"preferredLanguage","value":"de"},{"type":"date","value":"2020-01-31T12:00:00Z/.."}]},\
      {"longUrl":"https://example.org/3","conditions":[{"type":"query","name":"a","value":"1"},\
      {"type":"address","value":"192.0.2.0/24,2001:db8::/32"}]}]}\
      """;

  private static final InstantSource CLOCK = InstantSource.system();
  private static final Passwords PASSWORDS = QuickLinkPasswords.create();
  private static final ServerReport REPORT =
      new ServerReport(
          "Goto",
          "1",
          BASE.origin(),
          Instant.EPOCH,
          List.of(),
          List.of(),
          List.of(),
          "/data",
          null,
          null,
          List.of());

  /** Shared because it is large. It has no limit, so it keeps no state. */
  private static final ClientRateLimiter WRONG_KEYS =
      new ClientRateLimiter(Optional.empty(), System::nanoTime);

  private final Path directory =
      Path.of(System.getProperty("java.io.tmpdir"), UUID.randomUUID().toString());
  private final MemoryStore store = new MemoryStore();
  private final UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
  private final Shortener shortener = new Shortener(store, policy, new Shortener.Options(7, true));
  private final RedirectServices redirects =
      new RedirectServices(
          new Redirector(policy, CLOCK, store::visits),
          new VisitorFactory(CountryLookup.UNKNOWN, ShareSalt.random()),
          PASSWORDS);
  private final Jobs jobs = new Jobs(directory.resolve("jobs"), CLOCK);
  private final Webhooks webhooks = new Webhooks(store, BASE, this::webhookResources, CLOCK);
  private final Api api;
  private final ApiEndpoint own;
  final SessionCookies cookies;
  final String adminKey;

  /** A complete response. The body of {@code head} is empty if it was streamed. */
  record Reply(Response head, String body) {
    int status() {
      return head.status().code();
    }
  }

  public InMemoryServer() throws IOException {
    KnownSecrets secrets = new KnownSecrets();
    MemoryCredentials credentials = new MemoryCredentials();
    MemoryClicks clicks = new MemoryClicks();
    adminKey = secrets.of(Scope.ADMIN);
    policy.serve(host -> store.domains().current().hasHost(host));
    api =
        new Api(
            secrets,
            QuickUserPasswords.accessServices(credentials, CLOCK),
            shortener,
            new LinkService(store, store, policy, AutoTitles.OFF, BrokenLinks.OFF),
            clicks,
            Ranking::exact,
            new IdempotentCreation(store),
            new Explainer(redirects.redirector(), redirects.visitors()),
            PASSWORDS,
            new Transfer(store, credentials, policy, BASE),
            jobs,
            new MemoryAuditEvents().log(CLOCK),
            webhooks,
            Optional.empty(),
            () -> REPORT,
            new Features(
                true, KnownPlaces.NONE, CountryLookup.UNKNOWN, SiteIcons.OFF, false, true, true),
            null,
            BASE);
    cookies = new SessionCookies(api.callers().sessions(), BASE);
    own = new NativeEndpoint(api, cookies, new ApiCors(Set.of()));
    var _ = store.add(Keys.key("docs"), "https://example.org/docs");
    clicks.add(Click.withoutDetails(0, CLOCK.instant()));
    require("POST", "/domains", "{\"name\":\"go.example\"}");
    require("POST", "/links", LINK);
  }

  private Webhooks.Resources webhookResources() {
    Path files = directory.resolve("webhooks");
    return new Webhooks.Resources(
        new WebhookFiles(() -> FileDisk.open(Files.createDirectories(files)), CLOCK),
        new TestWebhooks(),
        CLOCK);
  }

  /** Creates a router for anonymous visitors, through which nothing can be changed. */
  public Router newRouter() {
    var options =
        new RequestHandlers.Options(
            BASE,
            302,
            AddMode.SECRET,
            "Goto",
            Optional.empty(),
            UnknownCodeOptions.NONE,
            RobotsTxt.Options.NONE,
            false,
            new ApiOptions(false, false, Set.of("https://app.example")),
            PublicOptions.NONE);
    return RequestHandlers.of(options, store, shortener, redirects, null, null).router();
  }

  /**
   * Parses a request in the format of {@code api-examples}, unless the HTTP layer would refuse it.
   */
  static Optional<Request> request(String text, Map<String, String> defaultHeaders) {
    String[] parts = text.split("\n\n", 2);
    List<String> lines = List.of(parts[0].split("\n", -1));
    if (!lines.getFirst().matches("[A-Z]+ /[!-~\\x80-\\xff]{0,8000}")) {
      return Optional.empty();
    }
    HttpHeaders headers = new DefaultHttpHeaders().set("Host", BASE.authority());
    defaultHeaders.forEach(headers::set);
    for (String line : lines) {
      if (line.matches("[\\w-]+: [\t -~\\x80-\\xff]*")) {
        String[] field = line.split(":", 2);
        headers.set(field[0], field[1].trim());
      }
    }
    String[] start = lines.getFirst().split(" ", 2);
    Request request =
        Request.of(
            HttpMethod.valueOf(start[0]),
            start[1],
            headers,
            "HTTP/1.1",
            Peer.of(null, false, TrustedProxies.NONE));
    request.body((parts.length == 1 ? "" : parts[1]).getBytes(ISO_8859_1));
    return Optional.of(request);
  }

  /** Parses a request for an API. It is from an admin unless it has a cookie. */
  Optional<Request> apiRequest(String text) {
    return request(
        text,
        Map.of(
            "Content-Type",
            "application/json",
            "Origin",
            BASE.origin(),
            "X-Api-Key",
            adminKey,
            "Authorization",
            text.contains("\nCookie: ") ? "" : "Bearer " + adminKey));
  }

  /** Calls a route of the native API that must succeed. */
  Reply require(String method, String path, String json) throws IOException {
    Request request = apiRequest(method + " " + API + path).orElseThrow();
    request.body(json.getBytes(UTF_8));
    Reply reply = send(request);
    assertThat(reply.status()).as("%s %s %s: %s", method, path, json, reply.body).isLessThan(300);
    return reply;
  }

  Reply send(Request request) throws IOException {
    ApiEndpoint endpoint = endpoint(request);
    ApiCall call = new ApiCall(request, endpoint, _ -> true);
    call.simulateWith(url ->
        new VisitSimulator(store, new CodeResolver(store, BASE), Status.FOUND)
            .visit(newRouter(), url));
    try {
      Reply reply =
          endpoint.isStreamed(call)
              ? new Download().of(request, endpoint)
              : whole(endpoint.handle(call));
      checkHead(reply.head);
      return reply;
    } finally {
      call.stopWatch();
    }
  }

  private ApiEndpoint endpoint(Request request) {
    if (ApiTarget.isShlinkRequest(request)) {
      return CompatibleEndpoint.shlink(api, WRONG_KEYS);
    }
    return ApiTarget.isYourlsRequest(request) ? CompatibleEndpoint.yourls(api, WRONG_KEYS) : own;
  }

  /** Waits for a result. */
  static Reply whole(HandlerResult result) {
    return switch (result) {
      case Response response -> new Reply(response, response.text());
      case HandlerResult.Redirect redirect -> whole(redirect.toResponse(Status.FOUND));
      case HandlerResult.Later<?> later -> whole(finish(later));
    };
  }

  private static <T> HandlerResult finish(HandlerResult.Later<T> later) {
    return later.then().apply(later.stage().toCompletableFuture().join());
  }

  /** Checks that a response is not an internal error, and that its headers are printable ASCII. */
  static void checkHead(Response response) {
    assertThat(response.status().code()).as(response::text).isNotEqualTo(500);
    for (Object field : FieldSupport.extraction().fieldValue("fields", List.class, response)) {
      assertThat(((Header) field).value()).matches("[ -~]*");
    }
  }

  /** Collects a streamed response. */
  private static final class Download implements StreamingExchange.ConnectionSide {
    private final StreamingExchange exchange = new StreamingExchange(this, Runnable::run, 0);
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private @Nullable Response head;

    Reply of(Request request, ApiEndpoint endpoint) throws IOException {
      exchange.receive(request.body());
      exchange.endBody();
      request.body(new byte[0]);
      StreamedApiCall call = new StreamedApiCall(request, endpoint, exchange, _ -> true);
      try {
        ApiResponse response = endpoint.handleStreamed(call);
        assertThat(call.isBegun()).as("streamed").isEqualTo(response == null);
        call.end();
        return response == null
            ? new Reply(requireNonNull(head), body.toString(UTF_8))
            : whole(call.reply(response));
      } finally {
        call.stopWatch();
      }
    }

    @Override
    public void begin(Response response) {
      head = response;
    }

    @Override
    public void part(byte[] bytes) {
      body.writeBytes(bytes);
      exchange.sent(bytes.length);
    }

    @Override
    public void consumed(int bytes) {}

    @Override
    public void answer(HandlerResult.Now whole) {}

    @Override
    public void end() {}

    @Override
    public void abort() {}
  }

  @Override
  public void close() throws IOException {
    jobs.endAll();
    webhooks.close();
    shortener.close();
    // A real server never closes this pool, and its idle threads would pile up here.
    FieldSupport.extraction().fieldValue("queries.threads", ExecutorService.class, api).shutdown();
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.toList().reversed()) {
          Files.delete(file);
        }
      }
    }
  }
}
