package gotourl.cli.command;

import gotourl.config.Setting;
import gotourl.text.OptionSpec;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An option of a single command. Unlike a setting, it cannot come from a file or the environment.
 *
 * @param name the name without its dash
 * @param label the placeholder for the value in the help, or empty for a switch
 * @param description the help text, without a final period
 */
public record CommandOption(String name, String label, String description) {

  /** Creates a switch. It is on if present, unless its value is {@code off} or {@code false}. */
  public static CommandOption flag(String name, String description) {
    return new CommandOption(name, "", description);
  }

  public static CommandOption of(OptionSpec option) {
    return new CommandOption(option.flag(), option.label(), option.help());
  }

  static CommandOption of(Setting setting) {
    return new CommandOption(setting.key(), setting.label(), setting.description());
  }

  /** Returns the name in camel case, as the API spells it. */
  public String apiName() {
    return Pattern.compile("-(.)")
        .matcher(name)
        .replaceAll(dash -> dash.group(1).toUpperCase(Locale.ROOT));
  }

  /** Whether the value is a path, which a shell can complete. */
  public boolean isPath() {
    return label.equals("FILE") || label.equals("DIR");
  }

  public boolean isSwitch() {
    return label.isEmpty();
  }
}
