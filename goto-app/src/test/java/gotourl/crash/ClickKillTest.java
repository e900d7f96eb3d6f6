package gotourl.crash;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.support.GotoProcess;
import gotourl.support.Seed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the click counts of a server that is killed, stopped or backed up under load. */
@Tag("process")
@Tag("slow")
class ClickKillTest {

  private static final int CLIENTS = 8;
  private static final int MAX_UPTIME_MILLIS = 1_500;
  private static final String DATA = "goto-data";

  /**
   * A kill may lose the clicks of at most this period. The server writes clicks every 5 to 25 ms,
   * but much less often on a busy machine. The test prints the actual loss.
   */
  private static final Duration MAX_LOST = Duration.ofSeconds(1);

  @TempDir Path dir;

  private final Visitors visitors = new Visitors(CLIENTS);
  private long counted;

  /** Returns the number of clicks that were stored since the previous call. */
  private long newlyCounted() throws Exception {
    long before = counted;
    counted = Visitors.counted(dir, DATA);
    return counted - before;
  }

  @Test
  void aKillLosesOnlyTheLatestClicksAndDuplicatesNone() throws Exception {
    Random random = new Random(Seed.next("ClickKillTest"));
    int rounds = Seed.rounds(2, 50);
    String link = "";
    Duration longest = Duration.ZERO;
    for (int round = 0; round < rounds; round++) {
      visitors.answers.clear();
      long killed;
      try (GotoProcess server = GotoProcess.serve(dir)) {
        link = link.isEmpty() ? visitors.link(server) : link;
        visitors.start(server, link);
        Thread.sleep(300 + random.nextInt(MAX_UPTIME_MILLIS));
        killed = System.nanoTime();
        server.signal("KILL").exitCode();
        visitors.stop();
      }
      List<Long> answers = visitors.answers.stream().sorted().toList();
      int found = (int) newlyCounted();
      assertThat(found).isBetween(1, answers.size() + CLIENTS);
      if (found < answers.size()) {
        Duration lost = Duration.ofNanos(killed - answers.get(found));
        longest = lost.compareTo(longest) > 0 ? lost : longest;
      }
    }
    System.out.printf(
        "ClickKillTest: %d kills, %d clicks, lost at most those of the last %d ms%n",
        rounds, counted, longest.toMillis());
    assertThat(longest).isLessThan(MAX_LOST);
  }

  @Test
  void aStopLosesNoClick() throws Exception {
    String link = "";
    for (int round = 0; round < 2; round++) {
      visitors.answers.clear();
      try (GotoProcess server = GotoProcess.serve(dir)) {
        link = link.isEmpty() ? visitors.link(server) : link;
        visitors.start(server, link);
        Thread.sleep(500);
        if (round == 0) {
          // In the first round, the clients stop before the server does. No request is then in
          // flight, so the click count must match exactly.
          visitors.stop();
        }
        assertThat(server.terminate().exitCode()).isZero();
        visitors.stop();
      }
      assertThat(newlyCounted())
          .isBetween(
              (long) visitors.answers.size(),
              visitors.answers.size() + (round == 0 ? 0L : CLIENTS));
    }
  }

  @Test
  @Tag("long")
  void aBackupOfARunningServerHasItsClicksAndServesThem() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir)) {
      visitors.start(server, visitors.link(server));
      for (int round = 0; round < 2; round++) {
        Thread.sleep(500);
        int before = visitors.answers.size();
        succeed("backup", dir.resolve("copy").toString());
        assertThat(Visitors.counted(dir, "copy"))
            .isBetween(before / 2L, visitors.answers.size() + (long) CLIENTS);
      }
      visitors.stop();
      assertThat(visitors.failures).isEmpty();
      assertThat(server.terminate().exitCode()).isZero();
    }
    assertThat(Visitors.counted(dir, "goto-data")).isEqualTo(visitors.answers.size());
    succeed("backup", dir.resolve("copy").toString());
    assertThat(Visitors.counted(dir, "copy")).isEqualTo(visitors.answers.size());
    assertThat(dir.resolve("copy").resolve("visitor-salt")).doesNotExist();
    try (GotoProcess server = GotoProcess.serve(dir, "-file", "copy")) {
      assertThat(server.terminate().exitCode()).isZero();
    }
    assertThat(Visitors.counted(dir, "copy")).isEqualTo(visitors.answers.size());
    succeed("verify", "-repair", dir.resolve("clean").toString());
    assertThat(Visitors.counted(dir, "clean")).isEqualTo(visitors.answers.size());
  }

  private void succeed(String... words) {
    Output output = CliTestServer.runIn(dir, words);
    assertThat(output.code()).as("%s", output).isZero();
  }
}
