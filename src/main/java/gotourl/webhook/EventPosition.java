package gotourl.webhook;

import java.util.Map;

/** The place of a record in the event log. */
public record EventPosition(String segment, long offset) {
  static EventPosition parse(StoredJson json) {
    return new EventPosition(json.text("segment"), json.number("offset"));
  }

  Map<String, Object> toJson() {
    return Map.of("segment", segment, "offset", offset);
  }
}
