package gotourl.cli.data;

import gotourl.cli.client.ApiClient;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LinkPath;
import gotourl.cli.remote.LinkResolver;
import gotourl.cli.remote.RemoteCommand;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code goto restore LINK}: restores a link from the trash, or reverts it to an earlier version.
 * Given a backup, the command can also restore permanently deleted links, and can restore many
 * links at once.
 */
public final class RestoreCommand extends RemoteCommand {

  @Override
  public boolean accepts(CommandInput input) {
    return input.at(1).matches("[0-9]*") && (input.isEmpty() || !input.has(BackupSelection.ALL));
  }

  @Override
  public CommandInfo info() {
    // Restoring a backup without a server needs the same settings as an import.
    return CommandInfo.of(
        "restore [LINK] [VERSION]",
        Setting.Use.IMPORT,
        "Restores a link from the trash, its history or a backup.",
        LinkResolver.HELP,
        "Restoring a version never removes the link's password, and never makes a private link public.",
        "-from DIR restores links to their state in a backup created by goto "
            + "backup, or in a replica such as s3://bucket/prefix. Select them with LINK, -domain, -tag or -all. Deleted links are "
            + "recreated, and links that are not in the backup stay unchanged, even if they now have the code of a restored link. The "
            + "backup is only read. This requires an API key with the admin scope, or a"
            + " data directory (-file) that no server is using.",
        SERVER_HELP,
        EXIT_CODES);
  }

  @Override
  public List<CommandOption> ownOptions() {
    return Stream.of(
            Stream.of(RemoteCommand.IF_VERSION, BackupSelection.FROM),
            BackupSelection.OPTIONS.stream(),
            Stream.of(BackupRestore.DRY_RUN, BackupSource.AT))
        .flatMap(options -> options)
        .toList();
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    if (input.has(BackupSelection.FROM)) {
      if (input.has(RemoteCommand.IF_VERSION)) {
        throw CommandException.usageError("-if-version cannot be combined with -from");
      }
      new BackupRestore(configuration, input, terminal).run(BackupSource.day(input));
      return ExitCode.DONE;
    }
    for (CommandOption option : ownOptions()) {
      if (!option.equals(RemoteCommand.IF_VERSION) && input.has(option)) {
        throw CommandException.usageError("-" + option.name() + " requires -from DIR");
      }
    }
    if (input.isEmpty()) {
      throw CommandException.usageError("\"goto restore\" requires LINK [VERSION] or -from DIR");
    }
    return super.run(configuration, input, terminal);
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    String version = input.at(1);
    if (input.arguments().size() > 1 && !version.matches("[0-9]{1,10}")) {
      throw CommandException.usageError(
          "\""
              + version
              + "\" is not a valid version number; run \"goto history\" to list the versions");
    }
    String of = version.isEmpty() ? "" : "/history/" + version;
    LinkPath link = LinkResolver.resolve(api, input.first());
    results.printLink(
        results.warn(api.post(link.path(of + "/restore"), RemoteCommand.ifMatch(input))),
        link.code(),
        "restored " + link.code());
  }
}
