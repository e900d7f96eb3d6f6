package gotourl.cli.command;

import gotourl.console.CommandException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parsed arguments and options of a command.
 *
 * @param arguments the positional arguments, whose count has been validated
 * @param options all values of the command's own options, by option name
 */
public record CommandInput(List<String> arguments, Map<String, List<String>> options) {

  public CommandInput {
    arguments = List.copyOf(arguments);
    options = Map.copyOf(options);
  }

  public boolean isEmpty() {
    return arguments.isEmpty();
  }

  public String first() {
    return arguments.getFirst();
  }

  /** Returns the argument at this index, or an empty string if it is missing. */
  public String at(int index) {
    return index < arguments.size() ? arguments.get(index) : "";
  }

  public List<String> all(String option) {
    return options.getOrDefault(option, List.of());
  }

  /** Returns the last value of an option, which overrides earlier ones. */
  public Optional<String> last(String option) {
    List<String> values = all(option);
    return values.isEmpty() ? Optional.empty() : Optional.of(values.getLast());
  }

  public Optional<String> last(CommandOption option) {
    return last(option.name());
  }

  public boolean has(CommandOption option) {
    return last(option).isPresent();
  }

  /** Refuses an empty list of limits, which an unset shell variable would turn into no limit. */
  public void refuseEmpty(CommandOption... limits) throws CommandException {
    for (CommandOption limit : limits) {
      if (all(limit.name()).stream().anyMatch(list -> list.replace(',', ' ').isBlank())) {
        throw CommandException.usageError(
            "-%1$s must not be empty; omit it to allow all %1$s".formatted(limit.name()));
      }
    }
  }

  /** Returns the values of these options as query parameters, which the server validates. */
  public Map<String, List<String>> query(List<CommandOption> forwarded) {
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    for (CommandOption option : forwarded) {
      if (has(option)) {
        parameters.put(option.apiName(), all(option.name()));
      }
    }
    return parameters;
  }

  public boolean isOn(CommandOption option) throws CommandException {
    String value = last(option.name()).orElse("false");
    return switch (value) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw CommandException.usageError(
              "-" + option.name() + ": \"" + value + "\" must be on or off");
    };
  }

  public static Path path(String name) throws CommandException {
    try {
      return Path.of(name);
    } catch (InvalidPathException e) {
      throw new CommandException(name + " is not a valid path: " + e.getReason(), e);
    }
  }
}
