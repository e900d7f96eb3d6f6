package gotourl.store.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.audit.AuditAction;
import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditStore;
import gotourl.journal.FileMirror;
import gotourl.store.clicks.ClickDisk;
import gotourl.support.AuditStoreContract;
import gotourl.support.LogLines;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFilesTest extends AuditStoreContract {

  private static final long SMALL_LIMIT = 16L * AuditSeries.FILE_BYTES;

  @TempDir Path dir;

  private final List<AuditFiles> opened = new ArrayList<>();

  @Override
  protected AuditStore open() {
    opened.add(AuditFiles.in(dir.resolve("data")));
    return opened.getLast();
  }

  @AfterEach
  void close() {
    opened.forEach(AuditFiles::close);
  }

  private static AuditFiles on(SimDisk disk) {
    return new AuditFiles(disk, () -> {}, SMALL_LIMIT);
  }

  @Test
  void readingAndCleaningUpAnEmptyLogCreateNothing() throws IOException {
    log(open()).cleanUp(now);
    assertThat(events(open())).isEmpty();
    assertThat(dir).isEmptyDirectory();
  }

  @Test
  void acknowledgedEventsSurviveAPowerFailureAtAnyPoint() throws IOException {
    assertThat(lostAfterCrashes(true)).isZero();
    assertThat(lostAfterCrashes(false)).as("on a disk that ignores syncs").isPositive();
  }

  private int lostAfterCrashes(boolean syncs) throws IOException {
    int lost = 0;
    try (LogLines _ = LogLines.named(AuditLog.class.getName())) {
      for (int operations = 1; operations < 40; operations++) {
        SimDisk disk = new SimDisk(operations, syncs);
        disk.faultAfter(operations, SimDisk.Fault.CRASH);
        AuditLog log = log(on(disk));
        Set<Integer> acknowledged = new HashSet<>();
        for (int index = 0; index < 30 && log.failure().isEmpty(); index++) {
          now = now.plus(Duration.ofHours(7));
          record(log, index);
          if (log.failure().isEmpty()) {
            acknowledged.add(index);
          }
        }
        disk.crash();
        indexes(events(on(disk))).forEach(acknowledged::remove);
        lost += acknowledged.size();
      }
    }
    return lost;
  }

  @Test
  void writingResumesAfterAFullDiskWithoutLeavingEmptyFiles() throws IOException {
    SimDisk disk = new SimDisk(1);
    AuditLog log = log(on(disk));
    record(log, 0);
    disk.capacity(disk.usedBytes() + 20);
    try (LogLines lines = LogLines.named(AuditLog.class.getName())) {
      for (int index = 1; index <= 3; index++) {
        record(log, index);
      }
      assertThat(lines.lines()).hasSize(3).allMatch(line -> line.contains("\"user.updated\""));
    }
    assertThat(disk.list()).hasSize(1);

    disk.capacity(Long.MAX_VALUE);
    record(log, 4);
    assertThat(indexes(events(on(disk)))).containsExactly(4, 0);
  }

  @Test
  void damageAffectsOnlyOneEventAndIsLogged() throws IOException {
    SimDisk disk = new SimDisk(1);
    AuditLog log = log(on(disk));
    IntStream.range(0, 3).forEach(index -> record(log, index));
    String name = disk.list().getFirst();
    String text = new String(disk.bytes(name), StandardCharsets.UTF_8);
    String damaged = text.replace("\"index\":1", "\"index\":" + "\0".repeat(100_000));
    disk.plant(name, damaged.getBytes(StandardCharsets.UTF_8));

    try (LogLines lines = LogLines.named(AuditFiles.class.getName())) {
      assertThat(indexes(events(on(disk)))).containsExactly(2, 0);
      assertThat(lines.lines()).singleElement().asString().contains(name);
    }
  }

  @Test
  void aMalformedEventWithAValidChecksumIsSkipped() throws IOException {
    SimDisk disk = new SimDisk(1);
    record(log(on(disk)), 0);
    AuditEvent malformed =
        new AuditEvent(AuditIds.at(now) + "x", "", ADA, "", null, List.of(), Map.of(), false);
    disk.plant(AuditIds.at(now) + ".failures", AuditLines.encode(malformed));

    try (LogLines lines = LogLines.of(AuditFiles.class)) {
      assertThat(indexes(events(on(disk)))).containsExactly(0);
      assertThat(lines.lines()).hasSize(1);
    }
  }

  @Test
  void theSizeLimitDeletesTheOldestEvents() throws IOException {
    SimDisk disk = new SimDisk(1);
    AuditFiles files = on(disk);
    files.append(large(AuditAction.USER_UPDATED, 0, 600, false));

    assertThat(disk.usedBytes()).isBetween(SMALL_LIMIT * 3 / 4, SMALL_LIMIT);
    assertThat(indexes(events(files))).startsWith(599).doesNotContain(0);
  }

  @Test
  void failedSignInsAndImportsNeverDisplaceOtherEvents() throws IOException {
    AuditFiles files = on(new SimDisk(1));
    files.append(large(AuditAction.USER_UPDATED, 0, 1, false));

    files.append(large(AuditAction.SESSION_FAILED, 1, 600, false));
    assertThatThrownBy(() -> files.append(large(AuditAction.USER_UPDATED, 600, 1_200, true)))
        .hasMessage("the audit log has reached its size limit");

    assertThat(indexes(events(files))).endsWith(0).contains(599).doesNotContain(1);
  }

  private List<AuditEvent> large(AuditAction action, int from, int to, boolean isImported) {
    return IntStream.range(from, to)
        .mapToObj(index ->
            new AuditEvent(
                AuditIds.at(today.plusMillis(index)),
                action.label(),
                ADA,
                "",
                null,
                List.of(),
                Map.of("index", index, "padding", "x".repeat(10_000)),
                isImported))
        .toList();
  }

  @Test
  void aCopyFollowsNewAndExpiredEvents() throws IOException {
    Path source = dir.resolve("data");
    Path target = Files.createDirectory(dir.resolve("copy"));
    AuditLog log = log(open());
    record(log, 0);
    now = today.plus(Duration.ofDays(9));
    record(log, 1);
    FileMirror mirror = ClickDisk.mirrorInto(target);
    assertThat(mirror.update(new AuditBackupFiles(source))).isPositive();
    assertThat(mirror.update(new AuditBackupFiles(source))).isZero();
    assertThat(indexes(events(AuditFiles.in(target)))).containsExactly(1, 0);

    record(log, 2);
    now = today.plus(Duration.ofDays(370));
    log.cleanUp(today);
    assertThat(indexes(events(AuditFiles.in(source)))).containsExactly(2, 1, 0);
    log.cleanUp(now);
    assertThat(mirror.update(new AuditBackupFiles(source))).isPositive();
    assertThat(indexes(events(AuditFiles.in(target)))).containsExactly(2, 1);
    mirror.close();
  }
}
