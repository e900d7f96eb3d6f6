package gotourl.http.handler;

import gotourl.api.Api;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Privilege;
import gotourl.api.message.StreamingApiRequest;
import gotourl.http.message.GzipStream;
import gotourl.http.message.Request;
import gotourl.http.message.Status;
import gotourl.http.message.StreamingExchange;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a streamed request to the API, so that the response can start while the body is arriving.
 * If the caller loses access, reading the body fails and a download is aborted.
 */
final class StreamedApiCall extends ApiCall implements StreamingApiRequest {

  private final StreamingExchange exchange;
  private final boolean isDownload;
  private @Nullable OutputStream answer;
  private @Nullable GzipStream gzip;

  StreamedApiCall(
      Request request,
      ApiEndpoint endpoint,
      StreamingExchange exchange,
      Predicate<Privilege> hasRoom) {
    super(request, endpoint, hasRoom);
    this.exchange = exchange;
    this.isDownload = endpoint.isDownload(this);
  }

  @Override
  public void watchAccess(BooleanSupplier hasAccess) {
    super.watchAccess(hasAccess);
    whenAccessLost(() -> exchange.failBody(accessLost()));
    startWatch();
  }

  @Override
  public void requireAccess() throws CallAbortedException {
    if (isAccessLost()) {
      throw accessLost();
    }
  }

  private static CallAbortedException accessLost() {
    return new CallAbortedException(Status.UNAUTHORIZED.code(), Api.ACCESS_LOST);
  }

  @Override
  public InputStream in() {
    return new Guarded(exchange.in());
  }

  @Override
  public OutputStream begin(ApiResponse head) throws IOException {
    boolean isCompressed = isCompressible(head) && request().acceptsGzip();
    OutputStream begun =
        exchange.begin(
            reply(isCompressed ? head.with("Content-Encoding", "gzip") : head).streamed());
    answer = begun;
    if (isDownload) {
      whenAccessLost(exchange::abort);
    }
    gzip = isCompressed ? new GzipStream(begun, Deflater.BEST_SPEED) : null;
    return new Unended(gzip == null ? begun : gzip);
  }

  /** Returns whether the response has started. Called on the thread that runs the API call. */
  boolean isBegun() {
    return answer != null;
  }

  /** Completes the response if it has started. Called on the thread that runs the API call. */
  void end() throws IOException {
    // Stop the access checks first, so that they cannot abort the next request on this connection.
    stopWatch();
    if (isDownload) {
      requireAccess();
    }
    if (gzip != null) {
      gzip.finish();
    }
    if (answer != null) {
      answer.close();
    }
  }

  /** Frees the compressor. Must be called when the API call ends, on the thread that ran it. */
  void free() {
    if (gzip != null) {
      gzip.free();
    }
  }

  /** A request body whose reads fail once access is lost, even for bytes already received. */
  private final class Guarded extends FilterInputStream {

    Guarded(InputStream body) {
      super(body);
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      try {
        return in.read(bytes, from, length);
      } finally {
        requireAccess();
      }
    }
  }

  /**
   * A response stream whose close method flushes but does not end the response. The API also closes
   * the stream after an error, and a failed response must not look complete.
   */
  private static final class Unended extends FilterOutputStream {

    Unended(OutputStream answer) {
      super(answer);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      out.write(bytes, from, length);
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }
}
