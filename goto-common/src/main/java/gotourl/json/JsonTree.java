package gotourl.json;

import gotourl.json.JsonReader.Numeral;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Writes and inspects JSON trees. A tree is a {@code Map}, a {@code List}, a {@code String}, a
 * {@link Numeral}, a {@code Boolean} or {@code null}. {@link JsonReader} parses trees.
 */
public final class JsonTree {

  private JsonTree() {}

  public static String write(@Nullable Object value) {
    return JsonWriter.text(out -> write(out, value));
  }

  /** Writes a tree, which may also contain integers, longs and instants. */
  public static void write(JsonGenerator out, @Nullable Object value) {
    switch (value) {
      case null -> out.writeNull();
      case String text -> out.writeString(text);
      case Boolean flag -> out.writeBoolean(flag);
      case Long number -> out.writeNumber(number);
      case Integer number -> out.writeNumber(number);
      case Numeral(String digits) -> out.writeNumber(digits);
      case Instant time -> out.writeString(Timestamp.of(time));
      case List<?> items -> {
        out.writeStartArray();
        items.forEach(item -> write(out, item));
        out.writeEndArray();
      }
      case Map<?, ?> members -> {
        out.writeStartObject();
        members.forEach((name, member) -> write(out.writeName(String.valueOf(name)), member));
        out.writeEndObject();
      }
      default ->
          throw new IllegalArgumentException("cannot write " + value.getClass() + " as JSON");
    }
  }

  /** Formats a value for display: strings without quotes, and {@code null} as an empty string. */
  public static String display(@Nullable Object value) {
    return switch (value) {
      case null -> "";
      case String text -> text;
      case List<?> items when items.stream().allMatch(String.class::isInstance) ->
          items.stream().map(String::valueOf).collect(Collectors.joining(", "));
      default -> write(value);
    };
  }

  /** Returns a member formatted for display, or an empty string if it is missing. */
  public static String text(Map<?, ?> object, String name) {
    return display(object.get(name));
  }

  /** Returns an integer member, or 0 if it is missing or not a number. */
  public static long count(Map<?, ?> object, String name) {
    return object.get(name) instanceof Numeral(String digits) ? Long.parseLong(digits) : 0;
  }

  @SuppressWarnings("unchecked") // All keys are strings.
  public static Map<String, @Nullable Object> members(Map<?, ?> object) {
    return (Map<String, @Nullable Object>) object;
  }

  /** Returns the JSON objects in a list. The result is empty if the value is not a list. */
  public static List<Map<String, @Nullable Object>> objects(@Nullable Object list) {
    List<Map<String, @Nullable Object>> objects = new ArrayList<>();
    if (list instanceof List<?> items) {
      for (Object item : items) {
        if (item instanceof Map<?, ?> object) {
          objects.add(members(object));
        }
      }
    }
    return objects;
  }
}
