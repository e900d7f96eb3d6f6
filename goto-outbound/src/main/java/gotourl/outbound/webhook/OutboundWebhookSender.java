package gotourl.outbound.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.concurrent.RetryAfter;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundClient;
import gotourl.outbound.OutboundRequest;
import gotourl.outbound.OutboundRequest.Content;
import gotourl.outbound.OutboundResponse;
import gotourl.webhook.WebhookSender;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends webhooks with an {@link OutboundClient}, which is created on first use. */
public final class OutboundWebhookSender implements WebhookSender {
  /** The time that a receiver has to respond. The specification recommends 15 to 30 seconds. */
  static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** How much of a response body is kept, for the list of deliveries. */
  static final int MAX_BODY_BYTES = 256;

  private static final int MAX_READ_BYTES = 64 << 10;

  public interface ClientSource {
    OutboundClient create() throws IOException;
  }

  private final ClientSource source;

  // Guarded by this.
  private @Nullable OutboundClient client;
  private boolean isClosed;

  public OutboundWebhookSender(ClientSource source) {
    this.source = source;
  }

  @Override
  public Result post(RequestUrl url, Map<String, String> headers, byte[] body) {
    OutboundRequest request = new OutboundRequest(url, headers, TIMEOUT, MAX_READ_BYTES, _ -> true);
    try (OutboundResponse response = client().send(request.withMethod("POST", Content.of(body)))) {
      return new Responded(response.status(), excerpt(response), retryAfter(response));
    } catch (IOException e) {
      return new NoResponse(Objects.requireNonNullElse(e.getMessage(), e.toString()));
    }
  }

  private static String excerpt(OutboundResponse response) {
    try (InputStream body = response.body()) {
      return new String(body.readNBytes(MAX_BODY_BYTES), UTF_8);
    } catch (IOException e) {
      // Only the status decides whether the delivery has succeeded.
      return "(the body could not be read: " + e.getMessage() + ")";
    }
  }

  private static Duration retryAfter(OutboundResponse response) {
    return response
        .header("Retry-After")
        .flatMap(header -> RetryAfter.parse(header, Instant.now()))
        .filter(Duration::isPositive)
        .orElse(Duration.ZERO);
  }

  private synchronized OutboundClient client() throws IOException {
    if (isClosed) {
      throw new IOException("the server is shutting down");
    }
    if (client == null) {
      client = source.create();
    }
    return client;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (client != null) {
      client.close();
    }
  }
}
