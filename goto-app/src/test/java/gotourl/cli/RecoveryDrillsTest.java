package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.GotoProcess;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the steps for backups and recovery in docs/run in a root shell. The shell has its own
 * namespaces: {@code /etc} is a copy, {@code /var/lib} is empty, and all its processes end with it.
 * The scripts in the resource directory {@code drills} replace {@code systemctl}, {@code ssh} and
 * {@code rsync}. They start real servers and copy real files.
 */
@Tag("process")
@Tag("root")
@Tag("long")
class RecoveryDrillsTest {

  private static final Path PAGES = Path.of("docs", "run");
  private static final Path STAND_INS = Path.of("goto-app/src/test/resources/drills");
  private static final Pattern STEPS =
      Pattern.compile("^( *)```sh\\n(.*?)^ *```", Pattern.DOTALL | Pattern.MULTILINE);

  /**
   * Sets up the namespace and starts a server. {@code $1} is the test's directory, and {@code $2}
   * is a free port.
   */
  private static final String MACHINE =
      """
      set -euo pipefail
      export DRILL=$1 PATH=$1/bin:$PATH
      mount -t tmpfs tmpfs "$1/machine"
      cp -a /etc "$1/machine/etc"
      mkdir -p "$1/machine/lib" "$1/machine/etc/goto"
      mount --bind "$1/machine/etc" /etc
      mount --bind "$1/machine/lib" /var/lib
      mkdir -m 700 /var/lib/goto-copies
      echo "GOTO_HTTP=127.0.0.1:$2" >/etc/goto/environment

      is() { # CODE TARGET DIR: checks the destination of a link in DIR
        [ "$(goto get "$1" -file "$3")" = "$2" ] || { echo "$1 does not lead to $2"; exit 1; }
      }

      systemctl enable --now goto
      goto add https://example.com/first -code first -file /var/lib/goto
      """;

  @TempDir Path dir;

  @BeforeEach
  void standIns() throws IOException {
    Path bin = Files.createDirectories(dir.resolve("bin"));
    Files.createDirectories(dir.resolve("machine"));
    for (String name : new String[] {"systemctl", "ssh", "rsync"}) {
      install(STAND_INS.resolve(name), bin.resolve(name));
    }
    install(Path.of("packaging", "goto-copies"), bin.resolve("goto-copies"));
    Files.writeString(bin.resolve("goto"), "#!/bin/sh\nexec " + GotoProcess.shellCommand() + "\n");
    assertThat(bin.resolve("goto").toFile().setExecutable(true)).isTrue();
  }

  private static void install(Path from, Path to) throws IOException {
    Files.copy(from, to);
    assertThat(to.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void nightlyBackupsAreCreatedAndCopiedToAnotherMachine() throws Exception {
    run(
        steps("Nightly backups")
            + """
            goto add https://example.com/second -code second -file /var/lib/goto
            systemctl start goto-backup
            ls -d /var/lib/goto-copies/2*T*
            """
            + steps("Copy backups to another machine")
            + """
            cd "$DRILL/other"
            ls goto-settings/environment goto-settings/admin-secret
            goto verify -file goto | grep ' 2 links '
            """);
  }

  @Test
  void aBackupCanBeTestedWhileTheServerRuns() throws Exception {
    run(
        steps("Nightly backups")
            + steps("Test a backup")
            + """
            is first https://example.com/first /var/lib/goto
            systemctl start goto-backup
            [ ! -e /var/lib/goto-copies/drill ]
            [ ! -e /var/lib/goto-copies/latest/copies ]
            """);
  }

  @Test
  void everythingIsRestored() throws Exception {
    run(
        steps("Nightly backups")
            + """
            goto edit first -url https://evil.example/ -file /var/lib/goto
            """
            + steps("Restore everything")
            + """
            is first https://example.com/first /var/lib/goto-copies/restored
            systemctl start goto-backup
            """);
  }

  @Test
  void aStandbyTakesOver() throws Exception {
    run(
        steps("Standby")
            + """
            until [ -e /var/lib/goto-copies/standby/backup-time ]; do sleep 0.1; done
            kill -KILL "$(cat "$DRILL/goto-standby.pid")"
            goto add https://example.com/late -code late -file /var/lib/goto
            """
            + steps("Fail over to a standby")
            + """
            is first https://example.com/first /var/lib/goto-copies/standby
            is late https://example.com/late /var/lib/goto-copies/standby
            until [ -e /var/lib/goto-copies/standby-2/backup-time ]; do sleep 0.1; done
            systemctl disable --now goto
            """);
  }

  /** Returns the shell commands in the section with this heading. */
  private static String steps(String heading) throws IOException {
    String page =
        Files.readString(PAGES.resolve("backup.md"))
            + Files.readString(PAGES.resolve("recovery.md"));
    int begin = page.indexOf("# " + heading + "\n");
    assertThat(begin).as(heading).isPositive();
    int end = page.indexOf("\n#", begin);
    String steps =
        STEPS
            .matcher(page.substring(begin, end))
            .results()
            .map(RecoveryDrillsTest::unindented)
            .collect(Collectors.joining());
    assertThat(steps).as(heading).isNotEmpty();
    return steps;
  }

  private static String unindented(MatchResult block) {
    return block.group(2).replaceAll("(?m)^" + block.group(1), "");
  }

  /** Runs a shell script in which every command must succeed. */
  private void run(String steps) throws Exception {
    Path script = Files.writeString(dir.resolve("steps"), MACHINE + "set -x\n" + steps);
    File said = dir.resolve("said").toFile();
    Process shell =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "env",
                "--default-signal",
                "bash",
                script.toString(),
                dir.toString(),
                Integer.toString(freePort()))
            .redirectErrorStream(true)
            .redirectOutput(said)
            .start();
    try {
      // Each command starts a JVM, which is slow on a busy machine.
      assertThat(shell.waitFor(10, TimeUnit.MINUTES)).isTrue();
      assertThat(shell.exitValue()).as("%s", Files.readString(said.toPath())).isZero();
    } finally {
      shell.destroyForcibly().waitFor();
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
