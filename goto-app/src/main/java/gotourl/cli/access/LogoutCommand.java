package gotourl.cli.access;

import gotourl.cli.client.LoginStore;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.url.BaseUrl;
import java.util.Optional;

/** {@code goto logout}: deletes an API key that {@code goto login} has stored. */
public final class LogoutCommand implements Command {

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "logout [URL]",
        Setting.Use.NOTHING,
        "Deletes an API key saved by goto login.",
        "URL defaults to the server of the last login. The key itself stays valid. To "
            + "revoke it, run \"goto secrets revoke\".",
        "Exit codes: 0 deleted, 1 not logged in, 2 invalid command line.");
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    LoginStore logins = LoginCommand.logins(configuration);
    Optional<BaseUrl> server =
        input.isEmpty() ? logins.last() : Optional.of(LoginCommand.url(input.first()));
    if (server.isEmpty() || !logins.remove(server.get())) {
      throw new CommandException(
          "not logged in" + server.map(url -> " to " + url.url()).orElse(""));
    }
    terminal.println("logged out of " + server.get().url());
    return ExitCode.DONE;
  }
}
