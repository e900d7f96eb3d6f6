package gotourl.cli.data;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerClient;
import gotourl.cli.job.JobText;
import gotourl.cli.output.OutputFile;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.CommandException;
import gotourl.console.JsonInput;
import gotourl.console.Terminal;
import gotourl.json.JsonReader.Numeral;
import gotourl.json.JsonTree;
import gotourl.outbound.OutboundResponse;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;

record RemoteExport(ServerAccess access, ExportOptions options, ResultPrinter results) {

  void run(String name) throws CommandException {
    Terminal terminal = results.terminal();
    if (options.format() == ExportFormat.HTML_DIR && !ExportCommand.isZip(name)) {
      throw CommandException.usageError(
          "-to html-dir: a server exports the pages as a ZIP file; use " + name + ".zip");
    }
    try (ServerClient server = new ServerClient(access);
        Progress progress = Progress.ofBytes(terminal);
        OutputFile out = OutputFile.of(name, terminal)) {
      ApiClient api = ApiClient.of(server);
      access.warn(terminal);
      Body body = new Body(progress, out.stream());
      api.download(
          "export?form=" + options.format().word() + "&sensitive=" + options.isSensitive(), body);
      out.finish();
      progress.end();
      OptionalLong links =
          options.format() == ExportFormat.GOTO ? body.links() : printJob(api, body.job);
      ExportResult.print(
          results, name, out.hasReplaced(), options.format(), links, access.locationSuffix());
    } catch (IOException e) {
      throw ExportCommand.failed(e);
    }
  }

  /** Prints what the export format could not represent, as the job's report lists it. */
  private void printOmissions(ApiClient api, String job) {
    try {
      api.download(
          "jobs/" + ApiClient.segment(job) + "/report",
          report -> JobText.printRows(report, results.terminal()));
    } catch (CommandException e) {
      results
          .terminal()
          .printError(
              "cannot read the list of omitted data from the report of job "
                  + job
                  + ": "
                  + e.getMessage());
    }
  }

  /**
   * Prints the job's omissions and its message. Returns the number of exported links, or empty if
   * the API key is not allowed to read jobs.
   */
  private OptionalLong printJob(ApiClient api, String job) {
    printOmissions(api, job);
    try {
      Map<String, ?> summary = api.get("jobs/" + ApiClient.segment(job)).object();
      if (summary.get("message") instanceof String message && !message.isEmpty()) {
        results.terminal().printError(message);
      }
      return number(summary, "done");
    } catch (CommandException notToBeSeen) {
      return OptionalLong.empty();
    }
  }

  private static OptionalLong number(Map<String, ?> members, String name) {
    return members.get(name) instanceof Numeral(String digits)
        ? OptionalLong.of(Long.parseLong(digits))
        : OptionalLong.empty();
  }

  private static final class Body implements ServerClient.BodyReader {

    /**
     * The number of trailing bytes to keep. They cover the export's last line, which contains the
     * link count.
     */
    private static final int END_BYTES = 256;

    private static final int BUFFER_BYTES = 1 << 16;

    private final Progress progress;
    private final OutputStream out;
    private String job = "";
    private byte[] end = {};

    Body(Progress progress, OutputStream out) {
      this.progress = progress;
      this.out = out;
    }

    @Override
    public void onHeaders(OutboundResponse response) {
      String location = response.header("Location").orElse("");
      job = location.substring(location.lastIndexOf('/') + 1);
    }

    @Override
    public void read(InputStream body) throws IOException {
      InputStream in = progress.counting(body, Progress.UNKNOWN);
      byte[] some = new byte[BUFFER_BYTES];
      for (int count = in.read(some); count >= 0; count = in.read(some)) {
        out.write(some, 0, count);
        remember(some, count);
      }
    }

    private void remember(byte[] some, int count) {
      int from = Math.max(0, count - END_BYTES);
      int kept = Math.min(end.length, END_BYTES - (count - from));
      byte[] next = Arrays.copyOfRange(end, end.length - kept, end.length + count - from);
      System.arraycopy(some, from, next, kept, count - from);
      end = next;
    }

    /** Returns the link count stated in the export's last line. */
    OptionalLong links() throws CommandException {
      String text = new String(end, StandardCharsets.UTF_8).stripTrailing();
      String last = text.substring(text.lastIndexOf('\n') + 1);
      return JsonInput.parse(last) instanceof Map<?, ?> members
          ? number(JsonTree.members(members), "links")
          : OptionalLong.empty();
    }
  }
}
