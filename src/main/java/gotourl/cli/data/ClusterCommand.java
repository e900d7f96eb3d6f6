package gotourl.cli.data;

import gotourl.cli.client.ResultPrinter;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.config.ClusterSettings;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.Schema;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import java.util.List;
import java.util.Map;

/** {@code goto cluster}: prepares the Cassandra keyspace that the servers of a cluster share. */
public final class ClusterCommand implements Command {

  private static final String INIT = "init";
  private static final String RESTORED = "restored";

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "cluster init|restored",
        Setting.Use.CLUSTER,
        "Prepares the Cassandra keyspace for a cluster.",
        "init: creates or upgrades the keyspace (-store) and its tables. Run it once "
            + "before the first server starts. For an upgrade, run it before the first server is replaced "
            + "and again after the last one.",
        "A new keyspace has a replication factor of three, or the number of nodes if that"
            + " is lower.",
        "With -case-insensitive, /AbC and /abc are the same link. This cannot be changed "
            + "after the first run.",
        "restored: run this after restoring the keyspace from a snapshot, before starting"
            + " a server. It prevents short codes created after the snapshot from being reused "
            + "for other links, and pauses all webhooks.",
        "Exit codes: 0 success, 1 failure, 2 invalid command line, 3 a node did not "
            + "respond in time.");
  }

  @Override
  public List<CommandOption> options() {
    return List.of(ResultPrinter.JSON);
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    String task = input.first();
    if (!task.equals(INIT) && !task.equals(RESTORED)) {
      throw CommandException.usageError(
          "\"goto cluster\" expects \"init\" or \"restored\", not \"" + task + "\"");
    }
    ClusterSettings cluster =
        configuration
            .cluster()
            .orElseThrow(() ->
                CommandException.usageError(
                    ("\"goto cluster %s\" requires -store, for example "
                            + "cassandra://host1,host2/keyspace")
                        .formatted(task)));
    ClusterAddress address = cluster.address();
    ResultPrinter printer = ResultPrinter.of(terminal, input);
    try {
      if (task.equals(INIT)) {
        ClusterInit.run(configuration, cluster, printer);
      } else {
        Schema.markRestored(address);
        printer.print(
            Map.of("keyspace", address.keyspace()),
            address
                + ": new short codes will be generated from an unused range, and any webhooks are paused");
      }
      return ExitCode.DONE;
    } catch (ClusterException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    } catch (UnreachableException e) {
      throw CommandException.temporary(
          "%s: %s; run \"goto cluster %s\" again".formatted(address, e.getMessage(), task), e);
    }
  }
}
