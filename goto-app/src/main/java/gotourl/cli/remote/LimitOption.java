package gotourl.cli.remote;

import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.console.CommandException;

/** Parses the {@code -limit} option of commands that print pages of results. */
public final class LimitOption {

  private static final String DEFAULT_FOR_PEOPLE = "100";

  private LimitOption() {}

  /** Returns the limit. Only people get a default one, because a script needs every row. */
  public static int read(CommandInput input, CommandOption option, boolean isForPeople)
      throws CommandException {
    String text = input.last(option).orElse(isForPeople ? DEFAULT_FOR_PEOPLE : "all");
    if (text.equals("all")) {
      return Integer.MAX_VALUE;
    }
    if (!text.matches("[1-9][0-9]{0,8}")) {
      throw CommandException.usageError(
          "-limit: \"" + text + "\" must be a positive number or \"all\"");
    }
    return Integer.parseInt(text);
  }
}
