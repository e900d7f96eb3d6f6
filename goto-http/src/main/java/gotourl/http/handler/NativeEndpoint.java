package gotourl.http.handler;

import gotourl.api.Api;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.PasswordAttempts;
import gotourl.http.limit.PasswordAttemptLimiter;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Goto's own API and its documentation. */
final class NativeEndpoint implements ApiEndpoint {
  private static final String ROOT = "-/api";

  private final PasswordAttemptLimiter attempts =
      PasswordAttemptLimiter.forAccounts(System::nanoTime);
  private final Api api;
  private final SessionCookies cookies;
  private final ApiCors cors;

  NativeEndpoint(Api api, SessionCookies cookies, ApiCors cors) {
    this.api = api;
    this.cookies = cookies;
    this.cors = cors;
  }

  @Override
  public @Nullable List<String> segments(Request request) {
    return ApiTarget.segments(request.rawPath());
  }

  @Override
  public SessionCookies cookies() {
    return cookies;
  }

  @Override
  public PasswordAttempts attempts(Request request) {
    return attempts.of(request.client());
  }

  @Override
  public boolean isStreamed(ApiCall call) {
    return Api.isStreamed(
        call.method(), call.segments(), call.header("Content-Type"), call.header("Accept"));
  }

  @Override
  public boolean isLive(ApiCall call) {
    return Api.isLive(call);
  }

  @Override
  public boolean isDownload(ApiCall call) {
    return !Api.reportsErrorsInline(call);
  }

  /**
   * Refuses cross-site requests, because a page that can cause many requests could guess the
   * content of a response from its compressed sizes (the BREACH attack).
   */
  @Override
  public boolean mayCompress(ApiCall call) {
    return Api.isCompressible(call) && !CrossSite.mayBeCrossSite(call.request(), api.base());
  }

  @Override
  public HandlerResult.Now handle(ApiCall call) {
    HandlerResult.Now documentation = documentation(call.request());
    if (documentation != null) {
      return documentation;
    }
    return call.reply(cors.isPreflight(call) ? ApiCors.preflight() : api.handle(call));
  }

  @Override
  public @Nullable ApiResponse handleStreamed(StreamedApiCall call) throws IOException {
    return api.handle(call);
  }

  private static HandlerResult.@Nullable Now documentation(Request request) {
    String path = request.path();
    if (ROOT.equals(path)) {
      return Response.redirectTo(request.basePath().resolve(SwaggerUi.PATH));
    }
    return path != null && SwaggerUi.mayHave(path) ? SwaggerUi.answer(request, path) : null;
  }

  @Override
  public ApiResponse finish(ApiCall call, ApiResponse response) {
    return cors.finish(call, response);
  }
}
