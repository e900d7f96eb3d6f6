package gotourl.cli.access;

import gotourl.cli.client.ApiClient;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.util.List;
import java.util.Map;

/** {@code goto signin}: prints a link that signs a browser in to the dashboard. */
public final class SignInCommand extends RemoteCommand {

  @Override
  public CommandInfo info() {
    return clientInfo(
        "signin",
        "Prints a sign-in link for the dashboard.",
        "Open the link in a browser. It works once and expires after ten minutes."
            + " This command requires an API key with the admin scope.");
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    results.print(
        api.post("sign-in-links", Map.of()),
        reply -> List.of(JsonTree.text(reply.object(), "url")));
  }
}
