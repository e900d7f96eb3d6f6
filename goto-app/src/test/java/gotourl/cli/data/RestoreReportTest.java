package gotourl.cli.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.output.ResultPrinter;
import gotourl.console.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class RestoreReportTest {

  @Test
  void aServersWarningDoesNotReferToALineOfTheTemporaryExport() throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, UTF_8);
    String row = "{\"row\":\"line 4\",\"words\":\"line 4: docs stays private\"}\n";

    new RestoreReport(new ResultPrinter(new Terminal(out, out), false), "copy", false)
        .takeRows(new ByteArrayInputStream(row.getBytes(UTF_8)));

    assertThat(printed.toString(UTF_8).strip()).isEqualTo("docs stays private");
  }
}
