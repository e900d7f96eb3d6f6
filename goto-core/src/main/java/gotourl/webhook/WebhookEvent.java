package gotourl.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.json.JsonTree;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An event, with the request body that every attempt sends.
 *
 * @param id the {@code webhook-id} header
 * @param subject events with the same subject are never sent to a webhook at the same time, so that
 *     they arrive in order unless one fails; {@link #NO_SUBJECT} if the order does not matter
 * @param recipients the IDs of the webhooks that wanted the event when it happened
 */
record WebhookEvent(
    String id, WebhookEventType type, long subject, List<String> recipients, String body) {
  static final long NO_SUBJECT = -1;

  /**
   * Creates an event.
   *
   * @param identity determines the ID, so that an event that is recorded twice can be recognized
   */
  static WebhookEvent of(
      WebhookEventType type,
      String identity,
      Instant time,
      long subject,
      List<String> recipients,
      Map<String, ? extends @Nullable Object> data) {
    String id =
        "evt_"
            + UUID.nameUUIDFromBytes((type.label() + " " + identity).getBytes(UTF_8))
                .toString()
                .replace("-", "");
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("id", id);
    body.put("type", type.label());
    body.put("timestamp", time);
    body.put("data", data);
    return new WebhookEvent(id, type, subject, recipients, JsonTree.write(body));
  }
}
