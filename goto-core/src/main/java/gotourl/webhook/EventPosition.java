package gotourl.webhook;

import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import java.util.Map;

/** The place of a record in the event log. */
record EventPosition(String segment, long offset) {
  private static final JsonField<String> SEGMENT = StoredFields.text("segment");
  private static final JsonField<Number> OFFSET = StoredFields.number("offset");

  static final JsonObject<EventPosition> JSON =
      new JsonObject<EventPosition>()
          .field(SEGMENT, EventPosition::segment)
          .field(OFFSET, EventPosition::offset);

  static EventPosition parse(Map<?, ?> json) {
    return new EventPosition(SEGMENT.in(json), OFFSET.in(json).longValue());
  }
}
