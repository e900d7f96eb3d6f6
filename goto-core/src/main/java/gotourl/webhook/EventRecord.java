package gotourl.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonTree;
import gotourl.json.JsonType;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A record of the event log. It is stored as one letter for its kind, a JSON object, a line feed,
 * and the request body if it has an event. The body is last so that readers need not parse it.
 */
sealed interface EventRecord {
  /** The intent number of an event that has no intent. */
  long NO_INTENT = 0;

  /** An intent, whose number is unique within its segment. */
  record Begun(long number, Intent intent) implements EventRecord {}

  /** The outcome of an intent, or an event on its own. */
  record Finished(long number, Optional<WebhookEvent> event) implements EventRecord {}

  default byte[] encode() {
    String text =
        switch (this) {
          case Begun(long number, Intent intent) -> 'I' + Json.encode(number, intent);
          case Finished(long number, Optional<WebhookEvent> event) ->
              (event.isPresent() ? 'E' : 'N')
                  + Json.encode(new Json.OfEvent(number, null, event.orElse(null)));
        };
    return text.getBytes(UTF_8);
  }

  /** Returns the event in a record, without parsing records of other kinds. */
  static Optional<WebhookEvent> eventIn(byte[] bytes) {
    return bytes[0] == 'E' ? Json.read(bytes, Json::event) : Optional.empty();
  }

  /**
   * Decodes a record. Returns empty if it is malformed or from a later version.
   *
   * @param domains finds a domain by its number
   */
  static Optional<EventRecord> decode(byte[] bytes, IntFunction<DomainKey> domains) {
    return switch (bytes[0]) {
      case 'I' ->
          Json.read(bytes, json -> json.intent(domains).map(it -> new Begun(json.number(), it)));
      case 'E', 'N' ->
          Json.read(bytes, json -> Optional.of(new Finished(json.number(), json.event())));
      default -> Optional.empty();
    };
  }

  /** The part of a record that follows its kind. */
  final class Json {
    private record OfLink(
        long number,
        String action,
        LinkKey key,
        @Nullable LinkSnapshot link,
        @Nullable Instant time) {}

    /** Only a fallback has a run. */
    private record OfEvent(long number, @Nullable String run, @Nullable WebhookEvent event) {}

    private static final JsonField<Number> INTENT = StoredFields.number("intent");
    private static final JsonField<String> ACTION = StoredFields.text("action");
    private static final JsonField<Number> DOMAIN = StoredFields.number("domain");
    private static final JsonField<String> CODE = StoredFields.text("code");
    private static final JsonField<Instant> TIME = JsonField.of("time", JsonType.TIME);
    private static final JsonField<Number> NUMBER = StoredFields.number("number");
    private static final JsonField<String> RUN = StoredFields.text("run");
    private static final JsonField<String> ID = StoredFields.text("id");
    private static final JsonField<String> TYPE = StoredFields.text("type");
    private static final JsonField<Number> SUBJECT = StoredFields.number("subject");
    private static final JsonField<List<String>> WEBHOOKS = StoredFields.texts("webhooks");
    private static final String LINK = "link";

    private static final JsonObject<OfLink> OF_LINK =
        new JsonObject<OfLink>()
            .field(INTENT, OfLink::number)
            .field(ACTION, OfLink::action)
            .field(DOMAIN, each -> each.key.domain())
            .field(CODE, each -> each.key.code())
            .field(TIME, OfLink::time)
            .optional(NUMBER, each -> each.link == null ? null : each.link.number())
            .optional(LINK, JsonType.OBJECT, each -> each.link == null ? null : each.link.fields());

    private static final JsonObject<WebhookEvent> EVENT =
        new JsonObject<WebhookEvent>()
            .field(ID, WebhookEvent::id)
            .field(TYPE, event -> event.type().label())
            .field(SUBJECT, WebhookEvent::subject)
            .field(WEBHOOKS, WebhookEvent::recipients);

    private static final JsonObject<OfEvent> OF_EVENT =
        new JsonObject<OfEvent>()
            .field(INTENT, OfEvent::number)
            .optional(ACTION, each -> each.run == null ? null : "send")
            .optional(RUN, OfEvent::run)
            .includeOptional(EVENT, OfEvent::event);

    private final Map<?, ?> json;
    private final String body;

    private Json(byte[] bytes) {
      String text = new String(bytes, UTF_8);
      int lineEnd = text.indexOf('\n');
      json = StoredFields.parse(lineEnd < 0 ? "" : text.substring(1, lineEnd));
      body = text.substring(lineEnd + 1);
    }

    /** Skips a malformed record, which would otherwise block all later events. */
    private static <T> Optional<T> read(byte[] bytes, Function<Json, Optional<T>> reader) {
      try {
        return reader.apply(new Json(bytes));
      } catch (IllegalArgumentException e) {
        System.getLogger(EventRecord.class.getName())
            .log(System.Logger.Level.WARNING, "ignoring a malformed webhook event: " + e);
        return Optional.empty();
      }
    }

    private static String encode(long number, Intent intent) {
      return switch (intent) {
        case Intent.Creation(LinkKey key, Instant time) ->
            encode(new OfLink(number, "create", key, null, time));
        case Intent.Change(LinkKey key, LinkSnapshot before) ->
            encode(new OfLink(number, "change", key, before, null));
        case Intent.Deletion(LinkKey key, LinkSnapshot last, Instant time) ->
            encode(new OfLink(number, "delete", key, last, time));
        case Intent.Fallback(WebhookEvent event, String run) ->
            encode(new OfEvent(number, run, event));
      };
    }

    private static String encode(OfLink intent) {
      return OF_LINK.toText(intent) + "\n";
    }

    private static String encode(OfEvent record) {
      return OF_EVENT.toText(record) + "\n" + (record.event == null ? "" : record.event.body());
    }

    private long number() {
      return INTENT.in(json).longValue();
    }

    private Optional<Intent> intent(IntFunction<DomainKey> domains) {
      Supplier<LinkKey> key =
          () -> LinkKey.ofStored(domains.apply(DOMAIN.in(json).intValue()), CODE.in(json));
      Optional<LinkSnapshot> link =
          json.get(LINK) instanceof Map<?, ?> fields
              ? Optional.of(
                  LinkSnapshot.ofStored(NUMBER.in(json).longValue(), JsonTree.members(fields)))
              : Optional.empty();
      return switch (ACTION.in(json)) {
        case "create" -> Optional.of(new Intent.Creation(key.get(), TIME.in(json)));
        case "change" -> link.map(before -> new Intent.Change(key.get(), before));
        case "delete" -> link.map(last -> new Intent.Deletion(key.get(), last, TIME.in(json)));
        case "send" -> event().map(event -> new Intent.Fallback(event, RUN.in(json)));
        default -> Optional.empty();
      };
    }

    private Optional<WebhookEvent> event() {
      return WebhookEventType.ofLabel(TYPE.in(json))
          .map(type ->
              new WebhookEvent(
                  ID.in(json), type, SUBJECT.in(json).longValue(), WEBHOOKS.in(json), body));
    }
  }
}
