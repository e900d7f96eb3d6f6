package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerClient;
import gotourl.cli.client.ServerLocator;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteCommand;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * {@code goto get LINK}: shows a link on a running server without following it. Without an API key
 * it shows only the target, which is public.
 */
public final class GetCommand extends RemoteCommand {

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "get LINK",
        Setting.Use.CLIENT,
        "Prints a link without following it.",
        LinkResolver.HELP,
        "With an API key (GOTO_SECRET_FILE or GOTO_SECRET), all fields are printed. "
            + "Otherwise only the destination is printed.",
        EXIT_CODES);
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    ServerAccess access = new ServerLocator(configuration).find();
    if (access.isSecretGiven()
        || !input.options().isEmpty()
        || LinkResolver.isExternalId(input.first())) {
      return super.run(configuration, input, terminal);
    }
    String code = LinkResolver.resolve(access.base().url(), input.first());
    try (ServerClient server = new ServerClient(access)) {
      terminal.println(server.plain(server.request("/" + path(code) + "+")).text());
    }
    return ExitCode.DONE;
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    LinkPath link = LinkResolver.resolve(api, input.first());
    results.printLink(api.get(link.path()), link.code(), "");
  }

  /** Percent-encodes a code, except its slashes. */
  static String path(String code) {
    return URLEncoder.encode(code, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }
}
