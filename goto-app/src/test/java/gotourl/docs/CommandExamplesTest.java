package gotourl.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import gotourl.support.GotoProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the fenced {@code sh} blocks of a page in order. A {@code text} block lists lines that the
 * preceding commands must print, where "…" matches any text. Other blocks are not run: the
 * tutorial's HTTPS step needs a public domain and a certificate authority.
 */
@Tag("process")
@Tag("slow")
class CommandExamplesTest {

  private static final Pattern BLOCK = Pattern.compile("(?s)```(sh|text)\n(.*?)```");
  private static final String START_SERVER = "./goto\n";

  @TempDir private Path directory;
  private @Nullable GotoProcess server;

  @BeforeEach
  void installLauncher() throws IOException {
    Path launcher =
        Files.writeString(
            directory.resolve("goto"), "#!/bin/sh\nexec " + GotoProcess.shellCommand() + "\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }

  @AfterEach
  void killServer() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void tutorialWorksAsWritten() throws Exception {
    assumeThat(Path.of("/usr/bin/curl")).isExecutable();
    runPage("start/tutorial.md");
  }

  @Test
  @Tag("long")
  void linkExamplesWorkAsWritten() throws Exception {
    assumeThat(Path.of("/usr/bin/curl")).isExecutable();
    startServer();
    runPage("use/links.md");
    runPage("use/short-codes.md");
    runPage("use/rules.md");
    runPage("use/qr-codes-and-previews.md");
  }

  @Test
  void theMigrationStepsMakeAllLinksForwardPaths() throws Exception {
    assumeThat(Path.of("/usr/bin/curl")).isExecutable();
    startServer();
    run(
        "for i in {1..101}; do echo https://s.example/c$i,https://example.org/$i; done | goto import - -hosts add");

    runPage("start/migrate.md");

    assertThat(run("curl -I http://s.example/c1/install"))
        .anyMatch(line -> line.contains("https://example.org/1/install"));
  }

  private void runPage(String page) throws Exception {
    List<MatchResult> blocks =
        BLOCK.matcher(Files.readString(Path.of("docs", page))).results().toList();
    assertThat(blocks).isNotEmpty();
    List<String> output = List.of();
    for (MatchResult block : blocks) {
      if (block.group(1).equals("sh")) {
        output = run(block.group(2));
      } else {
        for (String expected : block.group(2).lines().toList()) {
          String regex = Pattern.quote(expected).replace("…", "\\E.*\\Q");
          assertThat(output).as(expected).anyMatch(line -> line.matches(regex));
        }
      }
    }
  }

  /** Runs a block and returns the lines of its standard output. */
  private List<String> run(String commands) throws Exception {
    if (commands.equals(START_SERVER)) {
      return startServer();
    }
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-euo", "pipefail", "-c", "PATH=$PWD:$PATH\n" + commands)
            .directory(directory.toFile());
    builder.environment().put("CURL_HOME", directory.toString());
    try (GotoProcess shell = GotoProcess.of(builder)) {
      int exitCode = shell.exitCode();
      assertThat(exitCode).as("%s%s", commands, shell.err().all()).isZero();
      return shell.out().all();
    }
  }

  /** Starts the server on a free port, and sends all of curl's requests there. */
  private List<String> startServer() throws Exception {
    server = GotoProcess.serve(directory, "-host", "localhost:3000");
    Files.writeString(
        directory.resolve(".curlrc"),
        "connect-to = \"::%s\"\nnoproxy = \"*\"\nsilent\nshow-error\n".formatted(server.address()));
    return server.out().all();
  }
}
