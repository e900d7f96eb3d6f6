package gotourl.webhook;

import gotourl.link.url.RequestUrl;
import java.time.Duration;
import java.util.Map;

/** Sends the HTTP requests of webhooks. Implementations are thread-safe. */
public interface WebhookSender extends AutoCloseable {
  /** Sends a POST request, without following redirects. Blocks for a limited time. */
  Result post(RequestUrl url, Map<String, String> headers, byte[] body);

  sealed interface Result {}

  /**
   * The receiver has responded.
   *
   * @param body the start of the response body
   * @param retryAfter the pause that the receiver has asked for, or zero
   */
  record Responded(int status, String body, Duration retryAfter) implements Result {}

  /** There was no response. The reason never contains the URL's path or query. */
  record NoResponse(String reason) implements Result {}

  /** Makes the requests in progress, and all later ones, end without a response. */
  @Override
  void close();
}
