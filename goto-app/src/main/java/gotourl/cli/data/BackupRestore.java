package gotourl.cli.data;

import gotourl.access.StoredCredential;
import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerClient;
import gotourl.cli.client.ServerLocator;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.job.ImportResult;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import gotourl.json.Timestamp;
import gotourl.link.code.DomainKey;
import gotourl.link.url.BasePath;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.LinkReference;
import gotourl.link.url.UrlPolicy;
import gotourl.server.AuditSetup;
import gotourl.server.DataDirectory;
import gotourl.server.WebhookSetup;
import gotourl.store.audit.AuditFiles;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.webhook.WebhookFiles;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.ImportTask;
import gotourl.transfer.Transfer;
import gotourl.transfer.model.TransferException;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * {@code goto restore -from DIR}: restores links from a backup. Imports them into a running server
 * or a data directory, and replaces their current versions. Links that are not in the backup stay
 * unchanged.
 */
final class BackupRestore {

  static final CommandOption DRY_RUN =
      CommandOption.flag(
          "dry-run", "with -from: change nothing, and report what would happen to the links");

  private final Configuration configuration;
  private final Path backup;
  private final BackupSelection selection;
  private final Optional<ServerAccess> server;
  private final boolean isDryRun;
  private final RestoreReport report;
  private final Terminal terminal;

  BackupRestore(Configuration given, CommandInput input, Terminal terminal)
      throws CommandException {
    this.server = findServer(given);
    this.configuration =
        server.isPresent() ? given : OfflineSettings.ofDirectory(given, given.store().directory());
    this.backup = CommandInput.path(input.last(BackupSelection.FROM).orElseThrow());
    this.selection = new BackupSelection(BackupSource.name(backup), input, configuration);
    this.isDryRun = input.isOn(DRY_RUN);
    this.report =
        new RestoreReport(ResultPrinter.of(terminal, input), BackupSource.name(backup), isDryRun);
    this.terminal = terminal;
  }

  private static Optional<ServerAccess> findServer(Configuration configuration)
      throws CommandException {
    ServerLocator locator = new ServerLocator(configuration);
    Optional<ServerAccess> server = locator.findForData();
    return server.isEmpty()
            && !configuration.client().isDirectoryGiven()
            && !Files.isDirectory(configuration.store().directory())
        ? Optional.of(locator.find())
        : server;
  }

  void run(Optional<LocalDate> day) throws CommandException {
    Path data = configuration.store().directory();
    try (BackupSource source = BackupSource.open(configuration, backup, day, true);
        TemporaryDirectory temporary = TemporaryDirectory.create("goto-restore")) {
      source.gaps().forEach(terminal::printError);
      Path tempDirectory = temporary.path();
      if (server.isPresent()) {
        intoServer(source, server.get(), tempDirectory);
      } else {
        refuseItself(data);
        intoDirectory(source, tempDirectory);
      }
      if (selection.isInTrash()) {
        terminal.printError(
            "the link was in the trash at the time of the backup; run \"goto restore\" "
                + "without -from to restore it from the trash");
      }
      if (!source.gaps().isEmpty()) {
        throw new CommandException("the replica is damaged, so links may be missing or outdated");
      }
      RemoteCommand.requireNoneSkipped(report.left(), isDryRun);
    }
  }

  private void intoServer(BackupSource source, ServerAccess access, Path tempDirectory)
      throws CommandException {
    try (ServerClient client = new ServerClient(access)) {
      ApiClient api = ApiClient.of(client);
      access.warn(terminal);
      Path links = tempDirectory.resolve("links.ndjson");
      selection.write(
          source.path(),
          links,
          base(api, access),
          tempDirectory.resolve("backup"),
          secrets(api.get("secrets")));
      Map<String, List<String>> parameters =
          Map.of(
              "from", List.of("goto"),
              "onConflict", List.of("replace"),
              "dryRun", List.of(Boolean.toString(isDryRun)),
              "allRows", List.of(Boolean.toString(isDryRun || selection.isOfOneLink())));
      try (InputStream in = Files.newInputStream(links);
          Progress progress = Progress.ofBytes(terminal)) {
        String path = "import" + ApiClient.query(parameters);
        HttpReply job = api.uploadBackup(path, progress.counting(in, Files.size(links)));
        progress.end();
        api.download("jobs/" + JsonTree.text(job.object(), "id") + "/report", report::takeRows);
        report.end(ImportResult.report(job.object()), access.locationSuffix());
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /**
   * Returns the base URL of the default domain, which may differ from the API's URL. It is read
   * from any link on that domain, or else from the short URL that the user typed.
   */
  private BaseUrl base(ApiClient api, ServerAccess access) throws CommandException {
    BasePath basePath = access.base().path();
    Optional<BaseUrl> named = selection.site(basePath);
    if (named.isEmpty()) {
      return access.base();
    }
    for (var link : api.get("links?limit=1&domain=" + DomainKey.DEFAULT_NAME).list("links")) {
      named = LinkReference.parse(JsonTree.text(link, "shortUrl"), basePath).site();
    }
    return named.orElse(access.base());
  }

  private void intoDirectory(BackupSource source, Path tempDirectory) throws CommandException {
    boolean needsStandIn = isDryRun && DataDirectory.isUnused(configuration);
    Path data = needsStandIn ? tempDirectory.resolve("data") : configuration.store().directory();
    try (EmbeddedStore store =
            needsStandIn
                ? DataDirectory.openStandIn(configuration, data)
                : DataDirectory.open(configuration, isDryRun);
        AuditFiles audit = AuditFiles.in(data);
        Webhooks webhooks = WebhookSetup.of(configuration, store, () -> WebhookFiles.in(data))) {
      Path links = tempDirectory.resolve("links.ndjson");
      selection.write(
          source.path(),
          links,
          configuration.base(),
          tempDirectory.resolve("backup"),
          secrets(store.credentials().all()));
      UrlPolicy policy = new UrlPolicy(configuration.policy());
      policy.serve(host -> store.domains().current().hasHost(host));
      OfflineSettings.applyHostLists(configuration, policy);
      ImportOptions replacing = ImportOptions.DEFAULT.onConflict(OnConflict.REPLACE).asRestore();
      ImportTask importing =
          new Transfer(store, store.credentials(), policy, configuration.base())
              .withAudit(AuditSetup.forCommand(audit))
              .importing(
                  source.toString(),
                  isDryRun ? replacing.dry() : replacing,
                  row ->
                      report.take(
                          row.outcome().word(), row.diagnostic().code().word(), row.message()));
      try (InputStream in = Files.newInputStream(links);
          Progress progress = Progress.of(terminal, () -> importing.report().rows())) {
        var done =
            OfflineImport.run(
                webhooks,
                importing,
                isDryRun,
                () -> importing.run(progress.counting(in, Files.size(links))));
        progress.end();
        report.end(done, "");
      }
    } catch (TransferException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private void refuseItself(Path data) throws CommandException {
    try {
      if (Files.isDirectory(data) && Files.isDirectory(backup) && Files.isSameFile(data, backup)) {
        throw new CommandException(
            backup
                + " cannot be restored into itself; -file is the data directory and -from is "
                + "the backup");
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private Predicate<StoredCredential> secrets(HttpReply existing) throws CommandException {
    Set<String> known = new HashSet<>();
    int last = 0;
    for (var secret : existing.list("secrets")) {
      String number = JsonTree.text(secret, "number");
      known.add(number + " " + JsonTree.text(secret, "createdAt"));
      last = Math.max(last, Integer.parseInt(number));
    }
    return secrets(known, last);
  }

  private Predicate<StoredCredential> secrets(List<StoredCredential> existing)
      throws CommandException {
    Set<String> known = new HashSet<>();
    int last = 0;
    for (StoredCredential credential : existing) {
      known.add(name(credential));
      last = Math.max(last, credential.credential().number());
    }
    return secrets(known, last);
  }

  /**
   * Selects the API keys to restore. Keys that the server still has are included, so that links
   * keep their authors. With {@code -all}, keys whose number is higher than any key number on the
   * server are included too, which is the case on a new server. Revoked keys are never restored.
   */
  private Predicate<StoredCredential> secrets(Set<String> known, int last) throws CommandException {
    boolean isAll = selection.isAll();
    return credential ->
        known.contains(name(credential))
            || (isAll && !credential.isAdminSecret() && credential.credential().number() > last);
  }

  private static String name(StoredCredential credential) {
    return credential.credential().number() + " " + Timestamp.of(credential.created());
  }

  private CommandException failed(IOException e) {
    return new CommandException(
        "restoring from " + BackupSource.name(backup) + " failed: " + e.getMessage(), e);
  }
}
