package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.access.ApiKey;
import gotourl.access.ApiKeyService;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore.Unsaved;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.cli.Main;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.UnreachableException;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.StoreBackup;
import gotourl.support.LogLines;
import gotourl.support.MemoryCredentials;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the admin secret, both at startup and in {@code goto secrets}. */
class AdminApiKeyTest {

  private static final ApiKey GIVEN = ApiKey.random(new Random(1));
  private static final ApiKey NEXT = ApiKey.random(new Random(2));

  @TempDir Path dir;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final LogLines log = LogLines.named("gotourl.cli");

  @AfterEach
  void closeLog() {
    log.close();
  }

  @Test
  void theFirstStartWritesAnOwnerOnlyFileAndLogsItsPath() throws Exception {
    start(Map.of());
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
        .isEqualTo("rw-------");
    assertThat(isAdmins(inFile())).isTrue();
    assertThat(log.lines())
        .singleElement()
        .asString()
        .contains(file().toString())
        .doesNotContain("goto_");
    assertThat(said()).isEmpty();
    assertThat(names()).noneMatch(name -> name.endsWith(".tmp"));
  }

  @Test
  void laterStartsCreateNoAdminSecret() throws Exception {
    start(Map.of());
    ApiKey first = inFile();
    Files.delete(file());
    start(Map.of());
    assertThat(file()).doesNotExist();
    assertThat(isAdmins(first)).isTrue();
  }

  @Test
  void aRevokedAdminSecretIsReplacedOnlyIfNoOtherAdminExists() throws Exception {
    start(Map.of());
    try (EmbeddedStore store = open()) {
      ApiKeyService secrets = ServerAssembly.accessServices(store.credentials()).keys();
      var _ = secrets.create(grant(Scope.ADMIN)).toCompletableFuture().join();
      var _ = secrets.create(grant(Scope.READ)).toCompletableFuture().join();
      secrets.revoke(1).toCompletableFuture().join();
    }
    Files.delete(file());
    start(Map.of());
    assertThat(file()).doesNotExist();
    try (EmbeddedStore store = open()) {
      ServerAssembly.accessServices(store.credentials())
          .keys()
          .revoke(2)
          .toCompletableFuture()
          .join();
    }
    start(Map.of());
    assertThat(isAdmins(inFile())).isTrue();
  }

  private static NewCredential grant(Scope scope) {
    return new NewCredential("somebody", Set.of(scope), CredentialLimits.NONE, null);
  }

  /**
   * An export never contains the admin secret, so a server that starts on the imported data must
   * create a new one. The exception is an export that contains another API key with the admin
   * scope.
   */
  @Test
  void aServerCreatedFromASensitiveExportHasAnAdminSecret() throws Exception {
    for (Scope other : List.of(Scope.READ, Scope.ADMIN)) {
      String name = "source-" + other;
      Path export = dir.resolve(name + ".ndjson");
      Configuration source = configuration(Map.of("GOTO_FILE", dir.resolve(name).toString()));
      try (EmbeddedStore store = EmbeddedStore.open(source.store())) {
        AdminApiKey.atStart(
            source, ServerAssembly.accessServices(store.credentials()).keys(), terminal(false));
        var _ =
            ServerAssembly.accessServices(store.credentials())
                .keys()
                .create(grant(other))
                .toCompletableFuture()
                .join();
      }
      assertThat(
              run(
                  Map.of("GOTO_FILE", dir.resolve(name).toString()),
                  "export",
                  export.toString(),
                  "-sensitive"))
          .isZero();
      Path moved = dir.resolve("moved-" + other);
      assertThat(run(Map.of("GOTO_FILE", moved.toString()), "import", export.toString())).isZero();
      assertThat(moved.resolve("admin-secret")).doesNotExist();
      Configuration target = configuration(Map.of("GOTO_FILE", moved.toString()));
      for (int start = 0; start < 2; start++) {
        try (EmbeddedStore store = EmbeddedStore.open(target.store())) {
          AdminApiKey.atStart(
              target, ServerAssembly.accessServices(store.credentials()).keys(), terminal(false));
          assertThat(store.credentials().all())
              .extracting(StoredCredential::isAdminSecret)
              .isEqualTo(other == Scope.ADMIN ? List.of(false) : List.of(false, true));
        }
        Files.deleteIfExists(moved.resolve("admin-secret"));
      }
      assertThat(moved.resolve("admin-secret")).doesNotExist();
    }
  }

  /**
   * The server writes a new admin secret to its file first, and then saves it in the store. After a
   * crash between these steps, the file holds a secret that does not work, so the next start must
   * replace it.
   */
  @Test
  void aFileWithoutAMatchingCredentialIsReplaced() throws Exception {
    open().close();
    Files.writeString(file(), GIVEN.reveal() + "\n");
    Files.writeString(dir.resolve("data/admin-secret.tmp"), "goto_half");
    start(Map.of());
    assertThat(isAdmins(GIVEN)).isFalse();
    assertThat(isAdmins(inFile())).isTrue();
  }

  @Test
  void theSecretIsAlsoPrintedOnATerminal() throws Exception {
    try (EmbeddedStore store = open()) {
      AdminApiKey.atStart(
          configuration(Map.of()),
          ServerAssembly.accessServices(store.credentials()).keys(),
          terminal(true));
    }
    assertThat(said()).containsExactly("admin secret: " + inFile().reveal());
    assertThat(log.lines()).noneMatch(line -> line.contains("goto_"));
  }

  @Test
  void aConfiguredSecretIsUsedAndNoFileIsCreated() throws Exception {
    for (int i = 0; i < 2; i++) {
      start(Map.of("GOTO_ADMIN_SECRET", GIVEN.reveal()));
      assertThat(isAdmins(GIVEN)).isTrue();
    }
    assertThat(kept()).extracting(Credential::number).containsExactly(1);
    assertThat(file()).doesNotExist();
    assertThat(log.lines()).containsExactly("GOTO_ADMIN_SECRET is now the admin secret");
    start(Map.of());
    assertThat(isAdmins(GIVEN)).isTrue();
    assertThat(file()).doesNotExist();
  }

  @Test
  void aNewlyConfiguredSecretReplacesThePreviousOne() throws Exception {
    start(Map.of());
    ApiKey first = inFile();
    start(Map.of("GOTO_ADMIN_SECRET", GIVEN.reveal()));
    assertThat(isAdmins(first)).isFalse();
    start(Map.of("GOTO_ADMIN_SECRET", NEXT.reveal()));
    assertThat(isAdmins(GIVEN)).isFalse();
    assertThat(isAdmins(NEXT)).isTrue();
    assertThat(kept()).hasSize(1);
  }

  /**
   * A revoked admin secret must stay revoked even if {@code GOTO_ADMIN_SECRET} still contains it.
   * Otherwise a leaked secret would become valid again at the next restart.
   */
  @Test
  void aRevokedSecretCannotBeRestoredByTheSetting() throws Exception {
    start(Map.of("GOTO_ADMIN_SECRET", GIVEN.reveal()));
    try (EmbeddedStore store = open()) {
      ServerAssembly.accessServices(store.credentials())
          .keys()
          .revoke(1)
          .toCompletableFuture()
          .join();
    }
    start(Map.of("GOTO_ADMIN_SECRET", GIVEN.reveal()));
    assertThat(isAdmins(GIVEN)).isFalse();
    assertThat(log.lines())
        .hasSize(2)
        .last()
        .asString()
        .startsWith("GOTO_ADMIN_SECRET contains a revoked API key")
        .contains("goto secrets new")
        .doesNotContain("goto_");
    start(Map.of("GOTO_ADMIN_SECRET", NEXT.reveal()));
    assertThat(isAdmins(NEXT)).isTrue();
    start(Map.of("GOTO_ADMIN_SECRET", GIVEN.reveal()));
    assertThat(isAdmins(NEXT)).as("it stays in force").isTrue();
    assertThat(isAdmins(GIVEN)).isFalse();
  }

  /**
   * When a deployment is rolled back, {@code GOTO_ADMIN_SECRET} returns to its previous value. That
   * secret must then work again.
   */
  @Test
  void aReplacedSecretCanBeConfiguredAgain() throws Exception {
    start(Map.of("GOTO_ADMIN_SECRET", GIVEN.reveal()));
    start(Map.of("GOTO_ADMIN_SECRET", NEXT.reveal()));
    start(Map.of("GOTO_ADMIN_SECRET", GIVEN.reveal()));
    assertThat(isAdmins(GIVEN)).isTrue();
    assertThat(isAdmins(NEXT)).isFalse();
  }

  @Test
  void theServerStartsEvenIfTheFileCannotBeWritten() throws Exception {
    open().close();
    Files.createDirectories(file().resolve("in the way"));
    start(Map.of());
    assertThat(log.lines())
        .singleElement()
        .asString()
        .startsWith("cannot write the admin secret to " + file())
        .endsWith("; this will be retried at the next start");
    assertThat(kept()).isEmpty();
  }

  @Test
  void theFileIsKeptOnlyIfTheSecretMayBeSaved() throws Exception {
    open().close();
    MemoryCredentials credentials = new MemoryCredentials();
    ApiKeyService secrets = ServerAssembly.accessServices(credentials).keys();
    for (boolean mayBeSaved : List.of(false, true)) {
      credentials.refuseWith(new Unsaved("no response", Duration.ZERO, mayBeSaved));
      assertThatThrownBy(() -> AdminApiKey.generate(dir.resolve("data"), secrets, terminal(false)))
          .isInstanceOf(CommandException.class);
      assertThat(Files.exists(file())).isEqualTo(mayBeSaved);
    }
  }

  @Test
  void aServerDoesNotJoinAClusterUntilTheSecretIsSaved() {
    MemoryCredentials credentials = new MemoryCredentials();
    ApiKeyService secrets = ServerAssembly.accessServices(credentials).keys();
    Configuration rotated = configuration(Map.of("GOTO_ADMIN_SECRET", NEXT.reveal()));
    credentials.refuseWith(new Unsaved("no response", Duration.ZERO));
    assertThatThrownBy(() -> AdminApiKey.atStartInCluster(rotated, secrets, terminal(false)))
        .isInstanceOf(UnreachableException.class);

    credentials.refuseWith(null);
    AdminApiKey.atStartInCluster(rotated, secrets, terminal(false));
    assertThat(secrets.isAdmin(NEXT)).isTrue();
  }

  @Test
  void eachResetCreatesANewSecretAndInvalidatesThePreviousOne() throws Exception {
    start(Map.of());
    ApiKey first = inFile();
    assertThat(secrets("reset")).isEqualTo(ExitCode.DONE);
    ApiKey second = inFile();
    assertThat(secrets("reset")).isEqualTo(ExitCode.DONE);
    ApiKey third = inFile();
    assertThat(List.of(first, second, third)).doesNotHaveDuplicates();
    assertThat(isAdmins(first)).isFalse();
    assertThat(isAdmins(second)).isFalse();
    assertThat(isAdmins(third)).isTrue();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
        .isEqualTo("rw-------");
    assertThat(said())
        .hasSize(2)
        .allMatch(line -> line.startsWith("a new admin secret is in " + file()))
        .noneMatch(line -> line.contains("goto_"));
  }

  @Test
  void aResetNeedsAnUnusedDataDirectoryAndNoConfiguredSecret() throws Exception {
    assertThat(secrets("reset")).isEqualTo(ExitCode.FAILED);
    assertThat(dir.resolve("data")).doesNotExist();
    try (EmbeddedStore running = open()) {
      assertThat(running.credentials().all()).isEmpty();
      assertThat(secrets("reset")).isEqualTo(ExitCode.FAILED);
    }
    assertThat(file()).doesNotExist();
    Map<String, String> set = Map.of("GOTO_ADMIN_SECRET", GIVEN.reveal());
    assertThat(run(set, "secrets", "reset", "-file", data())).isEqualTo(ExitCode.FAILED);
    assertThat(file()).doesNotExist();
    assertThat(kept()).isEmpty();
    assertThat(complained())
        .satisfiesExactly(
            line -> assertThat(line).endsWith("is not a directory"),
            line -> assertThat(line).contains("is in use by process"),
            line -> assertThat(line).startsWith("goto: GOTO_ADMIN_SECRET sets the admin secret"));
  }

  @Test
  void secretsNewPrintsAValidSecretAndStoresNothing() throws Exception {
    assertThat(run(Map.of(), "secrets", "new", "-file", data())).isEqualTo(ExitCode.DONE);
    assertThat(ApiKey.parse(said().getFirst())).isPresent();
    assertThat(dir.resolve("data")).doesNotExist();
    assertThat(secrets("show")).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(complained())
        .containsExactly(
            "goto: \"goto secrets\" expects list, new [NAME], revoke NUMBER or reset, not show",
            "Run \"goto help secrets\" for usage.");
  }

  /**
   * A backup includes the hash of the admin API key, so the key still works on a server that is
   * started from the backup. The plain-text {@code admin-secret} file is not backed up.
   */
  @Test
  void aBackupHasTheCredentialAndNotTheFile() throws Exception {
    start(Map.of());
    Path copy = dir.resolve("copy");
    StoreBackup.create(dir.resolve("data"), copy, _ -> true);
    assertThat(copy.resolve("admin-secret")).doesNotExist();
    ApiKey secret = inFile();
    Configuration configuration = configuration(Map.of("GOTO_FILE", copy.toString()));
    try (EmbeddedStore store = EmbeddedStore.open(configuration.store())) {
      ApiKeyService secrets = ServerAssembly.accessServices(store.credentials()).keys();
      AdminApiKey.atStart(configuration, secrets, terminal(false));
      assertThat(secrets.isAdmin(secret)).isTrue();
    }
    assertThat(copy.resolve("admin-secret")).doesNotExist();
  }

  private void start(Map<String, String> environment) throws Exception {
    try (EmbeddedStore store = open()) {
      AdminApiKey.atStart(
          configuration(environment),
          ServerAssembly.accessServices(store.credentials()).keys(),
          terminal(false));
    }
  }

  private int secrets(String action) {
    return run(Map.of(), "secrets", action, "-file", data());
  }

  private int run(Map<String, String> environment, String... words) {
    return Main.run(terminal(false), environment, words);
  }

  private Terminal terminal(boolean isWatched) {
    return new Terminal(
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8),
        () -> isWatched);
  }

  private Configuration configuration(Map<String, String> environment) {
    Map<Setting, String> flags =
        environment.containsKey("GOTO_FILE") ? Map.of() : Map.of(Setting.FILE, data());
    return ((Configuration.Valid) Configuration.load(flags, environment)).configuration();
  }

  private EmbeddedStore open() throws Exception {
    return EmbeddedStore.open(configuration(Map.of()).store());
  }

  private boolean isAdmins(ApiKey secret) throws Exception {
    try (EmbeddedStore store = open()) {
      return ServerAssembly.accessServices(store.credentials())
          .keys()
          .authenticate(secret.reveal())
          .filter(who -> who.allows(Scope.ADMIN))
          .isPresent();
    }
  }

  private List<Credential> kept() throws Exception {
    try (EmbeddedStore store = open()) {
      return store.credentials().all().stream().map(StoredCredential::credential).toList();
    }
  }

  private ApiKey inFile() throws IOException {
    String text = Files.readString(file());
    assertThat(text).endsWith("\n");
    return ApiKey.parse(text.strip()).orElseThrow();
  }

  private String data() {
    return dir.resolve("data").toString();
  }

  private Path file() {
    return dir.resolve("data/admin-secret");
  }

  private List<String> names() throws IOException {
    try (var files = Files.list(dir.resolve("data"))) {
      return files.map(each -> each.getFileName().toString()).toList();
    }
  }

  private List<String> said() {
    return out.toString(StandardCharsets.UTF_8).lines().toList();
  }

  private List<String> complained() {
    return err.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
