package gotourl.webhook;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How the deliveries to a webhook are going.
 *
 * @param pending the number of events that are being sent or retried
 * @param backlogBytes the size of the part of the log whose events are still waiting behind those
 * @param dropped the number of events that have expired before they could be delivered
 * @param failures the number of attempts that have failed since the last success
 * @param failingSince the time of the first of those failures
 * @param lastError the reason for the last of those failures, or an empty string
 */
public record WebhookStatus(
    int pending,
    long backlogBytes,
    long dropped,
    int failures,
    Optional<Instant> failingSince,
    String lastError,
    Optional<Instant> lastSuccess) {
  static final WebhookStatus NEW =
      new WebhookStatus(0, 0, 0, 0, Optional.empty(), "", Optional.empty());

  /** The number of failures in a row that is no longer a hiccup. */
  private static final int FAILURES_UNTIL_FAILING = 3;

  public boolean isFailing() {
    return failures >= FAILURES_UNTIL_FAILING;
  }

  Map<String, @Nullable Object> toJson() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("pending", pending);
    json.put("backlogBytes", backlogBytes);
    json.put("dropped", dropped);
    json.put("failures", failures);
    json.put("failingSince", failingSince.orElse(null));
    json.put("lastError", lastError);
    json.put("lastSuccess", lastSuccess.orElse(null));
    return json;
  }

  static WebhookStatus in(StoredJson state) {
    return state
        .object("status")
        .map(json ->
            new WebhookStatus(
                (int) json.number("pending"),
                json.number("backlogBytes"),
                json.number("dropped"),
                (int) json.number("failures"),
                json.optionalTime("failingSince"),
                json.text("lastError"),
                json.optionalTime("lastSuccess")))
        .orElse(NEW);
  }
}
