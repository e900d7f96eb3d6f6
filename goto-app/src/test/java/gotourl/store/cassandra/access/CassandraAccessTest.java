package gotourl.store.cassandra.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.access.ApiKeyService;
import gotourl.access.StoredCredential;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.Terminal;
import gotourl.server.AdminApiKey;
import gotourl.store.cassandra.TestKeyspace;
import gotourl.store.cassandra.session.Lease;
import gotourl.support.Eventually;
import gotourl.support.LogLines;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the admin secret, leases and certificates that servers with separate data directories share
 * in a cluster.
 */
@Tag("cluster")
class CassandraAccessTest {

  private static TestKeyspace keyspace;

  @TempDir Path parent;

  private final LogLines log = LogLines.named("gotourl.cli");

  @BeforeAll
  static void connect() throws Exception {
    keyspace = new TestKeyspace();
  }

  @AfterAll
  static void disconnect() {
    keyspace.close();
  }

  @BeforeEach
  void clear() {
    keyspace.clear("credentials", "credential_uses", "certificate_files");
  }

  @AfterEach
  void closeLog() {
    log.close();
  }

  @Test
  void serversStartingTogetherCreateOneAdminSecretAndTheOthersReportWhere() throws Exception {
    List<ApiKeyService> servers = startTogether(Map.of());
    List<Path> files = files();
    assertThat(files).hasSize(1);
    ApiKey secret = ApiKey.parse(Files.readString(files.getFirst()).strip()).orElseThrow();
    assertThat(servers.getLast().list()).singleElement().matches(StoredCredential::isAdminSecret);
    assertThat(log.lines())
        .hasSize(3)
        .satisfiesOnlyOnce(line -> assertThat(line).contains("a new admin secret is in"))
        .filteredOn(line -> line.contains("the cluster already has an admin secret"))
        .hasSize(2);
    List<ApiKeyService> later = startTogether(Map.of());
    assertThat(files()).isEqualTo(files);
    assertThat(later).allMatch(server -> server.isAdmin(secret));
  }

  @Test
  void aConfiguredAdminSecretIsActiveOnAllServers() throws Exception {
    ApiKey given = ApiKey.random(new Random(1));
    startTogether(Map.of(Setting.ADMIN_SECRET.environmentName(), given.reveal()));
    List<ApiKeyService> servers =
        startTogether(Map.of(Setting.ADMIN_SECRET.environmentName(), given.reveal()));
    assertThat(servers).allMatch(server -> server.isAdmin(given));
    assertThat(servers.getFirst().list()).hasSize(1);
    assertThat(servers.getFirst().revoked()).isEmpty();
    assertThat(files()).isEmpty();
  }

  @Test
  void aLeaseThatWasLeftBehindDoesNotDelayLaterServers() throws Exception {
    startTogether(Map.of());
    Lease abandoned = new Lease(keyspace.session, "start", Duration.ofHours(1));
    assertThat(abandoned.tryAcquire()).isTrue();
    try {
      assertThat(startTogether(Map.of())).noneMatch(ApiKeyService::hasNoAdmin);
    } finally {
      abandoned.release();
    }
  }

  @Test
  void aLeaseHasOneHolderUntilItIsReleasedOrExpires() throws Exception {
    Duration term = Duration.ofSeconds(12);
    Lease here = new Lease(keyspace.session, "test", term);
    Lease there = new Lease(keyspace.session, "test", term);
    assertThat(here.tryAcquire()).isTrue();
    assertThat(there.tryAcquire()).isFalse();
    there.release();
    assertThat(there.tryAcquire()).isFalse();
    here.release();
    assertThat(there.tryAcquire()).isTrue();
    Thread.sleep(term.dividedBy(2));
    there.extend();
    Thread.sleep(term.dividedBy(2).plusMillis(500));
    assertThat(here.tryAcquire()).as("was extended").isFalse();
    Eventually.until("the lease has expired", here::tryAcquire);
    there.extend();
    assertThat(there.tryAcquire()).isFalse();
    here.release();
  }

  @Test
  void anyServerCanAnswerAnAcmeChallenge() {
    new CassandraChallenges(keyspace.session).answer("token", "token.print");
    CassandraChallenges there = new CassandraChallenges(keyspace.session);
    assertThat(there.find("token")).contains("token.print");
    assertThat(there.find("other")).isEmpty();
  }

  @Test
  void allServersHaveTheFilesOfTheOneThatOrdersCertificates() throws Exception {
    CassandraCertificateFiles here = new CassandraCertificateFiles(keyspace.session);
    CassandraCertificateFiles there = new CassandraCertificateFiles(keyspace.session);
    assertThat(here.tryLock()).isTrue();
    assertThat(there.tryLock()).isFalse();
    long revision = there.revision();
    here.write("a.example.pem", "first");
    here.write("a.example.pem", "second");
    here.write("failures", "x");
    here.delete("failures");
    here.delete("none");
    assertThat(here.names()).containsExactly("a.example.pem");
    here.unlock();
    assertThat(there.tryLock()).isTrue();
    assertThat(there.revision()).isGreaterThan(revision);
    assertThat(there.names()).containsExactly("a.example.pem");
    assertThat(there.read("a.example.pem")).contains("second");
    assertThat(there.read("failures")).isEmpty();
    there.unlock();
  }

  @Test
  void savedCertificatesAreUsedUntilTheClusterIsReadAndExcludeTheAccount() throws Exception {
    CassandraCertificateFiles here = new CassandraCertificateFiles(keyspace.session);
    here.write("a.example.pem", "old");
    here.write("account.pem", "account key");
    Map<String, String> saved = here.certificates();
    here.write("a.example.pem", "renewed");

    CassandraCertificateFiles restarted = new CassandraCertificateFiles(keyspace.session);
    restarted.assume(saved);
    long revision = restarted.revision();
    assertThat(restarted.names()).containsExactly("a.example.pem");
    assertThat(restarted.read("a.example.pem")).contains("old");

    restarted.refresh();
    restarted.assume(saved);
    assertThat(restarted.read("a.example.pem")).contains("renewed");
    assertThat(restarted.revision()).isNotEqualTo(revision);

    restarted.allowOrders(false);
    assertThat(restarted.tryLock()).isFalse();
  }

  private List<ApiKeyService> startTogether(Map<String, String> environment) {
    List<CompletableFuture<ApiKeyService>> starting =
        IntStream.range(0, 3)
            .mapToObj(i -> CompletableFuture.supplyAsync(() -> start("server" + i, environment)))
            .toList();
    return starting.stream().map(CompletableFuture::join).toList();
  }

  private ApiKeyService start(String name, Map<String, String> environment) {
    Map<Setting, String> flags = Map.of(Setting.FILE, parent.resolve(name).toString());
    Configuration configuration =
        ((Configuration.Valid) Configuration.load(flags, environment)).configuration();
    CassandraAccess access = new CassandraAccess(keyspace.session, keyspace.calls);
    ApiKeyService secrets = access.services().keys();
    Terminal terminal =
        new Terminal(
            new PrintStream(OutputStream.nullOutputStream()),
            new PrintStream(OutputStream.nullOutputStream()));
    access.runAtStart(
        () -> AdminApiKey.isOutdated(configuration, secrets),
        () -> AdminApiKey.atStartInCluster(configuration, secrets, terminal));
    return secrets;
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(parent)) {
      return all.filter(file -> file.endsWith(AdminApiKey.FILE)).toList();
    }
  }
}
