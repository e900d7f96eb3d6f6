package gotourl.webhook;

import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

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

  private static final JsonField<Number> PENDING = StoredFields.number("pending");
  private static final JsonField<Number> BACKLOG = StoredFields.number("backlogBytes");
  private static final JsonField<Number> DROPPED = StoredFields.number("dropped");
  private static final JsonField<Number> FAILURES = StoredFields.number("failures");
  private static final JsonField<Optional<Instant>> FAILING_SINCE =
      JsonField.of("failingSince", JsonType.TIME.asOptional());
  private static final JsonField<String> LAST_ERROR = StoredFields.text("lastError");
  private static final JsonField<Optional<Instant>> LAST_SUCCESS =
      JsonField.of("lastSuccess", JsonType.TIME.asOptional());

  private static final JsonObject<WebhookStatus> JSON =
      new JsonObject<WebhookStatus>()
          .field(PENDING, WebhookStatus::pending)
          .field(BACKLOG, WebhookStatus::backlogBytes)
          .field(DROPPED, WebhookStatus::dropped)
          .field(FAILURES, WebhookStatus::failures)
          .field(FAILING_SINCE, WebhookStatus::failingSince)
          .field(LAST_ERROR, WebhookStatus::lastError)
          .field(LAST_SUCCESS, WebhookStatus::lastSuccess);

  /** The status in a stored state. */
  static final JsonField<WebhookStatus> STORED =
      JsonField.of(
          "status",
          JSON.parsedBy(json -> json instanceof Map<?, ?> members ? parse(members) : NEW));

  public boolean isFailing() {
    return failures >= FAILURES_UNTIL_FAILING;
  }

  private static WebhookStatus parse(Map<?, ?> json) {
    return new WebhookStatus(
        PENDING.in(json).intValue(),
        BACKLOG.in(json).longValue(),
        DROPPED.in(json).longValue(),
        FAILURES.in(json).intValue(),
        FAILING_SINCE.in(json),
        LAST_ERROR.in(json),
        LAST_SUCCESS.in(json));
  }
}
