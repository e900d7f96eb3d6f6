package gotourl.cli.job;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.transfer.JobSummary.UndoReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** {@code goto jobs ID -undo}: undoes a job on a server, and waits for the result. */
public record JobUndo(ApiClient api, ResultPrinter results) {

  /** The polling interval for the job's status. */
  private static final Duration PAUSE = Duration.ofMillis(200);

  void run(String path, boolean isDryRun, boolean allRows) throws CommandException {
    Map<String, List<String>> parameters =
        Map.of("dryRun", List.of("" + isDryRun), "allRows", List.of("" + allRows));
    HttpReply begun = api.post(path + "/undo" + ApiClient.query(parameters), "");
    String id = JsonTree.text(begun.object(), "id");
    HttpReply ended = await(begun);
    Map<String, @Nullable Object> job = ended.object();
    if (!"done".equals(job.get("state"))) {
      throw new CommandException(
          "job %s (undo of %s) did not finish: %s"
              .formatted(id, JsonTree.text(job, "what"), JsonTree.text(job, "message")));
    }
    results.print(ended, _ -> List.of(JsonTree.text(job, "what") + ": " + JobText.summary(job)));
    RemoteCommand.requireNoneSkipped(undone(job).left(), isDryRun);
  }

  /** Waits for any job that has just begun, prints its report, and returns its final state. */
  public HttpReply await(HttpReply begun) throws CommandException {
    String path = "jobs/" + JsonTree.text(begun.object(), "id");
    HttpReply ended = ended(path, begun);
    api.download(path + "/report", body -> JobText.printRows(body, results.forRows()));
    return ended;
  }

  private HttpReply ended(String path, HttpReply begun) throws CommandException {
    AtomicLong links = new AtomicLong();
    try (Progress progress = Progress.of(results.terminal(), links::get)) {
      HttpReply now = begun;
      while ("running".equals(now.object().get("state"))) {
        Thread.sleep(PAUSE);
        now = api.get(path);
        links.set(JsonTree.count(now.object(), "done"));
      }
      progress.end();
      return now;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted; the job continues on the server", e);
    }
  }

  static UndoReport undone(Map<String, @Nullable Object> job) {
    Map<?, ?> links = job.get("undone") instanceof Map<?, ?> members ? members : Map.of();
    return new UndoReport(
        JsonTree.count(links, "binned"),
        JsonTree.count(links, "restored"),
        JsonTree.count(links, "unchanged"),
        JsonTree.count(links, "left"));
  }
}
