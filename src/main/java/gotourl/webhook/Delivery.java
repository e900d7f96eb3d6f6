package gotourl.webhook;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to send an event.
 *
 * @param position where the event is in the log; empty for a test
 * @param attempt 1 for the first attempt, or 0 if an admin asked for this one
 * @param status the HTTP status, or 0 if there was no response
 * @param detail the start of the response body, or the reason why there was no response
 */
public record Delivery(
    String id,
    String eventId,
    WebhookEventType type,
    Optional<EventPosition> position,
    Instant time,
    int attempt,
    int status,
    String detail,
    Duration duration) {
  /** The number of automatic deliveries, and of manual ones, that are kept for each webhook. */
  public static final int MAX_KEPT = 50;

  public boolean isSuccess() {
    return status >= 200 && status < 300;
  }

  /** Describes a failure. The response body is left out, so that this can be logged. */
  public String error() {
    return status == 0 ? detail : "the receiver responded with status " + status;
  }

  Map<String, @Nullable Object> toJson() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("id", id);
    json.put("event", eventId);
    json.put("type", type.label());
    position.ifPresent(found -> json.putAll(found.toJson()));
    json.put("time", time);
    json.put("attempt", attempt);
    json.put("status", status);
    json.put("detail", detail);
    json.put("millis", duration.toMillis());
    return json;
  }

  static List<Delivery> listIn(StoredJson state) {
    return state.objects("deliveries").stream().flatMap(json -> parse(json).stream()).toList();
  }

  private static Optional<Delivery> parse(StoredJson json) {
    return WebhookEventType.ofLabel(json.text("type"))
        .map(type ->
            new Delivery(
                json.text("id"),
                json.text("event"),
                type,
                Optional.of(EventPosition.parse(json))
                    .filter(position -> !position.segment().isEmpty()),
                json.time("time"),
                (int) json.number("attempt"),
                (int) json.number("status"),
                json.text("detail"),
                Duration.ofMillis(json.number("millis"))));
  }
}
