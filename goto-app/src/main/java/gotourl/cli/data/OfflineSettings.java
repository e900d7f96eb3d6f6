package gotourl.cli.data;

import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.link.url.UrlPolicy;
import gotourl.server.AuditSetup;
import gotourl.server.ServerAssembly;
import java.nio.file.Path;
import java.util.Map;

/**
 * Gives a command that runs without a server the {@link gotourl.config.LastSettings} of its store.
 */
final class OfflineSettings {

  private OfflineSettings() {}

  static Configuration of(Configuration given) throws CommandException {
    return given.cluster().isPresent()
        ? with(given, ClusterConnection.serverSettings(given.cluster().get()))
        : ofDirectory(given, given.store().directory());
  }

  static Configuration ofDirectory(Configuration given, Path data) throws CommandException {
    return with(given, AuditSetup.lastSettings(data));
  }

  private static Configuration with(Configuration given, Map<String, String> last)
      throws CommandException {
    return switch (given.lastSettings().inherit(last)) {
      case Configuration.Valid valid -> valid.configuration();
      case Configuration.Invalid invalid ->
          throw CommandException.usageError(String.join("; ", invalid.errors()));
    };
  }

  /** Applies the blocklist and the allowlist, whose files may be on the server's machine only. */
  static void applyHostLists(Configuration configuration, UrlPolicy policy)
      throws CommandException {
    try {
      var _ = ServerAssembly.hostLists(configuration, policy);
    } catch (CommandException e) {
      throw new CommandException(
          e.getMessage()
              + "; name the file with -blocklist or -allowlist, or pass '' there to use no list",
          e);
    }
  }
}
