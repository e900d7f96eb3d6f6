package gotourl.acme;

import gotourl.outbound.OutboundClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.shredzone.acme4j.toolbox.JSON;

/**
 * The acme4j session with the ACME server, opened on demand. It records the latest response,
 * because acme4j usually discards the status and {@code Retry-After}. Not thread-safe, except for
 * {@link #close}.
 */
final class AcmeSession implements AutoCloseable {

  /** The longest Retry-After delay to wait for. A longer delay makes the operation fail. */
  private static final Duration MAX_SLEEP = Duration.ofMinutes(1);

  private final URI directory;
  private final Callable<SSLContext> trust;
  private final InstantSource clock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile @Nullable OutboundClient http;
  private @Nullable Session session;
  private @Nullable AcmeResponse latest;

  AcmeSession(URI directory, Callable<SSLContext> trust, InstantSource clock) {
    this.directory = directory;
    this.trust = trust;
    this.clock = clock;
  }

  /** Begins an operation and clears the response recorded by the previous one. */
  Session begin() throws OrderException {
    latest = null;
    Session open = session;
    if (open == null) {
      open = new Session(directory, new Provider(newClient()));
      session = open;
    }
    return open;
  }

  /** Returns the response to the latest request, or empty if there was none. */
  Optional<AcmeResponse> latest() {
    return Optional.ofNullable(latest);
  }

  private OutboundClient newClient() throws OrderException {
    SSLContext trusted;
    try {
      trusted = trust.call();
    } catch (Exception e) {
      throw new OrderException(
          OrderException.Kind.UNAVAILABLE, String.valueOf(e.getMessage()), e, null);
    }
    OutboundClient client = OutboundClient.forService(Optional.of(trusted));
    http = client;
    if (closing.getCount() == 0) {
      abort();
    }
    return client;
  }

  /**
   * Waits for the {@code Retry-After} delay before acme4j automatically retries a failed request,
   * for example after a bad nonce.
   */
  private void awaitRetryAfter() throws IOException {
    Optional<Instant> until = latest().filter(AcmeResponse::isError).map(AcmeResponse::retryAfter);
    if (until.isEmpty()) {
      return;
    }
    Duration wait = Duration.between(clock.instant(), until.get());
    if (wait.compareTo(MAX_SLEEP) > 0) {
      throw new IOException("the certificate authority asked this server to retry later");
    }
    try {
      if (closing.await(wait.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new IOException("the server is shutting down");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the server is shutting down");
    }
  }

  /** Closes the connections. The next operation opens new ones and fetches the directory again. */
  void reset() {
    abort();
    http = null;
    session = null;
  }

  /** Aborts the current request and makes all later requests fail. */
  @Override
  public void close() {
    closing.countDown();
    abort();
  }

  private void abort() {
    OutboundClient open = http;
    if (open != null) {
      open.close();
    }
  }

  /** A generic acme4j provider that uses this session's HTTP client. */
  private final class Provider extends GenericAcmeProvider {

    private final OutboundClient client;

    Provider(OutboundClient client) {
      this.client = client;
    }

    /** Creates none, because only the method that {@link RecordingConnection} replaces uses it. */
    @Override
    public @Nullable HttpClient createHttpClient(NetworkSettings settings) {
      return null;
    }

    @Override
    public Connection connect(URI server, NetworkSettings settings, HttpClient none) {
      return new RecordingConnection(createHttpConnector(settings, none), client);
    }

    /** Fetches the ACME directory once per session instead of before each request. */
    @Override
    public @Nullable JSON directory(Session session, URI directory) throws AcmeException {
      return session.hasDirectory() ? null : super.directory(session, directory);
    }
  }

  private final class RecordingConnection extends DefaultConnection {

    private final OutboundClient client;

    RecordingConnection(HttpConnector connector, OutboundClient client) {
      super(connector);
      this.client = client;
    }

    @Override
    protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> body)
        throws IOException {
      awaitRetryAfter();
      latest = null;
      HttpRequest.Builder request =
          httpConnector
              .createRequestBuilder(url)
              .header("Accept-Charset", "utf-8")
              .header("Accept-Language", session.getLanguageHeader())
              .header("Accept-Encoding", "gzip");
      body.accept(request);
      AcmeExchange response = AcmeExchange.send(client, request.build());
      lastResponse = response;
      latest = AcmeResponse.of(response.statusCode(), response.headers(), clock.instant());
    }

    /** Replaces acme4j's Retry-After parser, which fails the request if the header is malformed. */
    @Override
    public Optional<Instant> getRetryAfter() {
      return latest().map(AcmeResponse::retryAfter);
    }
  }
}
