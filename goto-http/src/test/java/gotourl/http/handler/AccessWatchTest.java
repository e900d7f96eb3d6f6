package gotourl.http.handler;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.UnreachableException;
import gotourl.support.LogLines;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AccessWatchTest {

  private final AccessWatch watch = new AccessWatch();

  @Test
  void unreachableClusterDoesNotEndTheCall() throws InterruptedException {
    CountDownLatch checks = new CountDownLatch(2);
    try (watch) {
      watch.start(() -> {
        checks.countDown();
        throw new UnreachableException("a test", Duration.ofSeconds(1));
      });
      checks.await();
      assertThat(watch.isLost()).isFalse();
    }
  }

  @Test
  void failedCheckEndsTheCallAndIsLogged() throws InterruptedException {
    CountDownLatch lost = new CountDownLatch(1);
    try (LogLines log = LogLines.of(AccessWatch.class)) {
      watch.whenLost(lost::countDown);
      watch.start(() -> {
        throw new IllegalStateException("a test");
      });
      lost.await();
      assertThat(log.lines()).hasSize(1);
    }
  }

  @Test
  void checkThatEndsAfterTheCallHasNoEffect() throws Exception {
    CompletableFuture<Thread> poller = new CompletableFuture<>();
    CompletableFuture<Boolean> hasAccess = new CompletableFuture<>();
    watch.start(() -> {
      poller.complete(Thread.currentThread());
      return hasAccess.join();
    });
    Thread thread = poller.get();
    watch.close();
    hasAccess.complete(false);
    thread.join();
    assertThat(watch.isLost()).isFalse();
  }
}
