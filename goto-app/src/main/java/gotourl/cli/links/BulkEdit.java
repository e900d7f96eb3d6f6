package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ErrorMapper;
import gotourl.cli.client.HttpReply;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.JsonInput;
import gotourl.json.JsonReader.Numeral;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command for many links, one per line of standard input. Each input line produces one
 * output line, which is empty if the input was blank or rejected, so that input and output can be
 * joined with {@code paste}. With {@code -json}, each result includes its line number instead.
 *
 * <p>Lines are sent in batches, because the HTTP client does not read the response until it has
 * sent the whole request. Until then the response must fit into the socket buffers.
 */
final class BulkEdit {

  /** The operation to apply to each link. */
  interface Work {

    String path();

    /**
     * Converts an input line to a row for the API.
     *
     * @throws CommandException if the line is invalid; the other lines are still processed
     */
    String row(String line) throws CommandException;

    String format(Map<String, @Nullable Object> result);

    /** Returns the past participle for messages, such as "added" in "3 links added". */
    String done();
  }

  /** The command-line argument that makes a command read links from standard input. */
  static final String STANDARD_INPUT = "-";

  /**
   * The maximum number of rows per batch. Their results need a few hundred kilobytes at most, which
   * fits easily into the socket and server buffers.
   */
  private static final int MAX_ROWS = 1_000;

  /**
   * The maximum batch size in characters, so that a request fits into the buffers. A longer row is
   * sent alone.
   */
  private static final int MAX_ROW_CHARS = 256 * 1024;

  private final ApiClient api;
  private final Work work;
  private final ResultPrinter results;

  private final StringBuilder rows = new StringBuilder();

  /** Input line numbers of the rows in the current batch. */
  private final List<Integer> lines = new ArrayList<>();

  private int done;
  private int refused;

  /** Number of output lines so far (text output only). */
  private int written;

  BulkEdit(ApiClient api, Work work, ResultPrinter results) {
    this.api = api;
    this.work = work;
    this.results = results;
  }

  /** Processes all input. A rejected line does not stop the others. */
  void run() throws CommandException {
    int number = InputLines.read(results.terminal(), this::take);
    send();
    writeEmptyLines(number);
    if (refused > 0) {
      throw new CommandException(
          "%s %s, %d failed".formatted(Plural.of(done, "link"), work.done(), refused));
    }
  }

  private void take(String text, int line) throws CommandException {
    String row;
    try {
      row = work.row(text);
    } catch (CommandException noRow) {
      if (noRow.exitCode() == ExitCode.TEMPORARY_FAILURE) {
        throw noRow;
      }
      send();
      print(refusal(String.valueOf(noRow.getMessage())), line);
      return;
    }
    if (lines.size() == MAX_ROWS || rows.length() + row.length() > MAX_ROW_CHARS) {
      send();
    }
    rows.append(row).append('\n');
    lines.add(line);
  }

  private static Map<String, @Nullable Object> refusal(String reason) {
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    result.put("row", "");
    result.put("status", new Numeral("400"));
    result.put("problem", Map.of("detail", reason));
    return result;
  }

  private void send() throws CommandException {
    if (lines.isEmpty()) {
      return;
    }
    List<Map<String, @Nullable Object>> parsedResults = parsedResults(sent());
    requireMatchingRows(parsedResults);
    for (int i = 0; i < parsedResults.size(); i++) {
      print(parsedResults.get(i), lines.get(i));
    }
    if (parsedResults.size() < lines.size()) {
      throw CommandException.temporary(
          "the server returned no result from line %d onward; %s %s before that"
              .formatted(lines.get(parsedResults.size()), Plural.of(done, "link"), work.done()));
    }
    rows.setLength(0);
    lines.clear();
  }

  /**
   * Parses the results, stopping at the first incomplete one in case the response was truncated.
   */
  private static List<Map<String, @Nullable Object>> parsedResults(HttpReply answer) {
    List<Map<String, @Nullable Object>> parsedResults = new ArrayList<>();
    for (String line : answer.text().lines().toList()) {
      Map<String, @Nullable Object> result = result(line);
      if (result.isEmpty()) {
        break;
      }
      parsedResults.add(result);
    }
    return parsedResults;
  }

  /** Parses one result. Returns an empty map if the line is incomplete. */
  private static Map<String, @Nullable Object> result(String line) {
    try {
      return JsonInput.parse(line) instanceof Map<?, ?> members
          ? JsonTree.members(members)
          : Map.of();
    } catch (CommandException torn) {
      return Map.of();
    }
  }

  /** Checks that each result belongs to the row that was sent at the same position. */
  private void requireMatchingRows(List<Map<String, @Nullable Object>> parsedResults)
      throws CommandException {
    boolean fits = parsedResults.size() <= lines.size();
    for (int i = 0; i < parsedResults.size(); i++) {
      fits &= Integer.toString(i + 1).equals(JsonTree.text(parsedResults.get(i), "row"));
    }
    if (!fits) {
      throw new CommandException(
          "the response does not match the request, so data may have been lost in transit; %s"
              .formatted(unknown()));
    }
  }

  private HttpReply sent() throws CommandException {
    try {
      return api.postRows(work.path(), rows.toString());
    } catch (CommandException failure) {
      results.terminal().printError(unknown());
      throw failure;
    }
  }

  private String unknown() {
    return "the result is unknown from line %d onward; %s %s before that"
        .formatted(lines.getFirst(), Plural.of(done, "link"), work.done());
  }

  private void print(Map<String, @Nullable Object> row, int line) {
    if (results.json()) {
      row.put("row", new Numeral(Integer.toString(line)));
    }
    if (!isDone(row)) {
      if (results.json()) {
        refused++;
        results.terminal().println(JsonTree.write(row));
      } else {
        refuse(line, reason(row.get("problem")));
      }
      return;
    }
    done++;
    if (!results.json()) {
      for (Map<String, @Nullable Object> warning : JsonTree.objects(row.get("warnings"))) {
        results.terminal().printError("line " + line + ": " + JsonTree.text(warning, "message"));
      }
      writeEmptyLines(line - 1);
      written++;
    }
    results.terminal().println(results.json() ? JsonTree.write(row) : work.format(row));
  }

  /**
   * Returns whether a row succeeded. A row with a {@code problem} field has failed, whatever its
   * status.
   */
  private static boolean isDone(Map<String, @Nullable Object> row) {
    return JsonTree.text(row, "status").startsWith("2") && row.get("problem") == null;
  }

  private void refuse(int line, String reason) {
    refused++;
    writeEmptyLines(line);
    results.terminal().printError("line " + line + ": " + reason);
  }

  /**
   * Pads the output with empty lines up to line {@code last}, to keep it aligned with the input.
   */
  private void writeEmptyLines(int last) {
    for (; !results.json() && written < last; written++) {
      results.terminal().println("");
    }
  }

  private static String reason(@Nullable Object problem) {
    return problem instanceof Map<?, ?> members
        ? ErrorMapper.message(JsonTree.members(members))
        : "?";
  }
}
