package gotourl.transfer.redirects;

import gotourl.transfer.model.AddedParameters;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the maps in a JSON document: objects whose keys are short codes, and whose values are
 * targets or objects with a target. A code can be any word, even {@code url}, so the values decide.
 */
public final class JsonMaps {

  /** The column name for a map's keys, which is one of the names for the short code. */
  public static final String KEY = "key";

  /**
   * Where a document has maps.
   *
   * @param isDocument whether the whole document is a map
   * @param isList whether the document is a list with one entry in each item
   * @param sections the top-level fields that hold maps
   */
  public record Places(boolean isDocument, boolean isList, List<String> sections) {

    static final Places NONE = new Places(false, false, List.of());

    public boolean exist() {
      return !equals(NONE);
    }
  }

  private static final Pattern TARGET =
      Pattern.compile("(?i)[a-z][a-z0-9+.-]*://|mailto:|tel:|/|www\\.|[a-z0-9.-]+\\.[a-z]{2,}/");

  private final Predicate<String> isFieldName;
  private final Predicate<List<String>> areLinkFields;

  /**
   * Creates a finder for maps.
   *
   * @param isFieldName tests whether a link can have a field with this name
   * @param areLinkFields tests whether these field names include a code and a target
   */
  public JsonMaps(Predicate<String> isFieldName, Predicate<List<String>> areLinkFields) {
    this.isFieldName = isFieldName;
    this.areLinkFields = areLinkFields;
  }

  /** Passes the name of each top-level field that holds a map, reading the whole document. */
  public void findSections(InputStream json, Consumer<String> sections) {
    JsonOutline.forEachField(
        json,
        (name, value) -> {
          if (value instanceof Map<?, ?> section && isMap(section)) {
            sections.accept(name);
          }
        });
  }

  /** Finds the maps at the start of a document. */
  public Places find(byte[] head) {
    Object outline = JsonOutline.of(head);
    if (outline instanceof List<?> items) {
      return new Places(false, isListOfEntries(items), List.of());
    }
    if (!(outline instanceof Map<?, ?> root) || containsList(root)) {
      return Places.NONE;
    }
    if (isMap(root)) {
      return new Places(true, false, List.of());
    }
    if (isLink(root) || isColumnOriented(root)) {
      return Places.NONE;
    }
    List<String> sections =
        root.entrySet().stream()
            .filter(entry -> entry.getValue() instanceof Map<?, ?> section && isMap(section))
            .map(entry -> entry.getKey().toString())
            .toList();
    return new Places(false, false, sections);
  }

  /**
   * Finds the unknown name under which each object of a map has its only URL. Such objects are
   * links, because as sections they would all have the same single code.
   */
  public Optional<String> findTargetField(byte[] head) {
    if (!(JsonOutline.of(head) instanceof Map<?, ?> root) || isMap(root)) {
      return Optional.empty();
    }
    List<Map<?, ?>> outer = objectsIn(root);
    boolean isWrapped = outer.size() == 1 && !isMap(outer.getFirst());
    List<String> names = new ArrayList<>();
    for (Map<?, ?> object : isWrapped ? objectsIn(outer.getFirst()) : outer) {
      if (hasTarget(object) || objectsIn(object).stream().anyMatch(this::hasTarget)) {
        return Optional.empty();
      }
      // An object without a URL may be cut off. If it is complete, the import rejects its row.
      textFields(object).stream().filter(name -> isTarget(object.get(name))).forEach(names::add);
    }
    return names.size() > 1 && Set.copyOf(names).size() == 1
        ? Optional.of(names.getFirst()).filter(name -> !isField(name) && !name.matches("\\d*"))
        : Optional.empty();
  }

  private static List<Map<?, ?>> objectsIn(Map<?, ?> object) {
    return JsonOutline.items(List.copyOf(object.values())).toList();
  }

  /** Returns whether there is a list of objects, next to which URLs are metadata such as "next". */
  private boolean containsList(Map<?, ?> object) {
    return object.values().stream()
        .anyMatch(value ->
            switch (value) {
              case List<?> items -> items.stream().anyMatch(Map.class::isInstance);
              case Map<?, ?> inner -> !hasTarget(inner) && containsList(inner);
              default -> false;
            });
  }

  private boolean isColumnOriented(Map<?, ?> root) {
    return root.entrySet().stream()
        .anyMatch(entry ->
            isField(entry.getKey())
                && entry.getValue() instanceof Map<?, ?> column
                && column.containsKey("0"));
  }

  private boolean isListOfEntries(List<?> items) {
    Map<Object, Object> entries = new HashMap<>();
    for (Object item : items) {
      if (!(item instanceof Map<?, ?> entry) || entry.size() > 1) {
        return false;
      }
      entries.putAll(entry);
    }
    // A key that most items share is a field name, and so is the key of a single wrapped link.
    return 2 * entries.size() > items.size()
        && entries.values().stream().allMatch(String.class::isInstance)
        && isMap(entries);
  }

  private boolean isMap(Map<?, ?> object) {
    long urls = object.values().stream().filter(JsonMaps::isTarget).count();
    // A URL that adds a query to the object's "url", as an admin link does, is a further field of
    // that link.
    String own =
        Stream.of("longUrl", "url", "target", "destination")
            .map(object::get)
            .filter(JsonMaps::isTarget)
            .map(String::valueOf)
            .findFirst()
            .orElse(null);
    long urlsOfCodes =
        object.entrySet().stream()
            .filter(entry -> isTarget(entry.getValue()) && !isField(entry.getKey()))
            .filter(entry ->
                own == null || AddedParameters.of(String.valueOf(entry.getValue()), own).isEmpty())
            .count();
    if (isLink(object)) {
      // Codes such as "source" and "website" are also the names of a link's fields.
      return urlsOfCodes > 0 && (urls == object.size() || 2 * urlsOfCodes > object.size());
    }
    List<Map<?, ?>> objects = new ArrayList<>();
    for (Object value : object.values()) {
      if (value instanceof Map<?, ?> inner && hasTarget(inner)) {
        objects.add(inner);
      }
    }
    // A single such object may be a section in which one code is named like a target field.
    int links = objects.size() == 1 && isMap(objects.getFirst()) ? 0 : objects.size();
    long entries = urls + links;
    // Exactly half is enough for an object without a target field, which cannot be a link.
    return urlsOfCodes + links > 0
        && (2 * entries > object.size() || (2 * entries == object.size() && !hasTarget(object)));
  }

  private static boolean isTarget(@Nullable Object value) {
    return value instanceof String text && TARGET.matcher(text.strip()).lookingAt();
  }

  private boolean isField(Object name) {
    return isFieldName.test(name.toString());
  }

  private boolean isLink(Map<?, ?> object) {
    return areLinkFields.test(textFields(object));
  }

  private boolean hasTarget(Map<?, ?> object) {
    List<String> names = textFields(object);
    names.add(KEY);
    return areLinkFields.test(names);
  }

  private static List<String> textFields(Map<?, ?> object) {
    List<String> names = new ArrayList<>();
    object.forEach((name, value) -> {
      if (value instanceof String) {
        names.add(name.toString());
      }
    });
    return names;
  }
}
