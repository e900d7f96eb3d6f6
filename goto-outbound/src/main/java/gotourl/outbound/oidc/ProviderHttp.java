package gotourl.outbound.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.OutboundException;
import gotourl.outbound.OutboundException.Kind;
import gotourl.outbound.OutboundRequest;
import gotourl.outbound.OutboundRequest.Content;
import gotourl.outbound.OutboundResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Sends the library's requests through the outbound client. */
record ProviderHttp(OutboundClient client, Duration timeout) {

  /** Enough for an ID token and an access token that each list a thousand groups. */
  static final int MAX_BYTES = 256 << 10;

  private static final Map<String, String> ACCEPT = Map.of("Accept", "application/json");

  /** Fetches a public document. It follows redirects, but only within the same origin. */
  String get(String name, URI uri) throws SignOnException {
    RequestUrl url = RequestUrl.parse(uri.toString()).orElseThrow();
    var request =
        new OutboundRequest(
            url, ACCEPT, timeout, MAX_BYTES, next -> next.root().text().equals(url.root().text()));
    HTTPResponse response;
    try (OutboundResponse received = client.get(request)) {
      response = read(name, received);
    } catch (IOException e) {
      if (e instanceof OutboundException failure && failure.kind() == Kind.REFUSED) {
        throw new SignOnException(
            Reason.INVALID,
            "the %s must stay on its origin, %s: %s".formatted(name, url, e.getMessage()));
      }
      throw unavailable(name, url, "is unavailable: " + e.getMessage());
    }
    if (response.getStatusCode() != HTTPResponse.SC_OK) {
      throw new SignOnException(
          Reason.INVALID, uri + " responded with status " + response.getStatusCode());
    }
    return response.getBody();
  }

  /**
   * Sends a request that may contain secrets, so it follows no redirects. Returns the response
   * unless the provider is unavailable.
   *
   * @param name names the endpoint in error messages
   */
  HTTPResponse send(String name, HTTPRequest request) throws SignOnException {
    RequestUrl url = RequestUrl.parse(request.getURI().toString()).orElseThrow();
    Map<String, String> headers = new HashMap<>(ACCEPT);
    request.getHeaderMap().forEach((key, values) -> headers.put(key, String.join(", ", values)));
    Content body = Content.of(Objects.requireNonNullElse(request.getBody(), ""));
    OutboundRequest outbound =
        new OutboundRequest(url, headers, timeout, MAX_BYTES, _ -> true)
            .withMethod(request.getMethod().name(), body);
    try (OutboundResponse received = client.send(outbound)) {
      return read(name, received);
    } catch (IOException e) {
      throw unavailable(name, url, "is unavailable: " + e.getMessage());
    }
  }

  private static HTTPResponse read(String name, OutboundResponse received)
      throws IOException, SignOnException {
    if (received.status() >= 500 || received.status() == 429) {
      throw unavailable(name, received.url(), "responded with status " + received.status());
    }
    HTTPResponse response = new HTTPResponse(received.status());
    received.header("Content-Type").ifPresent(type -> response.setHeader("Content-Type", type));
    response.setBody(new String(received.bytes(), UTF_8));
    return response;
  }

  private static SignOnException unavailable(String name, RequestUrl url, String problem) {
    return new SignOnException(Reason.UNAVAILABLE, "the " + name + " at " + url + " " + problem);
  }
}
