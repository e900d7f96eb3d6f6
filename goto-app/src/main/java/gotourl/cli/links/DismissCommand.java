package gotourl.cli.links;

import gotourl.cli.client.ApiClient;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import java.util.List;

/** {@code goto dismiss LINK}: dismisses the mark of a link that the checks report as broken. */
public final class DismissCommand extends RemoteCommand {

  private static final CommandOption UNDO = CommandOption.flag("undo", "show the mark again");

  @Override
  public CommandInfo info() {
    return clientInfo("dismiss LINK", "Dismisses the mark of a broken link.", LinkResolver.HELP);
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(UNDO);
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    LinkPath link = LinkResolver.resolve(api, input.first());
    String path = link.path("/broken/dismissal");
    String done = input.isOn(UNDO) ? "undid the dismissal of " : "dismissed the mark of ";
    results.printLink(
        input.isOn(UNDO) ? api.delete(path, "") : api.post(path, ""),
        link.code(),
        done + link.code());
  }
}
