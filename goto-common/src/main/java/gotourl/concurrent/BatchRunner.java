package gotourl.concurrent;

import static gotourl.concurrent.Blocking.await;
import static java.util.Collections.disjoint;
import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rows of a bulk operation concurrently, so that their writes share disk syncs or overlap
 * on the network. Rows start and finish in the order in which they are added, on the caller's
 * thread. A row names the keys that it touches, and waits only for earlier rows that share one.
 *
 * <p>If a row fails with an exception, the runner is {@linkplain #close closed}, and throws that
 * exception. Not thread-safe.
 */
public final class BatchRunner implements AutoCloseable {

  /** One unit of work, whose result has the type {@code R}. */
  public interface Row<R> {

    /** Starts the work. Blocking code needs {@link Blocking#start}. */
    CompletionStage<? extends R> start();

    /** Receives the last result, after all earlier rows have finished. It must not add rows. */
    void finish(R result);

    /** Returns the pause before another attempt, or null if the result is final. */
    default @Nullable Duration retryDelay(R result) {
      return null;
    }

    default CompletionStage<? extends R> retry(R failed) {
      return start();
    }

    /** Runs just before the group of this row starts. See {@link #inGroups}. */
    default void announce() {}

    /** Returns a row that is never retried. */
    static <R> Row<R> of(Supplier<CompletionStage<R>> start, Consumer<R> finish) {
      return new Row<>() {
        @Override
        public CompletionStage<R> start() {
          return start.get();
        }

        @Override
        public void finish(R result) {
          finish.accept(result);
        }
      };
    }
  }

  /**
   * The keys that a row touches.
   *
   * @param found further keys, which are still being looked up. The row waits for them only when
   *     its group starts, so that the lookups of a group overlap.
   */
  public record Keys(List<?> known, CompletionStage<? extends List<?>> found) {

    private static final CompletionStage<List<?>> NONE = completedFuture(List.of());

    public Keys(List<?> known) {
      this(known, NONE);
    }
  }

  /** The limit on concurrent calls in {@link #map}, which leaves room in the save queue. */
  private static final int MAX_MAPPED = 256;

  private final int maxRows;
  private final int maxBytes;
  private Retry retry = new Retry(1, Thread::sleep);
  private int groupRows = 1;
  private Runnable beforeGroup = () -> {};

  private final Queue<Pending<?>> pending = new ArrayDeque<>();

  /** The rows of {@link #pending} that have not started yet. */
  private final List<Pending<?>> group = new ArrayList<>();

  /** The row of {@link #pending} that has each known key. */
  private final Map<Object, Pending<?>> owners = new HashMap<>();

  /** The found keys of the rows that have been allowed to start. */
  private final Set<Object> locked = new HashSet<>();

  private long bytes;

  /** Creates a runner with limits on the number and the heap use of unfinished rows. */
  public BatchRunner(int maxRows, int maxBytes) {
    this.maxRows = maxRows;
    this.maxBytes = maxBytes;
  }

  /** Creates a runner for rows that are too small or too few to need a limit on their heap use. */
  public BatchRunner(int maxRows) {
    this(maxRows, Integer.MAX_VALUE);
  }

  /** Applies a blocking function to all items concurrently, and returns the results in order. */
  public static <T, R> List<R> map(List<T> items, Function<T, R> function) {
    List<R> results = new ArrayList<>();
    BatchRunner runner = new BatchRunner(MAX_MAPPED);
    for (T item : items) {
      runner.add(Row.of(() -> Blocking.start(() -> function.apply(item)), results::add));
    }
    runner.finishAll();
    return results;
  }

  /** Runs a blocking action for all items concurrently, and waits for them. */
  public static <T> void forEach(List<T> items, Consumer<T> action) {
    BatchRunner runner = new BatchRunner(MAX_MAPPED);
    items.forEach(item -> runner.run(() -> action.accept(item)));
    runner.finishAll();
  }

  /** Retries the oldest row while it fails, together with all other rows that have failed. */
  public BatchRunner retrying(Retry policy) {
    retry = policy;
    return this;
  }

  /**
   * Starts rows in groups of up to this size. The rows of a group are {@linkplain Row#announce
   * announced}, then {@code before} runs, and then they start.
   */
  public BatchRunner inGroups(int rows, Runnable before) {
    groupRows = rows;
    beforeGroup = before;
    return this;
  }

  /** Adds a blocking task that has no result, and is independent of all others. */
  public void run(Runnable task) {
    add(Row.of(() -> CompletableFuture.runAsync(task, Blocking.THREADS), _ -> {}));
  }

  /** Adds a small row that is independent of all others. */
  public void add(Row<?> row) {
    add(List.of(), 0, row);
  }

  public void add(List<?> rowKeys, int rowBytes, Row<?> row) {
    add(new Keys(rowKeys), rowBytes, row);
  }

  /** Adds a row, after finishing the earlier rows that it must wait for or that take its room. */
  public void add(Keys rowKeys, int rowBytes, Row<?> row) {
    rowKeys.known.forEach(this::finishRowsWith);
    group.add(enqueue(rowKeys, rowBytes, row));
    if (group.size() >= groupRows) {
      startGroup();
    }
  }

  /** Adds a row that has no work to do, and only takes its turn to finish. */
  public void addFinished(int rowBytes, Runnable finish) {
    enqueue(new Keys(List.of()), rowBytes, Row.of(() -> completedFuture(finish), Runnable::run))
        .start();
  }

  private Pending<?> enqueue(Keys rowKeys, int rowBytes, Row<?> row) {
    while (!hasRoom(rowBytes)) {
      finishFirst();
    }
    Pending<?> added = new Pending<>(row, rowKeys, rowBytes);
    pending.add(added);
    rowKeys.known.forEach(key -> owners.put(key, added));
    bytes += rowBytes;
    return added;
  }

  /** Starts the group, in several parts if a found key makes one of its rows wait. */
  private void startGroup() {
    while (!group.isEmpty()) {
      int ready = 0;
      while (ready < group.size() && group.get(ready).tryLock()) {
        ready++;
      }
      if (ready == 0) {
        finishFirst();
        continue;
      }
      List<Pending<?>> part = group.subList(0, ready);
      part.forEach(each -> each.row.announce());
      beforeGroup.run();
      part.forEach(Pending::start);
      part.clear();
    }
  }

  /** Returns whether a row of this size can be added without waiting. An empty batch takes any. */
  public boolean hasRoom(int rowBytes) {
    return pending.isEmpty() || (pending.size() < maxRows && bytes + rowBytes <= maxBytes);
  }

  public boolean isEmpty() {
    return pending.isEmpty();
  }

  /** Finishes the leading rows that need no waiting. */
  public void finishCompleted() {
    while (!pending.isEmpty() && pending.element().isCompleted()) {
      finishFirst();
    }
  }

  /** Finishes rows until none with this known key is left. */
  public void finishRowsWith(Object key) {
    while (owners.containsKey(key)) {
      finishFirst();
    }
  }

  /** Finishes rows until at most this many are left. */
  public void finishDownTo(int rows) {
    while (pending.size() > rows) {
      finishFirst();
    }
  }

  public void finishAll() {
    finishDownTo(0);
  }

  /**
   * Finishes the rows before the first one that has not started, and drops the others. Each failed
   * row is {@linkplain Row#retry retried} once more, without a pause.
   */
  public void stop() {
    List<Pending<?>> started = pending.stream().takeWhile(Pending::hasStarted).toList();
    close();
    try {
      started.forEach(Pending::retryIfFailed);
      started.forEach(Pending::finish);
    } finally {
      started.forEach(Pending::awaitEnd);
    }
  }

  /** Waits for the rows that have started, so that none writes later, and drops all rows. */
  @Override
  public void close() {
    pending.forEach(Pending::awaitEnd);
    pending.clear();
    group.clear();
    owners.clear();
    locked.clear();
    bytes = 0;
  }

  /** Finishes the first row, or starts its group, which may also finish it. */
  private void finishFirst() {
    Pending<?> first = pending.element();
    if (!first.hasStarted()) {
      startGroup();
      return;
    }
    try {
      first.awaitWithRetries();
      pending.remove();
      first.unlock();
      bytes -= first.bytes;
      first.finish();
    } catch (RuntimeException failure) {
      close();
      throw failure;
    }
  }

  private final class Pending<R> {
    private final Row<R> row;
    private final Keys keys;
    private final int bytes;
    private boolean isLocked;
    private @Nullable CompletableFuture<? extends R> attempt;

    Pending(Row<R> row, Keys keys, int bytes) {
      this.row = row;
      this.keys = keys;
      this.bytes = bytes;
    }

    /** Takes the row's keys, unless an earlier row has one of them. */
    boolean tryLock() {
      List<?> found = await(keys.found);
      if (!isLocked && disjoint(locked, keys.known) && areFree(found)) {
        locked.addAll(found);
        isLocked = true;
      }
      return isLocked;
    }

    private boolean areFree(List<?> found) {
      for (Object key : found) {
        Pending<?> owner = owners.get(key);
        if (locked.contains(key) || (owner != null && owner.isLocked)) {
          return false;
        }
      }
      return true;
    }

    void unlock() {
      keys.known.forEach(owners::remove);
      await(keys.found).forEach(locked::remove);
    }

    void start() {
      try {
        attempt = row.start().toCompletableFuture();
      } catch (RuntimeException failure) {
        attempt = CompletableFuture.failedFuture(failure); // It is thrown in the row's turn.
      }
    }

    boolean hasStarted() {
      return attempt != null;
    }

    boolean isCompleted() {
      return attempt != null
          && attempt.state() == Future.State.SUCCESS
          && row.retryDelay(result()) == null;
    }

    private R result() {
      return await(Objects.requireNonNull(attempt));
    }

    void awaitWithRetries() {
      var _ =
          retry.repeat(
              result(),
              _ -> {
                pending.forEach(Pending::retryIfFailed);
                return result();
              },
              (result, _) -> row.retryDelay(result));
    }

    void retryIfFailed() {
      if (hasStarted() && row.retryDelay(result()) != null) {
        attempt = row.retry(result()).toCompletableFuture();
      }
    }

    void awaitEnd() {
      if (attempt != null) {
        await(attempt.handle((_, _) -> true));
      }
    }

    void finish() {
      row.finish(result());
    }
  }
}
