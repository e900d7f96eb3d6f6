package gotourl.http.api;

import gotourl.http.api.owner.OwnerJson;
import gotourl.link.field.LinkAttribute;
import gotourl.link.field.LinkAttribute.Access;
import gotourl.link.field.ValueType;
import java.util.List;
import java.util.StringJoiner;

/** Derives the JSON schema of a link field from its {@link LinkAttribute}. */
final class LinkFieldSchema {

  private static final String CLICK_COUNTS =
      """
      "required": ["total", "bots", "last"], "properties": {
        "total": {"type": "integer", "format": "int64", "minimum": 0, "description": "The number of clicks."},
        "bots": {"type": "integer", "format": "int64", "minimum": 0, "description": "The number of clicks by known bots and tools."},
        "last": {"type": ["string", "null"], "format": "date-time", "description": "The time of the last click, or null if there was none."},
        "days": {"type": "array", "items": {"type": "integer", "format": "int64", "minimum": 0}, "description": "The clicks per day without bots, ending with today. Present only if the request has the days parameter."}}\
      """;

  private LinkFieldSchema() {}

  static String of(LinkAttribute field) {
    if (field == LinkAttribute.RULES) {
      return RuleJson.SCHEMA;
    }
    if (field == LinkAttribute.OWNER) {
      return OwnerJson.OWNER_SCHEMA;
    }
    ValueType type = field.type();
    Access access = field.access();
    StringJoiner schema = new StringJoiner(", ", "{", "}");
    String name = jsonType(type);
    schema.add("\"type\": " + (access.isNullable() ? "[" + name + ", \"null\"]" : name));
    switch (type.kind()) {
      case INTEGER -> {
        schema.add(type.max() > Integer.MAX_VALUE ? format("int64") : format("int32"));
        schema.add("\"minimum\": " + type.min());
        addLimit(schema, "maximum", type);
      }
      case LINE, TEXT -> {
        if (type.min() > 0) {
          schema.add("\"minLength\": " + type.min());
        }
        addLimit(schema, "maxLength", type);
      }
      case LIST -> {
        String limits = field == LinkAttribute.TAGS ? ", \"minLength\": 1, \"maxLength\": 100" : "";
        schema.add("\"items\": {\"type\": \"string\"" + limits + "}");
        addLimit(schema, "maxItems", type);
      }
      case TIME -> schema.add(format("date-time"));
      case JSON -> schema.add(CLICK_COUNTS);
      case BOOLEAN -> {}
    }
    if (field == LinkAttribute.SHORT_URL) {
      schema.add(format("uri"));
    }
    if (!type.choices().isEmpty()) {
      schema.add(choices(type.choices(), access.isNullable()));
    }
    if (access.isReadOnly() || access.isWriteOnly()) {
      schema.add(access.isReadOnly() ? "\"readOnly\": true" : "\"writeOnly\": true");
    }
    return schema.add("\"description\": " + literal(field.description())).toString();
  }

  private static String jsonType(ValueType type) {
    return literal(
        switch (type.kind()) {
          case BOOLEAN -> "boolean";
          case INTEGER -> "integer";
          case LINE, TEXT, TIME -> "string";
          case LIST -> "array";
          case JSON -> "object";
        });
  }

  private static String format(String name) {
    return "\"format\": " + literal(name);
  }

  private static void addLimit(StringJoiner schema, String keyword, ValueType type) {
    if (type.max() != ValueType.UNLIMITED) {
      schema.add(literal(keyword) + ": " + type.max());
    }
  }

  private static String choices(List<?> choices, boolean isNullable) {
    StringJoiner list = new StringJoiner(", ", "\"enum\": [", isNullable ? ", null]" : "]");
    choices.forEach(choice -> list.add(literal(choice)));
    return list.toString();
  }

  private static String literal(Object value) {
    return value instanceof String text ? '"' + text.replace("\"", "\\\"") + '"' : value.toString();
  }
}
