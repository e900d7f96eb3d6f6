package gotourl.replica;

import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.OutboundRequest;
import gotourl.outbound.OutboundRequest.Content;
import gotourl.outbound.OutboundResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Sends the S3 client's requests through {@link OutboundClient}. The SDK's adapter for Apache
 * HttpClient would bring its own rules for proxies, and has no deadline for a whole transfer.
 */
final class S3Transport implements SdkHttpClient {

  /** The time for the service to answer a request without a body. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

  /** The slowest transfer that does not time out. */
  private static final int MIN_BYTES_PER_SECOND = 16 << 10;

  private static final Duration DOWNLOAD_TIMEOUT =
      Duration.ofSeconds(FileUploader.MAX_EXTENT_BYTES / MIN_BYTES_PER_SECOND);

  private final OutboundClient client;

  S3Transport(BucketAccess access) {
    client = OutboundClient.forService(access.tls());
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

  private static OutboundRequest convert(HttpExecuteRequest request) throws IOException {
    byte[] body = {};
    if (request.contentStreamProvider().isPresent()) {
      try (InputStream in = request.contentStreamProvider().get().newStream()) {
        body = in.readAllBytes();
      }
    }
    SdkHttpRequest head = request.httpRequest();
    RequestUrl url =
        RequestUrl.verbatim(head.getUri()).orElseThrow(() -> new IOException("the URL is invalid"));
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    head.forEachHeader((name, values) -> headers.put(name, String.join(",", values)));
    headers.remove("Content-Length"); // The client adds it.
    headers.remove("Expect"); // Waiting for "100 Continue" would delay every upload.
    Duration upload = RESPONSE_TIMEOUT.plusSeconds(body.length / MIN_BYTES_PER_SECOND);
    return new OutboundRequest(
            url, headers, upload.plus(DOWNLOAD_TIMEOUT), ObjectStorage.MAX_BYTES, _ -> true)
        .withResponseTimeout(upload)
        .withMethod(head.method().name(), Content.of(body));
  }

  private HttpExecuteResponse send(OutboundRequest request) throws IOException {
    try (OutboundResponse response = client.send(request)) {
      byte[] body = response.bytes();
      return HttpExecuteResponse.builder()
          .response(
              SdkHttpResponse.builder()
                  .statusCode(response.status())
                  .headers(response.headers())
                  .build())
          .responseBody(
              body.length == 0 ? null : AbortableInputStream.create(new ByteArrayInputStream(body)))
          .build();
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
