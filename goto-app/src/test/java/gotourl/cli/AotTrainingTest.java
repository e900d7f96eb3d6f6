package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.command.CommandLineParser;
import gotourl.support.GotoProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests {@code goto rehearse}, a short sample workload. The launch script runs it once so that the
 * JVM can record its startup (AOT) cache.
 */
@Tag("process")
class AotTrainingTest {

  @TempDir Path dir;

  @ParameterizedTest
  @CsvSource({"rehearse d https, 20 links", "rehearse d commands, 21 links"})
  @Tag("slow")
  void trainingRestartsTheServerSendsRequestsAndStopsCleanly(String words, String links)
      throws Exception {
    try (GotoProcess rehearsal = GotoProcess.start(dir, words.split(" ", -1))) {
      assertThat(rehearsal.exitCode()).isZero();
      assertThat(rehearsal.out().all()).hasSize(1).allMatch(line -> line.startsWith("Server "));
      assertThat(rehearsal.err().all().getLast()).endsWith("cli: stopped");
      assertThat(rehearsal.err().all())
          .noneMatch(line -> line.contains(" WARNING ") || line.contains(" SEVERE "));
    }
    try (GotoProcess verify = GotoProcess.start(dir, "verify", "-file", "d")) {
      assertThat(verify.exitCode()).isZero();
      assertThat(verify.out().all().getLast()).contains(links);
    }
  }

  @Test
  void reportsWhyItFailsIfItCannotRun() throws Exception {
    Files.writeString(dir.resolve("d"), "a file");
    try (GotoProcess rehearsal = GotoProcess.start(dir, "rehearse", "d")) {
      assertThat(rehearsal.exitCode()).isEqualTo(1);
      assertThat(rehearsal.err().all()).singleElement().asString().startsWith("rehearse: d is a");
    }
  }

  @Test
  void isNotMentionedInTheHelp() {
    assertThat(((CommandLineParser.Show) CommandLineParser.parse(Main.COMMANDS, "help")).text())
        .doesNotContain("rehearse");
    assertThat(AotTraining.isRequested("rehearse")).isFalse();
  }
}
