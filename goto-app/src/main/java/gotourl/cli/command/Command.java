package gotourl.cli.command;

import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import java.util.List;
import java.util.stream.Stream;

/** A command, such as {@code goto add}. */
public interface Command {

  CommandInfo info();

  /**
   * Returns {@link #info} together with any {@link Subcommands}. It is separate so that finding a
   * command does not link the handlers of all others.
   */
  default CommandInfo fullInfo() {
    return info();
  }

  default String name() {
    return info().name();
  }

  /**
   * Returns the command's own options, excluding settings. They are not part of {@link #info}
   * because building them loads classes that other commands do not need.
   */
  default List<CommandOption> options() {
    return List.of();
  }

  /** Returns the options, followed by the settings that the command accepts as flags. */
  default List<CommandOption> flags() {
    Stream<Setting> settings = info().settings().stream().filter(setting -> !setting.isSecret());
    return Stream.concat(options().stream(), settings.map(CommandOption::of)).toList();
  }

  /**
   * Returns false if the arguments cannot be meant as such, although their count is valid. The
   * parser then takes "on" or "off" as the value of the switch before it.
   */
  default boolean accepts(CommandInput input) {
    return true;
  }

  int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException;
}
