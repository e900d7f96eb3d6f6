package gotourl.outbound;

import gotourl.link.url.RequestUrl;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A request and its limits.
 *
 * @param headers additional headers, which {@link OutboundClient#get} also sends after a redirect
 * @param timeout the limit for the whole request, from the DNS lookup to the last byte of the body
 * @param maxBytes the size limit of the body, both before and after decompression
 * @param permits tests the URL and every URL that it redirects to
 */
public record OutboundRequest(
    RequestUrl url,
    Map<String, String> headers,
    Duration timeout,
    long maxBytes,
    Predicate<RequestUrl> permits) {

  public OutboundRequest {
    headers = Map.copyOf(headers);
  }
}
