package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import gotourl.http.fixture.NotifySocket;
import gotourl.support.GotoProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Installs the Debian package on this machine, runs it as its systemd unit would, and then
 * upgrades, removes and purges it. The test needs root and dpkg, and cleans up after itself.
 */
@Tag("process")
@Tag("package")
@Tag("debian")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DebianPackageTest {

  private static final String OLD = "0.0.1";
  private static final String NEW = "0.0.2";
  private static final String INSTANT = "2026-11-01T00:00:00Z";

  private static final Path SETTINGS = Path.of("/etc/goto/environment");
  private static final Path DATA = Path.of("/var/lib/goto");
  private static final Path LIBRARY = Path.of("/usr/lib/goto");

  private static final String SETTING =
      "GOTO_HTTP=127.0.0.1:0,unix:/run/goto/goto.sock\nGOTO_HOST=go.example\n";

  private static Set<String> before = Set.of();

  /** Whether this test has installed the package, and must therefore remove it afterwards. */
  private static boolean isOurs;

  @BeforeAll
  static void build() throws Exception {
    assumeThat(System.getProperty("user.name")).as("only root can install it").isEqualTo("root");
    assumeThat(Path.of("/run/systemd/system"))
        .as("a running systemd, which would start the service for real")
        .doesNotExist();
    before = traces();
    assumeThat(before).as("an installation that is somebody's").doesNotContain(DATA.toString());
    assumeThat(isThere("passwd")).isFalse();
    isOurs = true;
    run("packaging/build", OLD, INSTANT);
    run("cp", "-a", "target/goto-" + OLD, "target/goto-" + NEW);
    run("packaging/deb", NEW, INSTANT);
  }

  @AfterAll
  static void restore() throws Exception {
    if (isOurs) {
      run("dpkg", "--purge", "goto");
      run("rm", "-rf", DATA.toString(), "/run/goto");
      run("sh", "-c", "rm -rf target/goto-0.0.[12] target/goto-0.0.[12].tar.gz target/goto_0.0.*");
      assertThat(traces()).isEqualTo(before);
    }
  }

  @Test
  @Order(1)
  void anInstallationHasACommandAUserSettingsAndQuickStarts() throws Exception {
    install(OLD);

    assertThat(run("/usr/bin/goto", "help").getFirst()).startsWith("Usage: goto ");
    assertThat(run("bash", "-c", ". /usr/share/bash-completion/completions/goto; complete -p goto"))
        .singleElement()
        .asString()
        .endsWith(" goto");
    assertThat(run("id", "-nG", "goto")).containsExactly("goto");
    assertThat(Files.readAllLines(SETTINGS))
        .allMatch(line -> line.isEmpty() || line.startsWith("#"));
    assertThat(run("find", LIBRARY.toString(), "-name", "*.aot", "-size", "+1M")).hasSize(3);
    assertThat(run("dpkg", "--verify", "goto")).isEmpty();
  }

  @Test
  @Order(2)
  void theServiceRunsFromItsUnitFileAndReloadsSynchronously() throws Exception {
    Files.writeString(SETTINGS, SETTING);
    String manager = "@goto-test-" + ProcessHandle.current().pid();
    ServiceUnit unit = ServiceUnit.installed();
    unit.makeDirectories();
    try (NotifySocket heard = new NotifySocket(manager);
        GotoProcess server = unit.start(Map.of("NOTIFY_SOCKET", manager))) {
      String address = server.address();
      assertThat(heard.next()).isEqualTo("STATUS=opening " + DATA);
      assertThat(heard.next()).startsWith("READY=1");
      assertThat(server.err().all()).noneMatch(line -> line.contains("preparing"));

      run(
          "env",
          "GOTO_SECRET_FILE=" + DATA.resolve("admin-secret"),
          "goto",
          "add",
          "https://example.com/docs",
          "-code",
          "docs",
          "-server",
          "http://" + address);
      assertThat(target(address, "docs")).isEqualTo("https://example.com/docs");

      PosixFileAttributes socket =
          Files.readAttributes(Path.of("/run/goto/goto.sock"), PosixFileAttributes.class);
      assertThat(socket.group().getName()).isEqualTo("goto");
      assertThat(PosixFilePermissions.toString(socket.permissions())).isEqualTo("rw-rw----");

      try (GotoProcess reload = unit.reload(server.pid())) {
        assertThat(heard.next()).startsWith("RELOADING=1\nMONOTONIC_USEC=");
        assertThat(heard.next()).startsWith("READY=1");
        assertThat(reload.exitCode()).as("%s %s", reload.err().all(), server.err().all()).isZero();
      }
      assertThat(Path.of("/run/goto/reload")).doesNotExist();

      assertThat(server.terminate().exitCode()).isZero();
      try (GotoProcess reload = unit.reload(server.pid())) {
        assertThat(reload.exitCode()).isEqualTo(1);
      }
    }
  }

  @Test
  @Order(3)
  void anUpgradeKeepsSettingsAndData() throws Exception {
    install(NEW);

    assertThat(run("dpkg-query", "-W", "-f", "${Version}", "goto")).containsExactly(NEW);
    assertThat(SETTINGS).hasContent(SETTING);
    assertThat(run("find", LIBRARY.toString(), "-name", "*.aot", "-size", "+1M")).hasSize(3);
    try (GotoProcess server = ServiceUnit.installed().start(Map.of())) {
      assertThat(target(server.address(), "docs")).isEqualTo("https://example.com/docs");
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  @Test
  @Order(4)
  void aRemovalLeavesSettingsAndData() throws Exception {
    run("apt-get", "-y", "-o", "DPkg::Lock::Timeout=300", "remove", "goto");

    assertThat(LIBRARY).doesNotExist();
    assertThat(Path.of("/usr/bin/goto")).doesNotExist();
    assertThat(Path.of("/var/cache/goto")).doesNotExist();
    assertThat(SETTINGS).hasContent(SETTING);
    assertThat(DATA).isNotEmptyDirectory();
  }

  @Test
  @Order(5)
  void aPurgeKeepsTheDataAndPrintsItsLocation() throws Exception {
    List<String> said = run("apt-get", "-y", "-o", "DPkg::Lock::Timeout=300", "purge", "goto");

    assertThat(said).anyMatch(line -> line.contains("the links are still in " + DATA));
    // systemd would remove this runtime directory when the service stops. The test runs without
    // systemd, so it removes the directory itself.
    run("rm", "-rf", "/run/goto");
    Set<String> left = traces();
    left.removeAll(before);
    assertThat(left).containsExactly(DATA.toString());
    assertThat(isThere("passwd")).isFalse();
    assertThat(isThere("group")).isFalse();
    assertThat(Files.getOwner(DATA.resolve("admin-secret")).getName()).isEqualTo("root");
  }

  @Test
  @Order(6)
  void aNewInstallationServesTheDataThatAPurgeHasLeft() throws Exception {
    install(NEW);

    Files.writeString(SETTINGS, SETTING);
    ServiceUnit unit = ServiceUnit.installed();
    unit.makeDirectories();
    try (GotoProcess server = unit.start(Map.of())) {
      assertThat(target(server.address(), "docs")).isEqualTo("https://example.com/docs");
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  private static void install(String version) throws Exception {
    String architecture = run("dpkg", "--print-architecture").getFirst();
    run(
        "env",
        "DEBIAN_FRONTEND=noninteractive",
        "apt-get",
        "-y",
        "-o",
        "DPkg::Lock::Timeout=300",
        "install",
        "./target/goto_" + version + "_" + architecture + ".deb");
  }

  /** Returns the system files whose names contain "goto". */
  private static Set<String> traces() throws Exception {
    return new TreeSet<>(
        run(
            "find",
            "/etc",
            "/opt",
            "/run",
            "/usr",
            "/var",
            "-xdev",
            "-path",
            "/var/log",
            "-prune",
            "-o",
            "-name",
            "*goto*",
            "-prune",
            "-print"));
  }

  private static boolean isThere(String table) throws Exception {
    return !run("sh", "-c", "getent " + table + " goto || true").isEmpty();
  }

  private static String target(String address, String code) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + address + "/" + code)).build();
      return client
          .send(request, HttpResponse.BodyHandlers.discarding())
          .headers()
          .firstValue("Location")
          .orElse("nowhere");
    }
  }

  /** Runs a command that must succeed, and returns its output. */
  private static List<String> run(String... command) throws Exception {
    Path said = Files.createTempFile("debian-package-test", ".txt");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile());
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
      Process process = builder.start();
      // A command can take minutes on a busy machine.
      assertThat(process.waitFor(15, TimeUnit.MINUTES)).isTrue();
      List<String> lines = new ArrayList<>(Files.readAllLines(said));
      assertThat(process.exitValue()).as(String.join("\n", lines)).isZero();
      return lines;
    } finally {
      Files.delete(said);
    }
  }
}
