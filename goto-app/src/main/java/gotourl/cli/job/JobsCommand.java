package gotourl.cli.job;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code goto jobs}: shows, cancels and undoes the background jobs of a running server. */
public final class JobsCommand extends RemoteCommand {

  private static final CommandOption CANCEL =
      CommandOption.flag("cancel", "cancel the job, keeping the changes that it has already made");

  private static final CommandOption UNDO =
      CommandOption.flag(
          "undo", "undo the import or replacement, except for links that have changed since");

  private static final CommandOption DRY_RUN =
      CommandOption.flag("dry-run", "with -undo: change nothing, and report what would be done");

  private static final CommandOption ROWS =
      CommandOption.flag(
          "rows", "print the job's report with one line per row, or per link with -undo");

  @Override
  public boolean accepts(CommandInput input) {
    return input.at(0).matches("[0-9]*");
  }

  @Override
  public CommandInfo info() {
    return clientInfo(
        "jobs [ID]",
        "Shows, cancels and undoes jobs, such as imports.",
        "Exports, backups and replacements are jobs too.",
        "Without ID, lists running and recent jobs, newest first, including large reports.",
        "-undo moves the links that an import created to the trash, and restores "
            + "the links that an import or a replacement changed.",
        "An undo is also a job and can itself be undone.",
        "Links that an undo skips are listed on standard error, and make it exit with 1. The last "
            + "line shows the totals.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(CANCEL, UNDO, DRY_RUN, ROWS);
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    boolean undoes = input.isOn(UNDO);
    if (input.isOn(DRY_RUN) && !undoes) {
      throw CommandException.usageError("-dry-run requires -undo");
    }
    if (undoes && (input.isEmpty() || input.isOn(CANCEL))) {
      throw CommandException.usageError(
          "-undo requires a job ID and cannot be combined with -cancel");
    }
    if (input.isEmpty()) {
      results.print(api.get("jobs"), reply -> lines(reply.list("jobs")));
      return;
    }
    String path = "jobs/" + ApiClient.segment(input.first());
    if (undoes) {
      new JobUndo(api, results).run(path, input.isOn(DRY_RUN), input.isOn(ROWS));
      return;
    }
    if (input.isOn(ROWS)) {
      Terminal terminal = results.terminal();
      api.download(
          path + "/report",
          body -> {
            if (results.json()) {
              body.transferTo(terminal.stream());
            } else {
              JobText.printRows(body, terminal);
            }
          });
      return;
    }
    HttpReply reply = input.isOn(CANCEL) ? api.delete(path, "") : api.get(path);
    results.print(reply, answer -> lines(List.of(answer.object())));
  }

  private static List<String> lines(List<Map<String, @Nullable Object>> jobs) {
    List<String> lines = new ArrayList<>();
    for (Map<String, @Nullable Object> job : jobs) {
      lines.add(
          "%s  %s %s, %s, started %s: %s"
              .formatted(
                  JsonTree.text(job, "id"),
                  JsonTree.text(job, "kind"),
                  JsonTree.text(job, "what"),
                  JsonTree.text(job, "state"),
                  JsonTree.text(job, "begunAt"),
                  JobText.summary(job)));
    }
    return lines;
  }
}
