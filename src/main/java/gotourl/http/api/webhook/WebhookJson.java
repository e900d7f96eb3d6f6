package gotourl.http.api.webhook;

import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.message.Schemas;
import gotourl.link.TagName;
import gotourl.webhook.Delivery;
import gotourl.webhook.Webhook;
import gotourl.webhook.WebhookAdministration.View;
import gotourl.webhook.WebhookEventType;
import gotourl.webhook.WebhookSettings;
import gotourl.webhook.WebhookStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Webhooks and their deliveries in responses. */
public final class WebhookJson {

  private static final String COUNT = "\"type\": \"integer\", \"minimum\": 0";
  private static final String TEXT = "\"type\": \"string\"";
  private static final String FLAG = "\"type\": \"boolean\"";
  private static final String TEXT_OR_NULL = "\"type\": [\"string\", \"null\"]";
  private static final String TIME_OR_NULL = TEXT_OR_NULL + ", \"format\": \"date-time\"";
  private static final String INTEGER_OR_NULL =
      "\"type\": [\"integer\", \"null\"], \"format\": \"int32\"";

  private static final Spec ID = new Spec("id", Schemas.TEXT);

  private static final List<Spec> READ_ONLY_FIELDS =
      List.of(
          new Spec("createdAt", Schemas.TIME),
          field(
              "state",
              TEXT + ", \"enum\": [\"active\", \"failing\", \"paused\", \"disabled\"]",
              "A webhook is paused after a restore or an import, until it is enabled again."),
          field("gone", FLAG, "Whether the receiver has disabled the webhook with status 410."),
          field("pendingEvents", COUNT, "The number of events that are being sent or retried."),
          field("backlogBytes", COUNT, "The size of the events that wait behind the pending ones."),
          field("droppedEvents", COUNT, "The number of events that have expired undelivered."),
          field("failingSince", TIME_OR_NULL, "The first failure since the last success."),
          field("lastError", TEXT_OR_NULL, "The reason for the last failure since then."),
          field("lastSuccessAt", TIME_OR_NULL, "The time of the last successful delivery."));

  public static final List<RequestField> WEBHOOK_FIELDS =
      Stream.of(List.of(ID), WebhookField.SETTINGS, READ_ONLY_FIELDS)
          .<RequestField>flatMap(List::stream)
          .toList();

  public static final List<Spec> DELIVERY_FIELDS =
      List.of(
          ID,
          field("eventId", TEXT, "The webhook-id header, which all attempts of an event share."),
          field("type", TEXT, "The type of the event, such as link.created or webhook.test."),
          new Spec("time", Schemas.TIME),
          field("attempt", INTEGER_OR_NULL, "Starts at 1. Null for a test or a redelivery."),
          field("succeeded", FLAG, "Whether the receiver has responded with a 2xx status."),
          field("status", INTEGER_OR_NULL, "The HTTP status. Null if there was no response."),
          field("error", TEXT_OR_NULL, "Why there was no response. Null if there was one."),
          field("response", TEXT_OR_NULL, "The start of the response body, if there was one."),
          field("durationMillis", COUNT, "How long the attempt took."));

  public static final Spec REQUEST =
      field("request", TEXT_OR_NULL, "The request body. Null for a test or an expired event.");

  private WebhookJson() {}

  private static Spec field(String name, String keywords, String description) {
    return new Spec(name, "{%s, \"description\": \"%s\"}".formatted(keywords, description));
  }

  /** Returns a webhook without its secret. */
  static Map<String, @Nullable Object> of(View view) {
    Webhook webhook = view.webhook();
    WebhookSettings settings = webhook.settings();
    WebhookStatus status = view.status();
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("id", webhook.id());
    json.put("url", settings.url());
    json.put("description", settings.description());
    json.put("events", settings.events().stream().sorted().map(WebhookEventType::label).toList());
    json.put("domains", settings.domains().stream().sorted().toList());
    json.put("tags", settings.tags().stream().sorted(TagName.ORDER).map(TagName::text).toList());
    json.put("enabled", settings.isEnabled());
    json.put("createdAt", webhook.created());
    json.put("state", view.state().label());
    json.put("gone", webhook.isGone());
    json.put("pendingEvents", status.pending());
    json.put("backlogBytes", status.backlogBytes());
    json.put("droppedEvents", status.dropped());
    json.put("failingSince", status.failingSince().orElse(null));
    json.put("lastError", status.lastError().isEmpty() ? null : status.lastError());
    json.put("lastSuccessAt", status.lastSuccess().orElse(null));
    return json;
  }

  static Map<String, @Nullable Object> withSecret(View view) {
    Map<String, @Nullable Object> json = of(view);
    json.put(WebhookField.SECRET.label(), view.webhook().secret().reveal());
    return json;
  }

  static Map<String, @Nullable Object> of(Delivery delivery) {
    boolean hasResponse = delivery.status() != 0;
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("id", delivery.id());
    json.put("eventId", delivery.eventId());
    json.put("type", delivery.type().label());
    json.put("time", delivery.time());
    json.put("attempt", delivery.attempt() == 0 ? null : delivery.attempt());
    json.put("succeeded", delivery.isSuccess());
    json.put("status", hasResponse ? delivery.status() : null);
    json.put("error", hasResponse ? null : delivery.detail());
    json.put("response", hasResponse ? delivery.detail() : null);
    json.put("durationMillis", delivery.duration().toMillis());
    return json;
  }
}
