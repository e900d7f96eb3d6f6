package gotourl.aging;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The server's clock, which moves only when the test says so. Each public method replaces the
 * method of the same name that {@link TimeTransformer} lists, and takes its receiver first.
 */
public final class SimulatedTime {
  /** A wait of at most this length is a pause within a task, which takes real time. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Object LOCK = new Object();

  private record Wait(long deadline, Object blocker) {}

  private record Timer(ScheduledExecutorService executor, Runnable task) {}

  private static final Map<Thread, Wait> waiting = new ConcurrentHashMap<>();

  /** The threads that a step has woken, and that are not waiting again yet. Guarded by LOCK. */
  private static final Set<Thread> busy = new HashSet<>();

  private static final List<Timer> timers = new CopyOnWriteArrayList<>();
  private static volatile long epochNanos;

  private SimulatedTime() {}

  /** Sets the time, runs each timer once, and ends the waits that are over. */
  static void set(Instant time) {
    synchronized (LOCK) {
      epochNanos = ChronoUnit.NANOS.between(Instant.EPOCH, time);
      waiting.forEach((thread, wait) -> {
        if (epochNanos - wait.deadline >= 0) {
          busy.add(thread);
          LockSupport.unpark(thread);
        }
      });
    }
    timers.forEach(timer -> CompletableFuture.runAsync(timer.task, timer.executor).join());
  }

  static void awaitIdle() throws InterruptedException {
    long start = System.nanoTime();
    synchronized (LOCK) {
      while (!busy.isEmpty()) {
        if (System.nanoTime() - start > TIMEOUT.toNanos()) {
          throw new IllegalStateException("these threads are still busy: " + busy);
        }
        LOCK.wait(100);
        busy.removeIf(thread -> !thread.isAlive());
      }
    }
  }

  public static long nanoTime() {
    return epochNanos;
  }

  public static long currentTimeMillis() {
    return TimeUnit.NANOSECONDS.toMillis(epochNanos);
  }

  public static Instant now() {
    return Instant.EPOCH.plusNanos(epochNanos);
  }

  public static InstantSource system() {
    return SimulatedTime::now;
  }

  public static void parkNanos(long nanos) {
    parkNanos(LOCK, nanos);
  }

  public static void parkNanos(Object blocker, long nanos) {
    park(new Wait(epochNanos + nanos, blocker), () -> false);
  }

  public static void sleep(Duration time) throws InterruptedException {
    var _ = await(new CountDownLatch(1), time.toNanos(), TimeUnit.NANOSECONDS);
  }

  public static void await(CountDownLatch latch) throws InterruptedException {
    latch.await();
  }

  public static boolean await(CountDownLatch latch, long timeout, TimeUnit unit)
      throws InterruptedException {
    if (unit.toNanos(timeout) <= PAUSE_NANOS) {
      return latch.await(timeout, unit);
    }
    Wait wait = new Wait(epochNanos + unit.toNanos(timeout), latch);
    while (latch.getCount() > 0 && epochNanos - wait.deadline < 0) {
      park(wait, () -> latch.getCount() == 0);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
    return latch.getCount() == 0;
  }

  public static void countDown(CountDownLatch latch) {
    synchronized (LOCK) {
      latch.countDown();
      waiting.forEach((thread, wait) -> {
        if (wait.blocker.equals(latch)) {
          LockSupport.unpark(thread);
        }
      });
    }
  }

  /** Also runs the task at each step, because an event loop caches the time between its ticks. */
  public static ScheduledFuture<?> scheduleWithFixedDelay(
      EventExecutor executor, Runnable task, long first, long delay, TimeUnit unit) {
    timers.add(new Timer(executor, task));
    return executor.scheduleWithFixedDelay(task, first, delay, unit);
  }

  /** Keeps a background thread's priority, because each step waits for that thread. */
  public static void beNice() {}

  private static void park(Wait wait, BooleanSupplier isOver) {
    Thread thread = Thread.currentThread();
    synchronized (LOCK) {
      if (epochNanos - wait.deadline >= 0 || isOver.getAsBoolean()) {
        return;
      }
      waiting.put(thread, wait);
      if (busy.remove(thread) && busy.isEmpty()) {
        LOCK.notifyAll();
      }
    }
    LockSupport.park(wait.blocker);
    waiting.remove(thread);
  }
}
