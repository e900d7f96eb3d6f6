package gotourl.http.handler;

import gotourl.access.RemoteUser;
import gotourl.api.Api;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.Privilege;
import gotourl.http.message.GzipStream;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.link.redirect.SimulatedVisit;
import gotourl.link.url.RequestUrl;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a {@link Request} to the API. Created on the event loop and read on another thread, by
 * which time the request no longer changes.
 */
sealed class ApiCall implements ApiRequest permits StreamedApiCall {

  /** The size of the smallest body that is compressed. A smaller one fits into one packet. */
  private static final int MIN_COMPRESSED_BYTES = 1024;

  private final Request request;
  private final ApiEndpoint endpoint;
  private final Predicate<Privilege> hasRoom;
  private volatile Privilege privilege = Privilege.READER;
  private final AccessWatch watch = new AccessWatch();
  private volatile @Nullable BooleanSupplier hasAccess;
  private volatile @Nullable Function<RequestUrl, SimulatedVisit> simulator;

  // Guarded by this.
  private boolean isCanceled;
  private @Nullable Runnable cancel;

  /** Creates a call that is only examined or refused. */
  ApiCall(Request request, ApiEndpoint endpoint) {
    this(request, endpoint, _ -> false);
  }

  /** Creates a call. {@code hasRoom} tells whether a caller may keep the slot that it occupies. */
  ApiCall(Request request, ApiEndpoint endpoint, Predicate<Privilege> hasRoom) {
    this.hasRoom = hasRoom;
    this.request = request;
    this.endpoint = endpoint;
  }

  Request request() {
    return request;
  }

  private Optional<SessionCookies> cookies() {
    return Optional.ofNullable(endpoint.cookies());
  }

  @Override
  public String method() {
    return request.method().name();
  }

  @Override
  public @Nullable List<String> segments() {
    return endpoint.segments(request);
  }

  @Override
  public @Nullable List<Parameter> parameters() {
    return endpoint.parameters(request);
  }

  @Override
  public String header(String name) {
    return request.header(name);
  }

  @Override
  public String session() {
    return cookies().map(cookies -> cookies.token(request)).orElse("");
  }

  @Override
  public Optional<RemoteUser> user() {
    return cookies().flatMap(cookies -> cookies.user(request));
  }

  @Override
  public Optional<ApiResponse.Field> sessionCookie(String token) {
    return cookies().flatMap(cookies -> cookies.field(request, token));
  }

  @Override
  public Optional<ApiResponse.Field> flowCookie(String value) {
    return cookies()
        .map(cookies -> cookies.flowCookie(request, value))
        .map(cookie -> new ApiResponse.Field(cookie.name(), cookie.value()));
  }

  @Override
  public String clientIp() {
    return request.client().text();
  }

  @Override
  public PasswordAttempts passwordAttempts() {
    return endpoint.attempts(request);
  }

  void simulateWith(Function<RequestUrl, SimulatedVisit> other) {
    simulator = other;
  }

  @Override
  public SimulatedVisit simulate(RequestUrl url) {
    return Objects.requireNonNull(simulator, "a streamed call cannot simulate visits").apply(url);
  }

  @Override
  public byte[] body() {
    return request.body();
  }

  @Override
  public void admit(Privilege rank) throws ApiException {
    if (!hasRoom.test(rank)) {
      throw new ApiException(Api.busy());
    }
    privilege = rank;
  }

  @Override
  public Privilege privilege() {
    return privilege;
  }

  @Override
  public void watchAccess(BooleanSupplier check) {
    hasAccess = check;
    whenAccessLost(this::cancel);
  }

  /**
   * Converts a response. Only errors are converted on the event loop, and they are not compressed.
   * Compressing never blocks, so at most one virtual thread per processor has a compressor.
   */
  Response reply(ApiResponse response) {
    if (!isCompressible(response)) {
      return convert(response);
    }
    ApiResponse varying = response.with("Vary", "Accept-Encoding");
    if (!request.acceptsGzip() || response.body().length < MIN_COMPRESSED_BYTES) {
      return convert(varying);
    }
    byte[] body = GzipStream.compress(response.body(), Deflater.BEST_SPEED);
    return convert(new ApiResponse(varying.status(), varying.fields(), body))
        .with("Content-Encoding", "gzip");
  }

  boolean isCompressible(ApiResponse response) {
    return response.status() == 200 && response.isText() && endpoint.mayCompress(this);
  }

  private Response convert(ApiResponse response) {
    return ApiHandler.reply(endpoint.finish(this, response), request.basePath());
  }

  /** Returns the response for an error that is in the format of the native API. */
  Response fail(ApiResponse problem) {
    return reply(endpoint.translate(this, problem));
  }

  /** Starts polling whether the client still has access. Only long-running calls need this. */
  void startWatch() {
    BooleanSupplier check = hasAccess;
    if (check != null) {
      watch.start(check);
    }
  }

  /** Stops the access checks. Must be called when the API call ends. */
  void stopWatch() {
    watch.close();
  }

  public boolean isAccessLost() {
    return watch.isLost();
  }

  public void whenAccessLost(Runnable action) {
    watch.whenLost(action);
  }

  @Override
  public void whenGivenUp(Runnable then) {
    startWatch(); // Keep checking access, because cancelable work may run for a long time.
    synchronized (this) {
      cancel = then;
      if (!isCanceled) {
        return;
      }
    }
    then.run();
  }

  /** Called when the client has stopped waiting for the response or has lost access. */
  void cancel() {
    Runnable then;
    synchronized (this) {
      isCanceled = true;
      then = cancel;
    }
    if (then != null) {
      then.run();
    }
  }
}
