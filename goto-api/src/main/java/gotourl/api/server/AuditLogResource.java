package gotourl.api.server;

import static gotourl.json.JsonType.TEXT;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ApiTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.audit.AuditAction;
import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditLog.AuditQuery;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Serves {@code audit-log}: lists the events, newest first. */
record AuditLogResource(AuditLog audit) {

  private static final int DEFAULT_LIMIT = 50;

  /** The limit on a page, which is about 3 MB if all events have the maximum size. */
  private static final int MAX_LIMIT = 200;

  private static final Spec ACTION =
      new Spec(
          "action", "An action such as user.updated, or a category such as user.", JsonType.TEXT);
  private static final Spec ACTOR =
      new Spec(
          "actor",
          "The number, name or type of the actor, or a part of the name of a user or API key.",
          JsonType.TEXT);
  private static final Spec TARGET =
      new Spec(
          "target",
          "The number, name or type of the target, or a part of the name of a user or API key.",
          JsonType.TEXT);
  private static final Spec SINCE =
      new Spec("since", "Selects the events at or after this time.", JsonType.TIME);
  private static final Spec UNTIL =
      new Spec("until", "Selects the events before this time.", JsonType.TIME);
  private static final Spec LIMIT =
      new Spec(
          "limit",
          "The maximum number of events in the response.",
          JsonType.integer(1, MAX_LIMIT).withDefault(DEFAULT_LIMIT));
  private static final Spec CURSOR =
      new Spec("cursor", "The value of next in the previous response.", JsonType.TEXT);

  static final List<Spec> PARAMETERS = List.of(ACTION, ACTOR, TARGET, SINCE, UNTIL, LIMIT, CURSOR);

  ApiResponse list(ApiRequest call) throws ApiException, IOException {
    AuditQuery.Page page = audit.list(query(call));
    return ApiResponse.json(200, Json.PAGE, new View(page, audit.failure()));
  }

  private static AuditQuery query(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> query = RequestField.texts(call, PARAMETERS, faults);
    int limit = RequestField.integer(query, LIMIT, faults);
    String cursor = query.getOrDefault(CURSOR, AuditIds.MAX);
    if (!AuditIds.isValid(cursor)) {
      faults.add(
          FieldError.shape(CURSOR.name(), "must be the value of next in a previous response"));
    }
    String actor = RequestField.filter(query, ACTOR, faults);
    String target = RequestField.filter(query, TARGET, faults);
    String action = RequestField.filter(query, ACTION, faults);
    if (!action.isEmpty() && !AuditAction.filters().contains(action)) {
      faults.add(
          FieldError.shape(
              ACTION.name(), "must be one of " + String.join(", ", AuditAction.filters())));
    }
    String first = bound(query, SINCE, faults).orElse(AuditIds.MIN);
    String end = bound(query, UNTIL, faults).orElse(AuditIds.MAX);
    faults.throwIfAny();
    return new AuditQuery(first, AuditIds.min(cursor, end), action, actor, target, limit);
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

  record View(AuditQuery.Page page, Optional<String> warning) {}

  static final class Json {
    static final JsonObject<View> PAGE =
        new JsonObject<View>()
            .field("events", AuditEvent.Json.EVENT.list(), view -> view.page.events())
            .field("next", TEXT.asOptional(), view -> view.page.next())
            .doc(
                "The cursor for the next request. Null if there are no more results. A page with a cursor may be empty.")
            .field("warning", TEXT.asOptional(), View::warning)
            .doc("Why this server currently cannot write events.")
            .named("AuditPage");

    private Json() {}
  }
}
