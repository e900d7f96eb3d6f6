package gotourl.http.handler;

import gotourl.api.Api;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.Problem;
import gotourl.compat.NativeClient;
import gotourl.compat.mcp.McpTransport;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The endpoint for the Model Context Protocol. Only API keys count, and nothing is streamed. */
record McpEndpoint(Api api, ApiCors cors, ApiEndpoint own) implements ApiEndpoint {

  @Override
  public List<String> segments(Request request) {
    return List.of();
  }

  @Override
  public @Nullable SessionCookies cookies() {
    return null;
  }

  @Override
  public PasswordAttempts attempts(Request request) {
    return own.attempts(request);
  }

  @Override
  public boolean isStreamed(ApiCall call) {
    return false;
  }

  @Override
  public Response handle(ApiCall call) {
    try {
      return call.reply(cors.isPreflight(call) ? ApiCors.preflight() : answer(call));
    } catch (ApiException refused) {
      return call.fail(refused.response());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Authenticates first, so that the SDK is loaded only on servers that have a use for it. */
  private ApiResponse answer(ApiCall call) throws ApiException, IOException {
    String origin = call.header("Origin");
    if (!origin.isEmpty() && !origin.equals(api.base().origin()) && !cors.allows(call)) {
      throw new ApiException(
          Problem.FORBIDDEN, "Pages of this origin may not call the server. Add it to -cors.");
    }
    if (!call.method().equals("POST")) {
      throw AccessDenied.notAllowed("POST");
    }
    NativeClient client = NativeClient.ofBearer(api, call);
    ContentTypes.requireReadable(call, ContentTypes.JSON);
    return McpTransport.answer(client, call);
  }

  @Override
  public ApiResponse handleStreamed(StreamedApiCall call) {
    throw new IllegalStateException("no call is streamed");
  }

  @Override
  public ApiResponse finish(ApiCall call, ApiResponse response) {
    return cors.finish(call, response);
  }
}
