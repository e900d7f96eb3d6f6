package gotourl.cli.access;

import gotourl.access.ApiKey;
import gotourl.cli.client.ApiClient;
import gotourl.cli.client.LoginStore;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerAccess.KnownSecret;
import gotourl.cli.client.ServerClient;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.url.BaseUrl;
import gotourl.server.ServerEndpoint;
import java.util.Optional;

/** {@code goto login URL}: stores an API key for a server, so that later commands use it. */
public final class LoginCommand implements Command {

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "login URL",
        Setting.Use.NOTHING,
        "Saves an API key for a server.",
        "Prompts for the API key, or reads it from the first line of standard input. If "
            + "the server accepts the key, it is saved in ~/.config/goto (or under "
            + "XDG_CONFIG_HOME), readable only by you.",
        "The key is sent only to that server. Commands use it with -server URL, or when "
            + "no server is specified and none is running on the data directory. Run \"goto "
            + "logout\" to delete it.",
        "Exit codes: 0 saved, 1 rejected, 2 invalid command line, 3 server unreachable or"
            + " temporary failure.");
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    BaseUrl url = url(input.first());
    LoginStore logins = logins(configuration);
    ServerEndpoint server = new ServerEndpoint.Named(url);
    ApiKey secret =
        ApiKey.parse(terminal.readHidden("API key for " + server.text()).strip())
            .orElseThrow(() ->
                CommandException.usageError(
                    "the API key is invalid or mistyped (expected goto_ followed by 38 "
                        + "letters and digits)"));
    ServerAccess access =
        new ServerAccess(
            server,
            url,
            Optional.of(new KnownSecret(secret, true, "The key was not saved.")),
            "enter one at the prompt",
            false);
    access.warn(terminal);
    try (ServerClient asked = new ServerClient(access)) {
      ApiClient.of(asked).requireAccepted();
    }
    logins.put(url, secret);
    terminal.println(
        "logged in to " + server.text() + "; the API key is saved in " + logins.file());
    return ExitCode.DONE;
  }

  static BaseUrl url(String text) throws CommandException {
    try {
      return BaseUrl.parse(text);
    } catch (IllegalArgumentException e) {
      throw CommandException.usageError(
          "\""
              + text
              + "\" is not a valid server URL (for example, https://go.example or localhost:3000)");
    }
  }

  static LoginStore logins(Configuration configuration) throws CommandException {
    return configuration
        .client()
        .userDirectory()
        .map(LoginStore::new)
        .orElseThrow(() ->
            new CommandException("cannot locate the login file; set XDG_CONFIG_HOME or HOME"));
  }
}
