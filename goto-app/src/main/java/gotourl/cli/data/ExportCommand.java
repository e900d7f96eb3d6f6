package gotourl.cli.data;

import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerLocator;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.OutputFile;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.LinkFilter;
import gotourl.link.UnreachableException;
import gotourl.link.url.UrlPolicy;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.export.ExportOption;
import gotourl.transfer.export.ExportTask;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** {@code goto export FILE}: exports the data of a data directory or a running server. */
public final class ExportCommand implements Command {

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "export FILE",
        Setting.Use.EXPORT,
        "Exports all links or all clicks to a file.",
        "An existing FILE is replaced once the export is complete. Use a .gz name to "
            + "compress it, or - for standard output. A .csv or .parquet name selects that format "
            + "for links. A .conf or .zip name and _redirects require -to. See docs/use/export.md for the formats.",
        "goto import can read the formats goto, csv, clicks and clicks-csv. The last two "
            + "contain only clicks, so import the links first. Without -sensitive, "
            + "password-protected links and API keys cannot be imported again.",
        "The parquet format contains the link data to join with the click files in SQL.",
        "The formats nginx-map, netlify and html-dir keep links working without a Goto "
            + "server. Links that they cannot fully represent are listed on standard error. For"
            + " html-dir, FILE is a new or empty directory, or a .zip file.",
        "The source is the server (-server), the cluster (-store) or the data directory "
            + "(-file, via its server if one is running). If goto-data does not exist, the default is"
            + " the server of the last goto login. A server requires an"
            + " API key, with the admin scope for -sensitive.",
        RemoteCommand.EXIT_CODES);
  }

  @Override
  public List<CommandOption> options() {
    return Stream.concat(
            ExportOption.ALL.stream().map(CommandOption::of), Stream.of(ResultPrinter.JSON))
        .toList();
  }

  private static ExportOptions options(CommandInput input) throws CommandException {
    boolean isSensitive = input.isOn(CommandOption.of(ExportOption.SENSITIVE));
    Optional<String> chosen = input.last(ExportOption.FORM.flag());
    String word = chosen.isPresent() ? chosen.get() : formatOf(input.first(), isSensitive).word();
    ExportFormat form =
        ExportFormat.named(word)
            .orElseThrow(() ->
                CommandException.usageError(
                    "-to: \"" + word + "\" must be one of " + ExportFormat.names()));
    if (isSensitive && form != ExportFormat.GOTO) {
      throw CommandException.usageError("-sensitive requires -to goto");
    }
    return new ExportOptions(form, isSensitive);
  }

  /** A name never selects a static format, because links.zip could be mistaken for a backup. */
  private static ExportFormat formatOf(String name, boolean isSensitive) throws CommandException {
    ExportFormat format = ExportFormat.ofFile(name).stream().findFirst().orElse(ExportFormat.GOTO);
    boolean isTable = format == ExportFormat.CSV || format == ExportFormat.PARQUET;
    if (format == ExportFormat.GOTO || (isTable && !isSensitive)) {
      return format;
    }
    throw CommandException.usageError(
        "the name \"%s\" does not match the default format, NDJSON; %s -to goto to write NDJSON anyway"
            .formatted(
                name,
                isSensitive
                    ? "use the extension .ndjson, or add"
                    : "add -to " + format.word() + ", or"));
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    ExportOptions options = options(input);
    Optional<ServerAccess> server = new ServerLocator(configuration).findForExport();
    if (server.isPresent()) {
      new RemoteExport(server.get(), options, ResultPrinter.of(terminal, input)).run(input.first());
      return ExitCode.DONE;
    }
    return runOffline(OfflineSettings.of(configuration), options, input, terminal);
  }

  private static int runOffline(
      Configuration configuration, ExportOptions options, CommandInput input, Terminal terminal)
      throws CommandException {
    String name = input.first();
    try (OfflineData data = OfflineData.openExisting(configuration)) {
      UrlPolicy policy = new UrlPolicy(configuration.policy());
      if (options.format().isStatic()) {
        OfflineSettings.applyHostLists(configuration, policy);
      }
      Transfer transfer =
          new Transfer(
                  data.store(),
                  data.credentials(),
                  policy,
                  configuration.base(),
                  configuration.http().redirectStatus())
              .withClicks(data.clicks())
              .withAudit(data.audit());
      ExportTask exporting = transfer.exporting(LinkFilter.ALL);
      boolean hasReplaced = false;
      try (Progress progress = Progress.of(terminal, exporting::links)) {
        progress.ofRows(exporting.totalLinks());
        if (options.format() == ExportFormat.HTML_DIR && !isZip(name)) {
          exporting.run(CommandInput.path(name), terminal::printError);
        } else {
          hasReplaced = write(exporting, options, name, terminal);
        }
        progress.end();
      }
      ExportResult.print(
          ResultPrinter.of(terminal, input),
          name,
          hasReplaced,
          options.format(),
          OptionalLong.of(exporting.links()),
          data.where());
      return ExitCode.DONE;
    } catch (UnreachableException e) {
      throw CommandException.temporary("the export failed: " + e.getMessage(), e);
    } catch (TransferException | IOException e) {
      throw failed(e);
    }
  }

  static boolean isZip(String name) {
    return name.equals("-") || ExportFormat.ofFile(name).contains(ExportFormat.HTML_DIR);
  }

  /** Writes the export, and returns whether it replaced an existing file. */
  private static boolean write(
      ExportTask exporting, ExportOptions options, String name, Terminal terminal)
      throws IOException, CommandException {
    Optional<String> obstacle = exporting.obstacle(options);
    if (obstacle.isPresent()) {
      throw new CommandException(obstacle.get());
    }
    try (OutputFile out = OutputFile.of(name, terminal)) {
      exporting.run(out.stream(), options, terminal::printError);
      out.finish();
      return out.hasReplaced();
    }
  }

  static CommandException failed(Exception e) {
    return new CommandException("the export failed: " + e.getMessage(), e);
  }
}
