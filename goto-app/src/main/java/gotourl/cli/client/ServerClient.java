package gotourl.cli.client;

import gotourl.concurrent.Causes;
import gotourl.console.CommandException;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.OutboundException;
import gotourl.outbound.OutboundException.Kind;
import gotourl.outbound.OutboundException.Unreachable;
import gotourl.outbound.OutboundRequest;
import gotourl.outbound.OutboundResponse;
import gotourl.server.ServerEndpoint;
import gotourl.server.SystemTrustStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * An HTTP client for a Goto server. It converts connection failures to error messages with advice.
 */
public final class ServerClient implements AutoCloseable {

  /** The response timeout. A slow write fails with status 503 long before this timeout. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

  /** Timeout for transfers. The response to an upload begins only after everything is saved. */
  static final Duration UPLOAD_TIMEOUT = Duration.ofDays(1);

  /** The maximum response size, which is three times the largest possible page of 1,000 links. */
  private static final int MAX_ANSWER_BYTES = 64 * 1024 * 1024;

  /** Servers of all releases, and the proxies in front of them, know commands by this name. */
  private static final Map<String, String> HEADERS =
      Map.of("User-Agent", "Java-http-client/" + System.getProperty("java.version"));

  private static final int OK = 200;

  static final int UNAUTHORIZED = 401;

  private static final String SERVER_HINT = "set -server or GOTO_SERVER to the server's URL";

  private final ServerAccess access;
  private final String root;
  private final OutboundClient http;

  public ServerClient(ServerAccess access) throws CommandException {
    this(
        access,
        switch (access.endpoint()) {
          case ServerEndpoint.Named(BaseUrl url) ->
              OutboundClient.forService(SystemTrustStore.forScheme(url.scheme()));
          case ServerEndpoint.Local(BaseUrl url, String name) when url.scheme().equals("https") ->
              OutboundClient.forLocalService(Optional.of(LocalTls.context()), LocalTls.names(name));
          case ServerEndpoint.Local _ ->
              OutboundClient.forLocalService(Optional.empty(), List.of());
          case ServerEndpoint.Socket(Path path) -> OutboundClient.forUnixSocket(path);
        });
  }

  ServerClient(ServerAccess access, OutboundClient http) {
    this.access = access;
    this.root = access.root();
    this.http = http;
  }

  ServerAccess access() {
    return access;
  }

  String root() {
    return root;
  }

  /** Creates a request to a percent-encoded path. */
  public OutboundRequest request(String path) throws CommandException {
    String base =
        access.endpoint() instanceof ServerEndpoint.Socket
            ? "http://localhost" + access.base().path()
            : root;
    try {
      RequestUrl url = RequestUrl.verbatim(new URI(base + path)).orElseThrow();
      return new OutboundRequest(
              url, HEADERS, OutboundRequest.NO_TIMEOUT, MAX_ANSWER_BYTES, _ -> true)
          .withResponseTimeout(RESPONSE_TIMEOUT);
    } catch (URISyntaxException | NoSuchElementException e) {
      throw new CommandException(root + path + " is not a valid URL", e);
    }
  }

  /** Sends an unauthenticated request for plain text. Any status other than 200 is an error. */
  public HttpReply plain(OutboundRequest request) throws CommandException {
    HttpReply reply = exchange(request.withHeader("Accept", "text/plain"));
    if (reply.status() == UNAUTHORIZED) {
      throw access.secretMissing();
    }
    if (reply.status() != OK) {
      throw ErrorMapper.of(reply, root);
    }
    return reply;
  }

  /** Sends a request and returns the response, whatever its status. */
  HttpReply exchange(OutboundRequest request) throws CommandException {
    try {
      return send(request);
    } catch (IOException e) {
      throw explained(e, request);
    }
  }

  /** Sends an idempotent request, and retries it once if the connection is lost. */
  HttpReply exchangeWithRetry(OutboundRequest request) throws CommandException {
    try {
      return send(request);
    } catch (OutboundException e) {
      if (e.kind() != Kind.CONNECTION || e instanceof Unreachable) {
        throw explained(e, request);
      }
      return exchange(request);
    }
  }

  /**
   * Sends a request and streams the response body to {@code reader}. Returns empty on success, or
   * the error response on failure.
   */
  Optional<HttpReply> download(OutboundRequest request, BodyReader reader) throws CommandException {
    try (OutboundResponse response = http.send(request.withMaxBytes(Long.MAX_VALUE));
        InputStream body = response.body()) {
      if (response.status() != OK) {
        return Optional.of(
            new HttpReply(
                response.status(), response.headers(), body.readNBytes(MAX_ANSWER_BYTES)));
      }
      reader.onHeaders(response);
      reader.read(body);
      return Optional.empty();
    } catch (IOException e) {
      throw explained(e, request);
    }
  }

  public interface BodyReader {
    /** Receives the response headers before the body. */
    default void onHeaders(OutboundResponse response) {}

    void read(InputStream body) throws IOException, CommandException;
  }

  private HttpReply send(OutboundRequest request) throws OutboundException {
    try (OutboundResponse response = http.send(request)) {
      return new HttpReply(response.status(), response.headers(), response.bytes());
    }
  }

  CommandException explained(IOException e, OutboundRequest request) {
    return switch (Causes.find(e, SSLException.class).map(IOException.class::cast).orElse(e)) {
      case Unreachable _ ->
          CommandException.temporary(
              "cannot connect to " + root + "; " + access.alternative().orElse(SERVER_HINT), e);
      case OutboundException failure when failure.kind() == Kind.DNS ->
          CommandException.temporary(
              "cannot resolve the host name of " + root + "; " + SERVER_HINT, e);
      case OutboundException failure when failure.kind() == Kind.TIMEOUT ->
          CommandException.temporary(
              "no response from %s within %d seconds"
                  .formatted(root, request.responseTimeout().toSeconds()),
              e);
      case OutboundException failure when failure.kind() == Kind.CANCELLED ->
          new CommandException("interrupted", e);
      case SSLHandshakeException tls
          when access.endpoint() instanceof ServerEndpoint.Local(var _, String name) ->
          CommandException.temporary(
              "the server at %s has no certificate for %s yet; check its log (%s)"
                  .formatted(root, name, tls.getMessage()),
              e);
      case SSLException tls ->
          new CommandException(
              "cannot establish a trusted TLS connection to " + root + ": " + tls.getMessage(), e);
      default -> CommandException.temporary("no valid response from " + root + ": " + reason(e), e);
    };
  }

  private static String reason(IOException e) {
    return e.getMessage() == null
            || (e instanceof OutboundException failure && failure.isTruncated())
        ? "the connection was lost"
        : e.getMessage();
  }

  @Override
  public void close() {
    http.close();
  }
}
