package gotourl.cli.compare;

import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result for one URL or row.
 *
 * @param subject the URL, or the position of a row that has none
 * @param fix a line for {@code goto import} that removes the difference, or an empty string
 */
public record Finding(
    Result result,
    String subject,
    @Nullable Reply old,
    @Nullable Reply here,
    String remedy,
    String fix) {

  /** The names appear in JSON output, so they must never change. */
  public enum Result {
    SAME("same", "same"),
    OTHER_STATUS("otherStatus", "another status"),
    OTHER_TARGET("otherTarget", "another destination"),
    MISSING_HERE("missingHere", "missing here"),
    MISSING_THERE("missingThere", "missing there"),
    UNKNOWN("unknown", "could not tell"),
    SKIPPED("skipped", "skipped");

    private final String key;
    private final String label;

    Result(String key, String label) {
      this.key = key;
      this.label = label;
    }

    public String key() {
      return key;
    }

    public String label() {
      return label;
    }
  }

  static Finding of(Result result, String subject, String remedy) {
    return new Finding(result, subject, null, null, remedy, "");
  }

  public List<String> lines() {
    String title = result.label + ": " + subject;
    return old == null
        ? List.of(title, "  " + remedy)
        : List.of(
            title,
            "  old:  " + old,
            "  Goto: " + (here == null ? "its own page" : here),
            "  " + remedy);
  }

  public String json() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("result", result.key);
    json.put("subject", subject);
    json.put("old", json(old));
    json.put("goto", json(here));
    json.put("remedy", remedy);
    json.put("fixable", !fix.isEmpty());
    return JsonTree.write(json);
  }

  private static @Nullable Map<String, Object> json(@Nullable Reply reply) {
    return reply == null
        ? null
        : new TreeMap<>(Map.of("status", reply.status(), "location", reply.location()));
  }
}
