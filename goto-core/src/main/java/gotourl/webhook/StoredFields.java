package gotourl.webhook;

import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.INTEGER;
import static gotourl.json.JsonType.TEXT;

import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Declares the members of the objects that this package stores. They are lenient, so that other
 * versions can read them: except for a time, a missing member has its type's empty value.
 */
final class StoredFields {

  private StoredFields() {}

  /** Parses a stored object, or throws an {@link IllegalArgumentException}. */
  static Map<String, @Nullable Object> parse(String text) {
    return JsonReader.object(text)
        .orElseThrow(() -> new IllegalArgumentException("the text is not a JSON object"));
  }

  static JsonField<String> text(String name) {
    return JsonField.of(name, TEXT.parsedBy(JsonTree::display));
  }

  static JsonField<Number> number(String name) {
    return JsonField.of(
        name,
        INTEGER.parsedBy(json ->
            json instanceof JsonReader.Numeral(String digits) ? Long.parseLong(digits) : 0L));
  }

  static JsonField<Boolean> flag(String name) {
    return JsonField.of(name, FLAG.parsedBy(Boolean.TRUE::equals));
  }

  static JsonField<List<String>> texts(String name) {
    return JsonField.of(
        name,
        TEXT.list()
            .parsedBy(json ->
                json instanceof List<?> items
                    ? items.stream().map(String::valueOf).toList()
                    : List.of()));
  }

  /** Declares a list of objects. Those for which the parser returns empty are skipped. */
  static <T> JsonField<List<T>> objects(
      String name, JsonObject<T> item, Function<Map<?, ?>, Optional<T>> parser) {
    return JsonField.of(
        name,
        item.list()
            .parsedBy(json ->
                JsonTree.objects(json).stream()
                    .flatMap(each -> parser.apply(each).stream())
                    .toList()));
  }
}
