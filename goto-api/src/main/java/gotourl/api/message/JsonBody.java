package gotourl.api.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.message.FieldError.FieldErrors;
import gotourl.json.JsonObject;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.json.RequestValues;
import gotourl.memory.Footprint;
import gotourl.text.Utf16;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.exc.StreamConstraintsException;

/**
 * A strict parser for request bodies: exactly one JSON object (RFC 8259) in valid UTF-8. A
 * duplicate member is a field error. Any other error rejects the whole body.
 */
public final class JsonBody {

  private JsonBody() {}

  /**
   * Estimates the heap bytes that a body needs once it is parsed and converted to a link. Commas
   * inside strings count as separate values too, because rule conditions are split at commas.
   */
  public static int footprint(byte[] body) {
    int values = 0;
    for (byte each : body) {
      values += each == ',' || each == ':' || each == '[' ? 1 : 0;
    }
    return 2 * (Character.BYTES * body.length + Footprint.OBJECT * values);
  }

  /**
   * Parses a JSON object into a map from field name to {@linkplain JsonTree value}, in body order.
   */
  public static Map<String, @Nullable Object> read(byte[] body, FieldErrors faults)
      throws ApiException {
    try (JsonParser parser = JsonReader.requestParser(text(body))) {
      if (parser.nextToken() != JsonToken.START_OBJECT
          || !(JsonReader.tree(parser, () -> duplicate(parser, faults))
              instanceof Map<?, ?> members)) {
        throw malformed("The body is not a JSON object.");
      }
      if (parser.nextToken() != null) {
        throw malformed("The body has unexpected content after the JSON object.");
      }
      if (!isWellFormed(members)) {
        throw malformed("A string in the body contains an unpaired surrogate.");
      }
      return JsonTree.members(members);
    } catch (StreamConstraintsException tooLarge) {
      throw malformed(
          ("The JSON is nested more than %d levels deep, or has a number over %d "
                  + "characters or a field name that is too long.")
              .formatted(JsonReader.MAX_REQUEST_DEPTH, JsonReader.MAX_REQUEST_NUMBER_CHARS));
    } catch (JacksonException notJson) {
      throw malformed(
          "The body is not valid JSON: syntax error at line %d, column %d."
              .formatted(notJson.getLocation().getLineNr(), notJson.getLocation().getColumnNr()));
    }
  }

  /** Returns whether a body starts like a JSON array. */
  public static boolean isArray(byte[] body) {
    for (byte each : body) {
      if (!Character.isWhitespace(each)) {
        return each == '[';
      }
    }
    return false;
  }

  /** Reads the members of a parsed body, and throws if any is invalid. */
  public static RequestValues values(
      Map<String, @Nullable Object> body, JsonObject<RequestValues> request) throws ApiException {
    FieldErrors faults = new FieldErrors();
    RequestValues values = request.read(body, new RequestValues(), faults);
    faults.throwIfAny();
    return values;
  }

  private static String text(byte[] body) throws ApiException {
    if (body.length == 0) {
      throw malformed("The body is empty. Send a JSON object.");
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
    } catch (CharacterCodingException notUtf8) {
      throw malformed("The body is not valid UTF-8.");
    }
  }

  private static void duplicate(JsonParser parser, FieldErrors faults) {
    if (faults.isFull()) {
      return;
    }
    Deque<String> path = new ArrayDeque<>();
    for (TokenStreamContext at = parser.streamReadContext(); at != null; at = at.getParent()) {
      if (at.inObject()) {
        path.addFirst(at.currentName());
      }
    }
    faults.add(FieldError.shape(String.join(".", path), RequestField.REPEATED));
  }

  /** Returns false if any string has an unpaired surrogate, which JSON escapes can produce. */
  private static boolean isWellFormed(@Nullable Object tree) {
    return switch (tree) {
      case String text -> Utf16.isWellFormed(text);
      case Collection<?> items -> {
        for (Object item : items) {
          if (!isWellFormed(item)) {
            yield false;
          }
        }
        yield true;
      }
      case Map<?, ?> members -> isWellFormed(members.keySet()) && isWellFormed(members.values());
      case null, default -> true;
    };
  }

  private static ApiException malformed(String detail) {
    return new ApiException(Problem.MALFORMED, detail);
  }
}
