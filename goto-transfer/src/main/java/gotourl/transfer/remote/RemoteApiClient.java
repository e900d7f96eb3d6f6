package gotourl.transfer.remote;

import gotourl.concurrent.Retry;
import gotourl.concurrent.Retry.Pause;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.OutboundException;
import gotourl.outbound.OutboundException.Kind;
import gotourl.outbound.OutboundException.ProxyFailure;
import gotourl.outbound.OutboundException.Unreachable;
import gotourl.outbound.OutboundRequest;
import gotourl.outbound.OutboundResponse;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.remote.RemoteAttempt.Done;
import gotourl.transfer.remote.RemoteAttempt.RetryLater;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/**
 * An HTTP client for the API of another product's server. Retries if the server is busy or the
 * network fails. Other errors are final, and their messages say what to do. Never follows
 * redirects, which would send the key elsewhere. A fuzz target overrides {@link #fetch}.
 */
class RemoteApiClient implements AutoCloseable {

  /** The timeout for headers and body, long enough for the server to scan a large table. */
  static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

  /** The response size limit, enough for 200 links with Shlink's longest targets (64 KiB). */
  static final int MAX_ANSWER_BYTES = 1 << 24;

  private final RemoteEndpoint server;
  private final Duration responseTimeout;
  private final OutboundClient http;
  private final Retry retry;

  /** Whether the server has ever responded. If not, the URL is probably wrong. */
  private boolean hasResponded;

  /** Creates a client. See {@link RemoteInstance} for {@code tls}. */
  RemoteApiClient(RemoteEndpoint server, Optional<SSLContext> tls, Pause pause) {
    this(server, tls, pause, RESPONSE_TIMEOUT);
  }

  RemoteApiClient(
      RemoteEndpoint server, Optional<SSLContext> tls, Pause pause, Duration responseTimeout) {
    this.server = server;
    this.responseTimeout = responseTimeout;
    this.retry = new Retry(RemoteRetry.MAX_TRIES, pause);
    this.http = OutboundClient.forService(tls);
  }

  RemoteEndpoint server() {
    return server;
  }

  /** Fetches a JSON object, and throws on any error status. */
  JsonMembers get(String path) throws IOException {
    return switch (fetch(path)) {
      case Done.Success(JsonMembers members) -> members;
      case Done.Refused(int status) -> throw refused(status);
    };
  }

  /** Fetches a JSON object. For a 401, 403 or 404 response, returns the status instead. */
  Done fetch(String path) throws IOException {
    Map<String, String> headers =
        Map.of(server.header(), server.key(), "Accept", "application/json", "User-Agent", "goto");
    OutboundRequest request =
        new OutboundRequest(
            server.url(path), headers, responseTimeout, MAX_ANSWER_BYTES, _ -> true);
    return switch (retry.run(() -> attempt(request), RemoteRetry::delay)) {
      case Done done -> {
        hasResponded = true;
        yield done;
      }
      case RetryLater _ when Thread.currentThread().isInterrupted() ->
          throw new IOException("interrupted");
      case RetryLater failure ->
          throw new IOException(
              server
                  + ": "
                  + failure.reason()
                  + "; gave up after "
                  + RemoteRetry.MAX_TRIES
                  + " attempts. Run the import again when the server has recovered (links"
                  + " already imported are kept)");
    };
  }

  IOException refused(int status) {
    return new IOException(
        status == RemoteAttempt.NOT_FOUND
            ? server
                + " has no API at this URL (404); use the server's base URL, including any "
                + "path prefix"
            : server + " rejected the API key (" + status + "); use a key that can read all links");
  }

  /** Returns the exception for a response with unexpected content. */
  IOException invalidResponse(InvalidRowException fault) {
    return new IOException(
        server
            + " did not return a valid "
            + server.product()
            + " response: "
            + server.withoutKey(fault.reason()));
  }

  private RemoteAttempt attempt(OutboundRequest request) throws IOException {
    try (OutboundResponse response = http.send(request)) {
      return RemoteAttempt.of(server, response);
    } catch (OutboundException e) {
      return broken(e);
    }
  }

  private RemoteAttempt broken(OutboundException e) throws IOException {
    if (e.kind() == Kind.CANCELLED) {
      throw new IOException("interrupted while waiting for " + server, e);
    }
    if (e instanceof ProxyFailure || e.kind() == Kind.REFUSED) {
      throw new IOException("cannot connect to " + server + ": " + e.getMessage(), e);
    }
    if (e instanceof Unreachable || e.kind() == Kind.DNS) {
      if (!hasResponded) {
        throw new IOException("cannot connect to " + server + "; check the URL", e);
      }
      return RetryLater.soon("the connection failed");
    }
    if (e.kind() == Kind.TIMEOUT) {
      return RetryLater.soon(
          "no complete response within " + responseTimeout.toSeconds() + " seconds");
    }
    if (e.kind() == Kind.TOO_LARGE) {
      throw new IOException(
          server + " sent a response larger than " + MAX_ANSWER_BYTES + " bytes", e);
    }
    if (!hasResponded && e.getCause() instanceof SSLHandshakeException tls) {
      throw new IOException(
          "cannot establish a trusted TLS connection to " + server + detail(tls), e);
    }
    return RetryLater.soon("the connection failed" + detail(e));
  }

  private String detail(IOException e) {
    return e.getMessage() == null ? "" : " (" + server.sanitize(e.getMessage()) + ")";
  }

  @Override
  public void close() {
    http.close();
  }
}
