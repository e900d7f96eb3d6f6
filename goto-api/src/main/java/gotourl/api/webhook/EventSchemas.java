package gotourl.api.webhook;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.INT32;
import static gotourl.json.JsonType.POSITIVE;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;
import static gotourl.json.JsonType.URL;

import gotourl.api.message.ValueJson;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.BrokenLinks.Reason;
import gotourl.link.field.LinkField;
import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.JobSummary.State;
import gotourl.webhook.WebhookEventType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The schemas of the events that webhooks receive. The package {@code gotourl.webhook} writes the
 * events, and {@code EventSchemasTest} checks them against these schemas.
 */
final class EventSchemas {

  private static final JsonType<?> LINK =
      object(linkFields().map(EventSchemas::inLink))
          .named("EventLink", "A link in an event. It has no rules and no clicks.");

  private static final JsonType<?> PREVIOUS =
      object(linkFields().map(row -> JsonField.of(row.label(), type(row))))
          .named("PreviousValues", "The old values of the fields that have changed.");

  private static final JsonType<?> CLICKS =
      object(Stream.concat(clickTotal(), clickDetails()))
          .named(
              "EventClicks",
              "One or more clicks on a link. Above 500 clicks a second, the details of the visitor are omitted.");

  private static final JsonType<?> BROKEN =
      object(
          required("since", TIME.describe("The time of the first failed check.")),
          required("checkedAt", TIME),
          required("reason", JsonType.oneOf(List.of(Reason.values()), Reason::label)),
          required("status", INT32.orNull().describe("The HTTP status, if that is the reason.")),
          required("url", TEXT.describe("The URL that was checked.")));

  private static final JsonType<?> IMPORT =
      object(
          required("job", POSITIVE.orNull().describe("Null if the import ran without a server.")),
          required("kind", JsonType.oneOf(List.of(Kind.IMPORT, Kind.UNDO), Kind::word)),
          required("state", JsonType.oneOf(List.of(State.values()), State::word)),
          required(
              "rows",
              counts("new", "same", "replaced", "renamed", "taken", "refused")
                  .orNull()
                  .describe("Null for an undo, and after a crash.")),
          JsonField.of("undone", counts("binned", "restored"), "Present for an undo."));

  private EventSchemas() {}

  /** Returns the named schemas. {@code WebhookEvent} is the union of all events. */
  static List<JsonType<?>> all() {
    List<JsonType<?>> schemas = new ArrayList<>(List.of(LINK, PREVIOUS, CLICKS));
    List<Map<String, Object>> events = new ArrayList<>();
    Map<String, Object> byType = new LinkedHashMap<>();
    for (WebhookEventType type : WebhookEventType.values()) {
      JsonType<?> event = event(type);
      schemas.add(event);
      events.add(event.schema());
      byType.put(type.label(), "#/components/schemas/" + event.name());
    }
    Map<String, Object> discriminator = new LinkedHashMap<>(Map.of("propertyName", "type"));
    discriminator.put("mapping", byType);
    schemas.add(
        JsonType.ANY
            .with("oneOf", events)
            .with("discriminator", discriminator)
            .named("WebhookEvent"));
    return schemas;
  }

  private static JsonType<?> event(WebhookEventType type) {
    JsonField<?> link = required("link", LINK);
    return switch (type) {
      case LINK_CREATED -> event(type, "LinkCreatedEvent", link);
      case LINK_UPDATED -> event(type, "LinkUpdatedEvent", link, required("previous", PREVIOUS));
      case LINK_DELETED ->
          event(
              type,
              "LinkDeletedEvent",
              link,
              required("permanent", FLAG.describe("False if the link has moved to the trash.")));
      case LINK_BROKEN -> event(type, "LinkBrokenEvent", link, required("broken", BROKEN));
      case LINK_CLICKED -> event(type, "LinkClickedEvent", required("clicks", CLICKS.list()));
      case IMPORT_FINISHED -> event(type, "ImportFinishedEvent", required("import", IMPORT));
      case TEST ->
          event(
              type,
              "WebhookTestEvent",
              required("webhook", TEXT.describe("The ID of the webhook.")));
    };
  }

  private static JsonType<?> event(WebhookEventType type, String name, JsonField<?>... data) {
    return object(
            required(
                "id", TEXT.describe("The ID of the event. A repeated delivery has the same ID.")),
            required("type", JsonType.oneOf(type.label())),
            required("timestamp", TIME),
            required("data", object(data)))
        .named(name);
  }

  private static Stream<LinkField> linkFields() {
    return WebhookEventType.LINK_FIELDS.stream();
  }

  private static JsonField<?> inLink(LinkField row) {
    return new JsonField<>(row.label(), type(row), true, false);
  }

  private static JsonType<?> type(LinkField row) {
    JsonType<?> type = ValueJson.of(row.type()).describe(row.description());
    return row.access().isNullable() ? type.orNull() : type;
  }

  private static Stream<JsonField<?>> clickTotal() {
    return Stream.of(
        required("shortUrl", URL),
        required("shortCode", TEXT),
        required("domain", TEXT.orNull().describe("Null for the default domain.")),
        required("longUrl", TEXT),
        required("externalId", TEXT.orNull()),
        required("count", POSITIVE.describe("The number of clicks, including bot clicks.")),
        required("time", TIME),
        required("bots", COUNT));
  }

  private static Stream<JsonField<?>> clickDetails() {
    return Stream.concat(
        Stream.of(
                "referrer",
                "referrerPage",
                "country",
                "region",
                "city",
                "language",
                "browser",
                "system",
                "device",
                "rule",
                "utmSource",
                "utmMedium",
                "utmCampaign")
            .map(name -> JsonField.of(name, TEXT.orNull())),
        Stream.of(JsonField.of("qr", FLAG)));
  }

  private static JsonType<?> counts(String... names) {
    return object(Stream.of(names).map(name -> required(name, COUNT)));
  }

  private static JsonField<?> required(String name, JsonType<?> type) {
    return JsonField.of(name, type).required();
  }

  private static JsonObject<?> object(JsonField<?>... fields) {
    return object(Stream.of(fields));
  }

  /** Returns an object of which only the schema is used, so its getters return nothing. */
  private static JsonObject<?> object(Stream<? extends JsonField<?>> fields) {
    JsonObject<Object> object = new JsonObject<>();
    for (JsonField<?> field : fields.toList()) {
      object =
          field.isRequired() ? object.field(field, _ -> null) : object.optional(field, _ -> null);
    }
    return object;
  }
}
