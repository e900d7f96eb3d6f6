package gotourl.transfer.redirects;

import gotourl.json.JsonReader;
import gotourl.json.JsonReader.Numeral;
import gotourl.transfer.model.QuotedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads one object of a large document into memory. An object that is too large is still read to
 * its end, so that the rest of the document can be imported.
 */
final class LimitedJsonTree {

  /** Far more than a rule with the longest possible target needs. */
  private static final int MAX_CHARS = 1 << 17;

  /** Gives empty values a size too. */
  private static final int VALUE_CHARS = 8;

  private final JsonParser in;
  private long chars;
  private String fault = "";

  LimitedJsonTree(JsonParser in) {
    this.in = in;
  }

  /** Returns why the object that was read is incomplete, or an empty string. */
  String fault() {
    return fault;
  }

  Map<String, @Nullable Object> readObject() {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    while (in.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = in.currentName();
      var _ = in.nextToken();
      Object value = readValue();
      if (members.containsKey(name)) {
        fault = "the field " + QuotedText.of(name) + " appears twice";
      } else if (tryCount(name.length())) {
        members.put(name, value);
      }
    }
    return members;
  }

  private List<@Nullable Object> readArray() {
    List<@Nullable Object> items = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      Object item = readValue();
      if (tryCount(0)) {
        items.add(item);
      }
    }
    return items;
  }

  private @Nullable Object readValue() {
    return switch (in.currentToken()) {
      case START_OBJECT -> readObject();
      case START_ARRAY -> readArray();
      case VALUE_STRING -> counted(JsonReader.string(in, MAX_CHARS));
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Numeral(counted(in.getString()));
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      default -> null;
    };
  }

  private String counted(String text) {
    chars += text.length();
    return text;
  }

  private boolean tryCount(int length) {
    chars += length + VALUE_CHARS;
    if (chars > MAX_CHARS) {
      fault = "the rule is longer than " + MAX_CHARS + " characters";
    }
    return chars <= MAX_CHARS;
  }
}
