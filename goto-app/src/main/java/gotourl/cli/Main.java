package gotourl.cli;

import gotourl.cli.access.ApiKeysCommand;
import gotourl.cli.access.AuditCommand;
import gotourl.cli.access.LoginCommand;
import gotourl.cli.access.LogoutCommand;
import gotourl.cli.access.SignInCommand;
import gotourl.cli.access.UsersCommand;
import gotourl.cli.apply.ApplyCommand;
import gotourl.cli.command.Command;
import gotourl.cli.command.CommandLineParser;
import gotourl.cli.compare.CompareCommand;
import gotourl.cli.data.BackupCommand;
import gotourl.cli.data.ClusterCommand;
import gotourl.cli.data.DumpCommand;
import gotourl.cli.data.ExportCommand;
import gotourl.cli.data.ImportCommand;
import gotourl.cli.data.PurgeCommand;
import gotourl.cli.data.RestoreCommand;
import gotourl.cli.data.VerifyCommand;
import gotourl.cli.job.JobsCommand;
import gotourl.cli.links.AddCommand;
import gotourl.cli.links.DismissCommand;
import gotourl.cli.links.DomainsCommand;
import gotourl.cli.links.EditCommand;
import gotourl.cli.links.GetCommand;
import gotourl.cli.links.HistoryCommand;
import gotourl.cli.links.ListCommand;
import gotourl.cli.links.QrCommand;
import gotourl.cli.links.RemoveCommand;
import gotourl.cli.links.ReplaceCommand;
import gotourl.cli.links.TagsCommand;
import gotourl.cli.links.UtmCommand;
import gotourl.cli.stats.ResetClicksCommand;
import gotourl.cli.stats.SharesCommand;
import gotourl.cli.stats.StatsCommand;
import gotourl.config.Configuration;
import gotourl.config.MonitoringSettings;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.console.Terminal.OutputException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The main class of {@code goto}. Parses the command line, runs one command, and exits with its
 * exit code.
 */
public final class Main {

  /** All commands. The first one is the default. */
  public static final List<Command> COMMANDS =
      List.of(
          new ServeCommand(),
          new BackupCommand(),
          new VerifyCommand(),
          new DumpCommand(),
          new ImportCommand(),
          new CompareCommand(),
          new ExportCommand(),
          new PurgeCommand(),
          new ApiKeysCommand(),
          new WebhooksCommand(),
          new ClusterCommand(),
          new UsersCommand(),
          new AuditCommand(),
          new SignInCommand(),
          new LoginCommand(),
          new LogoutCommand(),
          new AddCommand(),
          new GetCommand(),
          new ListCommand(),
          new StatsCommand(),
          new EditCommand(),
          new ReplaceCommand(),
          new ApplyCommand(),
          new RemoveCommand(),
          new HistoryCommand(),
          new RestoreCommand(),
          new ResetClicksCommand(),
          new DismissCommand(),
          new QrCommand(),
          new TagsCommand(),
          new DomainsCommand(),
          new UtmCommand(),
          new SharesCommand(),
          new JobsCommand(),
          new CompletionCommand());

  private static final String PREFIX = "goto: ";

  private Main() {}

  public static void main(String[] args) {
    Log.install();
    Terminal terminal = Terminal.ofProcess();
    System.exit(
        AotTraining.isRequested(args)
            ? AotTraining.run(terminal, args)
            : run(terminal, System.getenv(), args));
  }

  public static int run(Terminal terminal, Map<String, String> environment, String... args) {
    List<String> unreadable = DecodingCheck.errors(environment, args);
    if (!unreadable.isEmpty()) {
      unreadable.forEach(mistake -> terminal.printError(PREFIX + mistake));
      return ExitCode.USAGE_ERROR;
    }
    return switch (CommandLineParser.parse(COMMANDS, args)) {
      case CommandLineParser.Show show -> {
        terminal.out().println(show.text());
        yield exitCodeAfterFlush(terminal, ExitCode.DONE);
      }
      case CommandLineParser.Invalid(
              List<String> errors,
              Map<Setting, String> flags,
              String topic) ->
          usageError(
              terminal,
              switch (Configuration.load(flags, environment)) {
                case Configuration.Invalid invalid ->
                    Stream.concat(errors.stream(), invalid.errors().stream()).toList();
                case Configuration.Valid _ -> errors;
              },
              topic);
      case CommandLineParser.Run run -> configure(terminal, environment, run);
    };
  }

  /** Returns the command's exit code, or a failure code if its output could not be written. */
  private static int exitCodeAfterFlush(Terminal terminal, int code) {
    try {
      terminal.requireWritten();
      return code;
    } catch (OutputException lost) {
      return reportOutputError(terminal, lost);
    }
  }

  private static int reportOutputError(Terminal terminal, OutputException lost) {
    if (!lost.isQuiet()) {
      terminal.printError(PREFIX + lost.getMessage());
    }
    return ExitCode.FAILED;
  }

  private static int configure(
      Terminal terminal, Map<String, String> environment, CommandLineParser.Run run) {
    Configuration.Loaded loaded = Configuration.load(run.flags(), environment);
    loaded.warnings().forEach(warning -> terminal.printError(PREFIX + warning));
    return switch (loaded) {
      case Configuration.Invalid invalid ->
          usageError(terminal, invalid.errors(), run.command().name());
      case Configuration.Valid valid -> {
        MonitoringSettings operations = valid.configuration().monitoring();
        Log.use(operations.log(), operations.logLevel());
        yield run(terminal, valid.configuration(), run);
      }
    };
  }

  private static int run(
      Terminal terminal, Configuration configuration, CommandLineParser.Run run) {
    try {
      int code = run.command().run(configuration, run.input(), terminal);
      // A server's exit code does not depend on whether its output could be written.
      return run.command().info().use() == Setting.Use.SERVE
          ? code
          : exitCodeAfterFlush(terminal, code);
    } catch (OutputException lost) {
      return reportOutputError(terminal, lost);
    } catch (OutOfMemoryError e) {
      terminal.printError(
          PREFIX
              + "out of memory ("
              + e.getMessage()
              + "); increase the heap, for example with GOTO_JAVA_OPTS=-Xmx1g");
      return ExitCode.FAILED;
    } catch (CommandException failure) {
      terminal.printError(PREFIX + failure.getMessage());
      failure.details().forEach(terminal::printError);
      if (failure.exitCode() == ExitCode.USAGE_ERROR) {
        pointToHelp(terminal, run.command().name());
      }
      return failure.exitCode();
    }
  }

  private static int usageError(Terminal terminal, List<String> errors, String topic) {
    errors.forEach(mistake -> terminal.printError(PREFIX + mistake));
    pointToHelp(terminal, topic);
    return ExitCode.USAGE_ERROR;
  }

  /**
   * Prints a hint that tells the user how to get help for a command, or how to get the general help
   * if the topic is empty.
   */
  private static void pointToHelp(Terminal terminal, String topic) {
    terminal.printError(
        topic.isEmpty()
            ? "Run \"goto help\" for a list of commands."
            : "Run \"goto help %s\" for usage.".formatted(topic));
  }
}
