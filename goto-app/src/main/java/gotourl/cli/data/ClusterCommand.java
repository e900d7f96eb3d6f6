package gotourl.cli.data;

import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.command.Subcommands;
import gotourl.cli.output.ResultPrinter;
import gotourl.config.ClusterSettings;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.ClusterException;
import java.util.List;

/** {@code goto cluster}: prepares the Cassandra keyspace that the servers of a cluster share. */
public final class ClusterCommand implements Command {

  private interface Action {
    void run(Configuration configuration, ClusterSettings cluster, ResultPrinter printer)
        throws ClusterException, CommandException;
  }

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "cluster",
        Setting.Use.CLUSTER,
        "Prepares the Cassandra keyspace for a cluster.",
        "Exit codes: 0 success, 1 failure, 2 invalid command line, 3 a node did not "
            + "respond in time.");
  }

  @Override
  public boolean accepts(CommandInput input) {
    return subcommands().accepts(input);
  }

  @Override
  public CommandInfo fullInfo() {
    return subcommands().addTo(info());
  }

  private Subcommands<Action> subcommands() {
    return new Subcommands<Action>(name(), List.of())
        .add(
            "init: creates or upgrades the keyspace (-store) and its tables. Run it once "
                + "before the first server starts. For an upgrade, run it before the first server is replaced. "
                + "To upgrade from a release before 0.9.0, stop all servers first.",
            ClusterInit::run)
        .paragraph(
            "A new keyspace has a replication factor of three, or the number of nodes if that"
                + " is lower. It is not created on nodes with commitlog_sync: periodic, which can"
                + " lose acknowledged links, unless you accept that with -sync never.")
        .paragraph(
            "With -case-insensitive, /AbC and /abc are the same link. This cannot be changed "
                + "after the first run.")
        .add(
            "restored: run this after restoring the keyspace from a snapshot, before starting"
                + " a server. It prevents short codes created after the snapshot from being reused "
                + "for other links, and pauses all webhooks. It also upgrades older tables, and "
                + "rebuilds the lists, the search index and the totals. If it is interrupted, run it again.",
            ClusterRestored::run)
        .withUsageError(input ->
            "\"goto cluster\" expects \"init\" or \"restored\", not \"" + input.first() + "\"");
  }

  @Override
  public List<CommandOption> options() {
    return List.of(ResultPrinter.JSON);
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    String task = input.first();
    Action action = subcommands().select(input);
    ClusterSettings cluster =
        configuration
            .cluster()
            .orElseThrow(() ->
                CommandException.usageError(
                    ("\"goto cluster %s\" requires -store, for example "
                            + "cassandra://host1,host2/keyspace")
                        .formatted(task)));
    try {
      action.run(configuration, cluster, ResultPrinter.of(terminal, input));
      return ExitCode.DONE;
    } catch (ClusterException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    } catch (UnreachableException e) {
      throw CommandException.temporary(
          "%s: %s; run \"goto cluster %s\" again"
              .formatted(cluster.address(), e.getMessage(), task),
          e);
    }
  }
}
