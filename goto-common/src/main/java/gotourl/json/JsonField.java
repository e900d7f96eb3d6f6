package gotourl.json;

import java.util.Map;

/**
 * The name and type of an object's member. Declare one for a member that is read, or that several
 * {@link JsonObject}s share.
 *
 * @param isRequired whether a request must have the member
 * @param ignoresNull whether null in a request is the same as omitting the member
 */
public record JsonField<V>(String name, JsonType<V> type, boolean isRequired, boolean ignoresNull) {

  public static <V> JsonField<V> of(String name, JsonType<V> type) {
    return new JsonField<>(name, type, false, false);
  }

  public static <V> JsonField<V> of(String name, JsonType<V> type, String description) {
    return of(name, type.describe(description));
  }

  public JsonField<V> required() {
    return new JsonField<>(name, type, true, ignoresNull);
  }

  public JsonField<V> ignoringNull() {
    return new JsonField<>(name, type, isRequired, true);
  }

  /**
   * Returns this member of a stored object, where an error means damage and not a bad request.
   *
   * @throws IllegalArgumentException if the type rejects the value, which is null if it is missing
   */
  public V in(Map<?, ?> object) {
    try {
      return type.parse(object.get(name));
    } catch (InvalidValueException invalid) {
      throw new IllegalArgumentException(name + " " + invalid.reason(), invalid);
    }
  }
}
