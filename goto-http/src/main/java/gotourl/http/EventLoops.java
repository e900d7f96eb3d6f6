package gotourl.http;

import gotourl.concurrent.CriticalThread;
import gotourl.concurrent.LinuxThread;
import gotourl.http.message.ConnectionMemory;
import gotourl.link.code.CodeBatch;
import gotourl.link.url.BasePath;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The server's event loops, each with the {@link EventLoopContext} that its connections share. */
final class EventLoops implements AutoCloseable {

  /** How long to wait for the event loops to stop after all connections are closed. */
  private static final Duration END = Duration.ofSeconds(5);

  /** By then, a background thread has linked the system call, which would block an event loop. */
  private static final Duration AFTER_STARTUP = Duration.ofSeconds(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final EventLoopGroup group;
  private final IdentityHashMap<EventExecutor, EventLoopContext> contexts = new IdentityHashMap<>();
  private volatile boolean closing;

  /**
   * Starts the event loops.
   *
   * @param tick how often each event loop checks its connections for timeouts
   * @param recorders creates the click recorder for the event loop with these statistics
   */
  EventLoops(
      int count,
      IoHandlerFactory ioHandlers,
      Duration tick,
      ConnectionLimiter limiter,
      Supplier<RequestLog> logs,
      Function<RequestStats, ClickRecorder> recorders,
      BasePath basePath,
      Consumer<CodeBatch> prefetch) {
    this.group = new MultiThreadIoEventLoopGroup(count, threads(), ioHandlers);
    ConnectionMemory memory = new ConnectionMemory();
    for (EventExecutor executor : group) {
      RequestStats stats = new RequestStats();
      EventLoopContext context =
          new EventLoopContext(
              stats,
              logs.get(),
              recorders.apply(stats),
              memory,
              limiter,
              executor,
              basePath,
              prefetch);
      contexts.put(executor, context);
      // Netty swallows exceptions from scheduled tasks, so they are reported here. If this timer
      // stopped unnoticed, connections would never time out.
      var _ =
          executor
              .scheduleWithFixedDelay(
                  () -> context.tick(tick), tick.toNanos(), tick.toNanos(), TimeUnit.NANOSECONDS)
              .addListener(this::reportUnlessClosing);
      var _ =
          executor.schedule(
              LinuxThread::useShortSlices, AFTER_STARTUP.toNanos(), TimeUnit.NANOSECONDS);
      var _ = executor.terminationFuture().addListener(this::reportUnlessClosing);
    }
  }

  private void reportUnlessClosing(Future<?> ended) {
    if (!closing) {
      CriticalThread.report(
          Thread.currentThread(),
          new IllegalStateException("an event loop has stopped working", ended.cause()));
    }
  }

  private static ThreadFactory threads() {
    AtomicInteger number = new AtomicInteger();
    return task -> new FastThreadLocalThread(task, "goto-loop-" + number.incrementAndGet());
  }

  EventLoopGroup group() {
    return group;
  }

  EventLoopContext of(Channel connection) {
    EventLoopContext context = contexts.get(connection.eventLoop());
    if (context == null) {
      throw new IllegalStateException("the connection belongs to an unknown event loop");
    }
    return context;
  }

  Collection<EventLoopContext> all() {
    return contexts.values();
  }

  List<RequestStats> stats() {
    return contexts.values().stream().map(EventLoopContext::stats).toList();
  }

  /** Waits for a moment at which every connection has begun a request, or for the timeout. */
  void awaitFirstRequests(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (deadline - System.nanoTime() > 0 && awaitsFirstRequest()) {
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private boolean awaitsFirstRequest() throws InterruptedException {
    for (var loop : contexts.entrySet()) {
      if (loop.getKey().submit(loop.getValue()::awaitsFirstRequest).sync().getNow()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Turns off keep-alive, and returns once every event loop has done so. Idle connections are
   * closed after {@code grace}.
   */
  void drain(Duration grace) {
    List<Future<?>> draining = new ArrayList<>();
    contexts.forEach((executor, context) -> {
      draining.add(executor.submit(context::drain));
      var _ = executor.schedule(context::closeIdle, grace.toNanos(), TimeUnit.NANOSECONDS);
    });
    draining.forEach(Future::awaitUninterruptibly);
  }

  void closeConnections() {
    onEach(EventLoopContext::closeAll);
  }

  /** Closes all connections immediately and stops the event loops. */
  @Override
  public void close() {
    closing = true;
    closeConnections();
    onEach(EventLoopContext::release);
    group
        .shutdownGracefully(0, END.toMillis(), TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(END.toMillis());
  }

  private void onEach(Consumer<EventLoopContext> task) {
    contexts.forEach((executor, context) -> {
      if (!executor.isShuttingDown()) {
        executor.execute(() -> task.accept(context));
      }
    });
  }
}
