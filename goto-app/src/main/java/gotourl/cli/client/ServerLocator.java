package gotourl.cli.client;

import gotourl.access.ApiKey;
import gotourl.cli.client.ServerAccess.KnownSecret;
import gotourl.config.ClientSettings;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.console.OperatingSystemUser;
import gotourl.link.url.BaseUrl;
import gotourl.server.AdminApiKey;
import gotourl.server.ServerEndpoint;
import gotourl.server.ServerFile;
import gotourl.text.Shell;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds the server and API key for a command. Flags override the environment, so {@code -file} on
 * the command line always selects the server of that data directory. Otherwise the first available
 * of these is used:
 *
 * <ol>
 *   <li>the server in {@code -server}
 *   <li>the server in {@code -host}, if set, unless the local server has the same host setting
 *   <li>the server running on the data directory, with its {@code admin-secret}, or on the
 *       directory that contains {@code GOTO_SECRET_FILE}
 *   <li>the server of the last {@code goto login}, unless {@code -file} is set or the data
 *       directory exists
 *   <li>a server at the default {@code -host}, which never receives an API key
 * </ol>
 *
 * <p>An API key from the settings is sent only to the first three. They are either chosen by the
 * user or identified by a file that only the server's owner can write.
 */
public final class ServerLocator {

  private static final String API_KEY_HINT = "set GOTO_SECRET_FILE or GOTO_SECRET";

  private final ClientSettings client;
  private final Optional<ApiKey> adminSecret;
  private final Path directory;
  private final boolean hasCluster;

  public ServerLocator(Configuration configuration) {
    this(configuration, configuration.store().directory());
  }

  /** Creates a locator for a data directory, which does not have to exist. */
  ServerLocator(Configuration configuration, Path directory) {
    this.client = configuration.client();
    this.adminSecret = configuration.adminSecret();
    this.directory = directory;
    this.hasCluster = configuration.cluster().isPresent();
  }

  /** Finds the server for a command that always needs one. */
  public ServerAccess find() throws CommandException {
    if (client.prefersDirectory()) {
      Optional<ServerAccess> running = findOnDirectory();
      return running.isPresent() ? running.get() : notRunning();
    }
    if (client.named().isPresent() && !client.hostSource().winsOver(client.serverSource())) {
      return named(client.named().get());
    }
    if (client.isHostGiven() && !isHostHere()) {
      return named(client.host());
    }
    Optional<ServerFile.Content> running = running().or(this::besideSecret);
    if (running.isPresent()) {
      return local(running.get());
    }
    // If a local data directory exists, its server may just be restarting. Do not fall back to a
    // saved login, because the command could then change links on another server.
    boolean isDataHere = client.isDirectoryGiven() || Files.isDirectory(directory);
    if (isDataHere || logins().isEmpty()) {
      return unknown();
    }
    Optional<BaseUrl> last = logins().get().last();
    return last.isPresent() ? loggedIn(last.get()) : unknown();
  }

  /**
   * Finds the server for a command that can also work without one. Returns empty if no server is
   * configured and none is running on the data directory.
   */
  public Optional<ServerAccess> findForData() throws CommandException {
    return client.named().isPresent() && !client.directorySource().winsOver(client.serverSource())
        ? Optional.of(named(client.named().get()))
        : findOnDirectory();
  }

  /**
   * Works like {@link #findForData}, but uses the same server as other commands if there is no
   * local data.
   */
  public Optional<ServerAccess> findForExport() throws CommandException {
    Optional<ServerAccess> server = findForData();
    return server.isEmpty() && serverInsteadOfDirectory().isPresent()
        ? Optional.of(find())
        : server;
  }

  /**
   * Works like {@link #findForData}, but fails if other commands would use a server that was not
   * named. A trial import must not reach that server, and a new directory would hide a saved login.
   */
  public Optional<ServerAccess> findForImport() throws CommandException {
    Optional<ServerAccess> server = findForData();
    Optional<String> other = server.isPresent() ? Optional.empty() : serverInsteadOfDirectory();
    if (other.isPresent()) {
      throw CommandException.usageError(
          "specify where to import: add %s for the server that other commands use, or -file %s for a new local directory"
              .formatted(other.get(), Shell.argument(directory.toString())));
    }
    return server;
  }

  /** Returns the flag for the server that is used because the default directory does not exist. */
  private Optional<String> serverInsteadOfDirectory() {
    if (client.isDirectoryGiven() || hasCluster || Files.exists(directory)) {
      return Optional.empty();
    }
    return besideSecret()
        .map(running -> "-file " + Shell.argument(running.directory().toAbsolutePath().toString()))
        .or(() -> unusedLogin().map(login -> "-server " + login.url()));
  }

  private Optional<BaseUrl> unusedLogin() {
    try {
      return client.isDirectoryGiven() || hasCluster || logins().isEmpty()
          ? Optional.empty()
          : logins().get().last();
    } catch (CommandException damaged) {
      // A command that works without the login must not fail over it. The others report the damage.
      return Optional.empty();
    }
  }

  /**
   * Finds the server running on the data directory, if any, ignoring the {@code -server} setting.
   */
  public Optional<ServerAccess> findOnDirectory() throws CommandException {
    Optional<ServerFile.Content> running = running();
    return running.isPresent() ? Optional.of(local(running.get())) : Optional.empty();
  }

  private Optional<LoginStore> logins() {
    return client.userDirectory().map(LoginStore::new);
  }

  private Optional<ApiKey> savedLogin(BaseUrl server) throws CommandException {
    return logins().isEmpty() ? Optional.empty() : logins().get().find(server);
  }

  private ServerAccess named(BaseUrl url) throws CommandException {
    ServerEndpoint endpoint = new ServerEndpoint.Named(url);
    Optional<KnownSecret> secret = given(endpoint);
    if (secret.isEmpty()) {
      secret = savedLogin(url).map(value -> ofLogin(value, endpoint));
    }
    return new ServerAccess(endpoint, url, secret, login(endpoint) + ", or " + API_KEY_HINT, false);
  }

  private Optional<KnownSecret> given(ServerEndpoint endpoint) {
    return client
        .secret()
        .map(value ->
            new KnownSecret(
                value,
                true,
                "Check that GOTO_SECRET_FILE or GOTO_SECRET holds a key for "
                    + endpoint.text()
                    + ", or run \"goto secrets reset\" on its data directory to create a new "
                    + "admin secret"));
  }

  private static KnownSecret ofLogin(ApiKey value, ServerEndpoint endpoint) {
    return new KnownSecret(
        value,
        true,
        "This is the key that you logged in with; " + login(endpoint) + " to replace it");
  }

  private static String login(ServerEndpoint endpoint) {
    return "run \"goto login " + endpoint.text() + "\"";
  }

  private ServerAccess loggedIn(BaseUrl url) throws CommandException {
    ServerEndpoint endpoint = new ServerEndpoint.Named(url);
    if (client.secret().isPresent()) {
      throw CommandException.temporary(
          "no server is running on "
              + directory
              + ", and the API key in GOTO_SECRET_FILE or GOTO_SECRET is only sent to a server "
              + "that you specify; add -server "
              + endpoint.text()
              + ", or unset the variable to use your saved login");
    }
    return new ServerAccess(
        endpoint,
        url,
        savedLogin(url).map(value -> ofLogin(value, endpoint)),
        login(endpoint),
        false);
  }

  /**
   * Handles the case where no server was found for the data directory. If the current user cannot
   * read the directory, a server may still be running there and accepting public requests.
   */
  private ServerAccess notRunning() throws CommandException {
    if (isHidden() && client.named().isEmpty() && !client.isHostGiven()) {
      return unknown();
    }
    throw CommandException.temporary(
        whyNotRunning() + "; use -server URL to select another server");
  }

  private boolean isHidden() {
    return Files.isDirectory(directory) && !Files.isReadable(directory);
  }

  private String whyNotRunning() {
    return isHidden()
        ? directory + " is readable only by another user"
        : "no server is running on " + directory;
  }

  private ServerAccess unknown() {
    ServerEndpoint endpoint = new ServerEndpoint.Named(client.host());
    Optional<String> hint =
        unusedLogin().map(login -> "to use your saved login, add -server " + login.url());
    boolean isWithheld = client.secret().isPresent();
    String remedy =
        isWithheld
            ? ", and the API key in GOTO_SECRET_FILE or GOTO_SECRET is only sent to a "
                + "server that you specify; add -server "
                + endpoint.text()
            : "; specify its data directory with -file DIR, or "
                + hint.orElseGet(() -> login(endpoint));
    return new ServerAccess(
        endpoint, client.host(), Optional.empty(), whyNotRunning() + remedy, isWithheld, hint);
  }

  /**
   * Reads the server file in the data directory. Returns empty if no server is running or access is
   * denied.
   */
  private Optional<ServerFile.Content> running() throws CommandException {
    try {
      Optional<ServerFile.Content> running = ServerFile.read(directory);
      if (running.isPresent() && !isTrusted()) {
        throw new CommandException(
            "the server on "
                + directory
                + " belongs to another user; to trust it with your API key, add -file "
                + directory);
      }
      return running;
    } catch (AccessDeniedException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new CommandException(
          "cannot find the server for " + directory + ": " + e.getMessage(), e);
    }
  }

  /**
   * Finds the server that is running on the directory that contains the API key file. The key file
   * and the server file must have the same owner, because in a shared directory such as {@code
   * /tmp} anyone could plant a server file to steal the key.
   */
  private Optional<ServerFile.Content> besideSecret() {
    if (client.secretFile().isEmpty()) {
      return Optional.empty();
    }
    Path secret = client.secretFile().get();
    Path there = secret.resolveSibling("");
    try {
      Optional<ServerFile.Content> running = ServerFile.read(there);
      return running.isPresent()
              && OperatingSystemUser.ownerOf(there.resolve(ServerFile.NAME))
                  .equals(Files.getOwner(secret))
          ? running
          : Optional.empty();
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether the server running on the data directory uses the same {@code -host} as this
   * command.
   */
  private boolean isHostHere() {
    try {
      return isTrusted()
          && ServerFile.read(directory)
              .filter(running -> running.host().equals(client.host().url()))
              .isPresent();
    } catch (IOException notHere) {
      return false;
    }
  }

  /**
   * Returns whether the directory's server file can be trusted with an API key. Unless {@code
   * -file} is set, the file must belong to the current user.
   */
  private boolean isTrusted() throws IOException {
    return client.isDirectoryGiven()
        || OperatingSystemUser.isOwnerOf(directory.resolve(ServerFile.NAME));
  }

  private ServerAccess local(ServerFile.Content running) throws CommandException {
    ServerEndpoint endpoint = running.endpoint();
    if (!running.isReachable()) {
      throw new CommandException(
          "the server for "
              + running.directory()
              + " runs in a container or another network, at "
              + endpoint.text()
              + "; use -server URL with an address that is reachable from here, or run this "
              + "command there");
    }
    // If -file overrides a configured server, the configured API key belongs to that other server.
    boolean isForAnother = client.prefersDirectory() && client.named().isPresent();
    Optional<KnownSecret> secret =
        (isForAnother ? Optional.<KnownSecret>empty() : given(endpoint)).or(this::ofSetting);
    String advice = "";
    if (secret.isEmpty()) {
      Path file = running.directory().resolve(AdminApiKey.FILE);
      try {
        secret = Optional.of(ofFile(file));
      } catch (NoSuchFileException e) {
        advice = file + " does not exist";
      } catch (IOException e) {
        advice = file + " cannot be read: " + reason(e);
      }
    }
    secret = secret.or(() -> given(endpoint));
    if (secret.isEmpty() && endpoint instanceof ServerEndpoint.Local(BaseUrl url, String _)) {
      secret = savedLoopbackLogin(url).map(value -> ofLogin(value, endpoint));
    }
    return new ServerAccess(
        endpoint,
        BaseUrl.parse(running.host()),
        secret,
        advice
            + "; set GOTO_SECRET_FILE to the admin secret's current location"
            + (endpoint instanceof ServerEndpoint.Socket ? "" : ", or " + login(endpoint))
            + "; if the secret is lost, stop the server and run \"goto secrets reset\"",
        false);
  }

  private static String reason(IOException e) {
    return e instanceof AccessDeniedException
        ? "permission denied"
        : String.valueOf(e.getMessage());
  }

  /**
   * Returns the admin secret from the server's settings, which a command in the same container
   * inherits.
   */
  private Optional<KnownSecret> ofSetting() {
    return adminSecret.map(value ->
        new KnownSecret(
            value,
            false,
            "The key comes from GOTO_ADMIN_SECRET_FILE or GOTO_ADMIN_SECRET, but the "
                + "server was started with a different admin secret"));
  }

  private static KnownSecret ofFile(Path file) throws IOException {
    ApiKey value =
        ApiKey.parse(Files.readString(file).strip())
            .orElseThrow(() -> new IOException("it does not contain a valid admin secret"));
    return new KnownSecret(
        value,
        false,
        "The admin secret in "
            + file
            + " has been replaced. Set GOTO_SECRET_FILE to a file with the current one, or stop"
            + " the server and run \"goto secrets reset\"");
  }

  /**
   * Finds the saved login for a loopback URL, also trying {@code localhost} in place of 127.0.0.1.
   */
  private Optional<ApiKey> savedLoopbackLogin(BaseUrl url) throws CommandException {
    Optional<ApiKey> secret = savedLogin(url);
    String byName = url.authority().replaceFirst("^127\\.0\\.0\\.1:", "localhost:");
    return secret.isPresent() ? secret : savedLogin(new BaseUrl(url.scheme(), byName, url.path()));
  }
}
