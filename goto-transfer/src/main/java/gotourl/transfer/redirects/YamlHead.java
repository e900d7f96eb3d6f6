package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Converts the start of a YAML file to JSON for format detection. */
public final class YamlHead {

  /** Limits the JSON, which aliases can make much longer than the YAML. */
  private static final int MAX_JSON_BYTES = 1 << 17;

  /** The number of lines to check, enough to get past a title such as "Source: URL" in a CSV. */
  private static final int LINES = 3;

  private static final Pattern IGNORED = Pattern.compile("\\s*(?:#|$)|---|%YAML");

  /** Matches an item, a key, or an indented line, which may continue a value. */
  private static final Pattern YAML = Pattern.compile("-(?:\\s|$)|[^{\\[].*?:(?:\\s|$)|\\s");

  private YamlHead() {}

  /**
   * Returns as much JSON as the head yields, or nothing if it does not look like YAML. In that case
   * the YAML parser is not loaded.
   */
  public static byte[] toJson(byte[] head) {
    String text = new String(head, UTF_8); // Replaces a character that the head cuts in two.
    List<String> lines =
        text.lines().filter(line -> !IGNORED.matcher(line).lookingAt()).limit(LINES).toList();
    if (lines.isEmpty()
        || lines.getFirst().stripLeading().matches("[{\\[].*")
        || !lines.stream().allMatch(line -> YAML.matcher(line).lookingAt())) {
      return new byte[0];
    }
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    try {
      YamlToJson.convert(new ByteArrayInputStream(text.getBytes(UTF_8)), json, MAX_JSON_BYTES);
    } catch (IOException cutOff) {
      // The part before the error is enough to detect the format. The import reports real errors.
    }
    return json.toByteArray();
  }
}
