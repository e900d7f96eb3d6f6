package gotourl.cli.remote;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerClient;
import gotourl.cli.client.ServerLocator;
import gotourl.cli.command.CommandInput;
import gotourl.cli.output.ResultPrinter;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.console.Terminal;

/** What a command or subcommand does with the API of a running server. */
public interface RemoteAction {

  void execute(ApiClient api, CommandInput input, ResultPrinter results) throws CommandException;

  default void connectAndExecute(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    ServerAccess access = new ServerLocator(configuration).find();
    try (ServerClient server = new ServerClient(access)) {
      ApiClient api = ApiClient.of(server);
      access.warn(terminal);
      execute(api, input, ResultPrinter.of(terminal, input));
    }
  }
}
