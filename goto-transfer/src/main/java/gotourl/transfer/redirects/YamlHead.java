package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/** Converts the start of a YAML file to JSON for format detection. */
public final class YamlHead {

  /** Limits the JSON, which aliases can make much longer than the YAML. */
  private static final int MAX_JSON_BYTES = 1 << 17;

  /** The number of lines to check, enough to get past a title such as "Source: URL" in a CSV. */
  private static final int LINES = 3;

  private static final Pattern IGNORED = Pattern.compile("\\s*(?:#|$)|---|%YAML");

  /** Matches an item, a key, or an indented line, which may continue a value. */
  private static final Pattern YAML = Pattern.compile("-(?:\\s|$)|[^{\\[].*?:(?:\\s|$)|\\s");

  /** Matches an item or a key, but no row of a table. */
  private static final Pattern ENTRY = Pattern.compile("\\s*+(?:-|[^,;|\\t:{\\[]++:)(?:\\s|$)");

  private YamlHead() {}

  /**
   * Returns as much JSON as the head yields, or nothing if it does not look like YAML. In that case
   * the YAML parser is not loaded.
   */
  public static byte[] toJson(byte[] head) {
    String text = new String(head, UTF_8); // Replaces a character that the head cuts in two.
    List<String> lines = firstLines(text);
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

  /** Returns the syntax error in the start of a file that clearly begins as YAML. */
  public static Optional<String> syntaxError(byte[] head, boolean isWholeFile) {
    List<String> lines = firstLines(new String(head, UTF_8));
    if (lines.size() < 2 || !lines.stream().allMatch(line -> ENTRY.matcher(line).lookingAt())) {
      return Optional.empty();
    }
    ByteArrayInputStream yaml = new ByteArrayInputStream(head);
    try {
      YamlToJson.convert(yaml, OutputStream.nullOutputStream(), MAX_JSON_BYTES);
      return Optional.empty();
    } catch (IOException e) {
      boolean mayBeCutOff = !isWholeFile && yaml.available() == 0;
      return e.getCause() instanceof MarkedYamlEngineException && !mayBeCutOff
          ? Optional.ofNullable(e.getMessage())
          : Optional.empty();
    }
  }

  private static List<String> firstLines(String text) {
    return text.lines().filter(line -> !IGNORED.matcher(line).lookingAt()).limit(LINES).toList();
  }
}
