package gotourl.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Connects blocking code, such as the business rules, with the futures of the stores. */
public final class Blocking {

  /** Runs each task on a new virtual thread. */
  public static final Executor THREADS = Thread::startVirtualThread;

  private Blocking() {}

  /**
   * Waits for a stage, and throws its unchecked failure as it is. Never call this on an event loop,
   * or in a step that depends on a store's future, because that step runs on the store's thread.
   */
  public static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException wrapped) {
      switch (wrapped.getCause()) {
        case RuntimeException failure -> throw failure;
        case Error error -> throw error;
        case null, default -> throw wrapped;
      }
    }
  }

  /** Returns the blocking form of an asynchronous function. */
  public static <A, R> Function<A, R> awaiting(Function<A, CompletionStage<R>> function) {
    return argument -> await(function.apply(argument));
  }

  /** Runs blocking code on a new virtual thread. */
  public static <T> CompletableFuture<T> start(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, THREADS);
  }

  /** Runs code on a new virtual thread if it may block, and otherwise on this thread. */
  public static <T> CompletableFuture<T> startIf(boolean mayBlock, Supplier<T> task) {
    return mayBlock ? start(task) : CompletableFuture.completedFuture(task.get());
  }
}
