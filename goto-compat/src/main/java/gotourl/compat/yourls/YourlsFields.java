package gotourl.compat.yourls;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The fields of a response or of an object in it, in order. */
final class YourlsFields {
  private final Map<String, Object> values = new LinkedHashMap<>();

  /** Adds a string, a number, a boolean or more fields. */
  YourlsFields add(String name, Object value) {
    values.put(name, value);
    return this;
  }

  Set<Map.Entry<String, Object>> entries() {
    return values.entrySet();
  }
}
