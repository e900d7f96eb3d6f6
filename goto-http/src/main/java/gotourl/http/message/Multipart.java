package gotourl.http.message;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a multipart/form-data body (RFC 7578) that is completely in memory.
 *
 * <pre>
 * --boundary CRLF
 * Content-Disposition: form-data; name="url" CRLF
 * CRLF
 * value CRLF
 * --boundary--
 * </pre>
 *
 * @param parts the undecoded fields, up to the first malformed part
 * @param isComplete whether the final delimiter was reached
 */
record Multipart(List<Map.Entry<String, String>> parts, boolean isComplete) {

  /** The longest boundary that RFC 2046, section 5.1.1, allows. */
  private static final int MAX_BOUNDARY_LENGTH = 70;

  private static final Pattern BOUNDARY =
      Pattern.compile(";\\s*boundary=(?:\"([^\"]*)\"|([^;\\s]*))", Pattern.CASE_INSENSITIVE);
  private static final Pattern NAME =
      Pattern.compile(
          "(?:^|\r\n)content-disposition:\\s*form-data;[^\r\n]*?\\bname=(?:\"([^\"\r\n]*)\"|([^;\\s]*))",
          Pattern.CASE_INSENSITIVE);

  /** Reads the first field with this name, even if a later part is malformed. */
  Form.Read read(String field) {
    for (Map.Entry<String, String> part : parts) {
      if (part.getKey().equals(field)) {
        return Form.part(part.getValue());
      }
    }
    return isComplete ? Form.MISSING : new Form.Malformed();
  }

  /** Returns all fields except files, or null if the body is malformed. */
  @Nullable List<Map.Entry<String, String>> fields() {
    if (!isComplete) {
      return null;
    }
    List<Map.Entry<String, String>> fields = new ArrayList<>();
    for (Map.Entry<String, String> part : parts) {
      if (!(Form.part(part.getValue()) instanceof Form.Value(String value))) {
        return null;
      }
      fields.add(Map.entry(part.getKey(), value));
    }
    return fields;
  }

  static Multipart parse(String body, String contentType) {
    Matcher found = BOUNDARY.matcher(contentType);
    String boundary = found.find() ? either(found) : "";
    if (boundary.isEmpty() || boundary.length() > MAX_BOUNDARY_LENGTH) {
      return new Multipart(List.of(), false);
    }
    // A preamble may precede the first delimiter. Prepending CRLF lets the first delimiter match
    // the same pattern as the others.
    String text = "\r\n" + body;
    String delimiter = "\r\n--" + boundary;
    List<Map.Entry<String, String>> parts = new ArrayList<>();
    int at = text.indexOf(delimiter);
    while (at >= 0) {
      int part = at + delimiter.length();
      if (text.startsWith("--", part)) {
        return new Multipart(parts, true);
      }
      int head = text.indexOf("\r\n", part);
      int value = head < 0 ? -1 : text.indexOf("\r\n\r\n", head);
      int end = value < 0 ? -1 : text.indexOf(delimiter, value + 2);
      if (end < 0) {
        break;
      }
      String name = fieldName(text.substring(head, value));
      if (name != null) {
        parts.add(Map.entry(name, end < value + 4 ? "" : text.substring(value + 4, end)));
      }
      at = end;
    }
    return new Multipart(parts, false);
  }

  /** Returns the name in a part's headers, or null if the part has no name or is a file. */
  private static @Nullable String fieldName(String head) {
    Matcher name = NAME.matcher(head);
    return name.find() && !head.toLowerCase(Locale.ROOT).contains("filename=")
        ? either(name)
        : null;
  }

  /** Returns the quoted value of the match, or else the unquoted one. */
  private static String either(Matcher matcher) {
    String quoted = matcher.group(1);
    return quoted != null ? quoted : matcher.group(2);
  }
}
