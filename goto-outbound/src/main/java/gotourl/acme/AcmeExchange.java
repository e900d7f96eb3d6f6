package gotourl.acme;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.OutboundRequest;
import gotourl.outbound.OutboundRequest.Content;
import gotourl.outbound.OutboundResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLSession;

/**
 * A request and its response in the types of the JDK's HTTP client, which acme4j uses. It adapts
 * them to {@link OutboundClient}.
 */
record AcmeExchange(HttpRequest request, int statusCode, HttpHeaders headers, InputStream body)
    implements HttpResponse<InputStream> {

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The largest response is a certificate chain of a few kilobytes. */
  private static final int MAX_BYTES = 1 << 20;

  /** Sends a request. A POST follows no redirects, because its signature covers its URL. */
  static AcmeExchange send(OutboundClient client, HttpRequest request) throws IOException {
    RequestUrl url =
        RequestUrl.verbatim(request.uri())
            .orElseThrow(() -> new IOException(request.uri() + " is not a valid URL"));
    Map<String, String> headers = new HashMap<>();
    request.headers().map().forEach((name, values) -> headers.put(name, String.join(", ", values)));
    OutboundRequest outbound =
        new OutboundRequest(
                url, headers, TIMEOUT, MAX_BYTES, next -> next.isSecure() || !url.isSecure())
            .withResponseTimeout(RESPONSE_TIMEOUT)
            .withMethod(
                request.method(),
                request.bodyPublisher().map(AcmeExchange::content).orElse(Content.NONE));
    try (OutboundResponse response =
        outbound.isRead() ? client.get(outbound) : client.send(outbound)) {
      return new AcmeExchange(
          HttpRequest.newBuilder(request, (_, _) -> true)
              .uri(URI.create(response.url().text()))
              .build(),
          response.status(),
          // The body is already decompressed.
          HttpHeaders.of(
              response.headers(), (name, _) -> !name.equalsIgnoreCase("Content-Encoding")),
          new ByteArrayInputStream(response.bytes()));
    }
  }

  private static Content content(HttpRequest.BodyPublisher publisher) {
    BodySubscriber<byte[]> bytes = BodySubscribers.ofByteArray();
    publisher.subscribe(
        new Flow.Subscriber<ByteBuffer>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            bytes.onSubscribe(subscription);
          }

          @Override
          public void onNext(ByteBuffer part) {
            bytes.onNext(List.of(part));
          }

          @Override
          public void onError(Throwable failure) {
            bytes.onError(failure);
          }

          @Override
          public void onComplete() {
            bytes.onComplete();
          }
        });
    return Content.of(await(bytes.getBody()));
  }

  @Override
  public URI uri() {
    return request.uri();
  }

  @Override
  public HttpClient.Version version() {
    return HttpClient.Version.HTTP_1_1;
  }

  @Override
  public Optional<HttpResponse<InputStream>> previousResponse() {
    return Optional.empty();
  }

  @Override
  public Optional<SSLSession> sslSession() {
    return Optional.empty();
  }
}
