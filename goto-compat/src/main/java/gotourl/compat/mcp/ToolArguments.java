package gotourl.compat.mcp;

import gotourl.api.Api;
import gotourl.api.message.RequestField;
import gotourl.api.message.ValueJson;
import gotourl.json.JsonField;
import gotourl.json.JsonReader;
import gotourl.json.JsonType;
import gotourl.link.field.LinkField;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the arguments of tools from the tables of the API, which also validates their values. */
final class ToolArguments {

  /** The other keywords are limits, which an error explains to the rare call that exceeds one. */
  private static final Set<String> KEYWORDS =
      Set.of("type", "description", "enum", "format", "items", "default");

  private ToolArguments() {}

  static JsonField<?> of(LinkField field) {
    return passedOn(field.label(), ValueJson.of(field.type()), firstSentence(field.description()));
  }

  static JsonField<?> of(LinkField field, String description) {
    return passedOn(field.label(), ValueJson.of(field.type()), description);
  }

  /** Returns the query parameters with these names, of the GET route at this path. */
  static List<JsonField<?>> ofRoute(String path, String... names) {
    Map<String, RequestField.Spec> specs =
        Api.queryParameters("GET", List.of(path)).stream()
            .collect(Collectors.toMap(RequestField::label, RequestField::spec));
    return Stream.of(names)
        .map(name -> Objects.requireNonNull(specs.get(name), name))
        .<JsonField<?>>map(
            spec -> passedOn(spec.name(), spec.type(), firstSentence(spec.description())))
        .toList();
  }

  /** Returns an argument whose value goes to the API as it was sent. */
  static JsonField<?> passedOn(String name, JsonType<?> type, String description) {
    JsonType<Object> shown = JsonType.ANY;
    for (Map.Entry<String, Object> keyword : type.schema().entrySet()) {
      if (KEYWORDS.contains(keyword.getKey()) && !"int32".equals(keyword.getValue())) {
        shown = shown.with(keyword.getKey(), keyword.getValue());
      }
    }
    return JsonField.of(name, shown.readBy(Objects::requireNonNull), description);
  }

  private static String firstSentence(String text) {
    int end = text.indexOf(". ");
    return end < 0 ? text : text.substring(0, end + 1);
  }

  static JsonType<String> choice(List<String> choices) {
    return JsonType.TEXT
        .with("enum", choices)
        .check(choices::contains, "must be one of " + String.join(", ", choices));
  }

  static JsonField<Number> limit(String name, int usual, int max, String description) {
    return JsonField.of(
        name,
        JsonType.ANY
            .with("type", "integer")
            .with("default", usual)
            .with("maximum", max)
            .readBy(JsonType.INTEGER::parse)
            .check(
                count -> count.intValue() >= 1 && count.intValue() <= max,
                "must be from 1 to " + max),
        description);
  }

  /** Returns the schema of an object. No member is nullable, which several models cannot read. */
  static Map<String, Object> schema(List<JsonField<?>> fields) {
    Map<String, Object> properties = new LinkedHashMap<>();
    fields.forEach(field -> properties.put(field.name(), field.type().schema()));
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("type", "object");
    schema.put("properties", properties);
    schema.put(
        "required", fields.stream().filter(JsonField::isRequired).map(JsonField::name).toList());
    return schema;
  }

  /**
   * Converts arguments to a {@link JsonTree}. Some models send null or an empty value for each
   * argument that they do not use, so these are dropped, and never clear a field.
   */
  static Map<String, @Nullable Object> given(Map<?, ?> sent) {
    Map<String, @Nullable Object> given = new LinkedHashMap<>();
    sent.forEach((name, value) -> {
      if (!ToolResults.isEmpty(value)) {
        given.put(name.toString(), tree(value));
      }
    });
    return given;
  }

  private static @Nullable Object tree(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> members -> given(members);
      case List<?> items -> items.stream().map(ToolArguments::tree).toList();
      case Number number -> new JsonReader.Numeral(number.toString());
      case null, default -> value;
    };
  }
}
