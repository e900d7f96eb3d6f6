package gotourl.store.embedded.record;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.AccessServices;
import gotourl.access.ApiKey;
import gotourl.access.ApiKeyService;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.journal.Journal;
import gotourl.journal.JournalCopy.Companion;
import gotourl.journal.SyncPolicy;
import gotourl.link.LinkStore;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.StoreBackup;
import gotourl.store.embedded.repair.Repair;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.EveryByte;
import gotourl.support.Frames;
import gotourl.support.LogLines;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how API keys are stored, across restarts, compaction and disk faults. */
class CredentialsTest {

  private static final int SEGMENT_BYTES = 1 << 13;
  private static final Retention NO_HISTORY = new Retention(Duration.ZERO, 0);

  private static final Predicate<String> IS_COMPACTED =
      Pattern.compile("\\w{16}\\.\\w{8}\\.seg").asMatchPredicate();

  private final SimStore.TestClock clock = new SimStore.TestClock();
  private final Random random = new Random(7);
  private final LogLines log = LogLines.of(EmbeddedStore.class);
  private SimDisk disk = new SimDisk(1);

  @AfterEach
  void closeLog() {
    log.close();
  }

  @Test
  void malformedUnknownOrWrongCaseApiKeysAreRejected() throws Exception {
    EmbeddedStore store = open();
    String value = createKey(store, "a").reveal();
    for (String other :
        List.of(
            "",
            "goto_",
            value.substring(1),
            value + " ",
            value.toUpperCase(java.util.Locale.ROOT),
            value.toLowerCase(java.util.Locale.ROOT),
            value.substring(0, value.length() - 1) + "!",
            ApiKey.random(random).reveal())) {
      assertThat(secrets(store).authenticate(other)).as(other).isEmpty();
    }
    assertThat(secrets(store).authenticate(value)).isPresent();
  }

  @Test
  void anInvalidRequestIsRefusedWithAllReasonsAndNothingIsSaved() throws Exception {
    EmbeddedStore store = open();
    ApiKeyService.CreateOutcome made =
        saved(
            store,
            secrets(store)
                .create(new NewCredential("", Set.of(), CredentialLimits.NONE, clock.now)));
    assertThat(made)
        .isInstanceOfSatisfying(
            ApiKeyService.Refused.class,
            refused ->
                assertThat(refused.faults())
                    .extracting(NewCredential.Fault::part)
                    .containsExactly("name", "scopes", "expires"));
    assertThat(store.credentials().all()).isEmpty();
  }

  @Test
  void decisionsInOneBatchSeeEachOther() throws Exception {
    EmbeddedStore store = open();
    ApiKeyService secrets = secrets(store);
    var first = secrets.create(grant("a"));
    var second = secrets.create(grant("b"));
    var revoked = secrets.revoke(1);
    var again = secrets.revoke(1);
    saved(store, again);
    assertThat(created(first).stored().credential().number()).isEqualTo(1);
    assertThat(created(second).stored().credential().number()).isEqualTo(2);
    assertThat(revoked.toCompletableFuture().join()).isInstanceOf(CredentialStore.Gone.class);
    assertThat(again.toCompletableFuture().join()).isInstanceOf(CredentialStore.Missing.class);
    assertThat(authenticates(store, created(first).secret())).isFalse();
    assertThat(authenticates(store, created(second).secret())).isTrue();
  }

  @Test
  void aCreationOrRevocationThatCannotBeSavedHasNoEffect() throws Exception {
    EmbeddedStore store = open();
    ApiKey secret = createKey(store, "a");
    disk.faultAfter(0, SimDisk.Fault.ERRORS);
    assertThat(saved(store, secrets(store).create(grant("b"))))
        .isInstanceOf(CredentialStore.Unsaved.class);
    assertThat(revoke(store, 1)).isInstanceOf(CredentialStore.Unsaved.class);
    assertThat(authenticates(store, secret)).isTrue();
    disk.heal();
    assertThat(secrets(store).list()).hasSize(1);
    assertThat(revoke(store, 1)).isInstanceOf(CredentialStore.Gone.class);
    assertThat(authenticates(store, secret)).isFalse();
  }

  @Test
  @Tag("slow")
  void theTableHasASizeLimitAndReportsIt() throws Exception {
    EmbeddedStore store = open();
    for (int i = 0; i < CredentialStore.MAX_CREDENTIALS - 1; i++) {
      createKey(store, "n" + i);
    }
    Instant expires = clock.now.plusSeconds(60);
    ApiKey passing =
        createKey(
            store, new NewCredential("p", Set.of(Scope.READ), CredentialLimits.NONE, expires));
    assertThat(saved(store, secrets(store).create(grant("one too many"))))
        .isEqualTo(new CredentialStore.Full());
    // Replacing the admin secret works even when the table is full.
    ApiKey admins = ApiKey.random(random);
    assertThat(saved(store, secrets(store).replaceAdminSecret(admins)))
        .isInstanceOf(CredentialStore.New.class);
    assertThat(authenticates(store, admins)).isTrue();
    assertThat(authenticates(store, passing)).isTrue();
    clock.now = expires;
    ApiKey next = createKey(store, "in its place");
    assertThat(secrets(store).list()).hasSize(CredentialStore.MAX_CREDENTIALS + 1);
    assertThat(saved(store, secrets(store).create(grant("one too many"))))
        .isEqualTo(new CredentialStore.Full());
    EmbeddedStore again = reopen(store);
    assertThat(authenticates(again, next)).isTrue();
    clock.now = expires.minusMillis(1);
    assertThat(authenticates(again, passing)).isFalse();
  }

  /**
   * The admin secret is the API key that the operator supplies at startup. Once it is revoked,
   * supplying it again at a restart must not bring it back. A secret that was only replaced by
   * another one may be used again.
   */
  @Test
  void aRevokedAdminSecretStaysBarredForever() throws Exception {
    EmbeddedStore store = open();
    ApiKey replaced = ApiKey.random(random);
    ApiKey leaked = ApiKey.random(random);
    saved(store, secrets(store).replaceAdminSecret(replaced));
    saved(store, secrets(store).replaceAdminSecret(leaked));
    ApiKey other =
        createKey(store, new NewCredential("x", Set.of(Scope.ADMIN), CredentialLimits.NONE, null));
    ApiKey reader = createKey(store, "reader");
    clock.now = clock.now.plusSeconds(1);
    for (int number = 2; number <= 4; number++) {
      assertThat(revoke(store, number)).isInstanceOf(CredentialStore.Gone.class);
    }
    store.maintenance().maintainOnce();
    compact(store);
    assertThat(disk.list()).anyMatch(IS_COMPACTED).doesNotContain("0000000000000001.seg");
    EmbeddedStore fromCheckpoint = reopen(store);
    assertBarred(fromCheckpoint, List.of(leaked, other), List.of(replaced, reader));
    EmbeddedStore fromJournal = reopenWithoutCheckpoint(fromCheckpoint);
    assertBarred(fromJournal, List.of(leaked, other), List.of(replaced, reader));
    assertThat(
            created(savedStage(fromJournal, secrets(fromJournal).create(grant("next")))).stored())
        .extracting(kept -> kept.credential().number())
        .isEqualTo(5);
  }

  private void assertBarred(EmbeddedStore store, List<ApiKey> barred, List<ApiKey> others) {
    assertThat(barred).allMatch(secret -> secrets(store).isBarred(secret));
    assertThat(others).noneMatch(secret -> secrets(store).isBarred(secret));
    assertThat(barred).noneMatch(secret -> authenticates(store, secret));
    assertThat(store.credentials().all()).isEmpty();
  }

  @Test
  void everythingSurvivesAShutdownAndAPowerFailure() throws Exception {
    EmbeddedStore store = open();
    SampleKeys keys = new SampleKeys(store);
    EmbeddedStore again = reopen(store);
    keys.assertIsIn(again);
    disk.crash();
    keys.assertIsIn(open());
    disk.crash();
    keys.assertIsIn(reopenWithoutCheckpoint(open()));
  }

  @Test
  void apiKeyChangesAreSyncedEvenInARelaxedSyncMode() throws Exception {
    for (int seed = 0; seed < 50; seed++) {
      disk = new SimDisk(seed);
      EmbeddedStore store =
          SimStore.openWithoutCheckpoints(disk, SyncPolicy.NEVER, SEGMENT_BYTES, NO_HISTORY, seed);
      ApiKey secret = createKey(store, "a");
      disk.crash();
      store =
          SimStore.openWithoutCheckpoints(disk, SyncPolicy.NEVER, SEGMENT_BYTES, NO_HISTORY, seed);
      assertThat(authenticates(store, secret)).isTrue();
      assertThat(revoke(store, 1)).isInstanceOf(CredentialStore.Gone.class);
      disk.crash();
      assertThat(authenticates(open(), secret)).isFalse();
    }
  }

  @Test
  void startupRestoresTheCheckpointAndLaterChanges() throws Exception {
    EmbeddedStore store = open();
    SampleKeys keys = new SampleKeys(store);
    store.maintenance().maintainOnce();
    assertThat(disk.list()).contains(CheckpointFile.NAME);
    byte[] checkpoint = disk.bytes(CheckpointFile.NAME);
    ApiKey revokedAfter = createKey(store, "revoked after");
    assertThat(disk.bytes(CheckpointFile.NAME)).isEqualTo(checkpoint);
    disk.crash();
    EmbeddedStore again = open();
    keys.assertIsIn(again);
    int number =
        secrets(again).authenticate(revokedAfter.reveal()).map(Credential::number).orElseThrow();
    revoke(again, number);
    disk.crash();
    EmbeddedStore last = open();
    keys.assertIsIn(last);
    assertThat(authenticates(last, revokedAfter)).isFalse();
    assertThat(log.lines()).noneMatch(line -> line.contains("checkpoint"));
  }

  @Test
  void compactionKeepsActiveAndRevokedApiKeys() throws Exception {
    EmbeddedStore store = open();
    SampleKeys keys = new SampleKeys(store);
    compact(store);
    assertThat(disk.list()).anyMatch(IS_COMPACTED).doesNotContain("0000000000000001.seg");
    keys.assertIsIn(store);
    assertThat(frames(CredentialCodec.SECRET)).isEqualTo(keys.active() + keys.revoked());
    assertThat(frames(CredentialCodec.REVOKE)).isEqualTo(2 * keys.revoked());
    EmbeddedStore again = reopenWithoutCheckpoint(store);
    keys.assertIsIn(again);
    // The numbers of revoked keys are not reused, even after compaction.
    assertThat(
            created(savedStage(again, secrets(again).create(grant("next")))).stored().credential())
        .extracting(Credential::number)
        .isEqualTo(keys.active() + keys.revoked() + 1);
  }

  @Test
  void aRevokedApiKeyIsRememberedForeverWithoutItsHash() throws Exception {
    EmbeddedStore store = open();
    Instant made = clock.now;
    ApiKey secret = createKey(store, "anna");
    createKey(store, "shop");
    clock.now = made.plusSeconds(9);
    revoke(store, 1);
    RevokedCredential anna = new RevokedCredential(1, "anna", made, clock.now);
    assertThat(store.credentials().revoked()).containsExactly(anna);
    compact(store);
    assertThat(store.credentials().revoked()).containsExactly(anna);
    EmbeddedStore again = reopenWithoutCheckpoint(store);
    assertThat(again.credentials().revoked()).containsExactly(anna);
    assertThat(authenticates(again, secret)).isFalse();
    EmbeddedStore last = reopen(again);
    assertThat(last.credentials().revoked()).containsExactly(anna);
    assertThat(secrets(last).list()).hasSize(1);
    String hash = new String(secret.hash().bytes(), StandardCharsets.ISO_8859_1);
    for (String name : disk.list()) {
      assertThat(new String(disk.bytes(name), StandardCharsets.ISO_8859_1)).doesNotContain(hash);
    }
  }

  @Test
  void compactionKeepsOnlyTheLastUse() throws Exception {
    EmbeddedStore store = open();
    ApiKey secret = createKey(store, "a");
    for (int i = 0; i < 300; i++) {
      clock.now = clock.now.plusSeconds(60);
      assertThat(authenticates(store, secret)).isTrue();
      saveAll(store);
    }
    Instant last = clock.now;
    assertThat(secrets(store).list().getFirst().lastUsed()).isEqualTo(last);
    compact(store);
    assertThat(frames(CredentialCodec.USE)).isLessThan(100);
    EmbeddedStore again = reopenWithoutCheckpoint(store);
    assertThat(secrets(again).list().getFirst().lastUsed()).isEqualTo(last);
  }

  /**
   * Each recorded use of an API key makes the previous usage record obsolete. Compaction must
   * remove those records even if no link is ever saved.
   */
  @Test
  void recordingApiKeyUsageDoesNotFillTheDisk() throws Exception {
    EmbeddedStore store = open();
    createKey(store, "a");
    for (int i = 0; i < 5_000; i++) {
      clock.now = clock.now.plusSeconds(60);
      saved(store, store.credentials().recordUses(Map.of(1, clock.now)));
      store.maintenance().maintainOnce();
    }
    assertThat(frames(CredentialCodec.USE)).isLessThan(2_000);
    assertThat(reopenWithoutCheckpoint(store).credentials().all())
        .singleElement()
        .satisfies(kept -> assertThat(kept.lastUsed()).isEqualTo(clock.now));
  }

  @Test
  void aUseIsRecordedAtMostOnceAMinute() throws Exception {
    EmbeddedStore store = open();
    ApiKey secret = createKey(store, "a");
    ApiKeyService secrets = secrets(store);
    Instant begin = clock.now;
    for (int second = 0; second < 150; second++) {
      clock.now = begin.plusSeconds(second);
      assertThat(secrets.authenticate(secret.reveal())).isPresent();
      saveAll(store);
    }
    assertThat(frames(CredentialCodec.USE)).isEqualTo(3);
    assertThat(secrets.list().getFirst().lastUsed()).isEqualTo(clock.now);
    assertThat(store.credentials().all().getFirst().lastUsed()).isEqualTo(begin.plusSeconds(120));
    clock.now = begin.minusSeconds(3_600);
    assertThat(secrets.authenticate(secret.reveal())).isPresent();
    saveAll(store);
    assertThat(frames(CredentialCodec.USE)).isEqualTo(4);
    clock.now = clock.now.plusSeconds(1);
    assertThat(secrets.authenticate(secret.reveal())).isPresent();
    secrets.close();
    saveAll(store);
    assertThat(reopen(store).credentials().all().getFirst().lastUsed()).isEqualTo(clock.now);
  }

  @Test
  void anApiKeyValueNeverAppearsInFilesOrLogs() throws Exception {
    EmbeddedStore store = open();
    List<ApiKey> all = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      all.add(createKey(store, "s" + i));
      authenticates(store, all.getLast());
    }
    revoke(store, 3);
    all.add(ApiKey.random(random));
    saved(store, secrets(store).replaceAdminSecret(all.getLast()));
    store.maintenance().maintainOnce();
    reopen(store);
    StringBuilder text = new StringBuilder(String.join("\n", log.lines()));
    for (String name : disk.list()) {
      text.append(new String(disk.bytes(name), StandardCharsets.ISO_8859_1));
    }
    assertThat(text).contains("s19").doesNotContain("goto_");
    for (ApiKey secret : all) {
      String randomPart = secret.reveal().substring(5, 37);
      assertThat(text.toString()).doesNotContain(randomPart);
    }
  }

  @Test
  void aBackupAcceptsTheSameApiKeys() throws Exception {
    EmbeddedStore store = open();
    SampleKeys keys = new SampleKeys(store);
    SimDisk copy = new SimDisk(2);
    StoreBackup.create(disk, copy, Companion.NONE, _ -> true);
    revoke(store, 1);
    StoreBackup.create(disk, copy, Companion.NONE, _ -> true);
    disk = copy;
    EmbeddedStore other = open();
    keys.isRevoked.put(1, true);
    keys.assertIsIn(other);
  }

  @Test
  void aRepairedCopyAcceptsTheSameApiKeys() throws Exception {
    EmbeddedStore store = open();
    SampleKeys keys = new SampleKeys(store);
    store.close();
    SimDisk clean = new SimDisk(2);
    Repair.repair(disk, clean, line -> {}, new Random(9));
    disk = clean;
    EmbeddedStore repaired = open();
    assertThat(repaired.credentials().all()).isEqualTo(store.credentials().all());
    keys.assertIsIn(repaired);
  }

  /** Each revocation is written twice, so one damaged frame cannot lose it. */
  @Test
  void aDamagedByteNeverRevivesARevokedApiKey() throws Exception {
    EmbeddedStore store = open();
    ApiKey revoked = createKey(store, "revoked");
    ApiKey kept = createKey(store, "kept");
    revoke(store, 1);
    createKey(store, "last");
    store.close();
    disk.remove(CheckpointFile.NAME);
    Map<String, byte[]> files = new HashMap<>();
    for (String name : disk.list()) {
      files.put(name, disk.bytes(name));
    }
    String segment = "0000000000000001.seg";
    EveryByte.between(
        0,
        disk.bytes(segment).length,
        offset -> {
          SimDisk damaged = new SimDisk(offset);
          files.forEach((name, bytes) -> {
            byte[] copy = bytes.clone();
            if (name.equals(segment)) {
              copy[offset] ^= 4;
            }
            damaged.plant(name, copy);
          });
          EmbeddedStore again = open(damaged);
          assertThat(again.credentials().find(revoked.hash())).isEmpty();
          // The flipped bit damages only one record, so at least one of the two keys that were not
          // revoked ("kept" and "last") must survive.
          assertThat(
                  again.credentials().find(kept.hash()).isPresent()
                      || again.credentials().all().size() == 1)
              .isTrue();
          CompletionStage<ApiKeyService.CreateOutcome> next = secrets(again).create(grant("next"));
          while (again.saveOnce()) {
            // Each call saves one batch of queued writes. Repeat until none are left.
          }
          assertThat(created(next).stored().credential().number()).isGreaterThan(3);
        });
  }

  @Test
  void repairDoesNotReuseNumbersHiddenByDamage() throws Exception {
    EmbeddedStore store = open();
    createKey(store, "a");
    int endOfFirst = disk.bytes("0000000000000001.seg").length;
    createKey(store, "b");
    store.close();
    byte[] bytes = disk.bytes("0000000000000001.seg");
    bytes[endOfFirst + 20] ^= 1;
    disk.remove(CheckpointFile.NAME);
    disk.plant("0000000000000001.seg", bytes);
    SimDisk clean = new SimDisk(2);
    List<String> findings = new ArrayList<>();
    Repair.repair(disk, clean, findings::add, new Random(9));
    assertThat(findings)
        .hasSize(2)
        .contains(
            "the damaged data may include an API key revocation; review the active API keys (1)");
    disk = clean;
    EmbeddedStore repaired = open();
    assertThat(repaired.credentials().all())
        .extracting(kept -> kept.credential().name())
        .containsExactly("a");
    assertThat(
            created(savedStage(repaired, secrets(repaired).create(grant("c"))))
                .stored()
                .credential())
        .satisfies(credential -> assertThat(credential.number()).isGreaterThan(2));
  }

  @Test
  void acceptingALossDoesNotReuseLostNumbers() throws Exception {
    EmbeddedStore store = open();
    createKey(store, "a");
    store = reopen(store);
    createKey(store, "b");
    reopen(store).close();
    disk.remove(CheckpointFile.NAME);
    disk.remove("0000000000000002.seg");
    EmbeddedStore accepting = SimStore.openAccepting(disk);
    assertThat(accepting.credentials().all())
        .extracting(kept -> kept.credential().name())
        .containsExactly("a");
    accepting.close();
    EmbeddedStore again = open();
    assertThat(again.credentials().all()).hasSize(1);
    assertThat(created(savedStage(again, secrets(again).create(grant("c")))).stored().credential())
        .satisfies(credential -> assertThat(credential.number()).isGreaterThan(2));
  }

  /** Creates nine API keys, adds a link after each key, and then revokes every third key. */
  private final class SampleKeys {

    private static final int COUNT = 9;

    private final Map<Integer, ApiKey> secrets = new HashMap<>();
    private final Map<Integer, Boolean> isRevoked = new HashMap<>();

    SampleKeys(EmbeddedStore store) {
      for (int number = 1; number <= COUNT; number++) {
        secrets.put(number, createKey(store, "n" + number));
        isRevoked.put(number, number % 3 == 0);
        saved(store, store.add(key("k" + number), "http://a/"));
      }
      isRevoked.forEach((number, revoked) -> {
        if (revoked) {
          revoke(store, number);
        }
      });
    }

    int active() {
      return COUNT - revoked();
    }

    int revoked() {
      return COUNT / 3;
    }

    void assertIsIn(EmbeddedStore store) {
      secrets.forEach((number, secret) -> {
        Optional<Credential> who = secrets(store).authenticate(secret.reveal());
        if (isRevoked.getOrDefault(number, false)) {
          assertThat(who).isEmpty();
        } else {
          assertThat(who)
              .contains(
                  new Credential(number, "n" + number, Set.of(Scope.READ), CredentialLimits.NONE));
        }
      });
      saveAll(store);
    }
  }

  /** Edits a link and runs maintenance until all sealed segments have been compacted. */
  private void compact(EmbeddedStore store) {
    saved(store, store.add(key("hot"), "http://hot/"));
    for (int i = 0; i < 3_000; i++) {
      saved(store, store.replace(key("hot"), LinkStore.ANY_VERSION, "http://hot/" + i));
      store.maintenance().maintainOnce();
    }
    for (int i = 0; i < 2_000; i++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }
  }

  private int frames(int wanted) throws IOException {
    int[] count = {0};
    Frames.visit(disk, (segment, kind, payload) -> count[0] += kind == wanted ? 1 : 0);
    return count[0];
  }

  private EmbeddedStore reopen(EmbeddedStore store) throws Exception {
    store.close();
    return open();
  }

  private EmbeddedStore reopenWithoutCheckpoint(EmbeddedStore store) throws Exception {
    store.close();
    disk.remove(CheckpointFile.NAME);
    assertThat(disk.list()).anyMatch(Journal::isSegment);
    return open();
  }

  private EmbeddedStore open() throws IOException, OpenException {
    return open(disk);
  }

  private EmbeddedStore open(SimDisk from) throws IOException, OpenException {
    return SimStore.open(from, SEGMENT_BYTES, clock, NO_HISTORY);
  }

  private ApiKeyService secrets(EmbeddedStore store) {
    return new AccessServices(store.credentials(), clock, random).keys();
  }

  private boolean authenticates(EmbeddedStore store, ApiKey secret) {
    return secrets(store).authenticate(secret.reveal()).isPresent();
  }

  private ApiKey createKey(EmbeddedStore store, String name) {
    return createKey(store, grant(name));
  }

  private ApiKey createKey(EmbeddedStore store, NewCredential grant) {
    return created(savedStage(store, secrets(store).create(grant))).secret();
  }

  private static NewCredential grant(String name) {
    return new NewCredential(name, Set.of(Scope.READ), CredentialLimits.NONE, null);
  }

  private CredentialStore.Removed revoke(EmbeddedStore store, int number) {
    return saved(store, secrets(store).revoke(number));
  }

  private static ApiKeyService.Created created(CompletionStage<ApiKeyService.CreateOutcome> made) {
    return (ApiKeyService.Created) made.toCompletableFuture().join();
  }

  private static <T> CompletionStage<T> savedStage(EmbeddedStore store, CompletionStage<T> stage) {
    saved(store, stage);
    return stage;
  }

  private static <T> T saved(EmbeddedStore store, CompletionStage<T> stage) {
    saveAll(store);
    return stage.toCompletableFuture().join();
  }

  private static void saveAll(EmbeddedStore store) {
    while (store.saveOnce()) {
      // Each call saves one batch of queued writes. Repeat until none are left.
    }
  }
}
