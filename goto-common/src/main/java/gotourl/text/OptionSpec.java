package gotourl.text;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An option that is both a query parameter of the API and a flag of a command.
 *
 * @param parameter the name of the query parameter
 * @param description the text in the OpenAPI document
 * @param flag the name of the flag, without its dash
 * @param label the placeholder for the value in the help, or empty for a switch
 * @param help the text in the help, without a final period
 */
public record OptionSpec(
    String parameter, Values values, String description, String flag, String label, String help) {

  /** The values that an option accepts. */
  public sealed interface Values {}

  /** True or false, and false by default. */
  public record Switch() implements Values {}

  /** One of the choices, or any text if there are none. */
  public record Text(@Nullable String defaultValue, List<String> choices) implements Values {}

  /** A whole number between two inclusive limits. */
  public record Range(int min, int max, @Nullable Integer defaultValue) implements Values {}

  public static final Values SWITCH = new Switch();
  public static final Values TEXT = new Text(null, List.of());

  public static Values text(String defaultValue) {
    return new Text(defaultValue, List.of());
  }

  /** Declares the query parameter. Call {@link #withFlag} to complete the option. */
  public static OptionSpec of(String parameter, Values values, String description) {
    return new OptionSpec(parameter, values, description, parameter, "", "");
  }

  /** Adds the flag, from a syntax such as {@code on-conflict WHAT} or {@code dry-run}. */
  public OptionSpec withFlag(String syntax, String text) {
    String[] words = syntax.split(" ", 2);
    return new OptionSpec(
        parameter, values, description, words[0], words.length > 1 ? words[1] : "", text);
  }

  public List<String> choices() {
    return values instanceof Text text ? text.choices : List.of();
  }
}
