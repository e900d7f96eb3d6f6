package gotourl.compat;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.StreamingApiRequest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The API of another product. The segments of its requests are relative to its own path. They have
 * neither a session nor a proxy user. Implementations are thread-safe.
 */
public interface CompatibleApi {
  /**
   * Handles a request.
   *
   * @throws ApiException with an error of the native API, which goes to {@link #translate}
   */
  ApiResponse handle(ApiRequest request) throws ApiException, IOException;

  /**
   * Converts an error of the native API or of the HTTP layer to this API's format. The request may
   * be malformed or lack its body. This method can run on an event loop, and must not block.
   */
  ApiResponse translate(ApiRequest request, NativeReply problem);

  /** Adds the headers that every response has, such as those for CORS. Must not block. */
  default ApiResponse finish(ApiRequest request, ApiResponse response) {
    return response;
  }

  /** Returns whether a request goes to {@link #stream}. Must not block or read the body. */
  default boolean isStreamed(ApiRequest request) {
    return false;
  }

  /**
   * Streams the response to a request, and returns null. It may instead return a whole response, or
   * throw like {@link #handle}, as long as it has not begun to stream. Hundreds of calls can run at
   * once, on virtual threads, so the implementation must limit their memory.
   */
  default @Nullable ApiResponse stream(StreamingApiRequest request)
      throws ApiException, IOException {
    return handle(request);
  }
}
