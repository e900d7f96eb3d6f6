package gotourl.cli.command;

import gotourl.config.Setting;
import gotourl.console.Version;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Parses a command line and collects all errors.
 *
 * <p>Flags work as in Go: they start with one dash or two, the value follows a space or an equals
 * sign, and the last value wins. A switch alone means "on". It may be followed by "on" or "off",
 * unless that word could be an argument. Flags may follow arguments, and settings may also precede
 * the command. Everything after {@code --} is an argument. Values stay text, because {@code config}
 * parses flags, environment variables and the settings file in the same way.
 */
public final class CommandLineParser {

  public static final String HELP = "help";
  public static final String VERSION = "version";

  private static final String END_OF_FLAGS = "--";
  private static final Set<String> HELP_FLAGS = Set.of("-h", "-help", "--help");
  private static final Set<String> VERSION_FLAGS = Set.of("-v", "-version", "--version");
  private static final Set<String> ALL_FLAGS = Set.of("-all", "--all");
  private static final Map<String, String> SWITCH_VALUES =
      Map.of("on", "true", "true", "true", "off", "false", "false", "false");

  public sealed interface Parsed {}

  /** A command to run. The values of a repeated list setting are joined by commas. */
  public record Run(Command command, Map<Setting, String> flags, CommandInput input)
      implements Parsed {}

  public record Show(String text) implements Parsed {}

  /**
   * An invalid command line.
   *
   * @param flags the recognized settings, so that their values can be validated too
   * @param topic the command whose help to suggest, or empty for the general help
   */
  public record Invalid(List<String> errors, Map<Setting, String> flags, String topic)
      implements Parsed {}

  private final List<Command> commands;
  private final Deque<String> words;

  /** Whether a switch takes the next word as its value, if that is one of its values. */
  private final boolean switchesTakeValues;

  private final Map<Setting, String> flags = new EnumMap<>(Setting.class);
  private final Map<String, List<String>> options = new HashMap<>();
  private final List<String> arguments = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();

  /** The command name as typed, or empty if none has been parsed yet. */
  private String name = "";

  private Command command;
  private boolean wantsHelp;
  private boolean wantsAllOptions;
  private boolean wantsVersion;

  /**
   * Whether the parser has seen an unknown command, flag or argument. Later arguments may belong to
   * that unknown word, so they are not reported as errors.
   */
  private boolean sawUnknownWord;

  private boolean isCommandUnknown;

  private CommandLineParser(List<Command> commands, boolean switchesTakeValues, String... args) {
    this.commands = commands;
    this.switchesTakeValues = switchesTakeValues;
    this.command = commands.getFirst();
    this.words = new ArrayDeque<>(List.of(args));
  }

  /** Parses a command line. The first of the commands is the default. */
  public static Parsed parse(List<Command> commands, String... args) {
    // A short code can be "on", so such a word is the value of a switch only if it is no argument.
    CommandLineParser parser = new CommandLineParser(commands, false, args);
    Parsed parsed = parser.parse();
    boolean isAmbiguous = Stream.of(args).anyMatch(SWITCH_VALUES::containsKey);
    return isAmbiguous && !parser.argumentsFit()
        ? new CommandLineParser(commands, true, args).parse()
        : parsed;
  }

  private boolean argumentsFit() {
    return !sawUnknownWord && command.accepts(new CommandInput(arguments, options));
  }

  /** Returns the names of all commands, including the built-in ones but no aliases. */
  public static List<String> commandNames(List<Command> commands) {
    return Stream.concat(commands.stream().map(Command::name), Stream.of(HELP, VERSION)).toList();
  }

  private Parsed parse() {
    while (!words.isEmpty()) {
      String word = words.remove();
      if (word.equals(END_OF_FLAGS)) {
        words.forEach(this::addArgument);
        break;
      } else if (isFlag(word)) {
        readFlag(word);
      } else if (name.isEmpty()) {
        selectCommand(word);
      } else {
        addArgument(word);
      }
    }
    if (wantsVersion || (name.equals(VERSION) && errors.isEmpty() && !wantsHelp)) {
      return new Show("goto " + Version.packaged().orElse("(built from source, not packaged)"));
    }
    if (wantsHelp) {
      return help(name);
    }
    if (name.equals(HELP)) {
      String topic = arguments.isEmpty() ? HELP : arguments.getFirst();
      if (!isCommand(topic) && !topic.equals("goto") && !topic.equals(HelpFormatter.PREPARE)) {
        rejectCommand(topic);
      }
      return errors.isEmpty() ? help(topic) : new Invalid(errors, flags, "");
    }
    return isCommandUnknown || isBuiltIn(name) ? new Invalid(errors, flags, "") : validate();
  }

  private Parsed validate() {
    CommandInfo info = command.fullInfo();
    String quoted = "\"goto " + info.name() + "\"";
    if (arguments.size() < info.requiredArguments() && !sawUnknownWord) {
      errors.add(quoted + " requires " + String.join(" ", info.arguments()));
    }
    for (Setting setting : flags.keySet()) {
      if (!setting.appliesTo(info.use())) {
        errors.add("-" + setting.key() + " does not apply to " + quoted);
      }
    }
    return errors.isEmpty()
        ? new Run(command, flags, new CommandInput(arguments, options))
        : new Invalid(errors, flags, info.name());
  }

  private Show help(String topic) {
    return new Show(
        findCommand(topic)
            .map(found -> HelpFormatter.command(found, wantsAllOptions))
            .orElseGet(() -> HelpFormatter.program(commands)));
  }

  private void selectCommand(String word) {
    if (isCommand(word)) {
      name = word;
      command = findCommand(word).orElse(command);
    } else if (!sawUnknownWord) {
      rejectCommand(word);
    }
  }

  private void rejectCommand(String word) {
    String hint =
        Suggestion.of(word, commandNames(commands))
            .map(closest -> "; did you mean \"goto " + closest + "\"?")
            .orElse("");
    errors.add("unknown command \"" + word + "\"" + hint);
    isCommandUnknown = true;
    sawUnknownWord = true;
  }

  private void addArgument(String word) {
    if (name.equals(HELP)
        ? arguments.isEmpty()
        : command.fullInfo().acceptsMoreThan(arguments.size())) {
      arguments.add(word);
    } else if (!sawUnknownWord) {
      errors.add("unexpected argument \"" + word + "\"");
      sawUnknownWord = true;
    }
  }

  private void readFlag(String word) {
    String[] parts = word.split("=", 2);
    String flag = parts[0];
    Optional<CommandOption> option = findFlag(flag);
    wantsAllOptions |= ALL_FLAGS.contains(flag);
    if (name.equals(HELP) && ALL_FLAGS.contains(flag)) {
      return;
    }
    if (HELP_FLAGS.contains(flag)) {
      wantsHelp = true;
    } else if (VERSION_FLAGS.contains(flag)) {
      wantsVersion = true;
    } else if (option.isEmpty()) {
      rejectFlag(flag);
    } else if (parts.length == 2) {
      set(option.get(), parts[1]);
    } else if (option.get().isSwitch()) {
      boolean hasValue =
          switchesTakeValues && !words.isEmpty() && SWITCH_VALUES.containsKey(words.element());
      set(option.get(), hasValue ? words.remove() : "true");
    } else if (!words.isEmpty() && isValue(words.element())) {
      set(option.get(), words.remove());
    } else {
      errors.add("-" + option.get().name() + " requires a value");
    }
  }

  private void rejectFlag(String flag) {
    if (!isCommandUnknown) {
      List<String> known =
          switch (name) {
            case HELP -> List.of("all");
            case VERSION -> List.of();
            default -> command.flags().stream().map(CommandOption::name).toList();
          };
      Optional<String> closest = Suggestion.of(withoutDashes(flag), known);
      errors.add(
          "unknown flag " + flag + closest.map(each -> "; did you mean -" + each + "?").orElse(""));
    }
    sawUnknownWord = true;
  }

  private void set(CommandOption option, String value) {
    if (findOption(option.name()).isPresent()) {
      options
          .computeIfAbsent(option.name(), _ -> new ArrayList<>())
          .add(option.isSwitch() ? SWITCH_VALUES.getOrDefault(value, value) : value);
    } else {
      Setting setting = Setting.ofKey(option.name()).orElseThrow();
      flags.merge(setting, value, (old, next) -> setting.isList() ? old + "," + next : next);
    }
  }

  /**
   * Returns whether a word can be the value of a flag. A known flag is never a value. A command's
   * name is a value only after the command itself has been parsed.
   */
  private boolean isValue(String word) {
    if (!isFlag(word)) {
      return !name.isEmpty() || !isCommand(word);
    }
    String flag = word.split("=", 2)[0];
    return !word.equals(END_OF_FLAGS)
        && !HELP_FLAGS.contains(flag)
        && !VERSION_FLAGS.contains(flag)
        && findFlag(flag).isEmpty();
  }

  /**
   * Finds a flag among the command's options and all settings, including settings that do not apply
   * to the command.
   */
  private Optional<CommandOption> findFlag(String flag) {
    String key = withoutDashes(flag);
    return isBuiltIn(name)
        ? Optional.empty()
        : findOption(key).or(() -> Setting.ofKey(key).map(CommandOption::of));
  }

  private Optional<CommandOption> findOption(String key) {
    return command.options().stream().filter(option -> option.name().equals(key)).findFirst();
  }

  private Optional<Command> findCommand(String word) {
    return commands.stream().filter(each -> each.info().names().contains(word)).findFirst();
  }

  private boolean isCommand(String word) {
    return isBuiltIn(word) || findCommand(word).isPresent();
  }

  private static boolean isBuiltIn(String word) {
    return word.equals(HELP) || word.equals(VERSION);
  }

  /** Returns whether a word looks like a flag. "-" and negative numbers are not flags. */
  private static boolean isFlag(String word) {
    return word.length() > 1 && word.charAt(0) == '-' && !Character.isDigit(word.charAt(1));
  }

  private static String withoutDashes(String flag) {
    return flag.substring(flag.startsWith("--") ? 2 : 1);
  }
}
