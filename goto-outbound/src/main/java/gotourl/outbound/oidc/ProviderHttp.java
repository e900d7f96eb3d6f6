package gotourl.outbound.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.OutboundClient.OutboundRequest;
import gotourl.outbound.OutboundClient.OutboundResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Sends the library's requests through the outbound client. It never follows redirects. */
record ProviderHttp(OutboundClient client, Duration timeout) {

  /** Enough for an ID token and an access token that each list a thousand groups. */
  static final int MAX_BYTES = 256 << 10;

  HTTPResponse get(String endpoint, URI url) throws SignOnException {
    return send(endpoint, new HTTPRequest(HTTPRequest.Method.GET, url));
  }

  /**
   * Sends a request, and returns the response unless the provider is unavailable.
   *
   * @param endpoint names the endpoint in error messages
   */
  HTTPResponse send(String endpoint, HTTPRequest request) throws SignOnException {
    RequestUrl url = RequestUrl.parse(request.getURI().toString()).orElseThrow();
    Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json"));
    request.getHeaderMap().forEach((name, values) -> headers.put(name, String.join(", ", values)));
    byte[] body = Objects.requireNonNullElse(request.getBody(), "").getBytes(UTF_8);
    OutboundRequest outbound = new OutboundRequest(url, headers, timeout, MAX_BYTES, _ -> true);
    String where = "the " + endpoint + " at " + url;
    try (OutboundResponse received = client.send(request.getMethod().name(), outbound, body);
        InputStream in = received.body()) {
      if (received.status() >= 500 || received.status() == 429) {
        throw new SignOnException(
            Reason.UNAVAILABLE, where + " responded with status " + received.status());
      }
      HTTPResponse response = new HTTPResponse(received.status());
      received.header("Content-Type").ifPresent(type -> response.setHeader("Content-Type", type));
      response.setBody(new String(in.readAllBytes(), UTF_8));
      return response;
    } catch (IOException e) {
      throw new SignOnException(Reason.UNAVAILABLE, where + " is unavailable: " + e.getMessage());
    }
  }
}
