package gotourl.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.RemoteUsers;
import gotourl.access.UserScopes;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.http.proxy.TrustedProxies;
import gotourl.io.ReloadStatus;
import gotourl.server.WatchedFile.InvalidLineException;
import gotourl.text.Plural;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reloads the scopes of proxy-authenticated users whenever the {@code -user-scopes} file changes.
 */
record UserScopesFile(Optional<WatchedFile> file) implements AutoCloseable {

  /** The maximum file size, which is enough for ten thousand users. */
  private static final long MAX_FILE_BYTES = 1L << 20;

  /** Loads the file at startup, if one is configured. An invalid file is a startup error. */
  static UserScopesFile open(Configuration configuration, RemoteUsers users, SettingsAudit audit)
      throws CommandException {
    TrustedProxies proxies = configuration.http().proxies();
    if (configuration.userScopes().isEmpty()) {
      if (proxies.userHeader().isEmpty()) {
        // Otherwise, removing the file would give the keys of former proxy users the default
        // scopes.
        users.permit(UserScopes.NOBODY);
      }
      return new UserScopesFile(Optional.empty());
    }
    Path path = configuration.userScopes().get();
    String separator = proxies.groupSeparator();
    return new UserScopesFile(
        Optional.of(
            WatchedFile.open(
                path, MAX_FILE_BYTES, in -> permit(path, in, separator, users, audit))));
  }

  private static String permit(
      Path path, InputStream in, String separator, RemoteUsers users, SettingsAudit audit)
      throws IOException, InvalidLineException {
    BufferedReader text = new BufferedReader(new InputStreamReader(in, UTF_8.newDecoder()));
    return switch (UserScopes.read(text, separator)) {
      case UserScopes.Valid(UserScopes scopes, List<String> warnings) -> {
        WatchedFile.warn(path, warnings, warnings.size());
        users.permit(scopes);
        audit.compareScopes(scopes.describe());
        yield Plural.of(scopes.size(), "scope entry", "scope entries") + " for proxy users";
      }
      case UserScopes.Faulty(int line, String reason) ->
          throw new InvalidLineException(line, reason);
    };
  }

  void watch() {
    file.ifPresent(watched -> watched.watch("goto-user-scopes"));
  }

  Stream<ReloadStatus> reloads() {
    return file.stream().map(WatchedFile::reloads);
  }

  /** Returns the SIGHUP action, if a file is configured. */
  List<ReloadOnSignal.Part> reloadable() {
    return file.stream()
        .map(watched -> new ReloadOnSignal.Part("the -user-scopes file", watched::reload))
        .toList();
  }

  @Override
  public void close() {
    file.ifPresent(WatchedFile::close);
  }
}
