package gotourl.transfer.redirects;

import gotourl.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Parses the start of a JSON file for format detection, which sees only the first bytes. */
public final class JsonOutline {

  /** Limits the size of an outline. The values after that are left out. */
  private static final int MAX_CHARS = 1 << 16;

  private long chars;

  private JsonOutline() {}

  /**
   * Returns the first value as maps, lists and strings, up to the end of the text or the first
   * syntax error. Other scalars become {@code false}, as does text that is not JSON.
   */
  public static Object of(byte[] head) {
    List<Object> values = new ArrayList<>();
    try (JsonParser in = JsonReader.lenientParser(new ByteArrayInputStream(head))) {
      if (in.nextToken() != null) {
        new JsonOutline().read(in, values::add);
      }
    } catch (JacksonException cutOff) {
      // The part before the error is enough to detect the format.
    }
    return values.isEmpty() ? false : values.getFirst();
  }

  /** Passes the start of each top-level field's value to the consumer, up to any syntax error. */
  static void forEachField(InputStream json, BiConsumer<String, Object> fields) {
    try (JsonParser in = JsonReader.lenientParser(json)) {
      for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
        if (token == JsonToken.PROPERTY_NAME) {
          readField(in, fields);
        } else if (token == JsonToken.START_ARRAY) {
          var _ = in.skipChildren();
        }
      }
    } catch (JacksonException damage) {
      // The import stops at the same place and reports the error.
    }
  }

  private static void readField(JsonParser in, BiConsumer<String, Object> fields) {
    String name = in.currentName();
    List<Object> values = new ArrayList<>();
    try {
      var _ = in.nextToken();
      new JsonOutline().read(in, values::add);
    } finally {
      values.forEach(value -> fields.accept(name, value));
    }
  }

  /** Returns whether the value is a list in which some object has all of these fields. */
  static boolean hasItemWith(@Nullable Object list, String... names) {
    return items(list).anyMatch(fields -> fields.keySet().containsAll(List.of(names)));
  }

  /** Returns the objects in a list, or none if the value is not a list. */
  static Stream<Map<?, ?>> items(@Nullable Object list) {
    return list instanceof List<?> items
        ? items.stream().filter(Map.class::isInstance).<Map<?, ?>>map(item -> (Map<?, ?>) item)
        : Stream.empty();
  }

  /** Returns the names of the fields of all objects in a list. */
  static Stream<String> fieldNames(@Nullable Object list) {
    return items(list).flatMap(fields -> fields.keySet().stream().map(Object::toString)).distinct();
  }

  /** Adds an object or array to its parent before filling it, so that an error leaves it there. */
  private void read(JsonParser in, Consumer<Object> parent) {
    if (chars > MAX_CHARS) {
      var _ = in.skipChildren();
      return;
    }
    chars++;
    switch (in.currentToken()) {
      case START_OBJECT -> {
        Map<String, Object> members = new LinkedHashMap<>();
        parent.accept(members);
        while (in.nextToken() == JsonToken.PROPERTY_NAME) {
          String name = counted(in.currentName());
          var _ = in.nextToken();
          read(in, value -> members.put(name, value));
        }
      }
      case START_ARRAY -> {
        List<Object> items = new ArrayList<>();
        parent.accept(items);
        while (in.nextToken() != JsonToken.END_ARRAY) {
          read(in, items::add);
        }
      }
      case VALUE_STRING -> parent.accept(counted(JsonReader.string(in, MAX_CHARS)));
      default -> parent.accept(false);
    }
  }

  private String counted(String text) {
    chars += text.length();
    return text;
  }
}
