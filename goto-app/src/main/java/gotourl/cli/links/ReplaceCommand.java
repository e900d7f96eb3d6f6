package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.job.ImportResult;
import gotourl.cli.job.JobText;
import gotourl.cli.job.JobUndo;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code goto replace}: finds and replaces a host, a URL prefix or a text in targets. */
public final class ReplaceCommand extends RemoteCommand {

  private static final int MAX_EXAMPLES = 10;

  private static final CommandOption SUBDOMAINS =
      CommandOption.flag("subdomains", "also replace the host in its subdomains");

  private static final CommandOption DRY_RUN =
      CommandOption.flag("dry-run", "change nothing, and print the counts and some examples");

  private static final CommandOption ROWS =
      CommandOption.flag("rows", "print a line for each changed link, not only for skipped ones");

  @Override
  public CommandInfo info() {
    return clientInfo(
        "replace MODE OLD NEW",
        "Finds and replaces a host, URL prefix or text in destinations.",
        "MODE is host, prefix or text. Rules and templates are changed too. Without a filter, "
            + "all links that you may edit are searched, except those in the trash.",
        "A link whose new URL is not allowed is skipped and listed on standard error, and the command exits with 1. "
            + "\"goto jobs ID -undo\" undoes the replacement.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return Stream.concat(Stream.of(SUBDOMAINS, DRY_RUN, ROWS), ListOptions.selection().stream())
        .toList();
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    if (!List.of("host", "prefix", "text").contains(input.first())) {
      throw CommandException.usageError(
          "MODE must be host, prefix or text, not \"" + input.first() + "\"");
    }
    Map<String, List<String>> filters = ListOptions.parameters(api, input, results.terminal());
    Map<String, @Nullable Object> body = new LinkedHashMap<>();
    body.put("mode", input.first());
    body.put("find", input.at(1));
    body.put("replace", input.at(2));
    body.put("subdomains", input.isOn(SUBDOMAINS));
    body.put("allRows", input.isOn(ROWS));
    if (input.isOn(DRY_RUN)) {
      preview(api, filters, body, results);
      return;
    }
    HttpReply begun = api.post("replacements" + ApiClient.query(filters), body);
    HttpReply ended = new JobUndo(api, results).await(begun);
    Map<String, @Nullable Object> job = ended.object();
    String line = "job " + JsonTree.text(job, "id") + ": " + JobText.summary(job);
    if (!"done".equals(job.get("state"))) {
      throw new CommandException(line);
    }
    results.print(ended, _ -> List.of(line + api.locationSuffix()));
    requireNoneSkipped(ImportResult.report(job).refused(), false);
  }

  /** Follows the preview's cursor to the end, so that the counts cover all links. */
  private static void preview(
      ApiClient api,
      Map<String, List<String>> filters,
      Map<String, @Nullable Object> body,
      ResultPrinter results)
      throws CommandException {
    List<Map<String, @Nullable Object>> changes = new ArrayList<>();
    List<Map<String, @Nullable Object>> errors = new ArrayList<>();
    long replaced = 0;
    long refused = 0;
    Map<String, @Nullable Object> step;
    do {
      step = api.post("replacements/preview" + ApiClient.query(filters), body).object();
      replaced += JsonTree.count(step, "replaced");
      refused += JsonTree.count(step, "refused");
      for (var example : JsonTree.objects(step.get("examples"))) {
        var kept = example.get("error") == null ? changes : errors;
        if (kept.size() < MAX_EXAMPLES) {
          kept.add(example);
        }
      }
      filters.put("cursor", List.of(JsonTree.text(step, "next")));
    } while (step.get("next") != null);
    changes.addAll(errors);
    if (!results.json()) {
      changes.forEach(example -> lines(example).forEach(results.terminal()::println));
    }
    Map<String, @Nullable Object> total = new LinkedHashMap<>(step);
    total.putAll(Map.of("replaced", replaced, "refused", refused, "examples", changes));
    String bound = Boolean.TRUE.equals(step.get("exact")) ? "" : "at least ";
    results.print(
        total,
        "%s%s would be changed, %d skipped; nothing was changed%s"
            .formatted(bound, Plural.of(replaced, "link"), refused, api.locationSuffix()));
    requireNoneSkipped(refused, true);
  }

  private static List<String> lines(Map<String, @Nullable Object> example) {
    String error = JsonTree.text(example, "error");
    return List.of(
        JsonTree.text(example, "shortUrl") + (error.isEmpty() ? "" : " would be skipped: " + error),
        "  - " + JsonTree.text(example, "before"),
        "  + " + JsonTree.text(example, "after"));
  }
}
