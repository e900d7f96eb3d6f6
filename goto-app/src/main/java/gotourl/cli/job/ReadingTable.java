package gotourl.cli.job;

import gotourl.cli.output.Columns;
import gotourl.console.CommandException;
import gotourl.console.JsonInput;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import gotourl.text.Shell;
import gotourl.transfer.model.ColumnReading;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prints how an import reads its columns. It uses standard error, because scripts parse the rest.
 */
public final class ReadingTable {
  private ReadingTable() {}

  /** Returns a reading in the form that a server sends. */
  public static @Nullable Object json(Optional<ColumnReading> reading) throws CommandException {
    return reading.isEmpty() ? null : JsonInput.parse(ColumnReading.JSON.toText(reading.get()));
  }

  public static void print(@Nullable Object json, Terminal terminal) {
    if (!(json instanceof Map<?, ?> reading)) {
      return;
    }
    Terminal errors = new Terminal(terminal.err(), terminal.err());
    Columns.headed("COLUMN", "NAME", "READ AS", "SAMPLE")
        .addAll(JsonTree.objects(reading.get("columns")), "position", "name", "field", "sample")
        .lines(terminal.columns().getAsInt())
        .forEach(errors::println);
  }

  /** Also prints the option that repeats the reading. After a failure, the error has the advice. */
  static void printWithMapping(@Nullable Object json, Terminal terminal) {
    print(json, terminal);
    String mapping = json instanceof Map<?, ?> reading ? JsonTree.text(reading, "mapping") : "";
    if (!mapping.isEmpty()) {
      new Terminal(terminal.err(), terminal.err())
          .println("To repeat or edit this reading, pass -columns " + Shell.quoted(mapping));
    }
  }
}
