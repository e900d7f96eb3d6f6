package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.service.TrashCleanup;
import gotourl.support.MemoryStore;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class CleanupSchedulerTest {

  private final MemoryStore store = new MemoryStore();

  private static final String THREAD = "goto-clean-up";

  @Test
  void itsThreadRunsUntilClosedEvenIfNothingExpires() {
    try (CleanupScheduler cleanupScheduler =
        CleanupScheduler.start(
            store,
            store,
            new TrashCleanup.Options(Duration.ZERO, Duration.ZERO),
            null,
            InstantSource.system(),
            () -> true)) {
      assertThat(cleanupScheduler).isNotNull();
      assertThat(threads()).contains(THREAD);
    }
    assertThat(threads()).doesNotContain(THREAD);
  }

  private static Iterable<String> threads() {
    return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
  }
}
