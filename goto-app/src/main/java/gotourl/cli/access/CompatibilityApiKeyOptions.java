package gotourl.cli.access;

import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The options of {@code goto secrets new NAME} that create a key for Shlink and YOURLS clients. */
final class CompatibilityApiKeyOptions {

  static final CommandOption REGISTER =
      CommandOption.flag(
          "register",
          "register an existing Shlink API key or YOURLS signature, which is prompted for or read"
              + " from standard input");
  private static final CommandOption SHA256 =
      CommandOption.flag("sha256", "with -register, read the key's hash as Shlink stores it");
  private static final CommandOption TIME_LIMITED_TOKENS =
      CommandOption.flag(
          "time-limited-tokens",
          "store the key's value on the server, to accept the time-limited tokens of YOURLS");
  private static final CommandOption COMPATIBILITY_ONLY =
      CommandOption.flag(
          "compatibility-only", "generate a UUID that works only with the Shlink and YOURLS APIs");

  static final List<CommandOption> ALL =
      List.of(REGISTER, SHA256, TIME_LIMITED_TOKENS, COMPATIBILITY_ONLY);

  private CompatibilityApiKeyOptions() {}

  /** Rejects these options for an action that would otherwise ignore them. */
  static void requireNone(CommandInput input) throws CommandException {
    for (CommandOption option : ALL) {
      if (input.isOn(option)) {
        throw CommandException.usageError(
            "-" + option.name() + " applies only to \"goto secrets new NAME\"");
      }
    }
  }

  /** Returns the request fields for these options. For {@code -register}, it reads the key. */
  static Map<String, @Nullable Object> fields(CommandInput input, Terminal terminal)
      throws CommandException {
    boolean isHash = input.isOn(SHA256);
    if (isHash && !input.isOn(REGISTER)) {
      throw CommandException.usageError("-sha256 requires -register");
    }
    if (isHash && input.isOn(TIME_LIMITED_TOKENS)) {
      throw CommandException.usageError(
          "-time-limited-tokens needs the key itself, so it cannot be combined with -sha256");
    }
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    if (input.isOn(COMPATIBILITY_ONLY)) {
      fields.put("compatibilityOnly", true);
    }
    if (input.isOn(TIME_LIMITED_TOKENS)) {
      fields.put("timeLimitedTokens", true);
    }
    if (input.isOn(REGISTER)) {
      String label = isHash ? "SHA-256 hash of the key" : "Shlink API key or YOURLS signature";
      String value = terminal.readHidden(label).strip();
      if (value.isEmpty()) {
        throw new CommandException("-register expects the " + label + " on standard input");
      }
      fields.put(isHash ? "valueSha256" : "value", value);
    }
    return fields;
  }
}
