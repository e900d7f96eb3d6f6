package gotourl.api.webhook;

import static gotourl.json.JsonObject.Order.AS_SENT;
import static gotourl.json.JsonObject.Order.MISSING_FIRST;
import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.INT32;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;

import gotourl.api.message.ApiTypes;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.TagName;
import gotourl.webhook.Delivery;
import gotourl.webhook.SecretHeader;
import gotourl.webhook.SigningSecret;
import gotourl.webhook.WebhookAdministration.State;
import gotourl.webhook.WebhookAdministration.View;
import gotourl.webhook.WebhookEventType;
import gotourl.webhook.WebhookFormat;
import gotourl.webhook.WebhookSettings;
import gotourl.webhook.WebhookStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The JSON forms of webhooks and their deliveries. */
final class WebhookJson {

  /** A delivery with the request body that it has sent. */
  record Details(Delivery delivery, Optional<String> request) {}

  static final JsonField<String> TARGET =
      JsonField.of(
          "url",
          TEXT.with("maxLength", WebhookSettings.MAX_URL_LENGTH),
          "The http or https URL that receives the events.");
  static final JsonField<String> DESCRIPTION =
      JsonField.of(
          "description",
          TEXT.orNull().ifNull("").with("maxLength", WebhookSettings.MAX_DESCRIPTION_LENGTH),
          "What the webhook is for. It may be empty.");
  static final JsonField<Set<WebhookEventType>> EVENTS =
      JsonField.of(
          "events",
          JsonType.oneOf(List.copyOf(WebhookEventType.SUBSCRIBABLE), WebhookEventType::label)
              .list()
              .orNull()
              .with("minItems", 1)
              .<Set<WebhookEventType>>from(events -> events.stream().sorted().toList())
              .parsedBy(WebhookJson::events)
              .ifNull(WebhookEventType.DEFAULTS),
          "The events to send. The default is all except link.clicked.");
  static final JsonField<Set<String>> DOMAINS =
      JsonField.of(
          "domains",
          filter(JsonType.texts("must be a list of domain names"))
              .<Set<String>>map(Set::copyOf, names -> names.stream().sorted().toList())
              .ifNull(Set.of()),
          "Limits the events to the links of these domains. Use DEFAULT for the default domain. An empty array allows all domains.");
  static final JsonField<Set<TagName>> TAGS =
      JsonField.of(
          "tags",
          filter(TEXT.from(TagName::text).list())
              .<Set<TagName>>from(tags -> tags.stream().sorted(TagName.ORDER).toList())
              .parsedBy(json -> Set.copyOf(ApiTypes.tags(json).names())),
          "Limits the events to links with one of these tags. An empty array allows all links.");

  static final JsonField<WebhookFormat> FORMAT =
      JsonField.of(
          "format",
          JsonType.oneOf(List.of(WebhookFormat.values()), WebhookFormat::label)
              .orNull()
              .parsedBy(WebhookJson::format)
              .ifNull(WebhookFormat.JSON),
          "The form of the requests: Goto's events (json, the default), or messages for a chat service.");
  static final JsonField<String> HEADER_NAME =
      JsonField.of(
          "headerName",
          TEXT.nullFor("").with("maxLength", SecretHeader.MAX_NAME_LENGTH),
          "The name of a secret header that each request has, such as Authorization. Null removes the header.");
  static final JsonField<String> HEADER_VALUE =
      JsonField.of(
          "headerValue",
          TEXT.nullFor("").with("maxLength", SecretHeader.MAX_VALUE_LENGTH),
          "The value of the secret header. It is never returned, and must be given again if the URL's scheme, host or port changes.");

  /** Null is an error in an edit, where it would be unclear whether a paused webhook resumes. */
  static final JsonField<Boolean> ENABLED =
      JsonField.of(
          "enabled",
          FLAG,
          "Whether the webhook gets events. A new webhook is enabled by default. Setting it to true also resumes a paused webhook.");

  static final JsonField<SigningSecret> SECRET =
      JsonField.of(
              "secret",
              TEXT.orNull().map(WebhookJson::secret, SigningSecret::reveal),
              "The signing secret: whsec_ followed by %s to %s bytes in base64. It is random by default, and is only shown once."
                  .formatted(SigningSecret.MIN_BYTES, SigningSecret.MAX_BYTES))
          .ignoringNull();

  static final JsonObject<RequestValues> NEW_WEBHOOK =
      JsonObject.request(
              MISSING_FIRST,
              TARGET.required(),
              DESCRIPTION,
              EVENTS,
              DOMAINS,
              TAGS,
              ENABLED.ignoringNull(),
              SECRET,
              FORMAT,
              HEADER_NAME,
              HEADER_VALUE)
          .named("NewWebhook");
  static final JsonObject<RequestValues> CHANGE =
      JsonObject.request(
              AS_SENT,
              TARGET,
              DESCRIPTION,
              EVENTS,
              DOMAINS,
              TAGS,
              ENABLED,
              FORMAT,
              HEADER_NAME,
              HEADER_VALUE)
          .named("WebhookChange");

  private static final JsonObject<WebhookSettings> SETTINGS =
      new JsonObject<WebhookSettings>()
          .field(TARGET, WebhookSettings::url)
          .field(DESCRIPTION, WebhookSettings::description)
          .field(EVENTS, WebhookSettings::events)
          .field(DOMAINS, WebhookSettings::domains)
          .field(TAGS, WebhookSettings::tags)
          .field(ENABLED, WebhookSettings::isEnabled);

  private static final JsonObject<WebhookStatus> STATUS =
      new JsonObject<WebhookStatus>()
          .field("pendingEvents", COUNT, WebhookStatus::pending)
          .doc("The number of events that are being sent or retried.")
          .field("backlogBytes", COUNT, WebhookStatus::backlogBytes)
          .doc("The size of the events that wait behind the pending ones.")
          .field("droppedEvents", COUNT, WebhookStatus::dropped)
          .doc("The number of events that have expired undelivered.")
          .field("failingSince", TIME.asOptional(), WebhookStatus::failingSince)
          .doc("The first failure since the last success.")
          .field("lastError", TEXT.nullFor(""), WebhookStatus::lastError)
          .doc("The reason for the last failure since then.")
          .field("lastSuccessAt", TIME.asOptional(), WebhookStatus::lastSuccess)
          .doc("The time of the last successful delivery.");

  static final JsonObject<View> WEBHOOK =
      new JsonObject<View>()
          .field("id", TEXT, view -> view.webhook().id())
          .include(SETTINGS, view -> view.webhook().settings())
          .field("createdAt", TIME, view -> view.webhook().created())
          .field("state", JsonType.oneOf(List.of(State.values()), State::label), View::state)
          .doc(
              "A webhook is failing after three failed attempts in a row. It is paused after a restore or an import, until it is enabled again.")
          .field("gone", FLAG, view -> view.webhook().isGone())
          .doc(
              "Whether the receiver has disabled the webhook with status 410, or Discord has deleted it.")
          .include(STATUS, View::status)
          .optional(FORMAT, view -> view.webhook().settings().format())
          .optional(HEADER_NAME, view -> view.webhook().settings().header().name())
          .named("Webhook");

  static final JsonObject<View> WITH_SECRET =
      WEBHOOK
          .field(SECRET.name(), TEXT, view -> view.webhook().secret().reveal())
          .doc("The signing secret, which is shown only once.")
          .named("WebhookWithSecret");
  static final JsonObject<List<View>> LIST =
      JsonObject.of("webhooks", WEBHOOK.list()).named("WebhookList");

  static final JsonObject<Delivery> DELIVERY =
      new JsonObject<Delivery>()
          .field("id", TEXT, Delivery::id)
          .field("eventId", TEXT, Delivery::eventId)
          .doc("The webhook-id header, which all attempts of an event share.")
          .field("type", TEXT, delivery -> delivery.type().label())
          .doc("The type of the event, such as link.created or webhook.test.")
          .field("time", TIME, Delivery::time)
          .field("attempt", INT32.nullFor(0), Delivery::attempt)
          .doc("Starts at 1. Null for a test or a redelivery.")
          .field("succeeded", FLAG, Delivery::isSuccess)
          .doc("Whether the receiver has responded with a 2xx status.")
          .field("status", INT32.nullFor(0), Delivery::status)
          .doc("The HTTP status. Null if there was no response.")
          .field(
              "error", TEXT.orNull(), delivery -> delivery.status() == 0 ? delivery.detail() : null)
          .doc("Why there was no response. Null if there was one.")
          .field(
              "response",
              TEXT.orNull(),
              delivery -> delivery.status() == 0 ? null : delivery.detail())
          .doc(
              "The first 256 bytes of the response body, if there was one. The value of the secret header is replaced by [redacted].")
          .field("durationMillis", COUNT, delivery -> delivery.duration().toMillis())
          .doc("How long the attempt took.")
          .optional("eventCount", COUNT, Delivery::eventCount)
          .doc(
              "The number of events. A chat message can cover many, and has the type of the first.")
          .named("Delivery");

  static final JsonObject<Details> DETAILS =
      new JsonObject<Details>()
          .include(DELIVERY, Details::delivery)
          .optional("request", TEXT.asOptional(), Details::request)
          .doc("The request body. In the json format, it is null for a test or an expired event.")
          .named("DeliveryDetails");

  static final JsonObject<List<Delivery>> DELIVERIES =
      JsonObject.of("deliveries", DELIVERY.list()).named("DeliveryList");

  private WebhookJson() {}

  private static <V> JsonType<List<V>> filter(JsonType<List<V>> values) {
    return values.orNull().with("maxItems", WebhookSettings.MAX_FILTER_VALUES);
  }

  private static Set<WebhookEventType> events(@Nullable Object json) throws InvalidValueException {
    Set<WebhookEventType> types = EnumSet.noneOf(WebhookEventType.class);
    for (String label : JsonType.texts("must be a list of event names").parse(json)) {
      types.add(
          WebhookEventType.ofLabel(label)
              .filter(WebhookEventType.SUBSCRIBABLE::contains)
              .orElseThrow(WebhookJson::unknownEvent));
    }
    return types;
  }

  private static WebhookFormat format(@Nullable Object json) throws InvalidValueException {
    return WebhookFormat.ofLabel(TEXT.parse(json))
        .orElseThrow(() -> InvalidValueException.value("must be json, slack, discord or teams"));
  }

  private static InvalidValueException unknownEvent() {
    return InvalidValueException.value(
        WebhookEventType.SUBSCRIBABLE.stream()
            .map(WebhookEventType::label)
            .collect(Collectors.joining(", ", "contains an unknown event; use ", "")));
  }

  private static SigningSecret secret(String text) throws InvalidValueException {
    return SigningSecret.parse(text)
        .orElseThrow(() ->
            InvalidValueException.value(
                "must be whsec_ followed by %d to %d bytes in base64"
                    .formatted(SigningSecret.MIN_BYTES, SigningSecret.MAX_BYTES)));
  }
}
