package gotourl.link.field;

import gotourl.link.LinkContent;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A change of a link, as the new value of each field that it sets. The fields are among {@link
 * LinkField#CONTENT}, and their values are as in {@link LinkField#get(LinkContent)}. Instances are
 * immutable.
 */
public final class LinkPatch {

  public static final LinkPatch NONE = new LinkPatch(new EnumMap<>(LinkField.class));

  private final Map<LinkField, @Nullable Object> values;

  private LinkPatch(Map<LinkField, @Nullable Object> values) {
    this.values = values;
  }

  /** Returns the patch that has the value in {@code after} for each field that differs. */
  public static LinkPatch between(LinkContent before, LinkContent after) {
    // Most links have no settings, and an import compares each of its rows with a link.
    boolean hasSameSettings = before.settings().equals(after.settings());
    Map<LinkField, @Nullable Object> values = new EnumMap<>(LinkField.class);
    for (LinkField field : LinkField.CONTENT) {
      if (!hasSameSettings || !field.isSetting()) {
        Object value = field.get(after);
        if (!Objects.equals(field.get(before), value)) {
          values.put(field, value);
        }
      }
    }
    return new LinkPatch(values);
  }

  /** Returns a copy that also sets this field. A null value restores its default. */
  public LinkPatch with(LinkField field, @Nullable Object value) {
    Map<LinkField, @Nullable Object> more = new EnumMap<>(values);
    more.put(field, value);
    return new LinkPatch(more);
  }

  public LinkPatch without(LinkField field) {
    return values.containsKey(field) ? filter(each -> each != field) : this;
  }

  /** Returns a copy that sets only the fields that pass the test. */
  public LinkPatch filter(Predicate<LinkField> test) {
    Map<LinkField, @Nullable Object> rest = new EnumMap<>(values);
    rest.keySet().removeIf(test.negate());
    return new LinkPatch(rest);
  }

  /** Returns the fields that the patch sets, in the order of {@link LinkField}. */
  public Set<LinkField> fields() {
    return Collections.unmodifiableSet(values.keySet());
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Returns the field's new value, or null if the patch clears it or does not set it. */
  public @Nullable Object get(LinkField field) {
    return values.get(field);
  }

  /** Returns the complete new list of aliases, or empty if the patch does not set them. */
  @SuppressWarnings("unchecked") // The field is a list of strings.
  public Optional<List<String>> aliases() {
    return values.containsKey(LinkField.ALIASES)
        ? Optional.ofNullable((List<String>) get(LinkField.ALIASES))
            .or(() -> Optional.of(List.of()))
        : Optional.empty();
  }

  public LinkContent applyTo(LinkContent content) {
    LinkContent result = content;
    for (LinkField field : values.keySet()) {
      result = field.restore(result, values.get(field));
    }
    return result;
  }

  /** Names only the fields, because the values can be personal data. */
  @Override
  public String toString() {
    return "LinkPatch" + fields();
  }
}
