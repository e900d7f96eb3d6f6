package gotourl.cli.command;

import gotourl.config.Setting;
import java.util.List;
import java.util.stream.Stream;

/**
 * The name, syntax and help text of a command.
 *
 * @param names the name, followed by any aliases
 * @param arguments the placeholders of the positional arguments, in brackets if optional
 * @param use selects the settings that apply to the command
 * @param summary one short sentence for the list of commands
 * @param details the paragraphs of the command's help
 */
public record CommandInfo(
    List<String> names,
    List<String> arguments,
    Setting.Use use,
    String summary,
    List<String> details) {

  /** Creates the info from a synopsis such as {@code rm|delete LINK} or {@code stats [LINK]}. */
  public static CommandInfo of(
      String synopsis, Setting.Use use, String summary, String... details) {
    List<String> words = List.of(synopsis.split(" "));
    List<String> names = List.of(words.getFirst().split("\\|"));
    return new CommandInfo(names, words.subList(1, words.size()), use, summary, List.of(details));
  }

  public String name() {
    return names.getFirst();
  }

  public long requiredArguments() {
    return arguments.stream().filter(argument -> !argument.startsWith("[")).count();
  }

  /** Returns whether another argument may follow that many. One that ends with "..." repeats. */
  boolean acceptsMoreThan(int count) {
    return count < arguments.size()
        || (!arguments.isEmpty() && arguments.getLast().endsWith("..."));
  }

  List<Setting> settings() {
    return Stream.of(Setting.values()).filter(setting -> setting.appliesTo(use)).toList();
  }
}
