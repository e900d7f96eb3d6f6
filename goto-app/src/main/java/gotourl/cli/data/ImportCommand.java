package gotourl.cli.data;

import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerLocator;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.job.ImportResult;
import gotourl.cli.job.ReadingTable;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.link.UnreachableException;
import gotourl.link.rule.KnownPlaces;
import gotourl.link.url.UrlPolicy;
import gotourl.server.SystemTrustStore;
import gotourl.server.WebhookSetup;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.ImportTask;
import gotourl.transfer.Transfer;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.RowReport;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.TransferException;
import gotourl.transfer.remote.RemoteInstance;
import gotourl.transfer.remote.RemoteInstance.RemoteProduct;
import gotourl.webhook.Webhooks;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code goto import FILE}: imports links into a data directory or a running server. */
public final class ImportCommand implements Command {

  private static final String STANDARD_INPUT = "-";

  @Override
  public boolean accepts(CommandInput input) {
    return input.isEmpty() || !input.has(DataDirectoryImport.FROM);
  }

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "import [FILE]",
        Setting.Use.IMPORT,
        "Imports links and clicks from a file or another server.",
        "FILE is a file in one of the formats described in docs/reference/import-formats.md, or - "
            + "for standard input. The format and gzip compression are detected automatically. "
            + "FILE can also be the URL of a running Shlink or Kutt server. In that case, name "
            + "the product with -from and set GOTO_IMPORT_KEY_FILE or GOTO_IMPORT_KEY.",
        "By default an existing short code keeps its destination, so importing the same file "
            + "twice changes nothing.",
        "The destination is the server (-server), or else the data directory (-file, "
            + "via its server if one is running). A server requires an API key with the "
            + "admin scope. After goto login, an import needs -server or -file, unless goto-data exists.",
        "-from-data migrates a whole data directory into the cluster (-store). With "
            + "-follow, it keeps copying changes until the source server stops. It cannot be "
            + "repeated once it is complete and a server has used the cluster.",
        "Clicks are imported only for existing links, so import the links first.",
        "Rows that were not imported are listed on standard error, where -dry-run "
            + "also shows how each column is read. The last line shows "
            + "the totals.",
        "Exit codes: 0 success (even if codes were taken), 1 failure, rejected rows or conflicts, 2"
            + " invalid command line, 3 server unreachable or temporary failure.");
  }

  @Override
  public List<CommandOption> options() {
    return ImportCommandOptions.ALL;
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    if (input.has(DataDirectoryImport.FROM)) {
      return DataDirectoryImport.of(configuration, input, terminal).run();
    }
    if (input.isEmpty()) {
      throw CommandException.usageError("\"goto import\" requires FILE or -from-data DIR");
    }
    ImportOptions options = ImportCommandOptions.options(input);
    Optional<ServerAccess> server = new ServerLocator(configuration).findForImport();
    if (server.isPresent()) {
      return new RemoteImport(server.get(), input, terminal).run(configuration);
    }
    return runOffline(OfflineSettings.of(configuration), options, input, terminal);
  }

  private static int runOffline(
      Configuration configuration, ImportOptions options, CommandInput input, Terminal terminal)
      throws CommandException {
    boolean rows = input.isOn(ImportCommandOptions.ROWS);
    Terminal rowsTo = ResultPrinter.of(terminal, input).forRows();
    String name = input.first();
    Optional<RemoteInstance> foreign =
        ImportCommandOptions.isUrl(input)
            ? Optional.of(instance(configuration, input))
            : Optional.empty();
    try (InputStream in =
            foreign.isPresent() ? InputStream.nullInputStream() : open(name, terminal);
        OfflineData data = OfflineData.open(configuration, options.dryRun());
        Webhooks webhooks = WebhookSetup.of(configuration, data.store(), data.webhookStore())) {
      UrlPolicy policy = new UrlPolicy(configuration.policy());
      policy.serve(host -> data.store().domains().current().hasHost(host));
      OfflineSettings.applyHostLists(configuration, policy);
      Transfer transfer =
          new Transfer(
                  data.store(),
                  data.credentials(),
                  policy,
                  configuration.base(),
                  configuration.http().redirectStatus())
              .withClicks(data.clicks())
              .withAudit(data.audit())
              // This command does not open the GeoIP database, so it always says what cities need.
              .withPlaces(new KnownPlaces(configuration.knowsCountries(), () -> false));
      RejectedRows rejected = new RejectedRows();
      ImportTask importing =
          transfer.importing(
              name,
              options,
              row -> {
                boolean isPlanned = options.dryRun() && row.outcome() == Outcome.REPLACED;
                printRow(row, rows || isPlanned, rowsTo);
                rejected.take(row.outcome().word(), row.diagnostic().code().word());
              });
      try (Progress progress = Progress.of(terminal, () -> importing.report().rows())) {
        Report report =
            OfflineImport.run(
                webhooks,
                importing,
                options.dryRun(),
                () ->
                    foreign.isPresent()
                        ? importing.run(foreign.get())
                        : importing.run(progress.counting(in, size(name))));
        progress.end();
        ImportResult.print(
            ResultPrinter.of(terminal, input),
            name,
            report,
            ReadingTable.json(importing.reading()),
            options.dryRun(),
            data.where());
      } catch (IOException | TransferException e) {
        if (options.dryRun()) {
          ReadingTable.print(ReadingTable.json(importing.reading()), terminal);
        }
        throw e instanceof IOException cause ? importing.failed(cause) : (TransferException) e;
      }
      return rejected.exitCode(importing.report());
    } catch (UnreachableException e) {
      throw CommandException.temporary(e.getMessage() + "; run the import again", e);
    } catch (TransferException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new CommandException("closing " + name + " failed: " + e.getMessage(), e);
    }
  }

  public static RemoteInstance instance(Configuration configuration, CommandInput input)
      throws CommandException {
    RemoteProduct product = ImportCommandOptions.product(input);
    if (configuration.importKey().isEmpty()) {
      throw new CommandException(
          "an API key is required for "
              + input.first()
              + ": set GOTO_IMPORT_KEY_FILE or GOTO_IMPORT_KEY");
    }
    try {
      URI base = new URI(input.first());
      return new RemoteInstance(
          product, base, configuration.importKey(), SystemTrustStore.forScheme(base.getScheme()));
    } catch (URISyntaxException e) {
      throw CommandException.usageError(input.first() + " is not a valid URL: " + e.getReason());
    }
  }

  static void printRow(RowReport row, boolean all, Terminal terminal) {
    if (row.outcome().needsAttention()) {
      terminal.printError(row.toString());
    } else if (all) {
      terminal.println(
          row.position()
              + ": "
              + row.outcome().name().toLowerCase(Locale.ROOT)
              + ": "
              + row.message());
    }
  }

  public static InputStream open(String name, Terminal terminal) throws CommandException {
    if (name.equals(STANDARD_INPUT)) {
      return new FilterInputStream(terminal.in()) {
        @Override
        public void close() {} // Leave standard input open for later readers.
      };
    }
    try {
      Path file = CommandInput.path(name);
      if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
        throw new CommandException(name + " is not a readable file");
      }
      return Files.newInputStream(file);

    } catch (IOException e) {
      throw new CommandException(name + " cannot be read: " + e.getMessage(), e);
    }
  }

  static long size(String name) throws IOException {
    return name.equals(STANDARD_INPUT) ? Progress.UNKNOWN : Files.size(Path.of(name));
  }
}
