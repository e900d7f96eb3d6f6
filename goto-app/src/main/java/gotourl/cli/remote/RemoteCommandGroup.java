package gotourl.cli.remote;

import gotourl.cli.client.ApiClient;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.Subcommands;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.CommandException;

/** Base class of commands whose subcommands all call the API of a running server. */
public abstract class RemoteCommandGroup extends RemoteCommand {

  /** Adds the rows to an empty table, and returns it. */
  public abstract Subcommands<RemoteAction> declare(Subcommands<RemoteAction> table);

  @Override
  public boolean accepts(CommandInput input) {
    return subcommands().accepts(input);
  }

  @Override
  public final CommandInfo fullInfo() {
    return subcommands().addTo(info());
  }

  @Override
  public final void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    subcommands().select(input).execute(api, input, results);
  }

  private Subcommands<RemoteAction> subcommands() {
    return declare(new Subcommands<>(name(), ownOptions()));
  }
}
