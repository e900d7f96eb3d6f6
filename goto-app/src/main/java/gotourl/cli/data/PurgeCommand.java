package gotourl.cli.data;

import static gotourl.concurrent.Blocking.await;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerClient;
import gotourl.cli.client.ServerLocator;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.LinkStore;
import gotourl.link.LinkWrites;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkWriter;
import gotourl.link.url.BaseUrl;
import gotourl.server.DataDirectory;
import gotourl.server.WebhookSetup;
import gotourl.store.clicks.EmbeddedClicks;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.webhook.WebhookFiles;
import gotourl.webhook.Webhooks;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code goto purge CODE}: removes a link and all its data from the disk. */
public final class PurgeCommand implements Command {

  /**
   * The timeout, which is about four times the time needed to rewrite a store of 100 million links.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final CommandOption DOMAIN =
      new CommandOption("domain", "HOST", "domain of the short code (default: the default domain)");

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "purge LINK",
        Setting.Use.PURGE,
        "Erases a link with all its versions and clicks.",
        "The command returns when no file contains the link's short code, destinations or "
            + "clicks. If it is interrupted, the server finishes the purge at its next start. "
            + "If a server is running on the data directory, it deletes the link immediately "
            + "and erases its data within minutes.",
        "A purge does not affect backups created by goto backup.",
        "Exit codes: 0 purged, 1 link not found or other failure, 2 invalid command line.");
  }

  @Override
  public List<CommandOption> options() {
    return List.of(DOMAIN, ResultPrinter.JSON);
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    Optional<ServerAccess> server = new ServerLocator(configuration).findOnDirectory();
    if (server.isPresent()) {
      purge(server.get(), input, terminal);
      return ExitCode.DONE;
    }
    return runOffline(
        OfflineSettings.ofDirectory(configuration, configuration.store().directory()),
        input,
        terminal);
  }

  private static int runOffline(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    try (EmbeddedStore store = DataDirectory.openExisting(configuration, false);
        EmbeddedClicks clicks = OfflineClicks.open(configuration.store().directory());
        Webhooks webhooks =
            WebhookSetup.of(
                configuration, store, () -> WebhookFiles.in(configuration.store().directory()))) {
      store.maintenance().purgeClicksIn(clicks);
      LinkPath named =
          LinkResolver.resolve(store.domains().current(), configuration.base(), input.first());
      String code = named.code();
      LinkKey key =
          key(domain(store, configuration.base(), input.last(DOMAIN).or(named::domain)), code);
      LinkWrites writes = webhooks.recordingWrites();
      // A link that damage has hidden is not found, but can be purged.
      LinkStore.Removed outcome =
          await(store.find(key))
              .map(link -> new LinkWriter(store, writes).purge(link, LinkStore.ANY_VERSION))
              .orElseGet(() -> await(writes.purge(key)));
      switch (outcome) {
        case LinkStore.Deleted deleted -> {
          awaitPurged(store, key);
          deleted.warnings(true).forEach(warning -> terminal.printError(warning.message()));
        }
        case LinkStore.Stale stale -> throw new AssertionError(stale);
        case LinkStore.Missing missing ->
            throw new CommandException("the link " + code + " does not exist");
        case LinkStore.Unsaved unsaved -> throw new CommandException(unsaved.cause().message());
      }
      say(
          code,
          DataDirectory.locationSuffix(configuration.store().directory()),
          ResultPrinter.of(terminal, input));
      return ExitCode.DONE;
    }
  }

  private static void purge(ServerAccess access, CommandInput input, Terminal terminal)
      throws CommandException {
    try (ServerClient server = new ServerClient(access)) {
      ApiClient api = ApiClient.of(server);
      access.warn(terminal);
      LinkPath named = LinkResolver.resolve(api, input.first());
      Map<String, List<String>> query = new LinkedHashMap<>();
      query.put("purge", List.of("true"));
      input.last(DOMAIN).or(named::domain).ifPresent(host -> query.put("domain", List.of(host)));
      ResultPrinter results = ResultPrinter.of(terminal, input);
      var _ = results.warn(api.delete(ApiClient.link(named.code()) + ApiClient.query(query), ""));
      say(named.code(), access.locationSuffix(), results);
    }
  }

  private static void say(String code, String where, ResultPrinter results) {
    results.print(Map.of("purged", code), "purged " + code + where);
  }

  private static DomainKey domain(EmbeddedStore store, BaseUrl base, Optional<String> named)
      throws CommandException {
    if (named.isEmpty()) {
      return store.domain();
    }
    return store
        .domains()
        .current()
        .find(named.get(), base)
        .map(NamedDomain::domain)
        .orElseThrow(() -> new CommandException("the domain " + named.get() + " does not exist"));
  }

  private static LinkKey key(DomainKey domain, String code) throws CommandException {
    return switch (LinkKey.parse(domain, code)) {
      case LinkKey.Valid(LinkKey key) -> key;
      case LinkKey.Invalid(LinkKey.Fault fault) ->
          throw new CommandException(code + ": " + fault.message());
    };
  }

  private static void awaitPurged(EmbeddedStore store, LinkKey key) throws CommandException {
    try {
      if (!store.maintenance().awaitPurged(TIMEOUT)) {
        throw new CommandException(
            key.code()
                + " was deleted, but some of its data may still be on disk"
                + store
                    .maintenance()
                    .purgeObstacle()
                    .map(reason -> ": " + reason)
                    .orElse("; the server will finish the purge at its next start"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException(
          "interrupted; the server will finish the purge at its next start", e);
    }
  }
}
