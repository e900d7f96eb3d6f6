package gotourl.compat.shlink;

import gotourl.api.message.ApiResponse;
import gotourl.click.ClickStore.Count;
import gotourl.json.JsonTree;
import gotourl.json.JsonWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the JSON values that several of Shlink's responses have in common. */
final class ShlinkJson {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxxx", Locale.ROOT).withZone(ZoneOffset.UTC);

  private ShlinkJson() {}

  /** Returns a mutable JSON object from alternating names and values, which may be null. */
  static Map<String, @Nullable Object> object(@Nullable Object... namesAndValues) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      members.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
    }
    return members;
  }

  static ApiResponse ok(Object body) {
    return response(200, ApiResponse.JSON, body);
  }

  static ApiResponse noContent() {
    return ApiResponse.empty(204).uncached();
  }

  static ApiResponse response(int status, String type, Object body) {
    return ApiResponse.of(status, type, JsonWriter.bytes(out -> JsonTree.write(out, body)))
        .uncached();
  }

  /** Formats a time in whole seconds, with a numeric offset. */
  static String time(Instant time) {
    return TIME.format(time);
  }

  static Object visitsSummary(Count visits) {
    return object("total", visits.total(), "nonBots", visits.people(), "bots", visits.bots());
  }
}
