package gotourl.cli.client;

import gotourl.access.ApiKey;
import gotourl.config.ClientSettings;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.link.url.BaseUrl;
import gotourl.server.ServerEndpoint;
import java.util.Optional;

/**
 * The server that a command calls, and the API key that it uses.
 *
 * @param base the base of the server's short URLs, as far as it is known without a request
 * @param advice a phrase for error messages that explains how to provide an API key
 * @param isTemporary whether a missing API key is a temporary failure because the server is not
 *     running yet
 * @param alternative a phrase that names another server, for the error if this one is not running
 */
public record ServerAccess(
    ServerEndpoint endpoint,
    BaseUrl base,
    Optional<KnownSecret> secret,
    String advice,
    boolean isTemporary,
    Optional<String> alternative) {

  public ServerAccess(
      ServerEndpoint endpoint,
      BaseUrl base,
      Optional<KnownSecret> secret,
      String advice,
      boolean isTemporary) {
    this(endpoint, base, secret, advice, isTemporary, Optional.empty());
  }

  /**
   * An API key for one server.
   *
   * @param isGiven whether the user provided it through a setting or a login, rather than the
   *     command finding it in a file
   * @param remedy a sentence that explains what to do if the server rejects the key
   */
  public record KnownSecret(ApiKey value, boolean isGiven, String remedy) {}

  String root() {
    return endpoint.text();
  }

  public boolean isSecretGiven() {
    return secret.isPresent() && secret.get().isGiven();
  }

  /** Returns a suffix for result messages that names the server. */
  public String locationSuffix() {
    return endpoint instanceof ServerEndpoint.Named
        ? " (at " + root() + ")"
        : " (via the running server at " + root() + ")";
  }

  ApiKey requireSecret() throws CommandException {
    return secret.map(KnownSecret::value).orElseThrow(this::secretMissing);
  }

  CommandException secretMissing() {
    String message = "an API key is required for " + root() + ": " + advice;
    return isTemporary ? CommandException.temporary(message) : new CommandException(message);
  }

  /** Returns the advice to show if the server rejects the API key. */
  String remedy() {
    return secret.map(KnownSecret::remedy).orElse(advice);
  }

  /** Warns if the API key is sent unencrypted over a network. */
  public void warn(Terminal terminal) {
    if (secret.isPresent()
        && endpoint instanceof ServerEndpoint.Named(var url)
        && ClientSettings.isExposed(url)) {
      terminal.printError(
          "goto: warning: the API key is sent to "
              + url.authority()
              + " unencrypted; use https://");
    }
  }
}
