package gotourl.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import gotourl.cli.Main;
import gotourl.console.Terminal.OutputException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TerminalTest {

  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  /** Returns a terminal on which every write to standard output fails. */
  private Terminal failing(String reason) {
    OutputStream out =
        new OutputStream() {
          @Override
          public void write(int octet) throws IOException {
            throw new IOException(reason);
          }
        };
    return new Terminal(
        new StandardOutput(new StandardOutput.Recorder(out), StandardCharsets.UTF_8, () -> false),
        new PrintStream(err, true, StandardCharsets.UTF_8));
  }

  @Test
  void outputThatCannotBeWrittenIsAnErrorOfEveryCommand() {
    for (String[] words : new String[][] {{"help"}, {"version"}, {"completion", "bash"}}) {
      err.reset();
      assertThat(Main.run(failing("No space left on device"), Map.of(), words))
          .isEqualTo(ExitCode.FAILED);
      assertThat(err.toString(StandardCharsets.UTF_8))
          .isEqualTo("goto: cannot write to standard output: No space left on device\n");
    }
  }

  @Test
  void aBrokenPipeFailsSilently() {
    assertThat(Main.run(failing("Broken pipe"), Map.of(), "help")).isEqualTo(ExitCode.FAILED);
    assertThat(err.size()).isZero();
  }

  /**
   * When a command writes a file to standard output, a broken pipe leaves that file truncated and
   * useless. The error must therefore be reported instead of ending the command quietly.
   */
  @Test
  void aFileTruncatedByABrokenPipeIsReported() {
    assertThatExceptionOfType(OutputException.class)
        .isThrownBy(() -> failing("Broken pipe").stream().write(new byte[1]))
        .withMessage("the output is incomplete because the pipe was closed")
        .matches(cut -> !cut.isQuiet());
  }

  /**
   * A character that the terminal cannot encode is printed as a Unicode escape. Java's default
   * replacement, a question mark, would hide which character it was.
   */
  @Test
  void charactersOutsideTheCharsetAreEscaped() {
    assertThat(said(StandardCharsets.US_ASCII, "Füße 🎈"))
        .isEqualTo("F\\u00fc\\u00dfe \\ud83c\\udf88\n");
    assertThat(said(StandardCharsets.ISO_8859_1, "Füße €")).isEqualTo("Füße \\u20ac\n");
    assertThat(said(StandardCharsets.UTF_8, "Füße 🎈")).isEqualTo("Füße 🎈\n");
  }

  @Test
  void manyLinesTakeFewWritesThatAPipeDoesNotSplit() {
    List<String> writes = new ArrayList<>();
    OutputStream pipe =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int from, int length) {
            assertThat(length).isLessThanOrEqualTo(4096);
            writes.add(new String(bytes, from, length, StandardCharsets.UTF_8));
          }
        };
    PrintStream out = new PrintStream(pipe, true, StandardCharsets.UTF_8);
    String line = "€".repeat(30);

    new Terminal(out, out).printLines(Collections.nCopies(200, line));

    assertThat(writes).hasSizeLessThan(10).allMatch(text -> text.endsWith("\n"));
    assertThat(String.join("", writes)).isEqualTo((line + "\n").repeat(200));
  }

  @Test
  void theWidthComesFromTheColumnsVariable() {
    assertThat(Terminal.columns("87")).isEqualTo(87);
    for (String unusable : new String[] {null, "", "0", "-1", "wide", "1234567"}) {
      assertThat(Terminal.columns(unusable)).isZero();
    }
  }

  private static String said(Charset charset, String line) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream print = new PrintStream(out, true, charset);
    new Terminal(print, print).println(line);
    return out.toString(charset);
  }
}
