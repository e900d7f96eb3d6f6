package gotourl.compat.mcp;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.compat.NativeReply;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.text.Utf16;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Shortens the API's responses, because everything in a result takes up the model's context. */
final class ToolResults {

  private static final int MAX_LISTED_CHARS = 300;

  private static final List<String> LONG_TEXTS = List.of("longUrl", "title", "value");

  /** The members of a link that repeat others, or that no tool has a use for. */
  private static final Set<String> OMITTED =
      Set.of("shortCode", "domain", "enabled", "version", "author", "ruleIds", "titleFetched");

  private ToolResults() {}

  static boolean isEmpty(@Nullable Object value) {
    return value == null || value.equals("") || value.equals(List.of());
  }

  /** Returns the link of a response with its warnings, or throws the response's error. */
  static Map<String, @Nullable Object> link(NativeReply reply) throws ApiException {
    Map<String, @Nullable Object> result = link(reply.orThrow());
    if (result.isEmpty()) {
      result.put("saved", true);
    }
    List<String> warnings = reply.headers(ApiResponse.WARNING);
    if (!warnings.isEmpty()) {
      result.put("warnings", warnings);
    }
    return result;
  }

  /** Returns the fields of a link that are set. Its clicks omit bots, as in the dashboard. */
  static Map<String, @Nullable Object> link(Map<String, @Nullable Object> link) {
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    link.forEach((name, value) -> {
      if (name.equals("clicks") && value instanceof Map<?, ?> clicks) {
        result.put(name, JsonTree.count(clicks, "total") - JsonTree.count(clicks, "bots"));
      } else if (!OMITTED.contains(name) && !isUnset(name, value)) {
        result.put(name, value);
      }
    });
    return result;
  }

  private static boolean isUnset(String name, @Nullable Object value) {
    return isEmpty(value)
        || Boolean.FALSE.equals(value)
        || (name.equals("extraPath") && "none".equals(value))
        || (value instanceof JsonReader.Numeral(String digits) && digits.equals("0"));
  }

  /** Cuts the long texts in a row of a list, and names them in the member {@code cut}. */
  static Map<String, @Nullable Object> cut(Map<String, @Nullable Object> row) {
    List<String> names = new ArrayList<>();
    for (String name : LONG_TEXTS) {
      if (row.get(name) instanceof String text && !Utf16.fits(text, MAX_LISTED_CHARS)) {
        row.put(name, Utf16.truncate(text, MAX_LISTED_CHARS));
        names.add(name);
      }
    }
    if (!names.isEmpty()) {
      row.put("cut", names);
    }
    return row;
  }

  /** Returns the named members of an object, unless they are null. */
  static Map<String, @Nullable Object> only(Map<?, ?> object, String... names) {
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    for (String name : names) {
      if (object.get(name) != null) {
        result.put(name, object.get(name));
      }
    }
    return result;
  }

  /** Returns the message of an error, with what the API reports beside it. */
  static String message(NativeReply problem) {
    StringJoiner lines = new StringJoiner("\n");
    if (problem.fieldErrors().size() > 1) {
      problem
          .fieldErrors()
          .forEach(each -> lines.add(each.get("field") + " " + each.get("reason")));
    } else {
      lines.add(problem.detail());
    }
    if (problem.json().get("shortUrl") instanceof String url) {
      lines.add("That link is " + url);
    }
    problem.header("Retry-After").ifPresent(wait -> lines.add("Retry after " + wait + " s."));
    return lines.toString();
  }
}
