package gotourl.api.message;

import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.INT32;
import static gotourl.json.JsonType.INTEGER;
import static gotourl.json.JsonType.TEXT;

import gotourl.json.InvalidValueException;
import gotourl.json.JsonTree;
import gotourl.json.JsonType;
import gotourl.link.field.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Derives JSON types from the {@link ValueType}s in the tables of link and domain fields. */
public final class ValueJson {

  private ValueJson() {}

  /** Returns a type that writes and parses the Java values that {@link ValueType.Kind} names. */
  public static JsonType<Object> of(ValueType type) {
    JsonType<?> json =
        switch (type.kind()) {
          case BOOLEAN -> FLAG;
          case INTEGER ->
              limit(
                  (type.max() > Integer.MAX_VALUE ? INTEGER : INT32).with("minimum", type.min()),
                  "maximum",
                  type);
          case LINE, TEXT ->
              limit(type.min() > 0 ? TEXT.with("minLength", type.min()) : TEXT, "maxLength", type);
          case TIME -> JsonType.TIME;
          case LIST -> limit(TEXT.list(), "maxItems", type);
          case JSON -> throw nested();
        };
    return (type.choices().isEmpty() ? json : json.with("enum", type.choices()))
        .<Object>writtenBy(JsonTree::write)
        .parsedBy(value -> parse(type, value));
  }

  private static JsonType<?> limit(JsonType<?> json, String keyword, ValueType type) {
    return type.max() == ValueType.UNLIMITED ? json : json.with(keyword, type.max());
  }

  /** Parses and validates a value. */
  public static Object parse(ValueType type, @Nullable Object json) throws InvalidValueException {
    Object value =
        switch (type.kind()) {
          case BOOLEAN -> FLAG.parse(json);
          case INTEGER -> INTEGER.parse(json).longValue();
          case LINE, TEXT -> TEXT.parse(json);
          case TIME -> ApiTypes.TIMESTAMP.parse(json);
          case LIST -> strings(json);
          case JSON -> throw nested();
        };
    check(type, value);
    return value;
  }

  public static List<String> strings(@Nullable Object json) throws InvalidValueException {
    if (!(json instanceof List<?> array)) {
      throw InvalidValueException.shape("must be an array of strings");
    }
    List<String> strings = new ArrayList<>();
    for (Object item : array) {
      strings.add(TEXT.parse(item));
    }
    return strings;
  }

  public static void check(ValueType type, Object value) throws InvalidValueException {
    Optional<String> violation = type.violation(value);
    if (violation.isPresent()) {
      throw InvalidValueException.value(violation.get());
    }
  }

  private static IllegalArgumentException nested() {
    return new IllegalArgumentException("a nested value needs its own type");
  }
}
