package gotourl.cli.data;

import gotourl.cli.output.OutputFile;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import gotourl.transfer.export.ExportFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Prints the summary of an export. If the export itself is written to standard output, the summary
 * goes to standard error.
 */
final class ExportResult {

  private ExportResult() {}

  /**
   * Prints the result.
   *
   * @param hasReplaced whether an existing file was replaced
   * @param count the number of exported links or clicks, or empty if unknown
   * @param where a suffix that names the server or data directory
   */
  static void print(
      ResultPrinter results,
      String file,
      boolean hasReplaced,
      ExportFormat form,
      OptionalLong count,
      String where) {
    Terminal terminal = results.terminal();
    if (!results.json()) {
      String written =
          count.isEmpty()
              ? "written"
              : Plural.of(count.getAsLong(), form.containsClicks() ? "click" : "link");
      String replaced = hasReplaced ? "; replaced the existing file" : "";
      terminal.printError(file + ": " + written + where + replaced);
      return;
    }
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    result.put("file", file);
    result.put("form", form.word());
    result.put(
        form.containsClicks() ? "clicks" : "links", count.isPresent() ? count.getAsLong() : null);
    String line = JsonTree.write(result);
    if (file.equals(OutputFile.STANDARD_OUTPUT)) {
      terminal.printError(line);
    } else {
      terminal.println(line);
    }
  }
}
