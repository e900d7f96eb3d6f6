package gotourl.cli.links;

import gotourl.console.Terminal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Warns about a placeholder in a plain target, where the server treats it as ordinary text. */
final class PlaceholderWarning {

  /** The placeholders of Goto, golink and Trotto. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{\\{[^{}]{0,40}\\.Path\\b[^{}]{0,40}}}|\\{([1-9]|path)}|%s(?![a-z])");

  private PlaceholderWarning() {}

  /** Prints the warning if {@code target}, the value of a longUrl field, has a placeholder. */
  static void print(Terminal terminal, @Nullable Object target) {
    Matcher placeholder = PLACEHOLDER.matcher(target instanceof String text ? text : "");
    if (placeholder.find()) {
      terminal.printError(
          "goto: warning: \"%s\" in %s is not replaced; to insert the visitor's path, use -template with {1} to {9} or {path}"
              .formatted(placeholder.group(), target));
    }
  }
}
