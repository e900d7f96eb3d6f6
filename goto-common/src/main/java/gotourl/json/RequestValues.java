package gotourl.json;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The valid members of a request, for {@link JsonObject#request}. Not thread-safe. */
public final class RequestValues {

  private final Map<String, Object> values = new HashMap<>();
  private final Map<String, JsonType.Converter<?, ?>> checks = new HashMap<>();

  /** Adds a check that needs more than the value, such as the caller. It may replace the value. */
  public <V> RequestValues checking(JsonField<V> field, JsonType.Converter<V, V> check) {
    checks.put(field.name(), check);
    return this;
  }

  @SuppressWarnings("unchecked") // The check was added for a field with this name and type.
  public <V> void put(JsonField<V> field, V value) throws InvalidValueException {
    var check = (JsonType.Converter<V, V>) checks.get(field.name());
    values.put(field.name(), check == null ? value : check.convert(value));
  }

  /** Returns a member's value, or empty if it is absent or invalid. */
  @SuppressWarnings("unchecked") // The value was put for a field with this name and type.
  public <V> Optional<V> find(JsonField<V> field) {
    return Optional.ofNullable((V) values.get(field.name()));
  }

  /** Returns the value of a required member, in a request without errors. */
  public <V> V get(JsonField<V> field) {
    return find(field).orElseThrow();
  }
}
