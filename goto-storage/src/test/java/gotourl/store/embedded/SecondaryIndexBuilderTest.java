package gotourl.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Eventually;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In these tests, the maintenance thread stalls at its first link, as it can on a busy machine. */
class SecondaryIndexBuilderTest {
  private static final int LINKS = 2_000;

  private final Set<Long> indexed = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> stalled = new CompletableFuture<>();
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();
  private final SecondaryIndexBuilder builder =
      new SecondaryIndexBuilder(LINKS, this::index, () -> {});
  private final Thread maintenance = new Thread(builder::perform);

  private void index(long number) {
    if (stalled.complete(null)) {
      resumed.join();
    }
    indexed.add(number);
  }

  @BeforeEach
  void stallMaintenance() {
    maintenance.start();
    stalled.join();
  }

  @AfterEach
  void resumeMaintenance() throws InterruptedException {
    resumed.complete(null);
    maintenance.join();
  }

  @Test
  void aRequestDoesNotWaitForMaintenance() throws Exception {
    Eventually.until("the index is complete", builder.whenComplete().toCompletableFuture()::isDone);
    assertThat(indexed).hasSize(LINKS);

    indexed.clear();
    resumeMaintenance();
    assertThat(indexed).containsExactly(0L);
    assertThat(builder.isComplete()).isTrue();
  }

  @Test
  void closingWaitsOnlyForTheLinkThatIsBeingRead() throws Exception {
    Thread closing = Thread.ofPlatform().start(builder::close);
    Eventually.until("closing waits", () -> closing.getState() == Thread.State.WAITING);

    resumeMaintenance();
    closing.join();
    assertThat(indexed).containsExactly(0L);
  }
}
