package gotourl.cli.data;

import gotourl.cli.command.Command;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.ResultPrinter;
import gotourl.config.Configuration;
import gotourl.config.Precedence;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.json.JsonReader.Numeral;
import gotourl.server.DataDirectory;
import gotourl.store.embedded.repair.SegmentDump;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code goto dump}: prints the segments of a data directory as text. */
public final class DumpCommand implements Command {

  @Override
  public CommandInfo info() {
    return CommandInfo.of(
        "dump [PATH]",
        Setting.Use.DUMP,
        "Prints the segments of a data directory as text.",
        "PATH is a data directory or a single segment file, and defaults to -file. Each "
            + "line shows a record's file, offset and kind, followed by name=value pairs. Times"
            + " are in UTC. Damage is reported on separate lines. The command is read-only and "
            + "safe to use while a server is running.",
        "Exit codes: 0 success, 1 unreadable data, 2 invalid command line.");
  }

  @Override
  public List<CommandOption> options() {
    return List.of(ResultPrinter.JSON);
  }

  @Override
  public int run(Configuration configuration, CommandInput input, Terminal terminal)
      throws CommandException {
    if (!input.isEmpty() && configuration.client().directorySource() == Precedence.FLAG) {
      throw CommandException.usageError("-file cannot be combined with PATH");
    }
    Path path =
        input.isEmpty()
            ? DataDirectory.requireLinks(configuration)
            : CommandInput.path(input.first());
    if (Files.notExists(path)) {
      throw new CommandException(path + " does not exist");
    }
    ResultPrinter results = ResultPrinter.of(terminal, input);
    try {
      SegmentDump.print(
          path,
          line -> {
            results.print(results.json() ? frame(line) : Map.of(), line);
            terminal.requireWritten();
          });
      return ExitCode.DONE;
    } catch (IOException e) {
      throw new CommandException("cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  private static Map<String, Object> frame(String line) {
    String[] parts = line.split(" ", 4);
    Map<String, Object> frame = new LinkedHashMap<>();
    frame.put("file", parts[0]);
    frame.put("offset", new Numeral(parts[1]));
    frame.put("kind", parts[2]);
    frame.put("text", parts.length > 3 ? parts[3] : "");
    return frame;
  }
}
