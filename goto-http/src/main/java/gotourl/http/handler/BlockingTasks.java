package gotourl.http.handler;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Response;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Runs handlers that may block on virtual threads, so that they never block an event loop. */
final class BlockingTasks {

  private final Semaphore permits;
  private final Executor threads;
  private final Response busy;

  /** Allows {@code max} concurrent tasks. Further requests get the {@code busy} response. */
  BlockingTasks(String threadName, int max, Response busy) {
    this.permits = new Semaphore(max);
    this.threads = task -> Thread.ofVirtual().name(threadName).start(task);
    this.busy = busy;
  }

  HandlerResult start(Supplier<? extends HandlerResult> answer) {
    return start(answer, busy);
  }

  /** Starts a task, or returns {@code otherwise} if too many are running. */
  HandlerResult start(Supplier<? extends HandlerResult> answer, Response otherwise) {
    if (!permits.tryAcquire()) {
      return otherwise;
    }
    return new HandlerResult.Later<HandlerResult>(
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return answer.get();
              } finally {
                permits.release();
              }
            },
            threads),
        result -> result);
  }
}
