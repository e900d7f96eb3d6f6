package gotourl.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.json.JsonTree;
import gotourl.link.code.DomainKey;
import gotourl.link.code.Key;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

  /** The member that holds the request body while a record is encoded or decoded. */
  String BODY = "body";

  /** An intent, whose number is unique within its segment. */
  record Begun(long number, Intent intent) implements EventRecord {}

  /** The outcome of an intent, or an event on its own. */
  record Finished(long number, Optional<WebhookEvent> event) implements EventRecord {}

  default byte[] encode() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    char kind =
        switch (this) {
          case Begun(long number, Intent intent) -> {
            json.put("intent", number);
            put(json, intent);
            yield 'I';
          }
          case Finished(long number, Optional<WebhookEvent> event) -> {
            json.put("intent", number);
            event.ifPresent(found -> put(json, found));
            yield event.isPresent() ? 'E' : 'N';
          }
        };
    Object body = Objects.requireNonNullElse(json.remove(BODY), "");
    return (kind + JsonTree.write(json) + "\n" + body).getBytes(UTF_8);
  }

  private static void put(Map<String, @Nullable Object> json, Intent intent) {
    switch (intent) {
      case Intent.Creation(Key key, Instant time) -> put(json, "create", key, null, time);
      case Intent.Change(Key key, LinkSnapshot before) -> put(json, "change", key, before, null);
      case Intent.Deletion(Key key, LinkSnapshot last, Instant time) ->
          put(json, "delete", key, last, time);
      case Intent.Fallback(WebhookEvent event, String run) -> {
        json.put("action", "send");
        json.put("run", run);
        put(json, event);
      }
    }
  }

  private static void put(
      Map<String, @Nullable Object> json,
      String action,
      Key key,
      @Nullable LinkSnapshot link,
      @Nullable Instant time) {
    json.put("action", action);
    json.put("domain", key.domain());
    json.put("code", key.code());
    json.put("time", time);
    if (link != null) {
      json.put("number", link.number());
      json.put("link", link.fields().members());
    }
  }

  private static void put(Map<String, @Nullable Object> json, WebhookEvent event) {
    json.put("id", event.id());
    json.put("type", event.type().label());
    json.put("subject", event.subject());
    json.put("webhooks", event.recipients());
    json.put(BODY, event.body());
  }

  /** Returns the event in a record, without parsing records of other kinds. */
  static Optional<WebhookEvent> eventIn(byte[] bytes) {
    return bytes[0] == 'E' ? event(json(bytes)) : Optional.empty();
  }

  /**
   * Decodes a record. Returns empty if it is from a later version.
   *
   * @param domains finds a domain by its number
   */
  static Optional<EventRecord> decode(byte[] bytes, IntFunction<DomainKey> domains) {
    return switch (bytes[0]) {
      case 'I' -> {
        StoredJson json = json(bytes);
        yield intent(json, domains).map(intent -> new Begun(json.number("intent"), intent));
      }
      case 'E', 'N' -> {
        StoredJson json = json(bytes);
        yield Optional.of(new Finished(json.number("intent"), event(json)));
      }
      default -> Optional.empty();
    };
  }

  private static StoredJson json(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    int lineEnd = text.indexOf('\n');
    StoredJson json = StoredJson.parse(text.substring(1, lineEnd));
    json.members().put(BODY, text.substring(lineEnd + 1));
    return json;
  }

  private static Optional<Intent> intent(StoredJson json, IntFunction<DomainKey> domains) {
    Supplier<Key> key =
        () -> Key.ofStored(domains.apply((int) json.number("domain")), json.text("code"));
    Optional<LinkSnapshot> link =
        json.object("link").map(fields -> new LinkSnapshot(json.number("number"), fields));
    return switch (json.text("action")) {
      case "create" -> Optional.of(new Intent.Creation(key.get(), json.time("time")));
      case "change" -> link.map(before -> new Intent.Change(key.get(), before));
      case "delete" -> link.map(last -> new Intent.Deletion(key.get(), last, json.time("time")));
      case "send" -> event(json).map(event -> new Intent.Fallback(event, json.text("run")));
      default -> Optional.empty();
    };
  }

  private static Optional<WebhookEvent> event(StoredJson json) {
    return WebhookEventType.ofLabel(json.text("type"))
        .map(type ->
            new WebhookEvent(
                json.text("id"),
                type,
                json.number("subject"),
                json.texts("webhooks"),
                json.text(BODY)));
  }
}
