package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.GotoProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the archive's size, contents, startup cache and reproducibility. {@code .ci/packages}
 * checks that it serves links.
 */
@Tag("process")
@Tag("package")
class PackageTest {

  private static final String RELEASE = "0.of-a-test";
  private static final String VERSION = RELEASE + "+20261101.000000.a464f94";
  private static final String INSTANT = "2026-11-01T00:00:00Z";
  private static final Path HOME = Path.of("target", "goto-" + VERSION);
  private static final Path ARCHIVE = Path.of("target", "goto-" + RELEASE + ".tar.gz");

  /**
   * The maximum size of the unpacked package, without its startup caches. The Cassandra driver and
   * the AWS SDK account for a fifth of it.
   */
  private static final long MAX_BYTES = 106L << 20;

  @TempDir Path dir;

  @BeforeAll
  static void build() throws Exception {
    ProcessBuilder build = new ProcessBuilder("packaging/build", VERSION, INSTANT).inheritIO();
    build.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = build.start();
    // The build can take a minute on a busy machine.
    assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
    assertThat(process.exitValue()).isZero();
  }

  @AfterAll
  static void remove() throws Exception {
    run(Path.of(""), "rm", "-rf", HOME.toString(), ARCHIVE.toString(), debian().toString());
  }

  private static Path debian() throws IOException {
    try (DirectoryStream<Path> made =
        Files.newDirectoryStream(Path.of("target"), "goto_" + VERSION + "_*.deb")) {
      return made.iterator().next();
    }
  }

  @Test
  void theSameJarGivesTheSameBytes() throws Exception {
    byte[] archive = Files.readAllBytes(ARCHIVE);
    byte[] debian = Files.readAllBytes(debian());
    build();
    assertThat(Files.readAllBytes(ARCHIVE)).isEqualTo(archive);
    assertThat(Files.readAllBytes(debian())).isEqualTo(debian);
  }

  @Test
  void aReleaseUnpacksToADirectoryWithoutTheCommitInItsName() throws Exception {
    unpack();
    assertThat(dir.toFile().list()).containsExactly("goto-" + RELEASE);
  }

  @Test
  void itIsSmallAndHasItsLicenses() throws Exception {
    unpack();
    try (Stream<Path> files = Files.walk(home())) {
      assertThat(files.filter(Files::isRegularFile).mapToLong(PackageTest::size).sum())
          .isLessThan(MAX_BYTES);
    }
    assertThat(home().resolve("LICENSE")).hasSameBinaryContentAs(Path.of("LICENSE"));
    assertThat(home().resolve("THIRD-PARTY.md")).content().contains("Netty", "Unicode", "AWS SDK");
    assertThat(home().resolve("runtime/legal/java.base")).isDirectory();
  }

  @Test
  void itsCacheIsCreatedOnceAndUsed() throws Exception {
    unpack();
    assertThat(run(dir, goTo(), "prepare")).isEmpty();
    try (Stream<Path> files = Files.list(home().resolve("lib"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".aot")))
          .hasSize(3)
          .allSatisfy(cache -> assertThat(cache).isNotEmptyFile());
    }
    try (GotoProcess server =
        start(
            List.of("GOTO_JAVA_OPTS=-Xlog:class+load:file=loaded.txt"),
            "serve",
            "-http",
            "127.0.0.1:0")) {
      assertThat(server.address()).isNotEmpty();
      assertThat(server.err().all()).noneMatch(line -> line.contains("preparing"));
      assertThat(server.terminate().exitCode()).isZero();
    }
    List<String> loaded = Files.readAllLines(dir.resolve("loaded.txt"));
    assertThat(loaded)
        .filteredOn(line -> line.contains(" gotourl.") && !line.contains("$$"))
        .isNotEmpty()
        .allMatch(line -> line.contains("shared objects file"));
  }

  private void unpack() throws Exception {
    run(dir, "tar", "-xzf", ARCHIVE.toAbsolutePath().toString());
  }

  private Path home() {
    return dir.resolve("goto-" + RELEASE);
  }

  private String goTo() {
    return home().resolve("bin/goto").toString();
  }

  private GotoProcess start(List<String> environment, String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("env", "-u", "JAVA_HOME"));
    command.addAll(environment);
    command.add(goTo());
    command.addAll(List.of(words));
    return GotoProcess.of(new ProcessBuilder(command).directory(dir.toFile()));
  }

  /** Runs a command that must succeed, and returns its standard output. */
  private static List<String> run(Path directory, String... command) throws Exception {
    try (GotoProcess process = process(directory, command)) {
      // Preparing the caches takes over a minute while other tests are running.
      int code = process.exitCode(Duration.ofMinutes(5));
      assertThat(code).as(String.join("\n", process.err().all())).isZero();
      return process.out().all();
    }
  }

  private static GotoProcess process(Path directory, String... command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(directory.toAbsolutePath().toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return GotoProcess.of(builder);
  }

  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
