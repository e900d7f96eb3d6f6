package gotourl.aging;

import gotourl.support.GotoProcess;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** A directory with the launch script, the jar, the agent, the data and the replica. */
record Installation(Path home) {
  // The periods are short, so that the amount of kept data levels off within a few months.
  static final int HISTORY_DAYS = 14;
  static final int HISTORY_VERSIONS = 3;
  static final int BIN_DAYS = 10;
  static final int EXPIRED_DAYS = 7;
  static final int AUDIT_DAYS = 25;
  static final int CLICK_DAYS = 20;
  static final int REPLICA_DAYS = 4;

  static final String HOST = "goto.example";

  static Installation create(Path home) throws IOException, URISyntaxException {
    Path target = Files.createDirectories(home.resolve("target"));
    Files.copy(Path.of("goto"), home.resolve("goto"));
    Files.copy(Path.of(System.getProperty("goto.jar")), target.resolve("goto.jar"));
    // An empty file turns off the AOT cache, whose classes the agent could not transform.
    Files.createFile(target.resolve("goto-tree-java-" + Runtime.version() + ".aot"));
    writeAgent(home.resolve("agent.jar"));
    return new Installation(home);
  }

  private static void writeAgent(Path file) throws IOException, URISyntaxException {
    Path classes =
        Path.of(TimeAgent.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", TimeAgent.class.getName());
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
      for (Path each : files(classes.resolve("gotourl/aging"))) {
        jar.putNextEntry(new JarEntry(classes.relativize(each).toString()));
        Files.copy(each, jar);
      }
    }
  }

  Path data() {
    return home.resolve("data");
  }

  Path replica() {
    return home.resolve("replica");
  }

  /** Starts a server with the script's heap and collector, but with a cheaper JIT warm-up. */
  GotoProcess launch(int controlPort, Instant time) throws IOException {
    return GotoProcess.of(
        new ProcessBuilder(
                "env",
                "-i",
                "PATH=" + System.getenv("PATH"),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "GOTO_JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:NativeMemoryTracking=summary"
                    + " -XX:Tier3InvocationThreshold=200 -XX:Tier3MinInvocationThreshold=100"
                    // Otherwise a full collection leaves up to a megabyte of garbage.
                    + " -XX:MarkSweepAlwaysCompactCount=1"
                    + " -javaagent:agent.jar=%d,%s".formatted(controlPort, time),
                "bash",
                "./goto",
                "serve",
                "-http=127.0.0.1:0",
                "-loops=2",
                "-host=" + HOST,
                "-file=" + data(),
                "-replica=" + replica(),
                "-outbound",
                "-outbound-allow=127.0.0.1",
                "-history-days=" + HISTORY_DAYS,
                "-history-versions=" + HISTORY_VERSIONS,
                "-bin-days=" + BIN_DAYS,
                "-expired-days=" + EXPIRED_DAYS,
                "-audit-days=" + AUDIT_DAYS,
                "-click-days=" + CLICK_DAYS,
                "-replica-days=" + REPLICA_DAYS)
            .directory(home.toFile()));
  }

  /** Lists the files below a directory. Unlike {@code Files.walk}, it tolerates deletions. */
  static List<Path> files(Path directory) {
    File[] children = directory.toFile().listFiles();
    return children == null
        ? List.of()
        : Stream.of(children)
            .flatMap(child ->
                child.isFile() ? Stream.of(child.toPath()) : files(child.toPath()).stream())
            .toList();
  }
}
