package gotourl.support;

import gotourl.link.field.LinkField;
import gotourl.link.field.ValueType;
import java.time.Instant;
import java.util.List;

/** Derives test values from the table of link fields, so that tests also cover future fields. */
public final class SampleValues {

  private SampleValues() {}

  /**
   * Returns a valid value for the field, other than its default value. Fields with JSON values are
   * not supported.
   */
  public static Object of(LinkField field) {
    ValueType type = field.type();
    if (!type.choices().isEmpty()) {
      return type.choices().stream()
          .filter(choice -> !choice.equals(field.defaultValue()))
          .findFirst()
          .orElseThrow();
    }
    return switch (type.kind()) {
      case BOOLEAN -> !Boolean.TRUE.equals(field.defaultValue());
      case INTEGER -> type.min() + 7;
      case LINE, TEXT ->
          switch (type.format()) {
            case OWNER -> "group:Marketing";
            case ANY, ID -> "sample";
            case URL, TARGET -> "https://example.org/sample.png";
            case TEMPLATE -> "https://example.org/{1}?q={path}";
          };
      case TIME -> Instant.parse("2031-02-03T04:05:06.789Z");
      case LIST -> List.of("a", "b");
      case JSON -> throw new IllegalArgumentException(field + " is not a simple field");
    };
  }
}
