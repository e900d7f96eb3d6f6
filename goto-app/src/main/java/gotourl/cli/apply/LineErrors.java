package gotourl.cli.apply;

import gotourl.console.CommandException;
import gotourl.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the errors of a run, so that all are reported at once in the order of the file. */
final class LineErrors {
  /** The line of an error about a link that is not in the file. */
  static final int NO_LINE = Integer.MAX_VALUE;

  private record Message(int line, String text) {}

  private final List<Message> errors = new ArrayList<>();

  void add(int line, String text) {
    errors.add(new Message(line, text));
  }

  static String format(int line, String text) {
    return line == NO_LINE ? text : "line " + line + ": " + text;
  }

  /** Throws if there are errors. The consequence says what has become of the run. */
  void throwIfAny(String consequence) throws CommandException {
    if (!errors.isEmpty()) {
      throw new CommandException(
          Plural.of(errors.size(), "error") + "; " + consequence,
          errors.stream()
              .sorted(Comparator.comparingInt(Message::line))
              .map(error -> "  " + format(error.line, error.text))
              .toList());
    }
  }
}
