package gotourl.cli.links;

import gotourl.console.CommandException;
import gotourl.console.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Reads the lines of standard input for a command that takes many links. */
final class InputLines {

  interface Handler {
    void take(String line, int number) throws CommandException;
  }

  private InputLines() {}

  /** Passes on each line that is not blank, and returns the number of all lines. */
  static int read(Terminal terminal, Handler handler) throws CommandException {
    int number = 0;
    try (BufferedReader in =
        new BufferedReader(
            new InputStreamReader(terminal.in(), StandardCharsets.UTF_8.newDecoder()))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        number++;
        if (!line.isBlank()) {
          handler.take(line.strip(), number);
        }
      }
    } catch (IOException e) {
      throw new CommandException("cannot read standard input as UTF-8: " + e.getMessage(), e);
    }
    return number;
  }
}
