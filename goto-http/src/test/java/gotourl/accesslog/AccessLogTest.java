package gotourl.accesslog;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.LogLines;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AccessLogTest {

  @TempDir Path dir;

  @Test
  void linesOfAllRingsAreWritten() throws Exception {
    AccessLog log = log("access.log");
    RequestRing one = log.newRing();
    RequestRing other = log.newRing();
    note(one, "a");
    note(other, "b");
    note(one, "c");
    assertThat(log.writeOnce()).isTrue();
    assertThat(log.writeOnce()).isFalse();
    assertThat(agents("access.log")).containsExactly("a", "c", "b");
    assertThat(log.lines()).isEqualTo(3);
    assertThat(log.dropped()).isZero();
  }

  @Test
  void aBusyRingDoesNotStarveTheOthers() throws Exception {
    AccessLog log = log("access.log");
    RequestRing busy = log.newRing();
    RequestRing other = log.newRing();
    for (int i = 0; i < 2_000; i++) {
      note(busy, "busy");
    }
    note(other, "other");
    log.writeOnce();
    assertThat(agents("access.log")).contains("busy", "other");
  }

  @Test
  void appendsToAnExistingFile() throws Exception {
    Files.writeString(dir.resolve("access.log"), "before\n");
    AccessLog log = log("access.log");
    note(log.newRing(), "a");
    log.writeOnce();
    assertThat(Files.readAllLines(dir.resolve("access.log")))
        .hasSize(2)
        .first()
        .isEqualTo("before");
  }

  @Test
  void afterARenameAndReopenLinesGoToANewFile() throws Exception {
    AccessLog log = log("access.log");
    RequestRing ring = log.newRing();
    note(ring, "a");
    log.writeOnce();
    Files.move(dir.resolve("access.log"), dir.resolve("access.log.1"));
    note(ring, "b");
    log.writeOnce();
    assertThat(dir.resolve("access.log")).doesNotExist();
    log.reopen();
    note(ring, "c");
    log.writeOnce();
    assertThat(agents("access.log.1")).containsExactly("a", "b");
    assertThat(agents("access.log")).containsExactly("c");
  }

  @Test
  void aWriteFailureIsLoggedOnceAndRetried() throws Exception {
    AccessLog log = log("missing/access.log");
    RequestRing ring = log.newRing();
    try (LogLines said = LogLines.of(AccessLog.class)) {
      note(ring, "a");
      assertThat(log.writeOnce()).isFalse();
      assertThat(log.writeOnce()).isFalse();
      assertThat(said.lines()).singleElement().asString().contains("cannot write the access log");
      assertThat(log.reloads().failure()).isPresent();
      Files.createDirectory(dir.resolve("missing"));
      assertThat(log.writeOnce()).isTrue();
      assertThat(log.reloads().failure()).isEmpty();
      assertThat(said.lines().getLast()).contains("has resumed");
    }
    assertThat(agents("missing/access.log")).containsExactly("a");
    assertThat(log.dropped()).isZero();
  }

  @Test
  void linesOfAWriteThatFailedAreCountedAsDropped() throws Exception {
    boolean[] full = {true};
    AccessLog log =
        new AccessLog(
            () ->
                Channels.newChannel(
                    new OutputStream() {
                      @Override
                      public void write(int b) throws IOException {
                        if (full[0]) {
                          throw new IOException("no space left");
                        }
                      }
                    }),
            AccessLogFormat.JSON);
    RequestRing ring = log.newRing();
    try (LogLines said = LogLines.of(AccessLog.class)) {
      note(ring, "a");
      note(ring, "b");
      assertThat(log.writeOnce()).isFalse();
      assertThat(log.dropped()).isEqualTo(2);
      log.logDropped();
      log.logDropped();
      assertThat(said.lines().stream().filter(line -> line.contains("2 lines were dropped")))
          .hasSize(1);
      full[0] = false;
      note(ring, "c");
      assertThat(log.writeOnce()).isTrue();
      assertThat(log.lines()).isEqualTo(1);
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void anUnreadPipeBlocksOnlyTheWriterAndDroppedLinesAreCounted() throws Exception {
    Path pipe = dir.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    AccessLog log = new AccessLog(AccessLog.Target.file(pipe), AccessLogFormat.COMBINED);
    RequestRing ring = log.newRing();
    CountDownLatch writes = new CountDownLatch(1);
    CountDownLatch ended = new CountDownLatch(1);
    log.start(task ->
        Thread.ofPlatform()
            .daemon()
            .unstarted(() -> {
              writes.countDown();
              task.run();
              ended.countDown();
            }));
    writes.await();
    // Nothing reads the pipe, so the log's writer thread blocks and the ring buffer of pending
    // lines fills up. Log requests until the first line is dropped. How many that takes depends on
    // how much the writer wrote before it blocked.
    int count = 0;
    while (log.dropped() == 0) {
      note(ring, "x".repeat(1_000));
      count++;
      assertThat(count).isLessThan(10_000);
    }
    try (LogLines said = LogLines.of(AccessLog.class)) {
      log.logDropped();
      assertThat(said.lines()).singleElement().asString().contains("1 line was dropped");
      log.close();
      assertThat(said.lines().getLast()).contains("is blocked");
    }
    // Read the pipe to unblock the writer, which then notices that the log is closed.
    try (InputStream reader = Files.newInputStream(pipe)) {
      reader.readAllBytes();
    }
    ended.await();
  }

  @Test
  void remainingLinesAreWrittenOnClose() throws Exception {
    AccessLog log = log("access.log");
    RequestRing ring = log.newRing();
    log.start(Thread.ofPlatform().daemon().factory());
    for (int i = 0; i < 5_000; i++) {
      note(ring, Integer.toString(i));
    }
    log.close();
    assertThat(agents("access.log")).hasSize(5_000).endsWith("4999");
  }

  private AccessLog log(String name) {
    return new AccessLog(AccessLog.Target.file(dir.resolve(name)), AccessLogFormat.COMBINED);
  }

  private static void note(RequestRing ring, String agent) {
    ring.begin(0, 200, 0);
    ring.field("GET / HTTP/1.1");
    ring.field("");
    ring.field(agent);
    ring.end();
  }

  private List<String> agents(String name) throws IOException {
    return Files.readAllLines(dir.resolve(name)).stream()
        .map(line -> line.substring(line.indexOf("\"-\" ") + 5, line.length() - 1))
        .toList();
  }
}
