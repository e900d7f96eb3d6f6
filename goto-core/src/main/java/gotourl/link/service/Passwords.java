package gotourl.link.service;

import gotourl.link.PasswordHash;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Hashes and checks passwords on a small dedicated thread pool, so that password guessing cannot
 * slow down redirects.
 *
 * <p>May be called on any thread and never blocks.
 */
public final class Passwords implements AutoCloseable {

  /** The maximum number of queued tasks. At 50 ms each, a full queue is three seconds of work. */
  static final int MAX_WAITING = 64;

  /** The number of CPU cores per password hashing thread. */
  private static final int CORES_PER_THREAD = 4;

  private static final int IDLE_SECONDS = 10;

  private final SecureRandom random;
  private final int rounds;
  private final ThreadPoolExecutor threads;

  public Passwords(SecureRandom random) {
    this(
        random,
        Math.max(1, Runtime.getRuntime().availableProcessors() / CORES_PER_THREAD),
        PasswordHash.ROUNDS);
  }

  Passwords(SecureRandom random, int threadCount, int rounds) {
    this.random = random;
    this.rounds = rounds;
    this.threads =
        new ThreadPoolExecutor(
            threadCount,
            threadCount,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().daemon().name("goto-password").factory());
    threads.allowCoreThreadTimeOut(true);
  }

  /** Hashes a password, or returns empty if the queue is full. */
  public Optional<CompletionStage<PasswordHash>> hash(String password) {
    return trySubmit(() -> PasswordHash.of(password, random, rounds));
  }

  /** Checks a password, or returns empty if the queue is full. */
  public Optional<CompletionStage<Boolean>> check(PasswordHash stored, String password) {
    return trySubmit(() -> stored.matches(password));
  }

  private <T> Optional<CompletionStage<T>> trySubmit(Supplier<T> work) {
    try {
      return Optional.of(CompletableFuture.supplyAsync(work, threads));
    } catch (RejectedExecutionException tooMany) {
      return Optional.empty();
    }
  }

  /** Stops the threads. The instance must not be used afterwards. */
  @Override
  public void close() {
    threads.shutdown();
  }
}
