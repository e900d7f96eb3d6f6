package gotourl.http.handler;

import gotourl.access.Credential;
import gotourl.api.Api;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.JsonBody;
import gotourl.api.message.Privilege;
import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import gotourl.audit.AuditAction;
import gotourl.audit.AuditParty;
import gotourl.http.limit.ClientRateLimiter;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Header;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.message.StreamingExchange;
import gotourl.link.redirect.SimulatedVisit;
import gotourl.link.url.BasePath;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.RequestUrl;
import gotourl.memory.Footprint;
import gotourl.memory.MemoryBudget;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes requests to the APIs and returns their responses. Each call runs on its own virtual
 * thread, so that it may wait for the store without blocking an event loop.
 */
public final class ApiHandler {

  /**
   * The maximum number of concurrent API calls. A higher limit would not help, because the store
   * writes all waiting changes in one batch.
   */
  public static final int MAX_CALLS = 1_024;

  /**
   * The total heap memory that the requests of running API calls may use. It is enough for the
   * maximum number of calls with typical requests, or for 120 requests of the maximum size.
   */
  private static final int MAX_REQUESTS_BYTES = 8 << 20;

  /** The heap limit for all parsed request bodies. At the limit, calls wait before parsing. */
  private static final int MAX_PARSED_BYTES = 8 << 20;

  private static final Executor VIRTUAL_THREADS =
      task -> Thread.ofVirtual().name("goto-api").start(task);

  /**
   * Long-running calls use platform threads, so that they do not block the carrier threads that run
   * virtual threads.
   */
  private static final Executor PLATFORM_THREADS =
      task -> Thread.ofPlatform().daemon().name("goto-stream").start(task);

  /** The fixed error responses. They are created on first use, to keep the server's start fast. */
  private static final class Failures {
    static final ApiResponse BUSY = Api.busy();
    static final ApiResponse FAILED = problem(StandardResponses.FAILED);

    /** The last resort if even the conversion of an error fails. */
    static final Response UNCONVERTED = reply(FAILED);
  }

  /**
   * The maximum number of concurrent streamed calls. The store's write queue can hold the pending
   * changes of all of them. One is reserved for each {@link Privilege} above the lowest.
   */
  public static final int MAX_STREAMED = 10;

  /** The maximum number of live click streams. Each has a connection and a 16 KiB buffer. */
  public static final int MAX_LIVE = 512;

  /** The calls and live streams that each {@link Privilege} has in addition to the one below. */
  private static final int EXTRA_SLOTS = 16;

  /** The same for the memory of requests. It is enough for one of the maximum size. */
  private static final int EXTRA_BYTES = 128 << 10;

  private static final Logger LOG = System.getLogger(ApiHandler.class.getName());

  private final Capacity streams = new Capacity(MAX_STREAMED - Privilege.READER.reserve(1), 1);
  private final Capacity liveStreams = new Capacity(MAX_LIVE, EXTRA_SLOTS);
  private final Capacity calls = new Capacity(MAX_CALLS, EXTRA_SLOTS);
  private final Capacity requestBytes =
      new Capacity(Footprint.scaled(MAX_REQUESTS_BYTES), EXTRA_BYTES);
  private final MemoryBudget parsed = new MemoryBudget(Footprint.scaled(MAX_PARSED_BYTES));
  private final BlockingTasks signingOut =
      new BlockingTasks("goto-sign-out", MAX_CALLS, StandardResponses.BUSY);
  private final Api api;
  private final SessionCookies cookies;
  private final ApiEndpoint own;
  private final ApiEndpoint mcp;
  private final @Nullable ApiEndpoint shlink;
  private final @Nullable ApiEndpoint yourls;

  public ApiHandler(Api api, BaseUrl base, ApiOptions options) {
    this.api = api;
    this.cookies = new SessionCookies(api.callers().sessions(), base);
    ApiCors cors = new ApiCors(options.corsOrigins());
    this.own = new NativeEndpoint(api, cookies, cors);
    this.mcp = new McpEndpoint(api, cors, own);
    ClientRateLimiter wrongKeys =
        options.hasCompatibleApi() ? CompatibleEndpoint.newLimiter() : null;
    this.shlink =
        wrongKeys != null && options.shlink() ? CompatibleEndpoint.shlink(api, wrongKeys) : null;
    this.yourls =
        wrongKeys != null && options.yourls() ? CompatibleEndpoint.yourls(api, wrongKeys) : null;
  }

  /** Returns whether a request is for one of the APIs. The other methods require this. */
  boolean serves(Request request) {
    return findEndpoint(request) != null;
  }

  private @Nullable ApiEndpoint findEndpoint(Request request) {
    if (shlink != null && ApiTarget.isShlinkRequest(request)) {
      return shlink;
    }
    if (yourls != null && ApiTarget.isYourlsRequest(request)) {
      return yourls;
    }
    if (ApiTarget.isMcpRequest(request)) {
      return mcp;
    }
    return ApiTarget.isApiRequest(request) ? own : null;
  }

  private ApiEndpoint endpoint(Request request) {
    return Objects.requireNonNull(findEndpoint(request), "the request is not for an API");
  }

  /** Signs the browser out. {@code oidc} is {@code null} without OpenID Connect. */
  HandlerResult signOut(Request request, @Nullable OidcPages oidc) {
    return signingOut.start(() -> {
      Optional<Credential> signedIn = api.callers().sessions().find(cookies.token(request));
      Response response = cookies.signOut(request);
      if (response.status() != Status.SEE_OTHER) {
        return response;
      }
      if (signedIn.isPresent()) {
        api.audit()
            .by(AuditParty.of(signedIn.get()), request.client().text())
            .record(AuditAction.SESSION_ENDED, null, Map.of());
      }
      return oidc == null ? response : oidc.continueSignOut(request, response);
    });
  }

  HandlerResult answer(Request request, Function<RequestUrl, SimulatedVisit> simulator) {
    Capacity.Part slot = calls.tryTake(1).orElse(null);
    if (slot == null) {
      return busy(request);
    }
    Capacity.Part bytes = requestBytes.tryTake(request.footprint()).orElse(null);
    if (bytes == null) {
      slot.release();
      return busy(request);
    }
    ApiCall call =
        new ApiCall(
            request, endpoint(request), caller -> slot.keepFor(caller) && bytes.keepFor(caller));
    call.simulateWith(simulator);
    CompletableFuture<HandlerResult.Now> response = new CompletableFuture<>();
    call.whenAccessLost(() -> response.complete(call.fail(Api.accessLost())));
    return new HandlerResult.Later<HandlerResult.Now>(
        response.completeAsync(() -> answer(request, call, slot, bytes), VIRTUAL_THREADS),
        answer -> answer,
        call::cancel,
        Failures.UNCONVERTED);
  }

  private HandlerResult.Now busy(Request request) {
    return new ApiCall(request, endpoint(request)).fail(Failures.BUSY);
  }

  private HandlerResult.Now answer(
      Request request, ApiCall call, Capacity.Part slot, Capacity.Part bytes) {
    int parsedBytes = JsonBody.footprint(request.body());
    parsed.reserve(parsedBytes);
    try {
      return endpoint(request).handle(call);
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "a request failed", e);
      return call.fail(Failures.FAILED);
    } finally {
      call.stopWatch();
      slot.release();
      bytes.release();
      parsed.release(parsedBytes);
    }
  }

  boolean isStreamed(Request request) {
    ApiEndpoint endpoint = endpoint(request);
    return endpoint.isStreamed(new ApiCall(request, endpoint));
  }

  void stream(Request request, StreamingExchange exchange) {
    ApiEndpoint endpoint = endpoint(request);
    boolean isLive = endpoint.isLive(new ApiCall(request, endpoint));
    Capacity.Part slot = (isLive ? liveStreams : streams).tryTake(1).orElse(null);
    if (slot == null) {
      exchange.answer(busy(request));
      return;
    }
    StreamedApiCall call = new StreamedApiCall(request, endpoint, exchange, slot::keepFor);
    exchange.onEnd(call::cancel);
    (isLive ? VIRTUAL_THREADS : PLATFORM_THREADS)
        .execute(() -> {
          try {
            stream(endpoint, call, exchange);
          } finally {
            call.stopWatch();
            slot.release();
          }
        });
  }

  static void stream(ApiEndpoint endpoint, StreamedApiCall call, StreamingExchange exchange) {
    try {
      ApiResponse whole = endpoint.handleStreamed(call);
      if (whole == null) {
        call.end();
      } else if (call.isBegun()) {
        // The response has already started, so a second response would be read as part of its body.
        exchange.abort();
      } else {
        exchange.answer(call.reply(whole));
      }
    } catch (IOException cut) {
      if (call.isBegun() || exchange.isDisconnected() || cut instanceof CallAbortedException) {
        LOG.log(Level.DEBUG, "a streamed response was aborted", cut);
        exchange.abort();
      } else {
        LOG.log(Level.ERROR, "a request failed", cut);
        exchange.answer(call.fail(Failures.FAILED));
      }
    } catch (RuntimeException | Error e) {
      LOG.log(Level.ERROR, "a request failed", e);
      if (call.isBegun()) {
        exchange.abort();
      } else {
        exchange.answer(call.fail(Failures.FAILED));
      }
    } finally {
      call.free();
    }
  }

  static Response reply(ApiResponse response) {
    return reply(response, BasePath.NONE);
  }

  /** Converts a response of the API, whose Location header lacks the base path. */
  static Response reply(ApiResponse response, BasePath basePath) {
    List<Header> fields = new ArrayList<>(response.fields().size());
    for (ApiResponse.Field field : response.fields()) {
      boolean isPath = field.name().equals("Location");
      fields.add(new Header(field.name(), isPath ? basePath + field.value() : field.value()));
    }
    return Response.of(Status.of(response.status()), fields, response.body());
  }

  /** Converts a plain-text error response to the error format of the request's API. */
  Response refusal(Request request, Response refusal) {
    ApiEndpoint endpoint = endpoint(request);
    ApiCall call = new ApiCall(request, endpoint);
    boolean isTooLarge = endpoint.equals(own) && refusal.status() == Status.CONTENT_TOO_LARGE;
    Response problem =
        call.fail(isTooLarge ? Api.tooLarge(call, refusal.text()) : problem(refusal));
    return refusal.last() ? problem.closing() : problem;
  }

  private static ApiResponse problem(Response refusal) {
    return Api.problem(refusal.status().code(), refusal.text());
  }
}
