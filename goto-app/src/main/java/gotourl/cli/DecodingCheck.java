package gotourl.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds arguments and environment variables that the JVM could not decode. The JVM decodes them
 * with the locale's charset and replaces invalid bytes with U+FFFD, which would corrupt a link's
 * target.
 */
final class DecodingCheck {

  private static final char REPLACEMENT = '\uFFFD';

  /** The locale variables, in order of precedence. */
  private static final List<String> LOCALE = List.of("LC_ALL", "LC_CTYPE", "LANG");

  private static final String PREFIX = "GOTO_";

  private DecodingCheck() {}

  /** Returns an error message for each argument or variable that could not be decoded. */
  static List<String> errors(Map<String, String> environment, String... args) {
    List<String> errors = new ArrayList<>();
    for (String arg : args) {
      if (arg.indexOf(REPLACEMENT) >= 0) {
        errors.add(error(shown(arg), environment));
      }
    }
    new TreeMap<>(environment)
        .forEach((name, value) -> {
          if (name.startsWith(PREFIX) && value.indexOf(REPLACEMENT) >= 0) {
            errors.add(error("the value of " + name, environment));
          }
        });
    return errors;
  }

  /** Quotes an argument. The value of a flag is omitted, because it may be secret. */
  private static String shown(String arg) {
    return arg.startsWith("-") ? arg.split("=", 2)[0] : "\"" + arg + "\"";
  }

  private static String error(String what, Map<String, String> environment) {
    return "%s has characters that cannot be read in the locale %s; set LC_ALL=C.UTF-8"
        .formatted(what, locale(environment));
  }

  private static String locale(Map<String, String> environment) {
    return LOCALE.stream()
        .filter(name -> !environment.getOrDefault(name, "").isEmpty())
        .map(name -> name + "=" + environment.get(name))
        .findFirst()
        .orElse("C (no locale is set)");
  }
}
