package gotourl.transfer.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.json.JsonWriter;
import gotourl.json.Timestamp;
import gotourl.link.Tags;
import gotourl.link.field.LinkField;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Spells the values of link fields as cells. */
public final class FieldValues {

  /** Separates the tags in a cell. Tag names cannot contain this character. */
  public static final String TAG_SEPARATOR = ",";

  /** Separates the items of lists other than tags, such as previous codes. */
  public static final String LIST_SEPARATOR = " ";

  /** Finds an item that an import would split or take for an array. Its list is written as JSON. */
  private static final Pattern SPECIAL = Pattern.compile("[,;|]|^[\\[{]");

  private FieldValues() {}

  /** Spells a value as a cell of Goto's CSV format. */
  public static String text(LinkField field, @Nullable Object value) {
    String separator = field == LinkField.TAGS ? TAG_SEPARATOR : LIST_SEPARATOR;
    return switch (value) {
      case null -> "";
      case Instant time -> Timestamp.of(time);
      case Tags tags -> text(field, tags.names());
      case List<?> items
          when items.stream().anyMatch(item -> SPECIAL.matcher(item.toString()).find()) ->
          new String(
              JsonWriter.bytes(json ->
                  json.writeArray(
                      items.stream().map(Object::toString).toArray(String[]::new),
                      0,
                      items.size())),
              UTF_8);
      case List<?> items ->
          items.stream().map(Object::toString).collect(Collectors.joining(separator));
      default -> value.toString();
    };
  }
}
