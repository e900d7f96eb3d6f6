package gotourl.compat.shlink;

import gotourl.api.message.ApiResponse;
import gotourl.api.message.StreamingApiRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A JSON response that starts streaming only when it gets long. Until then, a failure can still be
 * reported as an error, and a short response gets a Content-Length.
 */
final class DeferredResponse extends OutputStream {
  /** Enough for a page of about a hundred links. */
  private static final int MAX_BUFFERED_BYTES = 64 << 10;

  private final StreamingApiRequest request;
  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
  private @Nullable OutputStream streamed;

  DeferredResponse(StreamingApiRequest request) {
    this.request = request;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    if (streamed == null && buffer.size() + length > MAX_BUFFERED_BYTES) {
      streamed = request.begin(ApiResponse.streamed(200, ApiResponse.JSON));
      buffer.writeTo(streamed);
    }
    (streamed == null ? buffer : streamed).write(bytes, from, length);
  }

  @Override
  public void close() throws IOException {
    if (streamed != null) {
      streamed.close();
    }
  }

  /** Returns the whole response, or null if it has been streamed. */
  @Nullable ApiResponse unsent() {
    return streamed == null ? ApiResponse.json(200, buffer.toByteArray()).uncached() : null;
  }
}
