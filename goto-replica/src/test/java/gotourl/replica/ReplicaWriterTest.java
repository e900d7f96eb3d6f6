package gotourl.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import gotourl.journal.BackupFile;
import gotourl.journal.CopyDetector;
import gotourl.journal.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a replica holds after each step of its writer, and who may write to it. */
class ReplicaWriterTest {
  private static final ReplicaLocation LOCATION = new ReplicaLocation.Bucket("links", "");
  private static final LocalDate FIRST_DAY = LocalDate.parse("2026-12-01");

  private final FaultyStorage storage = new FaultyStorage();
  private final List<Machine> machines = new ArrayList<>();
  private final Path directory;
  private Replica replica = new Replica(LOCATION, storage, null);
  private Instant now = Instant.parse("2026-12-01T12:00:00Z");

  ReplicaWriterTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @AfterEach
  void close() throws IOException {
    for (Machine machine : machines) {
      machine.close();
    }
  }

  @Test
  void aSmallChangeTakesOneRequestAndAnIdleServerNone() throws Exception {
    Machine server = started("a", 1);
    storage.writes.clear();

    server.add(1, 2);
    server.upload();
    server.upload();
    server.writer.confirm();
    server.cleanUp();

    assertThat(storage.writes).containsExactly("PUT goto-replica");
    assertThat(download()).containsExactly(0, 1);
  }

  @Test
  void aRestoredDirectoryIsANewTimelineAndIsNotUploadedAgain() throws Exception {
    stop(started("a", 400));
    ReplicaStart.prepare(directory.resolve("b"), replica);
    assertThat(CopyDetector.isNew(FileDisk.openExisting(directory.resolve("b")))).isTrue();
    storage.writes.clear();

    Machine next = start("b");
    next.upload();

    assertThat(next.store.size()).isEqualTo(400);
    assertThat(storage.writes).filteredOn("PUT data"::equals).hasSizeLessThanOrEqualTo(1);
  }

  @Test
  void linksDoNotWaitForACompactedSegment() throws Exception {
    Machine server = started("a", 400);
    server.purge(0);
    server.add(400, 401);

    assertThat(server.writer.uploadLinks(false)).isTrue();
    assertThat(paths()).doesNotContain("manifest");
    assertThat(download()).isEqualTo(range(1, 401));

    server.uploadLargeFiles();
    server.writer.uploadLinks(false);
    assertThat(paths()).contains("manifest").doesNotContain("0000000000000001.seg");
    assertThat(download()).isEqualTo(range(1, 401));
  }

  @Test
  void segmentsThatWereCompactedDuringAnOutageAreUploadedAtOnce() throws Exception {
    Machine server = started("a", 1);
    server.add(1, 400);
    server.purge(0);
    server.purge(200);

    server.writer.uploadLinks(false);

    assertThat(download()).hasSize(398);
  }

  @Test
  void aSegmentThatIsDeletedWhileTheServerRunsStaysInTheReplica() throws Exception {
    Machine server = started("a", 400);
    Files.delete(server.data.resolve("0000000000000002.seg"));

    assertThatThrownBy(server::upload).hasMessageContaining("0000000000000002.seg is missing");
    assertThat(download()).hasSize(400);
  }

  @Test
  void aDirectoryThatHasLostItsLastSegmentsStartsOnlyWithTheReplica() throws Exception {
    stop(started("a", 400));
    for (String name : List.of("0000000000000003.seg", "0000000000000004.seg")) {
      Files.delete(directory.resolve("a").resolve(name));
    }

    storage.fails = () -> true;
    assertThatThrownBy(() -> start("a"))
        .hasMessageContaining("it has the segment 0000000000000003.seg");
    storage.fails = () -> false;
    assertThat(start("a").store.size()).isEqualTo(400);
  }

  @Test
  void aRestoreThatLacksAnObjectDoesNotSupersedeTheServer() throws Exception {
    Machine server = started("a", 400);
    storage.objects.remove(storage.objects.firstKey());

    assertThatThrownBy(() -> start("b")).hasMessageContaining("is missing");

    assertThatCode(server.writer::confirm).doesNotThrowAnyException();
  }

  @Test
  void aSegmentThatGrewInManySmallStepsIsUploadedAgainInOnePiece() throws Exception {
    Machine server = started("a", 400);
    stop(server);
    BackupFile segment =
        BackupFile.of(
            FileDisk.openExisting(server.data), "", "0000000000000001.seg", _ -> "", false);
    FileUploader uploader = new FileUploader(replica, _ -> {});
    for (long size = 1_000; size < segment.size(); size += 1_000) {
      uploader.upload(List.of(new BackupFile(segment.path(), "", size, false, segment.opener())));
    }
    uploader.upload(List.of(segment));
    assertThat(uploader.isFragmented(segment)).isTrue();

    uploader.defragment(segment, () -> false);

    ReplicaFile file = uploader.upload(List.of(segment)).getFirst();
    assertThat(file.extents()).hasSize(1);
    assertThat(replica.read(file.extents().getFirst(), ""))
        .isEqualTo(Files.readAllBytes(server.data.resolve(segment.path())));
  }

  @Test
  void anOldServerCannotWriteAfterARestore() throws Exception {
    Machine old = started("a", 1);
    Machine next = start("b");
    next.add(1, 2);
    next.upload();
    old.add(7, 400);

    assertSuperseded(old::upload);
    assertSuperseded(old.writer::confirm);
    stop(old);
    assertSuperseded(start("a")::upload);
    assertThat(download()).containsExactly(0, 1);
  }

  @Test
  void anOldServerDeletesNothingThatItsSuccessorUploadsDuringItsCleanup() throws Exception {
    Machine old = started("a", 1);
    storage.beforeListing =
        () -> {
          storage.beforeListing = () -> {};
          assertThatCode(
                  () -> {
                    Machine next = start("b");
                    next.add(1, 400);
                    next.upload();
                  })
              .doesNotThrowAnyException();
        };

    assertSuperseded(old.writer::scan);
    old.writer.deleteUnused(Integer.MAX_VALUE);

    assertThat(download()).hasSize(400);
  }

  @Test
  void anOlderSnapshotOfTheDiskCannotOverwriteTheReplica() throws Exception {
    stop(started("a", 1));
    Machine.copy(directory.resolve("a"), directory.resolve("snapshot"));
    Machine server = start("a");
    server.add(1, 2);
    server.upload();

    assertSuperseded(start("snapshot")::upload);
  }

  @Test
  void aDirectoryThatHasAcceptedALossCannotOverwriteTheReplica() throws Exception {
    stop(started("a", 400));
    Machine.addOffline(directory.resolve("a"), 400, 401);
    Files.delete(directory.resolve("a/0000000000000002.seg"));
    ReplicaMarker.forgetAll(directory.resolve("a"));

    assertThatThrownBy(() -> start("a")).hasMessageContaining("to keep the links of both");
  }

  @Test
  void aStorageThatIgnoresConditionsIsRefused() {
    storage.ignoresConditions = true;

    assertThatThrownBy(() -> start("a"))
        .hasMessageContaining("does not support conditional writes");
    assertThat(storage.objects).isEmpty();
  }

  @Test
  void anUnreadableReplicaLeavesTheDirectoryAlone() {
    storage.fails = () -> true;

    assertThatThrownBy(() -> start("a")).hasMessage("injected failure");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aRestoreDoesNotTouchOtherFiles() throws Exception {
    started("a", 1);
    Files.createDirectories(directory.resolve("b/clicks"));

    assertThatThrownBy(() -> start("b")).hasMessageContaining("\"clicks\"");
  }

  @Test
  void anUnfinishedFirstUploadIsNotAnEmptyReplica() throws Exception {
    Machine server = start("a");
    server.add(0, 400);
    server.writer.connect();

    assertThatThrownBy(() -> start("b")).hasMessageContaining("first upload has not finished");
  }

  @Test
  void everyDamagedOrMissingObjectStopsARestoreUntilItIsBack() throws Exception {
    stop(started("a", 400));

    for (String key : List.copyOf(storage.objects.keySet())) {
      byte[] intact = Objects.requireNonNull(storage.objects.remove(key));
      assertThatThrownBy(() -> start("b")).hasMessageContaining(key + " is missing");
      byte[] damaged = intact.clone();
      damaged[damaged.length / 2] ^= 1;
      storage.objects.put(key, damaged);
      assertThatThrownBy(() -> start("b")).hasMessageContaining(key + " is damaged");
      storage.objects.put(key, intact);
    }

    assertThat(start("b").store.size()).isEqualTo(400);
  }

  @Test
  void aServerReportsAndReplacesMissingAndDamagedObjects() throws Exception {
    Machine server = started("a", 400);
    storage.objects.remove(storage.objects.firstKey());
    storage.objects.firstEntry().getValue()[500] ^= 1;

    assertThat(server.writer.scan())
        .singleElement()
        .asString()
        .startsWith("2 objects were missing");
    server.upload();

    assertThat(server.writer.scan()).isEmpty();
    assertThat(download()).hasSize(400);
  }

  @Test
  void aReplicaThatHasDisappearedIsReported() throws Exception {
    Machine server = started("a", 1);
    storage.objects.clear();

    assertThatThrownBy(server.writer::confirm).hasMessageContaining("disappeared");
  }

  @Test
  void eachDayCanBeRestoredUntilItExpires() throws Exception {
    Machine server = started("a", 400);
    now = now.plus(Duration.ofDays(2));
    server.purge(0);
    server.upload();
    server.cleanUp();

    assertThat(download(FIRST_DAY.plusDays(1))).hasSize(400);
    assertThat(download(FIRST_DAY.plusDays(2))).hasSize(400);
    assertThat(download(FIRST_DAY.plusDays(3))).hasSize(399);
    assertThatThrownBy(() -> download(FIRST_DAY))
        .hasMessageContaining("it has states for 2026-12-03");

    now = now.plus(Duration.ofDays(3));
    server.upload();
    assertThat(server.cleanUp()).isEmpty();
    assertThat(replica.days()).isEmpty();
    assertThat(replica.objects().keySet())
        .containsExactlyInAnyOrderElementsOf(head().objects().toList());
  }

  @Test
  void anEarlierStateWithoutItsObjectsIsReported() throws Exception {
    Machine server = started("a", 400);
    now = now.plus(Duration.ofDays(1));
    server.purge(0);
    server.upload();
    Set<String> current = head().objects().collect(Collectors.toSet());
    storage
        .objects
        .keySet()
        .removeIf(key -> key.startsWith("data/") && !current.contains(key.substring(5)));

    assertThat(server.cleanUp())
        .isEqualTo(ReplicaInspection.of(replica).damage())
        .singleElement()
        .asString()
        .startsWith("the state of 2026-12-02 cannot be restored");
  }

  @Test
  void anEncryptedReplicaHidesItsContentAndNeedsItsKey() throws Exception {
    Replica plain = replica;
    replica = new Replica(LOCATION, storage, newKey());
    started("a", 400);

    assertThat(download()).hasSize(400);
    assertThat(storage.objects.values())
        .allSatisfy(content ->
            assertThat(new String(content, UTF_8))
                .startsWith("age-encryption.org/v1")
                .doesNotContain("example.org"));
    assertThatThrownBy(plain::head).hasMessageContaining("it is encrypted");
    assertThatThrownBy(new Replica(LOCATION, storage, newKey())::head)
        .hasMessageContaining("another key");
  }

  @Test
  void aKeyDoesNotAcceptAnUnencryptedReplica() throws Exception {
    started("a", 1);

    assertThatThrownBy(new Replica(LOCATION, storage, newKey())::head)
        .hasMessageContaining("it is not encrypted");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a password", "AGE-SECRET-KEY-1TRUNCATED"})
  void anInvalidKeyFileIsRefused(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("key"), text);

    assertThatThrownBy(() -> ReplicaKey.read(file)).hasMessageContaining("age-keygen");
  }

  @ParameterizedTest
  @ValueSource(strings = {"../x", "/etc/x", "audit/../x", "admin-secret"})
  void aStateCannotNameOtherFiles(String path) throws IOException {
    byte[] state =
        new ReplicaState(
                "id",
                UUID.randomUUID(),
                now,
                List.of(new ReplicaFile(path, "", List.of(), "", "")),
                "")
            .encode();

    assertThatThrownBy(() -> ReplicaState.decode("head", state))
        .hasMessageContaining("not a valid state");
  }

  /** The machine is lost or restarted at random, while requests fail before or after they work. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyStateIsAPrefixOfTheChanges(long seed) throws Exception {
    Random random = new Random(seed);
    Machine server = started("a", 1);
    List<List<Integer>> history = new ArrayList<>(List.of(List.of(0)));
    int confirmed = 0;
    for (int round = 0, next = 1; round < 40; round++) {
      List<Integer> links = new ArrayList<>(history.getLast());
      if (random.nextInt(3) == 0 && links.size() > 1) {
        server.purge(links.remove(/* index */ random.nextInt(links.size())));
      } else {
        int end = next + random.nextInt(1, 150);
        server.add(next, end);
        links.addAll(range(next, end));
        next = end;
      }
      history.add(links);
      now = now.plus(Duration.ofHours(5));
      storage.fails = () -> random.nextInt(8) == 0;
      if (tryUpload(server, random)) {
        confirmed = history.size() - 1;
      }
      storage.fails = () -> false;

      int restored = history.lastIndexOf(download());
      assertThat(restored).as("round %d", round).isGreaterThanOrEqualTo(confirmed);
      assertThat(ReplicaInspection.of(replica).damage()).isEmpty();
      if (random.nextInt(5) == 0) {
        stop(server);
        boolean isLost = random.nextBoolean();
        server = start(isLost ? "after-" + round : server.data.getFileName().toString());
        history.subList(isLost ? restored + 1 : history.size(), history.size()).clear();
      }
    }
  }

  /** Runs some of the steps, and returns whether the writer has confirmed all changes. */
  private static boolean tryUpload(Machine server, Random random) throws IOException {
    try {
      if (!server.writer.isConnected()) {
        server.writer.connect();
      }
      if (random.nextBoolean()) {
        server.writer.uploadLargeFile(() -> false);
      } else {
        server.cleanUp();
      }
      server.writer.uploadLinks(false);
      return true;
    } catch (IOException e) {
      assertThat(e.getMessage()).isIn("injected failure", "a conditional write was rejected");
      return false;
    }
  }

  private static void assertSuperseded(ThrowingCallable step) {
    assertThatThrownBy(step)
        .isInstanceOfSatisfying(ReplicaException.class, e -> assertThat(e.isSuperseded()).isTrue());
  }

  private ReplicaKey newKey() throws Exception {
    String text =
        "# created: today\r\n"
            + new X25519KeyPairGenerator().generateKeyPair().getPrivate()
            + "\r\n";
    return ReplicaKey.read(Files.writeString(directory.resolve("key"), text));
  }

  private Machine start(String name) throws Exception {
    machines.add(new Machine(directory.resolve(name), replica, () -> now));
    return machines.getLast();
  }

  /** Starts a server that has uploaded this many links. */
  private Machine started(String name, int links) throws Exception {
    Machine machine = start(name);
    machine.add(0, links);
    machine.upload();
    return machine;
  }

  private void stop(Machine machine) throws IOException {
    machines.remove(machine);
    machine.close();
  }

  private ReplicaState head() throws IOException {
    return replica.head().orElseThrow().state();
  }

  private List<String> paths() throws IOException {
    return head().files().stream().map(ReplicaFile::path).toList();
  }

  private List<Integer> download() throws Exception {
    return download(null);
  }

  private List<Integer> download(@Nullable LocalDate day) throws Exception {
    Path backup = Files.createTempDirectory(directory, "backup");
    assertThat(ReplicaDownload.to(backup, replica, Optional.ofNullable(day), false)).isEmpty();
    return Machine.linksIn(backup);
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }
}
