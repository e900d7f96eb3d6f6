package gotourl.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;

import gotourl.http.message.ConnectionMemory;
import gotourl.http.message.HpackBlock;
import gotourl.link.code.CodeBatch;
import gotourl.link.url.BasePath;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The state shared by the connections of one event loop: a clock that is cached per tick, reusable
 * buffers, and the timer that closes slow connections. Confined to its event loop.
 */
final class EventLoopContext {

  private static final Logger LOG = System.getLogger(EventLoopContext.class.getName());

  /**
   * The number of connections checked per batch. Closing all connections of a batch takes one or
   * two milliseconds, whereas closing thousands at once would delay every other client.
   */
  static final int BATCH_SIZE = 64;

  /** The initial size of an output buffer. It fits a redirect unless the target is very long. */
  private static final int INITIAL_OUT_BYTES = 512;

  private final Set<TimedConnection> connections = new HashSet<>();

  /** The connections still to be checked in this timer tick, including any that have closed. */
  private final Queue<TimedConnection> due = new ArrayDeque<>();

  private final ReusableBuffers readBuffer = new ReusableBuffers(SharedReceiveAllocator.BYTES);
  private final ReusableBuffers outBuffers = new ReusableBuffers(INITIAL_OUT_BYTES);
  private final ScheduledExecutorService executor;
  private final RequestBatch batch;
  private final FastPathRequest fastPathRequest;
  private final ConnectionMemory memory;
  private final IdleConnections idle;
  private final RequestStats stats;
  private final RequestLog log;
  private final ClickRecorder clicks;
  private byte[] scratch = new byte[INITIAL_OUT_BYTES];
  private byte[] dateLine = {};
  private byte[] dateField = {};
  private long dateSecond;
  private long nowNanos;
  private boolean draining;

  EventLoopContext(
      RequestStats stats,
      RequestLog log,
      ClickRecorder clicks,
      ConnectionMemory memory,
      ConnectionLimiter limiter,
      ScheduledExecutorService executor,
      BasePath basePath,
      Consumer<CodeBatch> prefetch) {
    this.fastPathRequest = new FastPathRequest(basePath);
    this.memory = memory;
    this.stats = stats;
    this.batch = new RequestBatch(stats, prefetch);
    this.executor = executor;
    this.idle = newIdleConnections(limiter);
    this.log = log;
    this.clicks = clicks;
    updateClock();
  }

  RequestStats stats() {
    return stats;
  }

  ConnectionMemory memory() {
    return memory;
  }

  /** Returns the idle connections of the public listeners. */
  IdleConnections idle() {
    return idle;
  }

  /** Creates the idle connections of listeners with another limit. Any thread may call this. */
  IdleConnections newIdleConnections(ConnectionLimiter limiter) {
    return new IdleConnections(limiter, memory, executor, batch::run, System::nanoTime);
  }

  RequestLog log() {
    return log;
  }

  ClickRecorder clicks() {
    return clicks;
  }

  void opened(TimedConnection connection) {
    connections.add(connection);
  }

  void closed(TimedConnection connection) {
    connections.remove(connection);
  }

  ReusableBuffers readBuffer() {
    return readBuffer;
  }

  ReusableBuffers outBuffers() {
    return outBuffers;
  }

  RequestBatch batch() {
    return batch;
  }

  FastPathRequest fastPathRequest() {
    return fastPathRequest;
  }

  /** Returns an array of at least this size, which the next caller will overwrite. */
  byte[] scratch(int bytes) {
    if (bytes > scratch.length) {
      scratch = new byte[bytes];
    }
    return scratch;
  }

  /** Returns {@link System#nanoTime} as of the last tick. */
  long nowNanos() {
    return nowNanos;
  }

  /** Returns the Date header line, including its CRLF. */
  byte[] dateLine() {
    return dateLine;
  }

  /** Returns the Date header as an HPACK block, for HTTP/2. */
  byte[] dateField() {
    return dateField;
  }

  /** Returns whether the server is shutting down, in which case keep-alive is off. */
  boolean draining() {
    return draining;
  }

  /**
   * Flushes pending clicks and checks all connections for timeouts, in batches spread over the
   * interval until the next tick.
   */
  void tick(Duration untilNext) {
    updateClock();
    clicks.tick();
    idle.makeRoom();
    if (due.isEmpty()) {
      due.addAll(connections);
      int batches = Math.max(1, Math.ceilDiv(due.size(), BATCH_SIZE));
      checkBatch(untilNext.dividedBy(batches).toNanos());
    }
  }

  /** Checks a connection for timeouts. An exception must not stop the remaining checks. */
  private void check(TimedConnection connection) {
    try {
      connection.tick(nowNanos);
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "closing a connection whose timeouts could not be checked", e);
      connection.abort();
    }
  }

  private void checkBatch(long pauseNanos) {
    for (int i = 0; i < BATCH_SIZE && !due.isEmpty(); i++) {
      TimedConnection connection = due.remove();
      if (connections.contains(connection)) {
        check(connection);
      }
    }
    if (!due.isEmpty()) {
      var _ =
          executor.schedule(
              () -> {
                updateClock();
                checkBatch(pauseNanos);
              },
              pauseNanos,
              TimeUnit.NANOSECONDS);
    }
  }

  /** Turns off keep-alive, so that each response closes its connection. */
  void drain() {
    draining = true;
    for (TimedConnection member : new ArrayList<>(connections)) {
      member.drain();
    }
  }

  boolean awaitsFirstRequest() {
    return connections.stream().anyMatch(TimedConnection::awaitsFirstRequest);
  }

  /** Closes the connections that have had a request, and have none in progress. */
  void closeIdle() {
    for (TimedConnection connection : new ArrayList<>(connections)) {
      connection.closeIdle();
    }
  }

  void closeAll() {
    for (TimedConnection connection : new ArrayList<>(connections)) {
      connection.abort();
    }
  }

  /** Releases the buffers. No connection may read or write afterwards. */
  void release() {
    readBuffer.release();
    outBuffers.release();
  }

  private void updateClock() {
    nowNanos = System.nanoTime();
    Instant now = Instant.now();
    if (now.getEpochSecond() != dateSecond) {
      dateSecond = now.getEpochSecond();
      String date = httpDate(now);
      dateLine = ("Date: " + date + "\r\n").getBytes(US_ASCII);
      dateField = HpackBlock.of(HpackBlock.DATE, date);
    }
  }

  /** A connection that the timer of its {@link EventLoopContext} can check, drain and close. */
  interface TimedConnection {

    /** Closes the connection if one of its timeouts has expired. */
    void tick(long nowNanos);

    /** Clients repeat a request that fails on a used connection, but not the first one. */
    boolean awaitsFirstRequest();

    default void drain() {}

    /** Closes the connection gracefully if it is between two requests. */
    default void closeIdle() {}

    void abort();
  }

  /** The offset of the day of the month in an HTTP date. */
  private static final int DAY_AT = 5;

  static String httpDate(Instant time) {
    String text = RFC_1123_DATE_TIME.format(time.atOffset(ZoneOffset.UTC));
    return text.charAt(DAY_AT + 1) == ' '
        ? text.substring(0, DAY_AT) + "0" + text.substring(DAY_AT)
        : text;
  }
}
