package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import gotourl.io.FileOwner;
import gotourl.replica.Replica;
import gotourl.server.PrivateFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the owner of the files that root writes into a service's data directory. */
class FileOwnerTest {

  private static final String SERVICE = "nobody";

  @TempDir Path dir;
  private Path data;

  @BeforeEach
  void makeDirectory() throws IOException {
    assumeThat(System.getProperty("user.name")).as("may give files away").isEqualTo("root");
    data = Files.createDirectory(dir.resolve("data"));
    assignToService(data);
  }

  private static void assignToService(Path file) throws IOException {
    var principals = file.getFileSystem().getUserPrincipalLookupService();
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    view.setOwner(principals.lookupPrincipalByName(SERVICE));
    view.setGroup(principals.lookupPrincipalByGroupName("daemon"));
  }

  @Test
  @Tag("slow")
  void everyFileBelongsToTheServiceAfterwards() throws Exception {
    Path rows = Files.writeString(dir.resolve("x.csv"), "code,url\na,http://a/\nb,http://b/\n");
    run("import", rows.toString(), "-file", data.toString());
    run("secrets", "reset", "-file", data.toString());
    run("purge", "a", "-file", data.toString());
    assertThat(names(data)).contains("LOCK", "admin-secret").anyMatch(name -> name.endsWith("seg"));
    assertThat(owners(data)).containsOnly(SERVICE + ":daemon");

    Path copy = Files.createDirectory(dir.resolve("copy"));
    assignToService(copy);
    run("backup", copy.toString(), "-file", data.toString());
    assertThat(owners(copy)).containsOnly(SERVICE + ":daemon");
  }

  @Test
  void jobAndKeyFilesWrittenAsRootBelongToTheService() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      assertThat(server.run("export", dir.resolve("y").toString()).code()).isZero();
      new PrivateFiles(data.resolve("keys")).write("key", "text");
    }
    assertThat(owners(data)).containsOnly(SERVICE + ":daemon");
    assertThat(owners(data.resolve("jobs"))).containsOnly(SERVICE + ":daemon");
    assertThat(owners(data.resolve("keys"))).containsOnly(SERVICE + ":daemon");
  }

  @Test
  void anInaccessibleFileIsReportedWithItsOwnerAndTheCurrentUser() throws Exception {
    Path lock = Files.createFile(data.resolve("LOCK"));
    assignToService(lock);
    assertThat(FileOwner.explainDenial(data, new AccessDeniedException(lock.toString())))
        .isEqualTo(lock + " is owned by nobody, but this process runs as root (user ID 0)");
    assertThat(
            FileOwner.explainDenial(data, new AccessDeniedException(data.resolve("x").toString())))
        .as("a file that could not be made")
        .isEqualTo(data + " is owned by nobody, but this process runs as root (user ID 0)");
  }

  @Test
  void anInaccessibleReplicaIsReportedWithItsOwnerAndTheCurrentUser() {
    Path lock = data.resolve("LOCK");
    assertThat(Replica.reason(new AccessDeniedException(lock.toString())))
        .isEqualTo(
            lock + ": " + data + " is owned by nobody, but this process runs as root (user ID 0)");
  }

  private static void run(String... words) {
    assertThat(CliTestServer.run("", Map.of(), words).code()).isZero();
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private static List<String> owners(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(FileOwnerTest::owner).toList();
    }
  }

  private static String owner(Path file) {
    try {
      UserPrincipal group =
          Files.getFileAttributeView(file, PosixFileAttributeView.class).readAttributes().group();
      return Files.getOwner(file).getName() + ":" + group.getName();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
