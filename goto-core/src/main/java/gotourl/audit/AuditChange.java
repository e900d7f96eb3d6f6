package gotourl.audit;

import gotourl.json.JsonTree;
import gotourl.text.Utf16;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The old and new value of a field, as JSON trees. Null means that the field had no value. */
public record AuditChange(String field, @Nullable Object from, @Nullable Object to) {

  /** The limit on a value. It keeps events small, although a domain can hold whole files. */
  static final int MAX_VALUE_CHARS = 500;

  /** Fields that the event already has, or that change without anyone editing them. */
  private static final Set<String> IGNORED =
      Set.of("number", "createdAt", "lastUsedAt", "lastSignInAt");

  /**
   * Compares two states of a JSON object. A list of objects with IDs, such as a user's API keys,
   * yields one change for each item that was added, changed or removed.
   */
  public static List<AuditChange> between(
      Map<String, ? extends @Nullable Object> before,
      Map<String, ? extends @Nullable Object> after) {
    List<AuditChange> changes = new ArrayList<>();
    for (String field : union(before.keySet(), after.keySet())) {
      Object from = clean(before.get(field));
      Object to = clean(after.get(field));
      // A flag that is off equals a missing one, so a new object lists only what is set.
      boolean isSame =
          Objects.equals(
              Objects.requireNonNullElse(from, false), Objects.requireNonNullElse(to, false));
      if (IGNORED.contains(field) || isSame) {
        continue;
      }
      Map<String, Object> oldItems = itemsById(from);
      Map<String, Object> newItems = itemsById(to);
      if (oldItems.isEmpty() && newItems.isEmpty()) {
        changes.add(new AuditChange(field, from, to));
      }
      for (String id : union(oldItems.keySet(), newItems.keySet())) {
        if (!Objects.equals(oldItems.get(id), newItems.get(id))) {
          changes.add(new AuditChange(field, oldItems.get(id), newItems.get(id)));
        }
      }
    }
    return changes;
  }

  private static List<String> union(Set<String> one, Set<String> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  /** Removes the ignored fields of nested objects, and treats an empty list as no value. */
  private static @Nullable Object clean(@Nullable Object value) {
    if (value instanceof Map<?, ?> object) {
      Map<String, @Nullable Object> kept = new LinkedHashMap<>(JsonTree.members(object));
      kept.keySet().removeAll(IGNORED);
      return kept;
    }
    if (value instanceof List<?> items) {
      return items.isEmpty() ? null : items.stream().map(AuditChange::clean).toList();
    }
    return value;
  }

  private static Map<String, Object> itemsById(@Nullable Object list) {
    Map<String, Object> items = new LinkedHashMap<>();
    for (Map<String, @Nullable Object> item : JsonTree.objects(list)) {
      if (item.get("id") instanceof String id) {
        items.put(id, item);
      }
    }
    return items;
  }

  AuditChange shortened() {
    return new AuditChange(shortenText(field), shorten(from), shorten(to));
  }

  /** Replaces a value that is too long with the start of its text. */
  static @Nullable Object shorten(@Nullable Object value) {
    String text = value instanceof String string ? string : JsonTree.write(value);
    return Utf16.fits(text, MAX_VALUE_CHARS) ? value : shortenText(text);
  }

  private static String shortenText(String text) {
    return Utf16.fits(text, MAX_VALUE_CHARS) ? text : Utf16.truncate(text, MAX_VALUE_CHARS) + "…";
  }

  static AuditChange parse(@Nullable Object json) {
    if (json instanceof Map<?, ?> members && members.get("field") instanceof String field) {
      return new AuditChange(field, members.get("from"), members.get("to"));
    }
    throw new IllegalArgumentException("a change must have a field");
  }
}
