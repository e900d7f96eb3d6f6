package gotourl.console;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The input and output of a command. Control characters are escaped, so that external text cannot
 * start a new line.
 *
 * <p>A command that changes data finishes its work even if its output cannot be written. A
 * read-only command calls {@link #requireWritten} regularly, so that it stops early instead. {@code
 * Main} calls the same method after every command.
 *
 * @param out the stream for results
 * @param err the stream for errors and warnings
 * @param isInteractive whether results are shown on an interactive terminal
 * @param columns the line width of results, or 0 for unlimited
 */
public record Terminal(
    PrintStream out,
    PrintStream err,
    BooleanSupplier isInteractive,
    InputStream in,
    IntSupplier columns) {

  /** The maximum length of a password or API key that is read from standard input. */
  private static final int MAX_HIDDEN_BYTES = 8 * 1024;

  /** Keeps a write of several lines below 4,096 bytes, which a pipe on Linux never splits. */
  private static final int MAX_BATCH_CHARS = 1024;

  public Terminal(PrintStream out, PrintStream err) {
    this(out, err, () -> false);
  }

  public Terminal(PrintStream out, PrintStream err, BooleanSupplier isInteractive) {
    this(out, err, isInteractive, InputStream.nullInputStream());
  }

  public Terminal(PrintStream out, PrintStream err, BooleanSupplier isInteractive, InputStream in) {
    this(out, err, isInteractive, in, () -> 0);
  }

  public static Terminal ofProcess() {
    return new Terminal(
        StandardOutput.ofProcess(),
        System.err,
        Terminal::isConsole,
        System.in,
        () -> isConsole() ? columns(System.getenv("COLUMNS")) : 0);
  }

  /**
   * Parses the terminal width that the launch script passes in {@code COLUMNS}. Returns 0 if it is
   * unknown.
   */
  static int columns(@Nullable String variable) {
    return variable != null && variable.matches("[1-9]\\d{0,4}") ? Integer.parseInt(variable) : 0;
  }

  /**
   * Returns whether standard input and standard output are both terminals. If they are not, JDK 25
   * returns a null console.
   */
  @SuppressWarnings("SystemConsoleNull")
  private static boolean isConsole() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** Prints the beginning of a line. */
  public void print(String part) {
    out.print(encodable(oneLine(part), out));
  }

  public void println(String line) {
    printLines(List.of(line));
  }

  /** Writes only whole lines, so that those of processes that share the output stay intact. */
  public void printLines(List<String> lines) {
    StringBuilder batch = new StringBuilder();
    for (String line : lines) {
      String text = encodable(oneLine(line), out) + System.lineSeparator();
      if (batch.length() + text.length() > MAX_BATCH_CHARS) {
        out.print(batch);
        batch.setLength(0);
      }
      batch.append(text);
    }
    out.print(batch);
  }

  public void printError(String line) {
    err.println(encodable(oneLine(line), err));
  }

  /**
   * Flushes standard output.
   *
   * @throws OutputException if any output so far could not be written
   */
  public void requireWritten() {
    if (out.checkError()) {
      throw isReaderGone() ? OutputException.readerGone(failure()) : unwritten();
    }
  }

  /**
   * Returns standard output as a byte stream for writing a file. Any failure, even a closed pipe,
   * throws an {@link OutputException} with a message, because a partial file is useless. Closing
   * the stream has no effect.
   */
  public OutputStream stream() {
    return new OutputStream() {
      @Override
      public void write(int octet) {
        out.write(octet);
        requireComplete();
      }

      @Override
      public void write(byte[] bytes, int from, int length) {
        out.write(bytes, from, length);
        requireComplete();
      }

      @Override
      public void flush() {
        requireComplete();
      }
    };
  }

  private void requireComplete() {
    if (out.checkError()) {
      throw isReaderGone()
          ? new OutputException("the output is incomplete because the pipe was closed", failure())
          : unwritten();
    }
  }

  private boolean isReaderGone() {
    return out instanceof StandardOutput standard && standard.isReaderGone();
  }

  private @Nullable IOException failure() {
    return out instanceof StandardOutput standard ? standard.failure().orElse(null) : null;
  }

  private OutputException unwritten() {
    IOException failure = failure();
    return new OutputException(
        "cannot write to standard output" + (failure == null ? "" : ": " + failure.getMessage()),
        failure);
  }

  /** Returns whether the output's charset, which depends on the locale, can encode the text. */
  public boolean canShow(String text) {
    return out.charset().newEncoder().canEncode(text);
  }

  /**
   * Replaces characters that the output's charset cannot encode with Unicode escapes instead of
   * question marks.
   */
  private static String encodable(String line, PrintStream stream) {
    Charset charset = stream.charset();
    if (charset.equals(StandardCharsets.UTF_8)) {
      return line;
    }
    CharsetEncoder encoder = charset.newEncoder();
    if (encoder.canEncode(line)) {
      return line;
    }
    StringBuilder shown = new StringBuilder(line.length() + 16);
    line.codePoints()
        .forEach(point -> {
          String character = Character.toString(point);
          shown.append(encoder.canEncode(character) ? character : escaped(character));
        });
    return shown.toString();
  }

  private static String escaped(String text) {
    return text.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
  }

  /**
   * Reads a password or API key from the terminal without echo, or from the first line of standard
   * input.
   *
   * @param name the label in the prompt
   */
  @SuppressWarnings("SystemConsoleNull") // The console is null without a terminal.
  public String readHidden(String name) throws CommandException {
    Console console = System.console();
    if (console != null && isInteractive.getAsBoolean()) {
      char[] typed = console.readPassword("%s: ", name);
      return typed == null ? "" : new String(typed);
    }
    return readLine(name);
  }

  private String readLine(String name) throws CommandException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try {
      // Read byte by byte, so that the input after this line remains for the next reader.
      for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
        if (line.size() == MAX_HIDDEN_BYTES) {
          throw new CommandException("the " + name + " on standard input is too long");
        }
        line.write(next);
      }
    } catch (IOException e) {
      throw new CommandException("cannot read the " + name + " from standard input", e);
    }
    return line.toString(StandardCharsets.UTF_8).replaceFirst("\r\\z", "");
  }

  /**
   * Replaces control characters with Java-style Unicode escapes, so that the text stays on one
   * line.
   */
  public static String oneLine(String text) {
    if (text.chars().noneMatch(Terminal::mustBeEscaped)) {
      return text;
    }
    StringBuilder line = new StringBuilder(text.length() + 16);
    text.chars()
        .forEach(c -> {
          if (mustBeEscaped(c)) {
            line.append(escaped(Character.toString(c)));
          } else {
            line.append((char) c);
          }
        });
    return line.toString();
  }

  /**
   * Returns whether this is a control character, a Unicode line separator or a bidirectional
   * control.
   */
  private static boolean mustBeEscaped(int c) {
    return Character.isISOControl(c)
        || (c >= 0x2028 && c <= 0x202E)
        || (c >= 0x2066 && c <= 0x2069);
  }

  /**
   * Thrown when standard output or a command's output file cannot be written. Unchecked, because
   * exports and downloads would treat an {@link java.io.IOException} as an error of their source.
   * {@code Main} converts it to a message and an exit code.
   */
  public static final class OutputException extends RuntimeException {

    private final boolean isQuiet;

    private OutputException(String message, boolean isQuiet, @Nullable Throwable cause) {
      super(message, cause);
      this.isQuiet = isQuiet;
    }

    public OutputException(String message, @Nullable Throwable cause) {
      this(message, false, cause);
    }

    /**
     * Creates the exception for a closed pipe, as in {@code goto list | head}. The command exits
     * without printing an error message.
     */
    static OutputException readerGone(@Nullable Throwable cause) {
      return new OutputException("standard output was closed by its reader", true, cause);
    }

    public boolean isQuiet() {
      return isQuiet;
    }
  }
}
