package gotourl.cli.command;

import gotourl.console.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table of a command's subcommands, from which their help, dispatch and usage errors follow.
 *
 * @param <H> the type of the handlers
 */
public final class Subcommands<H> {

  private record Row<H>(
      List<String> names, List<String> arguments, H handler, List<String> options) {

    long required() {
      return arguments.stream().filter(argument -> !argument.startsWith("[")).count();
    }

    boolean accepts(int count) {
      return count >= required() && count <= arguments.size();
    }
  }

  private final String command;
  private final List<CommandOption> options;
  private final List<Row<H>> rows = new ArrayList<>();
  private final List<String> help = new ArrayList<>();
  private String defaultName = "";
  private @Nullable Function<CommandInput, String> usageError;

  /** Creates an empty table. A subcommand rejects these options, except those that it accepts. */
  public Subcommands(String command, List<CommandOption> options) {
    this.command = command;
    this.options = options;
  }

  /**
   * Adds a subcommand and its paragraph of help.
   *
   * @param line the syntax, a colon and the help, as in {@code show|get ID [PAGE]: prints a note.}
   *     The name of the default subcommand is in brackets.
   */
  public Subcommands<H> add(String line, H handler) {
    int colon = line.indexOf(':');
    List<String> words = List.of(line.substring(0, colon).split(" "));
    List<String> names = List.of(withoutBrackets(words.getFirst()).split("\\|"));
    List<String> arguments = words.subList(1, words.size());
    rows.add(new Row<>(names, arguments, handler, new ArrayList<>()));
    StringBuilder heading = new StringBuilder(syntax(names.getFirst(), arguments));
    for (String alias : names.subList(1, names.size())) {
      heading.append(" (or ").append(syntax(alias, arguments)).append(')');
    }
    if (line.startsWith("[")) {
      defaultName = names.getFirst();
      heading.append(" (default)");
    }
    return paragraph(heading + line.substring(colon));
  }

  /** Names the options that the last subcommand accepts. */
  public Subcommands<H> accepting(List<CommandOption> accepted) {
    accepted.forEach(option -> rows.getLast().options.add(option.name()));
    return this;
  }

  /** Replaces the syntax in the help of the last subcommand, for example to show its options. */
  public Subcommands<H> shownAs(String heading) {
    String last = help.removeLast();
    return paragraph(heading + last.substring(last.indexOf(':')));
  }

  public Subcommands<H> paragraph(String text) {
    help.add(text);
    return this;
  }

  /** Uses one message for all mistakes, and treats empty arguments as missing. */
  public Subcommands<H> withUsageError(Function<CommandInput, String> message) {
    usageError = message;
    return this;
  }

  /** Puts the subcommands before the other arguments and help paragraphs of a command. */
  public CommandInfo addTo(CommandInfo info) {
    String choice = String.join("|", names());
    Stream<String> first = Stream.of(defaultName.isEmpty() ? choice : "[" + choice + "]");
    return new CommandInfo(
        info.names(),
        Stream.concat(first, info.arguments().stream()).toList(),
        info.use(),
        info.summary(),
        Stream.concat(help.stream(), info.details().stream()).toList());
  }

  /** Returns whether the arguments fit one of the subcommands. */
  public boolean accepts(CommandInput input) {
    int count = input.arguments().size() - 1;
    return input.isEmpty()
        || rows.stream().anyMatch(row -> row.names.contains(input.first()) && row.accepts(count));
  }

  /** Returns the handler for a command line, after checking its arguments and options. */
  public H select(CommandInput input) throws CommandException {
    List<String> words = new ArrayList<>(input.arguments());
    while (usageError != null && !words.isEmpty() && words.getLast().isEmpty()) {
      words.removeLast();
    }
    String name = words.isEmpty() ? defaultName : words.removeFirst();
    List<Row<H>> named = rows.stream().filter(row -> row.names.contains(name)).toList();
    if (named.isEmpty() || (usageError != null && words.contains(""))) {
      String others = String.join(", ", names().subList(0, names().size() - 1));
      throw mistake(
          input,
          "\"goto %s\" expects %s or %s, not \"%s\""
              .formatted(command, others, names().getLast(), name));
    }
    Row<H> row =
        named.stream()
            .filter(each -> each.accepts(words.size()))
            .findFirst()
            .orElse(named.getFirst());
    int shown = Math.clamp(words.size(), (int) row.required(), row.arguments.size());
    String usage = withoutBrackets(syntax(name, row.arguments.subList(0, shown)));
    if (!row.accepts(words.size())) {
      throw mistake(
          input, "wrong number of arguments; use \"goto %s %s\"".formatted(command, usage));
    }
    for (CommandOption option : options) {
      if (input.has(option) && !row.options.contains(option.name())) {
        throw mistake(
            input, "-%s does not apply to \"goto %s %s\"".formatted(option.name(), command, usage));
      }
    }
    return row.handler;
  }

  private CommandException mistake(CommandInput input, String message) {
    return CommandException.usageError(usageError == null ? message : usageError.apply(input));
  }

  private List<String> names() {
    return rows.stream().map(row -> row.names.getFirst()).distinct().toList();
  }

  private static String syntax(String name, List<String> arguments) {
    return (name + " " + String.join(" ", arguments)).strip();
  }

  private static String withoutBrackets(String text) {
    return text.replace("[", "").replace("]", "");
  }
}
