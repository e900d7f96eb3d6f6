package gotourl.support;

import gotourl.link.LinkContent;
import gotourl.link.field.LinkField;
import gotourl.link.field.ValueType;
import java.time.Instant;
import java.util.List;

/**
 * Generates a sample value for each simple link field, so that tests automatically cover newly
 * added fields.
 */
public final class SampleLinkFields {

  public static final LinkContent PLAIN = LinkContent.to("https://example.org/");

  private SampleLinkFields() {}

  /** Returns link content in which only the given field differs from its default. */
  public static LinkContent with(LinkField field) {
    return with(PLAIN, field);
  }

  /** Returns link content in which every simple field differs from its default. */
  public static LinkContent withAll() {
    LinkContent content = PLAIN;
    for (LinkField field : LinkField.SIMPLE) {
      content = with(content, field);
    }
    return content;
  }

  private static LinkContent with(LinkContent content, LinkField field) {
    Object value = value(field);
    return content
        .withSettings(field.set(content.settings(), value))
        .withMetadata(field.set(content.metadata(), value));
  }

  private static Object value(LinkField field) {
    ValueType type = field.type();
    if (!type.choices().isEmpty()) {
      return type.choices().getLast();
    }
    return switch (type.kind()) {
      case BOOLEAN -> !Boolean.TRUE.equals(field.defaultValue());
      case INTEGER -> type.max();
      case TIME -> Instant.ofEpochMilli(1_000L + LinkField.ALL.indexOf(field));
      case LIST -> List.of("a", "b");
      case LINE, TEXT ->
          switch (type.format()) {
            case ANY, ID -> "é" + LinkField.ALL.indexOf(field);
            case URL, TARGET -> "https://example.org/a.png";
            case TEMPLATE -> "https://example.org/{1}";
            case OWNER -> "group:Sales";
          };
      case JSON -> throw new IllegalArgumentException(field + " is not a simple field");
    };
  }
}
