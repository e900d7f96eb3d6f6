package gotourl.cli.links;

import gotourl.console.CommandException;
import gotourl.console.JsonInput;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code goto add -}: adds a link for each line of standard input, which is a URL or a JSON object.
 *
 * @param common default fields for all links
 */
record AddWork(Map<String, @Nullable Object> common, Terminal terminal) implements BulkEdit.Work {

  @Override
  public String path() {
    return "links";
  }

  /**
   * Treats any line that is not a JSON object as a URL. Invalid JSON is left for the server to
   * reject.
   */
  @Override
  public String row(String line) {
    Map<String, @Nullable Object> link = new LinkedHashMap<>(common);
    if (!line.startsWith("{")) {
      PlaceholderWarning.print(terminal, line);
      link.put("longUrl", line);
      return JsonTree.write(link);
    }
    try {
      if (JsonInput.parse(line) instanceof Map<?, ?> own) {
        link.putAll(JsonTree.members(own));
        PlaceholderWarning.print(terminal, link.get("longUrl"));
        return common.isEmpty() ? line : JsonTree.write(link);
      }
    } catch (CommandException noJson) {
      return line;
    }
    return line;
  }

  @Override
  public String format(Map<String, @Nullable Object> result) {
    return JsonTree.text(result, "shortUrl");
  }

  @Override
  public String done() {
    return "added";
  }
}
