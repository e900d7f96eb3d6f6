package gotourl.http;

import gotourl.http.message.ConnectionMemory;
import gotourl.http.proxy.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one event loop that have no request in progress. When connections or their
 * memory run short, it closes those that have been idle longest, so that new visitors get in.
 *
 * <p>A browser keeps its connection after a redirect, although it will not use it again. In a
 * crowd, such connections are closed early, because each garbage collection would copy them.
 * Confined to its event loop.
 */
final class IdleConnections {

  /** What an idle connection has been used for. */
  enum Use {
    /** It has not sent a request yet. */
    NONE,
    /** It has had a single response without a body, which is usually a redirect. */
    REDIRECT,
    OTHER,
    /** It belongs to the pool of a trusted proxy. */
    PROXY;

    static Use after(long responses, boolean hasSentBody, Peer peer) {
      if (responses == 0) {
        return NONE;
      }
      if (peer.trusted()) {
        return PROXY;
      }
      return responses == 1 && !hasSentBody ? REDIRECT : OTHER;
    }
  }

  /** The number of connections that may stay open for the whole timeout after a redirect. */
  static final int MAX_REDIRECTED = 256;

  /** How long a further one stays open, in case its redirect is delayed or leads to this server. */
  static final Duration SECOND_REQUEST = Duration.ofSeconds(1);

  /** How long a new connection is safe, because its first request may still be in transit. */
  static final Duration FIRST_REQUEST = Duration.ofMillis(250);

  /** For this long, a new connection is closed only if no other one is idle. */
  static final Duration LATE_FIRST_REQUEST = Duration.ofSeconds(2);

  /** With this few connections, closing a proxy's connections would not free much memory. */
  private static final int FEW_CONNECTIONS = 1_024;

  /** The delay before the next attempt, if there is still too little room. */
  static final Duration RETRY = Duration.ofMillis(10);

  private final ConnectionLimiter limiter;
  private final ConnectionMemory memory;
  private final ScheduledExecutorService eventLoop;
  private final Runnable answerReceived;
  private final LongSupplier clock;

  private final Map<Use, Queue> plain = new EnumMap<>(Use.class);
  private final Map<Use, Queue> holdingMemory = new EnumMap<>(Use.class);
  private final List<Queue> queues = new ArrayList<>();

  private int open;
  private boolean isRetryDue;
  private long lastRetryNanos;

  /**
   * A time before which all input has been read. The event loop polls its sockets between two
   * retries, so a stalled event loop does not mistake a waiting request for silence.
   */
  private long polledNanos;

  /**
   * Creates an empty instance.
   *
   * @param answerReceived answers the requests that were read but wait for their batch
   */
  IdleConnections(
      ConnectionLimiter limiter,
      ConnectionMemory memory,
      ScheduledExecutorService eventLoop,
      Runnable answerReceived,
      LongSupplier clock) {
    this.limiter = limiter;
    this.memory = memory;
    this.eventLoop = eventLoop;
    this.answerReceived = answerReceived;
    this.clock = clock;
    this.lastRetryNanos = clock.getAsLong();
    this.polledNanos = lastRetryNanos;
    for (Use use : Use.values()) {
      plain.put(use, new Queue(use, false));
      holdingMemory.put(use, new Queue(use, true));
    }
    queues.addAll(plain.values());
    queues.addAll(holdingMemory.values());
    limiter.whenFull(() -> eventLoop.execute(this::makeRoom));
  }

  /**
   * Starts tracking a connection. The caller must close the entry.
   *
   * @param tryClose closes the connection at once, unless it still has something to send
   */
  Entry track(BooleanSupplier tryClose) {
    open++;
    return new Entry(tryClose);
  }

  /** Closes idle connections as needed. Call it before a connection takes a slot or memory. */
  void makeRoom() {
    if (!limiter.isCrowded() && !memory.isLow() && abandoned() == null) {
      return;
    }
    answerReceived.run();
    for (int i = 0; i < EventLoopContext.BATCH_SIZE; i++) {
      Queue queue = limiter.isCrowded() ? longestIdle(false) : null;
      queue = queue == null && memory.isLow() ? longestIdle(true) : queue;
      queue = queue == null ? abandoned() : queue;
      if (queue == null) {
        break;
      }
      Entry entry = Objects.requireNonNull(queue.first);
      // The entry is unlinked first, so that a connection that throws cannot block the queue.
      entry.busy();
      if (entry.tryClose.getAsBoolean()) {
        entry.close();
      } else {
        entry.moveTo(queue, clock.getAsLong());
      }
    }
    if (!isRetryDue && open > 0 && (limiter.isCrowded() || memory.isLow())) {
      isRetryDue = true;
      var _ = eventLoop.schedule(this::retry, RETRY.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void retry() {
    isRetryDue = false;
    polledNanos = lastRetryNanos;
    lastRetryNanos = clock.getAsLong();
    makeRoom();
  }

  /** Returns a queue that starts with a connection that a visitor in a crowd has left behind. */
  private @Nullable Queue abandoned() {
    if (count(Use.REDIRECT) <= MAX_REDIRECTED) {
      return null;
    }
    Queue oldest = older(queue(Use.REDIRECT, false), queue(Use.REDIRECT, true));
    return oldest != null && clock.getAsLong() - oldest.rank() > SECOND_REQUEST.toNanos()
        ? oldest
        : null;
  }

  private @Nullable Queue longestIdle(boolean mustFreeMemory) {
    Queue oldest = null;
    for (Queue queue : queues) {
      if ((queue.holdsMemory || !mustFreeMemory) && mayCloseFirst(queue)) {
        oldest = older(oldest, queue);
      }
    }
    return oldest;
  }

  private boolean mayCloseFirst(Queue queue) {
    Entry first = queue.first;
    return first != null
        && switch (queue.use) {
          case NONE -> polledNanos - first.sinceNanos >= FIRST_REQUEST.toNanos();
          case REDIRECT, OTHER -> true;
          // So many are not a pool, but visitors whose connections come from trusted addresses.
          case PROXY ->
              count(Use.PROXY) > open / 2
                  && (limiter.isCrowded() || limiter.connections() > FEW_CONNECTIONS);
        };
  }

  private static @Nullable Queue older(@Nullable Queue one, Queue other) {
    if (one == null || one.first == null) {
      return other.first == null ? null : other;
    }
    return other.first == null || one.rank() - other.rank() <= 0 ? one : other;
  }

  private int count(Use use) {
    return queue(use, false).size + queue(use, true).size;
  }

  private Queue queue(Use use, boolean holdsMemory) {
    return Objects.requireNonNull((holdsMemory ? holdingMemory : plain).get(use));
  }

  /** Idle connections, oldest first. It is linked by hand so that a request allocates nothing. */
  private static final class Queue {
    private final Use use;
    private final boolean holdsMemory;
    private @Nullable Entry first;
    private @Nullable Entry last;
    private int size;

    Queue(Use use, boolean holdsMemory) {
      this.use = use;
      this.holdsMemory = holdsMemory;
    }

    /** Returns the time from which the first connection counts as idle. */
    long rank() {
      long since = Objects.requireNonNull(first).sinceNanos;
      return use == Use.NONE ? since + LATE_FIRST_REQUEST.toNanos() : since;
    }
  }

  /** The place of one connection. */
  final class Entry {
    private final BooleanSupplier tryClose;
    private @Nullable Queue queue;
    private @Nullable Entry previous;
    private @Nullable Entry next;
    private long sinceNanos;
    private boolean isClosed;

    private Entry(BooleanSupplier tryClose) {
      this.tryClose = tryClose;
    }

    boolean isIdle() {
      return queue != null;
    }

    /**
     * Marks the connection as idle from now on.
     *
     * @param tickNanos the event loop's cached time, which saves busy connections reading the clock
     */
    void idle(Use use, boolean holdsMemory, long tickNanos) {
      boolean isNew = use == Use.NONE || use == Use.REDIRECT;
      moveTo(queue(use, holdsMemory), isNew ? clock.getAsLong() : tickNanos);
    }

    private void moveTo(Queue end, long nowNanos) {
      busy();
      if (!isClosed) {
        sinceNanos = nowNanos;
        queue = end;
        previous = end.last;
        if (previous == null) {
          end.first = this;
        } else {
          previous.next = this;
        }
        end.last = this;
        end.size++;
      }
    }

    /** Marks the connection as having a request in progress. */
    void busy() {
      if (queue != null) {
        if (previous == null) {
          queue.first = next;
        } else {
          previous.next = next;
        }
        if (next == null) {
          queue.last = previous;
        } else {
          next.previous = previous;
        }
        queue.size--;
        queue = null;
        previous = null;
        next = null;
      }
    }

    void close() {
      busy();
      if (!isClosed) {
        isClosed = true;
        open--;
      }
    }
  }
}
