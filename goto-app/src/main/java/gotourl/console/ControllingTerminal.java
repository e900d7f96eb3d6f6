package gotourl.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Detects whether this process is running in a terminal, in which case closing the terminal should
 * end the process.
 */
public final class ControllingTerminal {

  private static final Path STANDARD_ERROR = Path.of("/proc/self/fd/2");

  /** Standard input and standard error. One of them may be redirected. */
  private static final List<Path> STREAMS = List.of(Path.of("/proc/self/fd/0"), STANDARD_ERROR);

  private static final Pattern TERMINAL = Pattern.compile("/dev/(pts/.*|tty.*|console)");

  private ControllingTerminal() {}

  public static boolean isPresent() {
    return Files.isDirectory(Path.of("/proc/self/fd"))
        ? STREAMS.stream().anyMatch(ControllingTerminal::isTerminal)
        : isConsole();
  }

  /**
   * Returns whether standard error is a terminal rather than a log. On systems without Linux's
   * /proc, a terminal cannot be detected and the result is always false.
   */
  public static boolean showsErrors() {
    return isTerminal(STANDARD_ERROR);
  }

  private static boolean isTerminal(Path stream) {
    try {
      return TERMINAL.matcher(Files.readSymbolicLink(stream).toString()).matches();
    } catch (IOException e) {
      return false; // The stream is closed.
    }
  }

  /**
   * The fallback for systems without Linux's /proc. Java can only tell whether standard input and
   * standard output are both terminals.
   */
  @SuppressWarnings("SystemConsoleNull")
  private static boolean isConsole() {
    return System.console() != null && System.console().isTerminal();
  }
}
