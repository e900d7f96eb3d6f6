package gotourl.cli.stats;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ErrorMapper;
import gotourl.cli.client.HttpReply;
import gotourl.cli.job.JobText;
import gotourl.cli.output.Columns;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Requests statistics, and runs a job for them if they must be exact and a cluster needs one.
 *
 * @param pause waits for a number of nanoseconds
 */
record StatsRequest(ApiClient api, ResultPrinter results, boolean isExact, LongConsumer pause) {

  private static final String JOB = ApiClient.STATS + "/job";
  private static final String ADVICE = "Use -exact to count the clicks in a job.";
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  /** The longest wait for another report, which can take minutes. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(10);

  HttpReply send(Map<String, List<String>> parameters) throws CommandException {
    String query = ApiClient.query(parameters);
    HttpReply reply;
    try {
      reply = api.get(ApiClient.STATS + query);
    } catch (CommandException failure) {
      if (failure.httpStatus() == 501 && isExact) {
        return runJob(query);
      }
      throw failure.httpStatus() == 501 ? failure.withAdvice(ADVICE) : failure;
    }
    if (reply.object().get("estimate") instanceof String estimate) {
      if (isExact) {
        return runJob(query);
      }
      results.note("The counts are an estimate: " + reason(estimate) + ". " + ADVICE);
    }
    return reply;
  }

  private static String reason(String estimate) {
    return switch (estimate) {
      case "aggregates" -> "they come from hourly totals, which ignore later changes to links";
      case "added-links" -> "links that joined the selection after their clicks may be missing";
      case "deleted-links" -> "permanently deleted links are missing";
      default -> estimate;
    };
  }

  private HttpReply runJob(String query) throws CommandException {
    for (int retries = 0; ; retries++) {
      try {
        return readJob(query);
      } catch (CommandException failure) {
        if (failure.httpStatus() != 503 || retries == MAX_WAIT.dividedBy(RETRY_DELAY)) {
          throw failure;
        }
        if (retries == 0) {
          results.note(
              "The server is busy. Waiting for up to " + MAX_WAIT.toMinutes() + " minutes.");
        }
        pause.accept(RETRY_DELAY.toNanos());
      }
    }
  }

  /** The server cancels the job when the connection closes, so Ctrl-C needs no handler. */
  private HttpReply readJob(String query) throws CommandException {
    Map<String, @Nullable Object> latest = new HashMap<>();
    try (Progress progress = Progress.ofBytes(results.terminal())) {
      progress.step("Starting", 0, 0);
      api.download(
          JOB + query,
          body ->
              JobText.forEachRow(
                  body,
                  line -> {
                    latest.putAll(line);
                    if (line.get("progress") instanceof Map<?, ?> step) {
                      show(step, progress);
                    }
                  }));
    }
    if (latest.get("statistics") instanceof Map<?, ?> statistics) {
      return new HttpReply(200, Map.of(), JsonTree.write(statistics).getBytes(UTF_8));
    }
    if (latest.get("problem") instanceof Map<?, ?> problem) {
      String message = ErrorMapper.message(JsonTree.members(problem));
      throw JsonTree.count(problem, "status") >= 500
          ? CommandException.temporary(message)
          : new CommandException(message);
    }
    throw CommandException.temporary(
        "the response from " + api.root() + " ended before the report was complete");
  }

  private static void show(Map<?, ?> step, Progress progress) {
    long pass = JsonTree.count(step, "pass");
    long done = JsonTree.count(step, "done");
    long total = JsonTree.count(step, "total");
    String links = Columns.grouped(done) + (total == 0 ? "" : " of " + Columns.grouped(total));
    String text = (pass == 0 ? "Links found: " : "Links read: ") + links;
    progress.step(pass > 1 ? text + " (pass " + pass + ")" : text, done, total);
  }
}
