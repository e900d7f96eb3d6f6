package gotourl.replica;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Sends the S3 client's requests through the JDK's HTTP client, so that they follow Goto's rules
 * for proxies and trusted certificates. Each has a deadline that also covers a stalled transfer.
 */
final class S3Transport implements SdkHttpClient {

  /** The time for connecting, and for the service to answer a request without a body. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

  /** The slowest transfer that does not time out. */
  private static final int MIN_BYTES_PER_SECOND = 16 << 10;

  private static final Duration DOWNLOAD_TIMEOUT =
      Duration.ofSeconds(FileUploader.MAX_EXTENT_BYTES / MIN_BYTES_PER_SECOND);

  /** The headers that the JDK's client sets itself. */
  private static final Set<String> AUTOMATIC =
      Set.of("host", "content-length", "expect", "connection");

  private final HttpClient client;

  S3Transport(BucketAccess access) {
    client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(access.tls())
            .proxy(access.proxies())
            .connectTimeout(RESPONSE_TIMEOUT)
            .build();
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        return send(convert(request));
      }

      @Override
      public void abort() {} // Only the S3 client's own timeouts would abort, and it has none.
    };
  }

  private static HttpRequest convert(HttpExecuteRequest request) throws IOException {
    byte[] body = {};
    if (request.contentStreamProvider().isPresent()) {
      try (InputStream in = request.contentStreamProvider().get().newStream()) {
        body = in.readAllBytes();
      }
    }
    SdkHttpRequest head = request.httpRequest();
    HttpRequest.Builder converted =
        HttpRequest.newBuilder(head.getUri())
            .timeout(RESPONSE_TIMEOUT.plusSeconds(body.length / MIN_BYTES_PER_SECOND))
            .method(
                head.method().name(),
                body.length == 0
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofByteArray(body));
    head.forEachHeader((name, values) -> {
      if (!AUTOMATIC.contains(name.toLowerCase(Locale.ROOT))) {
        values.forEach(value -> converted.header(name, value));
      }
    });
    return converted.build();
  }

  private HttpExecuteResponse send(HttpRequest request) throws IOException {
    CompletableFuture<HttpResponse<byte[]>> pending =
        client.sendAsync(
            request,
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofByteArray(), ObjectStorage.MAX_BYTES));
    try {
      HttpResponse<byte[]> response =
          pending.get(
              request.timeout().orElseThrow().plus(DOWNLOAD_TIMEOUT).toSeconds(), TimeUnit.SECONDS);
      return HttpExecuteResponse.builder()
          .response(
              SdkHttpResponse.builder()
                  .statusCode(response.statusCode())
                  .headers(response.headers().map())
                  .build())
          .responseBody(
              response.body().length == 0
                  ? null
                  : AbortableInputStream.create(new ByteArrayInputStream(response.body())))
          .build();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new IOException("the transfer timed out", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      pending.cancel(true);
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
