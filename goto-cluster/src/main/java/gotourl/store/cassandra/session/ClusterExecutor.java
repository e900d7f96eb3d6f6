package gotourl.store.cassandra.session;

import gotourl.link.Link;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWrites.UnconfirmedWrite;
import gotourl.link.UnreachableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs each store operation on its own virtual thread, so that callers such as event loops never
 * block on the cluster.
 */
public final class ClusterExecutor {

  /**
   * The limit on concurrent operations, which use about 10 kB each. At 5 ms per operation, this
   * allows far more throughput than a cluster can deliver to one server.
   */
  private static final int MAX_CALLS = 10_000;

  /**
   * The limit on concurrent writes. On a busy cluster, a higher limit would only increase latency
   * until requests time out.
   */
  private static final int MAX_SAVES = 128;

  private static final Duration MAX_WAIT = Duration.ofSeconds(30);
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
  private static final Unsaved TOO_MANY = new Unsaved(Unsaved.Cause.QUEUE_FULL, RETRY_AFTER);
  private static final Unsaved CLOSED = new Unsaved(Unsaved.Cause.CLOSED, Duration.ofSeconds(5));

  private final Semaphore free = new Semaphore(MAX_CALLS);
  private final Semaphore saves = new Semaphore(MAX_SAVES, true);
  private final Executor threads;
  private volatile boolean isClosed;

  public ClusterExecutor() {
    var factory = Thread.ofVirtual().name("goto-cluster").factory();
    threads = call -> factory.newThread(call).start();
  }

  /**
   * Runs a write operation. If the operation is rejected or the cluster is down, the result is
   * built by {@code refused}. An operation may fail after any of its writes, so a failure of the
   * cluster always counts as an unknown outcome.
   */
  public <O> CompletionStage<O> save(Supplier<O> call, Function<Unsaved, O> refused) {
    if (isClosed) {
      return CompletableFuture.completedFuture(refused.apply(CLOSED));
    }
    if (!free.tryAcquire()) {
      return CompletableFuture.completedFuture(refused.apply(TOO_MANY));
    }
    return run(() -> {
      if (!tryAcquireWritePermit()) {
        return refused.apply(TOO_MANY);
      }
      try {
        return call.get();
      } catch (UnconfirmedWriteException e) {
        return refused.apply(
            new Unsaved(Unsaved.Cause.UNCONFIRMED, e.retryAfter(), Optional.of(write(e))));
      } catch (UnreachableException e) {
        return refused.apply(new Unsaved(Unsaved.Cause.UNCONFIRMED, e.retryAfter()));
      } finally {
        saves.release();
      }
    });
  }

  /**
   * Like {@link #save}, for an operation that one compare-and-set decides and that never throws
   * after it. Only an {@link UnconfirmedWriteException} then counts as an unknown outcome.
   */
  public <O> CompletionStage<O> saveAtomically(Supplier<O> call, Function<Unsaved, O> refused) {
    return save(
        () -> {
          try {
            return call.get();
          } catch (UnconfirmedWriteException e) {
            throw e;
          } catch (UnreachableException e) {
            return refused.apply(new Unsaved(Unsaved.Cause.UNREACHABLE, e.retryAfter()));
          }
        },
        refused);
  }

  private UnconfirmedWrite write(UnconfirmedWriteException failure) {
    return new UnconfirmedWrite() {
      @Override
      public Link link() {
        return failure.link();
      }

      @Override
      public CompletionStage<Boolean> settle() {
        return read(failure::settle);
      }
    };
  }

  private boolean tryAcquireWritePermit() {
    try {
      return saves.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Runs a read operation. The stage may fail with {@link UnreachableException}. */
  public <O> CompletionStage<O> read(Supplier<O> call) {
    return isClosed || !free.tryAcquire()
        ? CompletableFuture.failedFuture(
            new UnreachableException("too many database requests are in progress", RETRY_AFTER))
        : run(call);
  }

  private <O> CompletionStage<O> run(Supplier<O> call) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return call.get();
          } finally {
            free.release();
          }
        },
        threads);
  }

  /** Rejects new operations and waits for running ones to finish. */
  public void close() {
    isClosed = true;
    free.acquireUninterruptibly(MAX_CALLS);
  }
}
