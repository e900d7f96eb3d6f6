package gotourl.cli;

import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandLineParser;
import gotourl.cli.command.CommandOption;
import gotourl.cli.command.OptionValues;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** {@code goto completion SHELL}: prints a completion script for a shell. */
final class CompletionCommand implements Command {

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "completion bash|zsh|fish",
        Setting.Use.NOTHING,
        "Prints a shell completion script.",
        "For bash, add this to ~/.bashrc: source <(goto completion bash)",
        "For zsh, add this to ~/.zshrc after compinit: source <(goto completion zsh)",
        "For fish, run: goto completion fish > ~/.config/fish/completions/goto.fish",
        "Exit codes: 0 success, 2 invalid command line.");
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    switch (input.first()) {
      case "bash", "zsh" -> terminal.out().print(BashCompletion.script());
      case "fish" -> terminal.out().print(FishCompletion.script());
      default ->
          throw CommandException.usageError(
              "unsupported shell \"" + input.first() + "\"; use bash, zsh or fish");
    }
    return ExitCode.DONE;
  }

  /**
   * Returns the allowed values of the command's first argument, or an empty list if any value is
   * allowed.
   */
  static List<String> choices(Command command) {
    String first =
        command.fullInfo().arguments().stream().findFirst().orElse("").replaceAll("[\\[\\].]", "");
    return first.matches("[a-z][a-z0-9|-]*") ? List.of(first.split("\\|", -1)) : List.of();
  }

  static final class FishCompletion {

    private final StringBuilder script = new StringBuilder("complete -c goto -f\n");

    private FishCompletion() {}

    static String script() {
      FishCompletion completion = new FishCompletion();
      for (Command command : Main.COMMANDS) {
        completion.add("__fish_use_subcommand", "-a " + command.name(), command.info().summary());
      }
      completion.add(
          "__fish_use_subcommand", "-a " + CommandLineParser.HELP, "Shows help for a command.");
      completion.add(
          "__fish_use_subcommand", "-a " + CommandLineParser.VERSION, "Prints the version.");
      for (Command command : Main.COMMANDS) {
        completion.addWordsOf(command);
      }
      String commands = String.join(" ", Main.COMMANDS.stream().map(Command::name).toList());
      completion.add(
          seen(CommandLineParser.HELP), "-a " + quoted(commands), "Shows help for a command.");
      return completion.script.toString();
    }

    private void addWordsOf(Command command) {
      String names = String.join(" ", command.info().names());
      for (String choice : CompletionCommand.choices(command)) {
        add(seen(names), "-a " + choice, command.info().summary());
      }
      for (CommandOption flag : command.flags()) {
        // In fish, -o declares a flag with one dash and -l a flag with two.
        add(
            seen(names),
            "-o %s -l %s%s".formatted(flag.name(), flag.name(), value(flag)),
            flag.description());
      }
    }

    private static String value(CommandOption flag) {
      List<String> words = OptionValues.of(flag);
      if (!words.isEmpty()) {
        return " -x -a " + quoted(String.join(" ", words));
      }
      return flag.isSwitch() ? "" : flag.isPath() ? " -r -F" : " -x";
    }

    private static String seen(String names) {
      return "'__fish_seen_subcommand_from " + names + "'";
    }

    private void add(String when, String what, String description) {
      script
          .append("complete -c goto -n ")
          .append(when)
          .append(' ')
          .append(what)
          .append(" -d ")
          .append(quoted(description))
          .append('\n');
    }

    private static String quoted(String text) {
      return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
  }

  /**
   * Generates the script for bash and zsh. It consists of lookup tables for commands and flags,
   * followed by the functions in {@code completion.bash}.
   */
  static final class BashCompletion {

    private static final String FUNCTIONS = "completion.bash";

    /** The placeholder for a file name in the generated tables. */
    private static final String ANY_FILE = "FILE";

    private static final String ANYTHING = "ANYTHING";

    private BashCompletion() {}

    static String script() {
      return "# Shell completion for goto. Generated by \"goto completion\".\n_goto_commands='%s'\n"
              .formatted(String.join(" ", CommandLineParser.commandNames(Main.COMMANDS)))
          + table("_goto_flags", flags())
          + table("_goto_arguments", arguments())
          + table("_goto_values", values())
          + functions();
    }

    private static Map<String, String> flags() {
      Map<String, String> flags = new LinkedHashMap<>();
      for (Command command : Main.COMMANDS) {
        flags.put(
            names(command),
            command.flags().stream().map(CommandOption::name).collect(Collectors.joining(" ")));
      }
      flags.put(CommandLineParser.HELP + "|" + CommandLineParser.VERSION, CommandLineParser.HELP);
      return flags;
    }

    private static Map<String, String> arguments() {
      Map<String, String> arguments = new LinkedHashMap<>();
      for (Command command : Main.COMMANDS) {
        List<String> choices = CompletionCommand.choices(command);
        if (!choices.isEmpty()) {
          arguments.put(names(command), String.join(" ", choices));
        }
      }
      arguments.put(
          CommandLineParser.HELP,
          Main.COMMANDS.stream().map(Command::name).collect(Collectors.joining(" ")));
      return arguments;
    }

    private static String names(Command command) {
      return String.join("|", command.info().names());
    }

    /**
     * Returns the allowed values of each flag that takes a value. Keys have the form {@code
     * COMMAND:flag} or {@code *:flag}. Command-specific entries come first, so that they override
     * the wildcard.
     */
    private static Map<String, String> values() {
      Map<String, String> values = new LinkedHashMap<>();
      Map<String, String> special = new LinkedHashMap<>();
      for (Command command : Main.COMMANDS) {
        for (CommandOption flag : command.flags()) {
          if (!flag.isSwitch()) {
            String words = values(flag);
            String usual = values.putIfAbsent("*:" + flag.name(), words);
            if (usual != null && !usual.equals(words)) {
              command.info().names().forEach(name -> special.put(name + ":" + flag.name(), words));
            }
          }
        }
      }
      special.putAll(values);
      return special;
    }

    private static String values(CommandOption flag) {
      List<String> words = OptionValues.of(flag);
      return !words.isEmpty() ? String.join(" ", words) : flag.isPath() ? ANY_FILE : ANYTHING;
    }

    private static String table(String name, Map<String, String> rows) {
      StringBuilder table = new StringBuilder(name).append("() {\n  case $1 in\n");
      rows.forEach((key, words) -> table.append("    %s) echo '%s' ;;\n".formatted(key, words)));
      return table.append("  esac\n}\n").toString();
    }

    private static String functions() {
      try (InputStream in = BashCompletion.class.getResourceAsStream(FUNCTIONS)) {
        return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
