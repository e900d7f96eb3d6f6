package gotourl.transfer.model;

import gotourl.json.Timestamp;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.TagName;
import gotourl.link.field.LinkField;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads, copies and spells the fields that an import can change: the simple fields, the target, the
 * tags, the rules, the password, and {@code STATE}, which stands for being in the trash.
 */
public final class FieldValues {

  /** Separates the tags in a cell. Tag names cannot contain this character. */
  public static final String TAG_SEPARATOR = ",";

  /** Separates the items of lists other than tags, such as previous codes. */
  public static final String LIST_SEPARATOR = " ";

  private static final LinkContent BLANK = LinkContent.to("");

  private FieldValues() {}

  /** Returns a value that {@code equals} can compare, or null if the field is unset. */
  public static @Nullable Object get(LinkField field, LinkContent content) {
    LinkSettings settings = content.settings();
    return switch (field) {
      case LONG_URL -> content.target();
      case TAGS -> content.metadata().tags().names().stream().map(TagName::text).toList();
      case RULES -> settings.rules();
      case PASSWORD -> settings.password().orElse(null);
      case STATE -> settings.trashed();
      default -> field.get(settings, content.metadata());
    };
  }

  public static boolean isSame(LinkField field, LinkContent one, LinkContent other) {
    return Objects.equals(get(field, one), get(field, other));
  }

  public static boolean isDefault(LinkField field, LinkContent content) {
    return field.isSimple()
        ? field.getUnlessDefault(content.settings(), content.metadata()) == null
        : isSame(field, content, BLANK);
  }

  /** Returns {@code to} with the value that the field has in {@code from}. */
  public static LinkContent copy(LinkField field, LinkContent from, LinkContent to) {
    LinkSettings settings = to.settings();
    return switch (field) {
      case LONG_URL -> to.withTarget(from.target());
      case TAGS -> to.withMetadata(to.metadata().withTags(from.metadata().tags()));
      case RULES -> to.withSettings(settings.withRules(from.settings().rules()));
      case PASSWORD -> to.withSettings(settings.withPassword(from.settings().password()));
      case STATE -> to.withSettings(settings.withTrashed(from.settings().trashed()));
      default -> {
        Object value = field.get(from.settings(), from.metadata());
        yield value != null
            ? field.restore(to, value)
            : to.withSettings(field.set(settings, null))
                .withMetadata(field.set(to.metadata(), null));
      }
    };
  }

  /** Spells a value as a cell of Goto's CSV format. */
  public static String text(LinkField field, @Nullable Object value) {
    String separator = field == LinkField.TAGS ? TAG_SEPARATOR : LIST_SEPARATOR;
    return switch (value) {
      case null -> "";
      case Instant time -> Timestamp.of(time);
      case List<?> items ->
          items.stream().map(Object::toString).collect(Collectors.joining(separator));
      default -> value.toString();
    };
  }
}
