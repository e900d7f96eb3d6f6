package gotourl.http.api.audit;

import gotourl.audit.AuditAction;
import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditQuery;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.EntityTags;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.RequestField;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.message.Schemas;
import gotourl.json.JsonTree;
import gotourl.json.JsonWriter;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves {@code audit-log}: lists the events, newest first. */
public record AuditLogResource(AuditLog audit) {

  private static final int DEFAULT_LIMIT = 50;

  /** The limit on a page, which is about 3 MB if all events have the maximum size. */
  private static final int MAX_LIMIT = 200;

  private static final Spec ACTION =
      new Spec(
          "action", "An action such as user.updated, or a category such as user.", Schemas.TEXT);
  private static final Spec ACTOR =
      new Spec("actor", "The number, name or type of the actor.", Schemas.TEXT);
  private static final Spec TARGET =
      new Spec("target", "The number, name or type of the target.", Schemas.TEXT);
  private static final Spec SINCE =
      new Spec("since", "Selects the events at or after this time.", Schemas.TIME);
  private static final Spec UNTIL =
      new Spec("until", "Selects the events before this time.", Schemas.TIME);
  private static final Spec LIMIT =
      new Spec(
          "limit",
          "The maximum number of events in the response.",
          Schemas.integer(1, MAX_LIMIT, DEFAULT_LIMIT));
  private static final Spec CURSOR =
      new Spec("cursor", "The value of next in the previous response.", Schemas.TEXT);

  public static final List<Spec> PARAMETERS =
      List.of(ACTION, ACTOR, TARGET, SINCE, UNTIL, LIMIT, CURSOR);

  private static final String PARTY =
      """
      "required": ["type", "number", "name"], "properties": {
        "type": {"type": "string", "description": "One of user, key, domain, webhook, server, cli or anonymous."},
        "number": {"type": ["integer", "null"], "description": "The number of the user or API key."},
        "name": {"type": "string", "description": "The name at the time of the event. It may be empty."}}\
      """;

  public static final String SCHEMA =
      """
      {"type": "object", "required": ["events", "next", "warning"], "properties": {
        "events": {"type": "array", "items": {"type": "object", "required": ["id", "time", "action", "actor", "ip", "target", "changes", "details", "imported"], "properties": {
          "id": {"type": "string"},
          "time": {"type": "string", "format": "date-time"},
          "action": {"type": "string", "description": "What happened, such as user.updated. Later versions may add actions."},
          "actor": {"type": "object", %1$s},
          "ip": {"type": ["string", "null"], "description": "The IP address of the actor."},
          "target": {"type": ["object", "null"], %1$s},
          "changes": {"type": "array", "items": {"type": "object", "required": ["field", "from", "to"], "properties": {
            "field": {"type": "string"},
            "from": {"description": "The old value, or null."},
            "to": {"description": "The new value, or null."}}}},
          "details": {"type": "object", "description": "Further facts that depend on the action, such as the method of a sign-in."},
          "imported": {"type": "boolean", "description": "Whether the event was imported from a file."}}}},
        "next": {"type": ["string", "null"], "description": "The cursor for the next request. Null if there are no more results. A page with a cursor may be empty."},
        "warning": {"type": ["string", "null"], "description": "Why this server currently cannot write events."}}}
      """
          .formatted(PARTY);

  public ApiResponse list(ApiRequest call) throws ApiException, IOException {
    AuditQuery.Page page = audit.list(query(call));
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("events", page.events().stream().map(AuditEvent::json).toList());
    json.put("next", page.next().orElse(null));
    json.put("warning", audit.failure().orElse(null));
    return ApiResponse.json(200, JsonWriter.bytes(out -> JsonTree.write(out, json))).uncached();
  }

  private static AuditQuery query(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> query = RequestField.texts(call, PARAMETERS, faults);
    int limit = EntityTags.version(query.getOrDefault(LIMIT, "" + DEFAULT_LIMIT)).orElse(0);
    if (limit < 1 || limit > MAX_LIMIT) {
      faults.add(FieldError.shape(LIMIT.name(), "must be a number from 1 to " + MAX_LIMIT));
    }
    String cursor = query.getOrDefault(CURSOR, AuditIds.MAX);
    if (!AuditIds.isValid(cursor)) {
      faults.add(
          FieldError.shape(CURSOR.name(), "must be the value of next in a previous response"));
    }
    String action = query.getOrDefault(ACTION, "");
    if (!action.isEmpty() && !AuditAction.filters().contains(action)) {
      faults.add(
          FieldError.shape(
              ACTION.name(), "must be one of " + String.join(", ", AuditAction.filters())));
    }
    String first = bound(query, SINCE, faults).orElse(AuditIds.MIN);
    String end = bound(query, UNTIL, faults).orElse(AuditIds.MAX);
    faults.throwIfAny();
    return new AuditQuery(
        first,
        AuditIds.min(cursor, end),
        action,
        query.getOrDefault(ACTOR, "").strip(),
        query.getOrDefault(TARGET, "").strip(),
        limit);
  }

  private static Optional<String> bound(Map<Spec, String> query, Spec time, FieldErrors faults) {
    String text = query.get(time);
    try {
      return text == null ? Optional.empty() : Optional.of(AuditIds.at(ApiTypes.timeInUrl(text)));
    } catch (InvalidValueException reason) {
      reason.addTo(time.name(), faults);
      return Optional.empty();
    }
  }
}
