package gotourl.cli.data;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerClient;
import gotourl.cli.command.CommandInput;
import gotourl.cli.job.ImportResult;
import gotourl.cli.job.JobText;
import gotourl.cli.job.ReadingTable;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import gotourl.transfer.RemoteToExport;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code goto import} against a running server. It uploads either a file or the links fetched
 * from another link shortener.
 */
record RemoteImport(ServerAccess access, CommandInput input, Terminal terminal) {

  /** Returns the exit code. */
  int run(Configuration configuration) throws CommandException {
    if (ImportCommandOptions.isUrl(input)) {
      boolean visitsAsClicks = ImportCommandOptions.options(input).visitsAsClicks();
      return relay(
          new RemoteToExport(ImportCommand.instance(configuration, input), visitsAsClicks));
    }
    return upload(input.first());
  }

  /**
   * Downloads all links from the other product before uploading any, so that a failed download
   * changes nothing.
   */
  private int relay(RemoteToExport relay) throws CommandException {
    try (TemporaryDirectory temporary = TemporaryDirectory.create("goto-import")) {
      Path tempFile = temporary.path().resolve("links.ndjson");
      try (Progress progress = Progress.of(terminal, relay::links);
          OutputStream out = new BufferedOutputStream(Files.newOutputStream(tempFile))) {
        relay.run(out, row -> ImportCommand.printRow(row, false, terminal));
        progress.end();
      }
      return upload(tempFile.toString());
    } catch (IOException e) {
      throw new CommandException("reading " + input.first() + " failed: " + e.getMessage(), e);
    }
  }

  private int upload(String file) throws CommandException {
    try (ServerClient server = new ServerClient(access);
        InputStream in = ImportCommand.open(file, terminal);
        Progress progress = Progress.ofBytes(terminal)) {
      ApiClient api = ApiClient.of(server);
      access.warn(terminal);
      String path = "import" + ApiClient.query(ImportCommandOptions.parameters(input));
      boolean isDryRun = ImportCommandOptions.options(input).dryRun();
      HttpReply reply =
          api.upload(
              path,
              progress.counting(in, ImportCommand.size(file)),
              failure -> {
                progress.end();
                printReportOfFailure(api, failure.header("Location"));
                if (isDryRun) {
                  ReadingTable.print(failure.object().get("reading"), terminal);
                }
              });
      progress.end();
      Map<String, @Nullable Object> job = reply.object();
      Terminal rowsTo = ResultPrinter.of(terminal, input).forRows();
      RejectedRows rejected = new RejectedRows();
      api.download(
          "jobs/" + JsonTree.text(job, "id") + "/report",
          body ->
              JobText.forEachRow(
                  body,
                  row -> {
                    JobText.printRow(row, rowsTo);
                    rejected.take(JsonTree.text(row, "outcome"), JsonTree.text(row, "code"));
                  }));
      ImportResult.print(
          ResultPrinter.of(terminal, input), input.first(), job, isDryRun, access.locationSuffix());
      return rejected.exitCode(ImportResult.report(job));
    } catch (IOException e) {
      throw new CommandException(input.first() + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Prints the rows of a failed job, such as the two readings of an ambiguous file. */
  private void printReportOfFailure(ApiClient api, String location) {
    String job = location.substring(location.lastIndexOf('/') + 1);
    if (job.isEmpty()) {
      return;
    }
    Terminal errors = new Terminal(terminal.err(), terminal.err());
    try {
      api.download(
          "jobs/" + ApiClient.segment(job) + "/report", body -> JobText.printRows(body, errors));
    } catch (CommandException e) {
      terminal.printError("cannot read the report of job " + job + ": " + e.getMessage());
    }
  }
}
