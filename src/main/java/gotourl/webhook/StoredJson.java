package gotourl.webhook;

import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a JSON object that this package has stored. A missing member has its type's empty value.
 * Invalid JSON and invalid times cause an {@link IllegalArgumentException}.
 */
record StoredJson(Map<String, @Nullable Object> members) {
  static StoredJson parse(String text) {
    return JsonReader.object(text)
        .map(StoredJson::new)
        .orElseThrow(() -> new IllegalArgumentException("the text is not a JSON object"));
  }

  String text(String name) {
    return JsonTree.text(members, name);
  }

  long number(String name) {
    return JsonTree.count(members, name);
  }

  boolean flag(String name) {
    return Boolean.TRUE.equals(members.get(name));
  }

  Instant time(String name) {
    try {
      return Instant.parse(text(name));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(name + " is not a time", e);
    }
  }

  Optional<Instant> optionalTime(String name) {
    return members.get(name) == null ? Optional.empty() : Optional.of(time(name));
  }

  List<String> texts(String name) {
    return members.get(name) instanceof List<?> items
        ? items.stream().map(String::valueOf).toList()
        : List.of();
  }

  Optional<StoredJson> object(String name) {
    return members.get(name) instanceof Map<?, ?> object
        ? Optional.of(new StoredJson(JsonTree.members(object)))
        : Optional.empty();
  }

  List<StoredJson> objects(String name) {
    return JsonTree.objects(members.get(name)).stream().map(StoredJson::new).toList();
  }
}
