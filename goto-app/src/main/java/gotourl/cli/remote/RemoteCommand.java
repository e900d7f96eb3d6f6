package gotourl.cli.remote;

import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.text.Plural;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Base class of commands that call the API of a running server. */
public abstract class RemoteCommand implements Command, RemoteAction {

  /** The help paragraph that explains how the server is chosen. */
  public static final String SERVER_HELP =
      "Uses the server given by -server, or else the one running on the data directory "
          + "(-file), or else the one from the last \"goto login\". See docs/use/command-line.md "
          + "for which API key is sent.";

  public static final String EXIT_CODES =
      "Exit codes: 0 success, 1 failure, 2 invalid command line, 3 server unreachable or"
          + " temporary failure.";

  /** Creates the info of a client command, ending with the paragraphs that they all share. */
  protected static CommandInfo clientInfo(String synopsis, String summary, String... details) {
    String[] paragraphs = Arrays.copyOf(details, details.length + 2);
    paragraphs[details.length] = SERVER_HELP;
    paragraphs[details.length + 1] = EXIT_CODES;
    return CommandInfo.of(synopsis, Setting.Use.CLIENT, summary, paragraphs);
  }

  @Override
  public final List<CommandOption> options() {
    return Stream.concat(ownOptions().stream(), Stream.of(ResultPrinter.JSON)).toList();
  }

  /** Returns the command's options other than {@code -json}. */
  public List<CommandOption> ownOptions() {
    return List.of();
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    connectAndExecute(configuration, input, terminal);
    return ExitCode.DONE;
  }

  /** Fails a command that has done only a part of its work. Call it after printing the totals. */
  public static void requireNoneSkipped(long links, boolean isDryRun) throws CommandException {
    if (links > 0) {
      String verb = isDryRun ? "would be" : links == 1 ? "was" : "were";
      throw new CommandException(Plural.of(links, "link") + " " + verb + " skipped");
    }
  }

  public static final CommandOption IF_VERSION =
      new CommandOption(
          "if-version", "COUNT", "proceed only if the link still has this version number");

  /**
   * Rejects {@code -if-version} when links are read from standard input, because a single version
   * number cannot apply to many links.
   */
  public static void rejectIfVersion(CommandInput input) throws CommandException {
    if (input.has(IF_VERSION)) {
      throw CommandException.usageError("-if-version cannot be used with multiple links");
    }
  }

  /**
   * Returns the {@code If-Match} value for {@code -if-version}, or an empty string if that option
   * is not set.
   */
  public static String ifMatch(CommandInput input) throws CommandException {
    String version = input.last(IF_VERSION).orElse("");
    if (input.has(IF_VERSION) && !version.matches("[0-9]{1,10}")) {
      throw CommandException.usageError(
          "-if-version: \"" + version + "\" is not a valid version number");
    }
    return version.isEmpty() ? "" : '"' + version + '"';
  }
}
