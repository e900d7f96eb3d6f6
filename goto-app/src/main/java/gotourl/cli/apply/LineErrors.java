package gotourl.cli.apply;

import gotourl.console.CommandException;
import gotourl.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the errors of a run, so that all are reported at once in the order of the files. */
final class LineErrors {

  /**
   * A line of one of the files.
   *
   * @param file its name, or empty if it is the only one
   */
  record Place(String file, int line) {
    /** The place of an error about a link that is not in the file. */
    static final Place NONE = new Place("", Integer.MAX_VALUE);

    String before(String text) {
      return equals(NONE) ? text : this + ": " + text;
    }

    @Override
    public String toString() {
      return (file.isEmpty() ? "" : file + ", ") + "line " + line;
    }
  }

  private record Message(Place place, String text) {}

  private static final int MAX_LISTED = 100;

  private static final Comparator<Message> ORDER =
      Comparator.comparing((Message error) -> error.place.equals(Place.NONE))
          .thenComparing(error -> error.place.file)
          .thenComparingInt(error -> error.place.line);

  private final List<Message> first = new ArrayList<>();
  private int count;

  void add(Place place, String text) {
    count++;
    first.add(new Message(place, text));
    first.sort(ORDER);
    if (first.size() > MAX_LISTED) {
      first.removeLast();
    }
  }

  /** Throws if there are errors. The consequence says what has become of the run. */
  void throwIfAny(String consequence) throws CommandException {
    List<String> lines = new ArrayList<>();
    first.forEach(error -> lines.add("  " + error.place.before(error.text)));
    if (count > MAX_LISTED) {
      lines.add("  and " + (count - MAX_LISTED) + " more");
    }
    if (count > 0) {
      throw new CommandException(Plural.of(count, "error") + "; " + consequence, lines);
    }
  }
}
