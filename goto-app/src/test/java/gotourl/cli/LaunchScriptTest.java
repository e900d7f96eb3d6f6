package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Eventually;
import gotourl.support.GotoProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the launch script in a temporary source tree, with fake JDKs and a fake Maven. */
@Tag("process")
class LaunchScriptTest {

  /** The file name of the server's startup cache, for the fake JDKs that {@code jdk} creates. */
  private static final String CACHE = "goto-tree-java-25-T.aot";

  private static final String COMMANDS_CACHE = "goto-tree-commands-java-25-T.aot";

  private static final String HTTPS_CACHE = "goto-tree-https-java-25-T.aot";

  private static final List<String> SOURCES =
      List.of("pom.xml", "goto-app/pom.xml", "goto-app/src/main/A.java", "dashboard/src/a.js");

  @TempDir Path dir;
  private Path tree;

  @BeforeEach
  void createSourceTree() throws IOException {
    tree = Files.createDirectories(dir.resolve("a tree"));
    Files.copy(Path.of("goto"), tree.resolve("goto"), StandardCopyOption.COPY_ATTRIBUTES);
    // The script reads about memory from these files, so that this machine's does not matter.
    Files.writeString(
        tree.resolve("goto"),
        Files.readString(tree.resolve("goto"))
            .replace("/proc/meminfo", "'" + dir.resolve("meminfo") + "'")
            .replace("/proc/self/cgroup", "'" + dir.resolve("cgroup") + "'")
            .replace("/sys/fs/cgroup", "'" + dir.resolve("groups") + "'"));
    fakeMaven("echo new >$out/goto.jar");
    for (String source : SOURCES) {
      Path file = tree.resolve(source);
      Path folder = Files.createDirectories(Objects.requireNonNull(file.getParent()));
      Files.writeString(file, "");
      age(file, 100);
      age(folder, 100);
    }
    Files.createDirectories(tree.resolve("target"));
    Files.writeString(tree.resolve("target/goto.jar"), "old");
    age(tree.resolve("target/goto.jar"), 50);
    for (String cache : List.of(CACHE, COMMANDS_CACHE, HTTPS_CACHE)) {
      // The caches are backdated, because Bash 3.2 compares file times in whole seconds. A cache
      // from the current second would not count as older than a new jar.
      age(Files.writeString(tree.resolve("target").resolve(cache), "a cache"), 40);
    }
  }

  @Test
  void javaHomeIsUsedIfItHasTheRightVersion() throws Exception {
    assertThat(run(jdk("right", "25.0.3"), jdk("other", "25")).out().all().getFirst())
        .startsWith("right ");
  }

  @Test
  void aJavaHomeOfAnotherVersionIsSkipped() throws Exception {
    assertThat(run(jdk("old", "17.0.9"), jdk("right", "25")).out().all().getFirst())
        .startsWith("right ");
    assertThat(run(jdk("young", "250.1"), jdk("right", "25")).out().all().getFirst())
        .startsWith("right ");
  }

  @Test
  void aRuntimeWithoutACompilerRunsTheJarButIsSkippedForBuilds() throws Exception {
    Path runtime = jdk("runtime", "25");
    Files.delete(runtime.resolve("bin/javac"));
    Path jdk = jdk("right", "25");
    assertThat(run(runtime, jdk).out().all().getFirst()).startsWith("runtime ");

    Files.delete(tree.resolve("target/goto.jar"));
    assertThat(run(runtime, jdk).out().all().getFirst()).startsWith("right ");
  }

  @Test
  void javaHomePrintsTheJdkWithoutBuilding() throws Exception {
    Files.delete(tree.resolve("target/goto.jar"));
    Path jdk = jdk("right", "25");
    try (GotoProcess launch = launch(List.of(), jdk("old", "17.0.9"), jdk, "java-home")) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all()).containsExactly(jdk.toRealPath().toString());
    }
    assertThat(tree.resolve("mvnw.log")).doesNotExist();
  }

  @Test
  void argumentsOptionsAndTheWorkingDirectoryArePassedOn() throws Exception {
    assertThat(run(jdk("right", "25.0.3"), dir).out().all().getFirst())
        .contains(" -Xmx77m ")
        .endsWith("-jar " + tree.toRealPath().resolve("target/goto.jar") + " -http :1 -name a b")
        .contains(" in " + dir.toRealPath() + " ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Europe/Berlin                             | Europe/Berlin              | false
          EST5EDT                                   | EST5EDT                    | false
          JST-9                                     | JST-9                      | false
          right/Europe/Berlin                       | Europe/Berlin              | false
          :DIR/zoneinfo/Europe/Berlin               | Europe/Berlin              | false
          DIR/zoneinfo/right/Europe/Berlin          | Europe/Berlin              | false
          DIR/zoneinfo.default/Europe/Berlin        | Europe/Berlin              | false
          :DIR/link                                 | Europe/Berlin              | false
          :DIR/europe/Berlin                        | Europe/Berlin              | false
          :DIR/localtime                            | unset                      | false
          :DIR/copy                                 | :DIR/copy                  | true
          CET-1CEST,M3.5.0,M10.5.0/3                | CET-1CEST,M3.5.0,M10.5.0/3 | true
          """)
  void javaGetsTheNameOfTheTimeZone(String given, String passed, boolean warns) throws Exception {
    Path europe = Files.createDirectories(dir.resolve("zoneinfo/Europe"));
    Files.createFile(europe.resolve("Berlin"));
    Path posix = Files.createDirectories(dir.resolve("zoneinfo/posix/Europe"));
    Files.createSymbolicLink(posix.resolve("Berlin"), Path.of("../../Europe/Berlin"));
    Files.createSymbolicLink(dir.resolve("link"), Path.of("zoneinfo/posix/Europe/Berlin"));
    Files.createSymbolicLink(dir.resolve("europe"), europe);
    Files.createFile(dir.resolve("copy"));
    Path localtime = Files.createFile(dir.resolve("localtime"));
    Path script = tree.resolve("goto");
    Files.writeString(
        script, Files.readString(script).replace("/etc/localtime", "'" + localtime + "'"));
    Path jdk = jdk("right", "25");
    script(jdk.resolve("bin/java"), "echo \"${TZ-unset}\"");

    List<String> prefix = List.of("env", "TZ=" + given.replace("DIR", dir.toString()));
    try (GotoProcess launch = launch(prefix, jdk, dir, "stats")) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all()).containsExactly(passed.replace("DIR", dir.toString()));
      assertThat(launch.err().all()).hasSize(warns ? 1 : 0);
    }
  }

  @Test
  void bashRunsItByNameEvenIfTheScriptsAreNotExecutable() throws Exception {
    Files.delete(tree.resolve("target/goto.jar"));
    for (String name : List.of("goto", "mvnw")) {
      Files.setPosixFilePermissions(
          tree.resolve(name), PosixFilePermissions.fromString("rw-r--r--"));
    }
    ProcessBuilder bash =
        command(List.of(), Path.of("bash"), jdk("right", "25"), dir, "goto", "serve");
    try (GotoProcess launch = GotoProcess.of(bash.directory(tree.toFile()))) {
      assertThat(launch.exitCode()).as("%s", launch.err().all()).isZero();
      assertThat(launch.out().all().getFirst())
          .endsWith("-jar " + tree.toRealPath().resolve("target/goto.jar") + " serve");
    }
  }

  @Test
  void itFollowsAChainOfSymbolicLinksToItself() throws Exception {
    Path bin = Files.createDirectories(dir.resolve("links"));
    Files.createSymbolicLink(bin.resolve("first"), Path.of("../a tree/goto"));
    Path second = Files.createSymbolicLink(dir.resolve("second"), bin.resolve("first"));
    try (GotoProcess launch = GotoProcess.of(command(List.of(), second, jdk("right", "25"), dir))) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all().getFirst())
          .endsWith("-jar " + tree.toRealPath().resolve("target/goto.jar"));
    }
  }

  @Test
  void itFindsAJdkInTheUsersLibraryOnMacos() throws Exception {
    requireVersion(99);
    String home = "Library/Java/JavaVirtualMachines/temurin.jdk/Contents/Home";
    jdk(home, "99");
    assertThat(run(dir, dir).out().all().getFirst()).startsWith(home + " ");
  }

  @ParameterizedTest
  @CsvSource({
    "linux-gnu, ID=debian VERSION_ID=13, apt install openjdk-99-jdk-headless",
    "linux-gnu, ID=debian VERSION_ID=12, apt install temurin-99-jdk",
    "linux-gnu, ID=linuxmint ID_LIKE=ubuntu, apt install openjdk-99-jdk-headless",
    "linux-gnu, ID=rocky ID_LIKE=rhel, dnf install java-99-openjdk-devel",
    "linux-musl, ID=alpine, apk add openjdk99-jdk",
    "linux-gnu, ID=unheard, tar -xzC ~/.jdks",
    "darwin24, ID=, brew install --cask temurin@99"
  })
  void withoutAJdkItPrintsTheInstallCommandForTheSystem(String type, String release, String command)
      throws Exception {
    requireVersion(99);
    Path file = Files.writeString(dir.resolve("os-release"), release.replace(' ', '\n'));
    Path script = tree.resolve("goto");
    Files.writeString(
        script, Files.readString(script).replace("/etc/os-release", "'" + file + "'"));
    try (GotoProcess launch = launch(List.of("env", "OSTYPE=" + type), dir, dir)) {
      assertThat(launch.exitCode()).isEqualTo(1);
      assertThat(launch.err().all().getFirst()).contains("JDK 99 is required", "JAVA_HOME");
      assertThat(launch.err().all().getLast()).endsWith(command);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-http :1, true",
    "serve, true",
    "-name stats -file backup, true",
    "-sequential -file=x, true",
    "import serve, false",
    "-file x import y, false",
    "-case-insensitive import y, false",
    "-version, false"
  })
  void onlyTheServerExitsOnTheFirstOutOfMemoryError(String words, boolean exits) throws Exception {
    try (GotoProcess launch = launch(List.of(), jdk("right", "25"), dir, words.split(" ", -1))) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all().getFirst().contains("+ExitOnOutOfMemoryError"))
          .isEqualTo(exits);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "add example.org, true",
    "-file x stats docs, true",
    "add -, false",
    "edit - -title x, false",
    "list, false",
    "apply links.yaml, false",
    "import add, false",
    "-name stats, false"
  })
  void onlyShortCommandsRunWithoutTheOptimizingCompiler(String words, boolean isShort)
      throws Exception {
    try (GotoProcess launch = launch(List.of(), jdk("right", "25"), dir, words.split(" ", -1))) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all().getFirst().contains("TieredStopAtLevel=1")).isEqualTo(isShort);
    }
  }

  @Test
  void aBuiltTreeIsNotBuiltAgain() throws Exception {
    run(jdk("right", "25"), dir);
    assertThat(tree.resolve("mvnw.log")).doesNotExist();
  }

  @Test
  void aTreeIsBuiltOnceWhenItIsNotOrIsOutOfDate() throws Exception {
    Files.delete(tree.resolve("target/goto.jar"));
    run(jdk("right", "25"), dir);
    assertThat(tree.resolve("mvnw.log")).hasContent("built");
    run(jdk("right", "25"), dir);
    assertThat(tree.resolve("mvnw.log")).hasContent("built");
    String builds = "built";
    for (String source : SOURCES) {
      age(tree.resolve(source), -100);
      run(jdk("right", "25"), dir);
      builds += "\nbuilt";
      assertThat(tree.resolve("mvnw.log")).as(source).hasContent(builds);
      age(tree.resolve(source), 100);
    }
  }

  @Test
  void aBuildThatFailsStartsNothing() throws Exception {
    Files.delete(tree.resolve("target/goto.jar"));
    fakeMaven("echo '[ERROR] no such thing'; exit 3");
    try (GotoProcess launch = launch(jdk("right", "25"), dir)) {
      assertThat(launch.exitCode()).isEqualTo(1);
      assertThat(launch.out().all()).isEmpty();
      assertThat(launch.err().all())
          .contains("goto: no such thing")
          .last()
          .asString()
          .contains("the build failed", "target/launch.log");
    }
    assertThat(tree.resolve("target/launch.log")).content().contains("no such thing");
  }

  @Test
  void printsTheCauseOfAFailureOutsideMaven() throws Exception {
    Files.delete(tree.resolve("target/goto.jar"));
    fakeMaven("echo 'curl: Failed to fetch Maven' >&2; exit 1");
    try (GotoProcess launch = launch(jdk("right", "25"), dir)) {
      assertThat(launch.exitCode()).isEqualTo(1);
      assertThat(launch.err().all()).contains("goto: curl: Failed to fetch Maven");
    }
  }

  @Test
  void aBuildPrintsItsProgressLineByLine() throws Exception {
    Files.delete(tree.resolve("target/goto.jar"));
    fakeMaven(
        """
        echo '[INFO] Downloaded from central: a.jar (1 kB at 1 kB/s)'
        echo '[INFO] Downloaded from central: b.jar (1 kB at 1 kB/s)'
        echo '[INFO] --- compiler:3:compile (default-cli) @ goto-common ---'
        echo '[INFO] Compiling 2 source files'
        echo '[INFO] --- shade:3:shade (server) @ goto ---'
        echo new >$out/goto.jar\
        """);
    assertThat(run(jdk("right", "25"), dir).err().all())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("goto: building with the JDK in " + dir),
            line -> assertThat(line).isEqualTo("goto: fetching Maven"),
            line -> assertThat(line).isEqualTo("goto: fetching libraries and build tools"),
            line -> assertThat(line).isEqualTo("goto: compiling"),
            line -> assertThat(line).isEqualTo("goto: packing target/goto.jar"));
  }

  @Test
  void mavenRunsOnTheJdkThatWasFound() throws Exception {
    Files.delete(tree.resolve("target/goto.jar"));
    fakeMaven("echo $JAVA_HOME >java-home; echo new >$out/goto.jar");
    run(jdk("old", "17.0.9"), jdk("right", "25"));
    assertThat(tree.resolve("java-home")).hasContent(dir.toRealPath().resolve("right").toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"KILL", "INT", "TERM"})
  void anInterruptedBuildIsNeverMistakenForAFinishedOne(String signal) throws Exception {
    Files.delete(tree.resolve("target/goto.jar"));
    // The fake Maven writes half a jar, and then sends the signal to the launch script's whole
    // process group, as a terminal does on Ctrl-C. It takes the group's ID from the end of its
    // output directory $out, which is named launch-PID.
    fakeMaven("echo half >$out/goto.jar; kill -s " + signal + " -- -${out##*-}; exit 0");
    // "set -m" makes Bash start the launch script in a process group of its own, so that the signal
    // does not reach the test's JVM.
    List<String> ownGroup = List.of("bash", "-c", "set -m; \"$@\" & wait $!", "bash");
    try (GotoProcess launch = launch(ownGroup, jdk("right", "25"), dir)) {
      assertThat(launch.exitCode()).isNotZero();
    }
    assertThat(tree.resolve("target/goto.jar")).doesNotExist();
    fakeMaven("echo new >$out/goto.jar");
    assertThat(run(jdk("right", "25"), dir).out().all()).isNotEmpty();
    assertThat(tree.resolve("target/goto.jar")).hasContent("new");
    assertThat(names(tree.resolve("target"))).noneMatch(name -> name.startsWith("launch-"));
  }

  /**
   * The build directory is named after the launch script's process ID, and a restarted container
   * can reuse the ID of a build that was killed. The new build must not see that build's leftover
   * files.
   */
  @Test
  void aBuildUsesNothingOfAnEarlierOneWithItsProcessId() throws Exception {
    Files.delete(tree.resolve("target/goto.jar"));
    fakeMaven("if [ -e \"$out/half\" ]; then exit 3; fi; echo new >$out/goto.jar");
    List<String> afterAnother =
        List.of(
            "sh",
            "-c",
            "mkdir \"$0/launch-$$\" && touch \"$0/launch-$$/half\" && exec \"$@\"",
            tree.resolve("target").toString());
    try (GotoProcess launch = launch(afterAnother, jdk("right", "25"), dir)) {
      assertThat(launch.exitCode()).isZero();
    }
    assertThat(names(tree.resolve("target"))).noneMatch(name -> name.startsWith("launch-"));
  }

  /**
   * Cron, containers and {@code env -i} often set no locale, or one that is not installed. Java
   * would then fall back to ASCII, so the launch script must select a UTF-8 locale.
   */
  @ParameterizedTest
  @ValueSource(strings = {"X=", "LC_ALL=C", "LANG=xx_XX.UTF-8"})
  void theJvmUsesUtf8IfTheLocaleIsAscii(String variable) throws Exception {
    Path jdk = jdk("right", "25");
    script(jdk.resolve("bin/java"), "echo \"$LC_ALL $*\"");
    ProcessBuilder clean =
        new ProcessBuilder(
            "env",
            "-i",
            "HOME=" + dir,
            "PATH=/usr/bin:/bin",
            "JAVA_HOME=" + jdk,
            variable,
            tree.resolve("goto").toString(),
            "add",
            "straße");
    try (GotoProcess launch = GotoProcess.of(clean)) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all())
          .singleElement()
          .asString()
          .startsWith("C.UTF-8 ")
          .endsWith("add straße");
    }
  }

  @Test
  void theCacheIsCreatedOnceAndUsed() throws Exception {
    Path target = tree.toRealPath().resolve("target");
    Files.delete(target.resolve(CACHE));
    Files.writeString(target.resolve("goto-tree-java-24-T.aot"), "of another JVM");
    Files.writeString(target.resolve("goto-tree-commands-java-24-T.aot"), "of another JVM");
    assertThat(run(jdk("right", "25"), dir).err().all()).isEmpty();
    assertThat(target.resolve(CACHE)).content().startsWith("trained");
    Files.delete(target.resolve("goto-prepare.log"));
    assertThat(run(jdk("right", "25"), dir).out().all())
        .singleElement()
        .asString()
        .contains(" -XX:AOTCache=" + target.resolve(CACHE) + " ");
    assertThat(names(target))
        .containsExactlyInAnyOrder("goto.jar", CACHE, COMMANDS_CACHE, HTTPS_CACHE);
  }

  @Test
  void trainingUsesTheServersOptionsAndATemporaryDirectory() throws Exception {
    Files.delete(tree.resolve("target").resolve(CACHE));
    run(jdk("right", "25"), dir);
    String training = Files.readString(tree.resolve("target").resolve(CACHE));
    assertThat(training)
        .contains("-XX:+ExitOnOutOfMemoryError", "-Xmx77m -Dx=y", "goto.jar rehearse ");
    String work = training.substring(training.indexOf(" rehearse ") + 10).strip();
    assertThat(Path.of(work).getParent()).doesNotExist();
    assertThat(work).endsWith("/data");
    assertThat(tree.resolve("target").resolve(COMMANDS_CACHE))
        .content()
        .endsWith("/data commands\n");
  }

  /**
   * The JVM's startup cache in a container image is created on one CPU model and may be used on
   * another, where cached machine code could crash. The script must therefore turn off {@code
   * AOTAdapterCaching}, both when it creates the cache and when it uses it.
   */
  @Test
  void keepsMachineCodeOutOfTheCache() throws Exception {
    Files.delete(tree.resolve("target").resolve(CACHE));
    String[] options = {"-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"};
    assertThat(run(jdk("right", "25"), dir).out().all().getFirst()).containsSubsequence(options);
    assertThat(tree.resolve("target").resolve(CACHE)).content().containsSubsequence(options);
  }

  @Test
  void theCacheIsRebuiltForANewerJar() throws Exception {
    age(tree.resolve("target").resolve(CACHE), 60);
    run(jdk("right", "25"), dir);
    assertThat(tree.resolve("target").resolve(CACHE)).content().startsWith("trained");
  }

  @Test
  void onlyPrepareRetriesAFailedCache() throws Exception {
    Files.delete(tree.resolve("target").resolve(CACHE));
    Path jdk = jdk("right", "25");
    script(
        jdk.resolve("bin/java"),
        "case \"$*\" in *rehearse*) echo why >&2; exit 1;; esac; echo started \"$@\"");
    Path log = tree.resolve("target/goto-prepare.log");
    run(jdk, dir);
    assertThat(log).hasContent("why\nwhy\nwhy");
    Files.delete(log);

    assertThat(run(jdk, dir).out().all().getFirst())
        .startsWith("started ")
        .doesNotContain("AOTCache");
    assertThat(log).doesNotExist();

    try (GotoProcess prepare = launch(List.of(), jdk, dir, "prepare")) {
      assertThat(prepare.exitCode()).isEqualTo(1);
      assertThat(prepare.err().all().getLast())
          .contains("starts will take longer", "goto-prepare.log");
    }
  }

  @Test
  void aReadOnlyTreeRunsSilentlyWithoutACache() throws Exception {
    Path target = tree.resolve("target");
    Files.delete(target.resolve(CACHE));
    Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("r-xr-xr-x"));
    try (GotoProcess launch =
        launch(GotoProcess.OBEYING_PERMISSIONS, jdk("right", "25"), dir, "-http", ":1")) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.err().all()).isEmpty();
      assertThat(launch.out().all()).singleElement().asString().doesNotContain("AOTCache");
    } finally {
      Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "X=, -https :443, true",
    "GOTO_HTTPS=:443, serve, true",
    "X=, -config https.conf, true",
    "X=, -https-redirect :80, false",
    "GOTO_HTTPS=:443, list, false"
  })
  void onlyAServerWithHttpsLoadsTheTlsClasses(String variable, String words, boolean loads)
      throws Exception {
    Files.writeString(dir.resolve("https.conf"), "https = :443\n");
    assertThat(javaArguments(List.of(variable), words).toString().contains(HTTPS_CACHE))
        .isEqualTo(loads);
  }

  @Test
  void aCommandUsesAnExistingCache() throws Exception {
    try (GotoProcess launch = launch(List.of(), jdk("right", "25"), dir, "get", "x")) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all()).singleElement().asString().contains(COMMANDS_CACHE);
    }
  }

  /**
   * The server and the commands are each limited to a heap of 128 MB, so that a machine with 256 MB
   * of memory can run an import while the server is running.
   */
  @ParameterizedTest
  @CsvSource({"-http :1, -Xms22m", "import x, -Xms128m", "verify, -Xms128m"})
  void serverAndCommandsHaveTheSameMaximumHeap(String words, String initialHeap) throws Exception {
    assertThat(javaArguments(List.of(), words))
        .contains("-XX:+UseSerialGC", "-Xmx128m", initialHeap);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Xmx1g",
        "-Xms1g",
        "-Xmn256m",
        "-XX:MaxHeapSize=1g",
        "-XX:InitialHeapSize=1g",
        "-XX:MaxNewSize=256m",
        "-XX:MaxRAM=4g",
        "-XX:MaxRAMPercentage=75",
        "-XX:InitialRAMPercentage=50"
      })
  void aHeapSizeReplacesAllDefaultHeapOptions(String option) throws Exception {
    assertThat(javaArguments(List.of("GOTO_JAVA_OPTS=-Dx=y " + option), "serve"))
        .contains("-XX:+UseSerialGC")
        .filteredOn(word -> word.matches("-Xm.*|.*(Heap|New)Size.*|.*Ratio.*|.*RAM.*"))
        .containsExactly(option);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"-XX:NewRatio=3", "-XX:MaxHeapFreeRatio=5", "-XX:+UseG1GC", "-XX:+UseZGC"})
  void aRatioOrCollectorReplacesTheHeapLayoutButKeepsTheLimit(String option) throws Exception {
    assertThat(javaArguments(List.of("GOTO_JAVA_OPTS=" + option), "serve"))
        .filteredOn(word -> word.matches("-Xm.*|.*NewSize.*|.*Ratio.*|.*Use(G1|Z)GC"))
        .containsExactly("-Xmx128m", option);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"-Xmixed", "-Dx=-Xmx1g", "-XX:ProfiledCodeHeapSize=8m", "-XX:+UseSerialGC"})
  void otherOptionsKeepTheDefaults(String option) throws Exception {
    assertThat(javaArguments(List.of("GOTO_JAVA_OPTS=" + option), "serve"))
        .contains(option, "-XX:+UseSerialGC", "-Xmx128m", "-Xms22m");
  }

  @ParameterizedTest
  @CsvSource({
    "-XX:+UseG1GC, -XX:+UseG1GC",
    "-XX:+UseParallelGC, -XX:MaxHeapSize=134217728",
    "-Xms256m, -XX:InitialHeapSize=268435456",
    "-XX:MaxRAM=1g -XX:MaxRAMPercentage=75, -XX:MaxHeapSize=805306368"
  })
  void aRealJvmAppliesTheUsersOptions(String options, String effective) throws Exception {
    Path jdk = jdk("right", "25");
    script(
        jdk.resolve("bin/java"), "exec '" + System.getProperty("java.home") + "/bin/java' \"$@\"");
    // A real JVM cannot load the fake startup cache, so the test empties the file. The launch
    // script does not pass an empty cache to the JVM.
    Files.writeString(tree.resolve("target").resolve(CACHE), "");
    List<String> variables =
        List.of("GOTO_JAVA_OPTS=" + options + " -XX:+PrintCommandLineFlags -version");
    try (GotoProcess launch = launchWith(variables, jdk, "serve")) {
      assertThat(launch.exitCode()).as("%s", launch.err().all()).isZero();
      assertThat(launch.err().all()).anyMatch(line -> line.contains(effective + " "));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                                             | -store cassandra://a/b                 | true
                                                             | serve --store=cassandra://a/b          | true
                                                             | -store cassandra://a/b -store embedded | false
                                                             | -name cassandra://a/b                  | false
          GOTO_STORE=cassandra://a/b                         | serve                                  | true
          GOTO_STORE=cassandra://a/b                         | -store=embedded                        | false
          GOTO_STORE= GOTO_STORE_FILE=cluster.txt            | serve                                  | true
          GOTO_STORE_FILE=cluster.txt                        | -store embedded                        | false
          GOTO_STORE_FILE=missing.txt                        | serve                                  | false
                                                             | -config cluster.conf                   | true
                                                             | -config=commented.conf                 | false
          GOTO_CONFIG=cluster.conf                           | serve                                  | true
          GOTO_CONFIG_FILE=config.txt                        | serve                                  | true
          GOTO_CONFIG=cluster.conf                           | -config commented.conf                 | false
          GOTO_CONFIG=cluster.conf GOTO_STORE=embedded       | serve                                  | false
          GOTO_CONFIG=cluster.conf GOTO_STORE_FILE=local.txt | serve                                  | false
          """)
  void onlyAClusterServerGetsALargerHeap(
      @Nullable String variables, String words, boolean isCluster) throws Exception {
    Files.writeString(dir.resolve("cluster.txt"), "cassandra://a/b");
    Files.writeString(dir.resolve("local.txt"), "embedded\n");
    Files.writeString(dir.resolve("config.txt"), "cluster.conf\r\n");
    Files.writeString(dir.resolve("cluster.conf"), "name=Ours\r\n store = cassandra://a/b?dc=one");
    Files.writeString(
        dir.resolve("commented.conf"), "# store=cassandra://a/b\nname=cassandra://a/b\n");

    List<String> arguments =
        javaArguments(variables == null ? List.of() : List.of(variables.split(" ")), words);

    assertThat(arguments).contains(isCluster ? "-Xmx512m" : "-Xmx128m");
    assertThat(arguments.contains("--sun-misc-unsafe-memory-access=allow")).isEqualTo(isCluster);
  }

  @Test
  void aCommandOnAClusterKeepsTheSmallHeap() throws Exception {
    assertThat(javaArguments(List.of("GOTO_STORE=cassandra://a/b"), "list"))
        .contains("-Xmx128m", "--sun-misc-unsafe-memory-access=allow");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void backgroundTrainingTakesNothingThatTheServerNeeds() throws Exception {
    Files.delete(tree.resolve("target").resolve(CACHE));
    Path jdk = jdk("right", "25");
    script(
        jdk.resolve("bin/java"),
        "echo \"$(nice) oom=$(cat /proc/self/oom_score_adj) $NOTIFY_SOCKET $(readlink /dev/fd/3) $*\"");
    List<String> supervisor =
        List.of("sh", "-c", "NOTIFY_SOCKET=supervisor exec \"$@\" 3>listener", "sh");

    try (GotoProcess launch = launch(supervisor, jdk, dir, "serve")) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all().getFirst()).contains("supervisor", "listener");
    }
    awaitBackgroundCache();

    assertThat(tree.resolve("target/goto-prepare.log"))
        .content()
        .containsPattern("^1\\d oom=1000 ")
        .doesNotContain("supervisor", "listener");
  }

  @ParameterizedTest
  @CsvSource({
    "400000, 0::/a/b, a/b/memory.max, max, false",
    "900000, 0::/a/b, a/b/memory.max, max, true",
    "900000, 0::/a/b, a/memory.max, 268435456, false",
    "900000, 0::/a/b, a/memory.max, 1073741824, true",
    "900000, 0::/, memory.high, 536870912, false",
    "900000, 4:memory:/docker/a, memory/memory.limit_in_bytes, 268435456, false",
    "900000, 4:memory:/, memory/memory.limit_in_bytes, 9223372036854771712, true"
  })
  void backgroundTrainingNeedsSpareMemory(
      int availableKilobytes, String group, String file, String limit, boolean trains)
      throws Exception {
    Files.delete(tree.resolve("target").resolve(CACHE));
    Files.writeString(dir.resolve("meminfo"), "MemAvailable: " + availableKilobytes + " kB\n");
    Files.writeString(dir.resolve("cgroup"), "5:cpu:/\n" + group + "\n");
    Path limitFile = dir.resolve("groups").resolve(file);
    Files.createDirectories(Objects.requireNonNull(limitFile.getParent()));
    Files.writeString(limitFile, limit + "\n");

    try (GotoProcess launch = launchWith(List.of(), jdk("right", "25"), "serve")) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all().getFirst()).endsWith(" serve");
      assertThat(launch.err().all().toString().contains("lack of memory")).isEqualTo(!trains);
    }
    awaitBackgroundCache();

    assertThat(Files.exists(tree.resolve("target").resolve(CACHE))).isEqualTo(trains);
  }

  @ParameterizedTest
  @ValueSource(strings = {"serve", "list"})
  void missingCachesAreCreatedInTheBackground(String command) throws Exception {
    Path target = tree.resolve("target");
    Files.delete(target.resolve(CACHE));
    Files.delete(target.resolve(COMMANDS_CACHE));
    Path jdk = jdk("right", "25");
    // The fake java does not finish the startup cache until this file exists. The test creates the
    // file after the command has ended, which shows that the command does not wait for the cache.
    Path ended = dir.resolve("ended");
    script(
        jdk.resolve("bin/java"),
        """
        for word in "$@"; do
          case $word in
            -XX:AOTCache=*/.new.*)
              for i in $(seq 600); do [ -e '%s' ] && break; sleep 0.1; done
              echo trained >"${word#*=}"
              exit ;;
          esac
        done
        echo started "$@"
        """
            .formatted(ended));
    try (GotoProcess launch = launch(List.of(), jdk, dir, command)) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.err().all()).isEmpty();
      assertThat(launch.out().all()).singleElement().asString().doesNotContain("AOTCache");
    }
    assertThat(target.resolve(COMMANDS_CACHE)).doesNotExist();
    Files.createFile(ended);
    awaitBackgroundCache();
    try (GotoProcess launch = launch(List.of(), jdk, dir, command)) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all()).singleElement().asString().contains("-XX:AOTCache=");
    }
  }

  /** A cache build that was killed, for example with its container, must not block later ones. */
  @Test
  void anAbandonedCacheBuildIsRestarted() throws Exception {
    Path target = tree.resolve("target");
    Files.delete(target.resolve(COMMANDS_CACHE));
    Path half = Files.writeString(target.resolve(".new.1.aot"), "half");
    Path mark = Files.createDirectory(target.resolve(".preparing"));
    age(half, 3600);
    age(mark, 3600);
    try (GotoProcess launch = launch(List.of(), jdk("right", "25"), dir, "get", "x")) {
      assertThat(launch.exitCode()).isZero();
    }
    awaitBackgroundCache();
    assertThat(half).doesNotExist();
    assertThat(target.resolve(COMMANDS_CACHE)).isNotEmptyFile();
  }

  @Test
  void aKilledCacheBuildIsRestartedAtOnce() throws Exception {
    Path target = tree.resolve("target");
    Files.delete(target.resolve(CACHE));
    Files.writeString(
        Files.createDirectory(target.resolve(".preparing")).resolve("pid"),
        Integer.MAX_VALUE + "\n");

    run(jdk("right", "25"), dir);

    assertThat(target.resolve(CACHE)).isNotEmptyFile();
  }

  @Test
  void noSecondJvmIsStartedWithOptionsThatOpenAPort() throws Exception {
    Files.delete(tree.resolve("target").resolve(CACHE));
    List<String> jmx = List.of("GOTO_JAVA_OPTS=-Dcom.sun.management.jmxremote.port=1");

    try (GotoProcess launch = launchWith(jmx, jdk("right", "25"), "serve")) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.err().all().getLast()).contains("goto prepare");
    }
    assertThat(names(tree.resolve("target"))).doesNotContain(".preparing", CACHE);
  }

  @Test
  void prepareCreatesTheCacheAndStartsNothing() throws Exception {
    Files.delete(tree.resolve("target").resolve(CACHE));
    try (GotoProcess launch = launch(List.of(), jdk("right", "25"), dir, "prepare")) {
      assertThat(launch.exitCode()).isZero();
      assertThat(launch.out().all()).isEmpty();
      assertThat(tree.resolve("target").resolve(CACHE)).content().startsWith("trained");
    }
  }

  @Test
  void thePackageUsesItsOwnJvmAndCachesNextToTheJarOrInTheHomeDirectory() throws Exception {
    Path home = Files.createDirectories(dir.resolve("a package"));
    Files.createDirectories(home.resolve("bin"));
    Files.createDirectories(home.resolve("lib"));
    Files.copy(tree.resolve("goto"), home.resolve("bin/goto"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.move(jdk("runtime", "25"), home.resolve("runtime"));
    Files.writeString(home.resolve("lib/goto.jar"), "a jar");
    Files.writeString(home.resolve("lib/build"), "0a1b\n");
    String name = "goto-0a1b-java-25-T.aot";
    Path started = home.toRealPath();
    for (String permissions : List.of("rwxr-xr-x", "r-xr-xr-x")) {
      Files.setPosixFilePermissions(
          home.resolve("lib"), PosixFilePermissions.fromString(permissions));
      Path cache =
          permissions.startsWith("rw")
              ? started.resolve("lib").resolve(name)
              : dir.resolve(".cache/goto").resolve(name);
      try (GotoProcess prepare =
          GotoProcess.of(
              command(
                  GotoProcess.OBEYING_PERMISSIONS,
                  home.resolve("bin/goto"),
                  dir,
                  dir,
                  "prepare"))) {
        assertThat(prepare.exitCode()).isZero();
      }
      try (GotoProcess launch =
          GotoProcess.of(
              command(
                  GotoProcess.OBEYING_PERMISSIONS, home.resolve("bin/goto"), dir, dir, "serve"))) {
        assertThat(launch.exitCode()).isZero();
        assertThat(launch.out().all())
            .singleElement()
            .asString()
            .startsWith("runtime ")
            .contains("-XX:AOTCache=" + cache)
            .endsWith("-jar " + started.resolve("lib/goto.jar") + " serve");
      }
      Files.deleteIfExists(started.resolve("lib").resolve(name));
    }
  }

  /**
   * Changes the Java version that the script requires, so that it finds no matching JDK on this
   * machine.
   */
  private void requireVersion(int version) throws IOException {
    Path script = tree.resolve("goto");
    Files.writeString(script, Files.readString(script).replace("wanted=25", "wanted=" + version));
  }

  @AfterEach
  void awaitBackgroundCache() {
    Eventually.until(
        "the training has ended", () -> Files.notExists(tree.resolve("target/.preparing")));
  }

  /** Replaces {@code mvnw} with a script that logs its call and then runs these commands. */
  private void fakeMaven(String body) throws IOException {
    script(
        tree.resolve("mvnw"),
        """
        echo built >>mvnw.log
        for word in "$@"; do
          case $word in -Doutput.directory=*) out=${word#*=} ;; esac
        done
        """
            + body);
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private GotoProcess run(Path javaHome, Path onPath) throws Exception {
    try (GotoProcess launch = launch(javaHome, onPath)) {
      assertThat(launch.exitCode()).isZero();
      awaitBackgroundCache();
      return launch;
    }
  }

  /** Returns the arguments that the script passes to Java, given these environment variables. */
  private List<String> javaArguments(List<String> variables, String words) throws Exception {
    try (GotoProcess launch = launchWith(variables, jdk("right", "25"), words)) {
      assertThat(launch.exitCode()).as("%s", launch.err().all()).isZero();
      assertThat(launch.err().all()).isEmpty();
      return List.of(launch.out().all().getFirst().split(" "));
    }
  }

  private GotoProcess launchWith(List<String> variables, Path jdk, String words)
      throws IOException {
    ProcessBuilder builder = command(List.of(), tree.resolve("goto"), jdk, dir, words.split(" "));
    builder.command().set(1, "GOTO_JAVA_OPTS=");
    builder.command().addAll(2, variables);
    return GotoProcess.of(builder);
  }

  private GotoProcess launch(Path javaHome, Path onPath) throws IOException {
    return launch(List.of(), javaHome, onPath, "-http", ":1", "-name", "a b");
  }

  private GotoProcess launch(List<String> prefix, Path javaHome, Path onPath, String... words)
      throws IOException {
    return GotoProcess.of(command(prefix, tree.resolve("goto"), javaHome, onPath, words));
  }

  private ProcessBuilder command(
      List<String> prefix, Path script, Path javaHome, Path onPath, String... words) {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of("env", "GOTO_JAVA_OPTS=-Xmx77m -Dx=y", script.toString()));
    command.addAll(List.of(words));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.directory(dir.toFile());
    Map<String, String> environment = builder.environment();
    environment.put("JAVA_HOME", javaHome.toString());
    environment.put("PATH", onPath.resolve("bin") + ":" + environment.get("PATH"));
    environment.put("HOME", dir.toString());
    environment.remove("XDG_CACHE_HOME");
    environment.remove("CACHE_DIRECTORY");
    return builder;
  }

  /**
   * Creates a fake JDK. Its {@code java} prints the JDK's name, the working directory and the
   * arguments. In a training run, it writes the arguments to the cache file instead.
   */
  private Path jdk(String name, String version) throws IOException {
    Path home = dir.resolve(name);
    Files.createDirectories(home.resolve("bin"));
    Files.writeString(
        home.resolve("release"),
        "JAVA_VERSION=\"" + version + "\"\nJAVA_RUNTIME_VERSION=\"25-T\"\n");
    script(home.resolve("bin/javac"), "");
    script(
        home.resolve("bin/java"),
        """
        for word in "$@"; do
          case $word in
            -XX:AOTConfiguration=*) record=${word#*=} ;;
            rehearse) echo trained "$@" >"$record"; exit ;;
            -XX:AOTCache=*/.new.*) cp "$record" "${word#*=}"; exit ;;
          esac
        done
        """
            + "echo "
            + name
            + " in \"$PWD\" \"$@\"");
    return home;
  }

  private static void script(Path file, String body) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + body + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private static void age(Path file, long seconds) throws IOException {
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(seconds)));
  }
}
