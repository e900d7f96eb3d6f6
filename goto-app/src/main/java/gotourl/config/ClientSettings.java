package gotourl.config;

import gotourl.access.ApiKey;
import gotourl.link.url.BaseUrl;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that decide which server a command connects to, and with which API key. Each {@link
 * Precedence} says where the corresponding setting was set.
 *
 * @param named the value of {@code -server}, or empty if it is not set
 * @param host the value of {@code -host}, which also identifies a server
 * @param secret the API key for an explicitly selected or local server
 * @param secretFile the file that the API key was read from, if any
 * @param userDirectory the user's Goto configuration directory, if any
 */
public record ClientSettings(
    Optional<BaseUrl> named,
    Precedence serverSource,
    BaseUrl host,
    Precedence hostSource,
    Precedence directorySource,
    Optional<ApiKey> secret,
    Optional<Path> secretFile,
    Optional<Path> userDirectory) {

  private static final String DIRECTORY = "goto";

  static ClientSettings of(SettingValues values, BaseUrl host, Map<String, String> environment) {
    Precedence serverSource = values.precedence(Setting.SERVER);
    Precedence directorySource = values.precedence(Setting.FILE);
    if (serverSource == Precedence.FLAG && directorySource == Precedence.FLAG) {
      values.addError(
          Setting.SERVER,
          "cannot be combined with -file; choose either a server or a data directory");
    }
    return new ClientSettings(
        values.read(Setting.SERVER, SettingParsers::optionalServer),
        serverSource,
        host,
        values.precedence(Setting.HOST),
        directorySource,
        values.read(Setting.SECRET, SettingParsers::apiKey),
        secretFile(environment),
        userDirectory(environment));
  }

  private static Optional<Path> secretFile(Map<String, String> environment) {
    String file = environment.getOrDefault(Setting.SECRET.fileEnvironmentName(), "");
    return file.isEmpty() ? Optional.empty() : path(file).map(Path::toAbsolutePath);
  }

  /**
   * Returns the user's configuration directory according to the XDG Base Directory Specification.
   * As the specification requires, relative paths are ignored.
   */
  private static Optional<Path> userDirectory(Map<String, String> environment) {
    return absolute(environment.getOrDefault("XDG_CONFIG_HOME", ""))
        .or(() ->
            absolute(environment.getOrDefault("HOME", "")).map(home -> home.resolve(".config")))
        .map(directory -> directory.resolve(DIRECTORY));
  }

  private static Optional<Path> absolute(String text) {
    return path(text).filter(Path::isAbsolute);
  }

  private static Optional<Path> path(String text) {
    try {
      return Optional.of(Path.of(text));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  public boolean isHostGiven() {
    return hostSource != Precedence.DEFAULT;
  }

  public boolean isDirectoryGiven() {
    return directorySource != Precedence.DEFAULT;
  }

  /**
   * Returns whether to use the data directory rather than a remote server. This is the case if
   * {@code -file} is on the command line, or overrides a configured {@code -server} or {@code
   * -host}.
   */
  public boolean prefersDirectory() {
    boolean isServerGiven = named.isPresent() || isHostGiven();
    return directorySource.winsOver(serverSource)
        && directorySource.winsOver(hostSource)
        && (isServerGiven || directorySource == Precedence.FLAG);
  }

  /**
   * Returns whether traffic to the server can be intercepted because it is neither encrypted nor
   * local.
   */
  public static boolean isExposed(BaseUrl server) {
    return server.scheme().equals("http") && !PublicHost.isLocal(server);
  }
}
