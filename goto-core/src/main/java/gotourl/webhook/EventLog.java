package gotourl.webhook;

import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.Intervals;
import gotourl.memory.Footprint;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes this server's part of the event log, in batches. Thread-safe. No method blocks, and stages
 * complete on the log's thread. Changes begin in the order of the calls.
 *
 * <p>A change takes two records. Its {@link Intent} is synced before the change is saved. Its
 * outcome is written before the change is acknowledged, but needs no sync: if it is lost, {@link
 * IntentRecovery} derives it from the intent and the stored link. A new segment repeats the open
 * intents, so each segment can be recovered on its own.
 */
final class EventLog implements AutoCloseable {
  private static final Logger LOG = System.getLogger(EventLog.class.getName());

  /** The size at which a segment ends. It limits what a start must read after a crash. */
  static final int MAX_SEGMENT_BYTES = 4 << 20;

  /** The age at which a segment ends. Only whole segments expire. */
  static final Duration MAX_SEGMENT_AGE = Duration.ofHours(1);

  private static final int MAX_BATCH_BYTES = 256 << 10;

  /**
   * The heap limit for the changes in progress, which is the same as for the store's save queue.
   */
  private static final int MAX_OPEN_BYTES = 16 << 20;

  /**
   * The size of the intents being saved at which further ones wait. An intent has a snapshot of its
   * link, which takes several times its encoded size on the heap.
   */
  private static final int MAX_SAVING_BYTES = 1 << 20;

  /** The number of changes in progress at which they compete with deliveries for the CPU. */
  static final int BUSY_CHANGES = 16;

  private static final int MIN_FOOTPRINT = 8 * Footprint.OBJECT;
  private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Thrown if too many changes are in progress. */
  static final class FullException extends RuntimeException {
    FullException() {
      super("too many webhook events are waiting to be saved", null, false, false);
    }
  }

  /** A change whose intent is in the log. */
  record Ticket(long number, Intent intent, int footprint) {}

  /** Records that are created on the log's thread, because that is too slow for the caller's. */
  private record Entry(
      Supplier<List<EventRecord>> records, boolean sync, CompletableFuture<EventRecord> written) {}

  @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
  private record Encoded(Entry entry, EventRecord record, byte[] bytes) {}

  private record Unfinished(Ticket ticket, Supplier<List<WebhookEvent>> outcome) {}

  private final WebhookStore store;
  private final InstantSource clock;
  private final Runnable onEvents;
  private final String run = UUID.randomUUID().toString();
  private final Queue<Entry> intents = new ConcurrentLinkedQueue<>();
  private final Queue<Entry> outcomes = new ConcurrentLinkedQueue<>();

  /** The encoded size of each intent whose change is being saved, and their sum. */
  private final Map<Long, Integer> saving = new ConcurrentHashMap<>();

  private final AtomicLong savingBytes = new AtomicLong();
  private final Queue<Unfinished> unfinished = new ConcurrentLinkedQueue<>();
  private final Semaphore room = new Semaphore(MAX_OPEN_BYTES);
  private final AtomicInteger inProgress = new AtomicInteger();
  private final AtomicBoolean wasBusy = new AtomicBoolean();
  private final AtomicLong numbers = new AtomicLong(EventRecord.NO_INTENT);
  private final BackgroundLoop loop = new BackgroundLoop();
  private volatile boolean isClosing;
  private volatile Optional<String> failure = Optional.empty();

  // Only the log's thread uses these fields.
  private final Map<Long, byte[]> openIntents = new LinkedHashMap<>();
  private WebhookStore.@Nullable SegmentWriter segment;
  private Instant segmentBegun = Instant.EPOCH;
  private long segmentBytes;

  /** Starts the log's thread, which calls {@code onEvents} after it has written events. */
  EventLog(WebhookStore store, InstantSource clock, Runnable onEvents) {
    this.store = store;
    this.clock = clock;
    this.onEvents = onEvents;
    loop.start(Thread.ofPlatform().daemon().name("goto-webhook-log").unstarted(this::writeAll));
  }

  /**
   * Durably records an intent. Unless the stage fails, the caller must finish its ticket.
   *
   * @param heldBytes the heap that the change holds until it is finished
   */
  CompletionStage<Ticket> begin(Supplier<Intent> intent, int heldBytes) {
    int footprint = Math.clamp(heldBytes, MIN_FOOTPRINT, MAX_OPEN_BYTES);
    if (!room.tryAcquire(footprint)) {
      return CompletableFuture.failedFuture(new FullException());
    }
    if (inProgress.incrementAndGet() == BUSY_CHANGES) {
      wasBusy.set(true);
    }
    long number = numbers.incrementAndGet();
    return append(intents, () -> List.of(new EventRecord.Begun(number, intent.get())), true)
        .whenComplete((_, failed) -> {
          if (failed != null) {
            stopSaving(number);
            release(footprint);
          }
        })
        .thenApply(record -> new Ticket(number, ((EventRecord.Begun) record).intent(), footprint));
  }

  /** Records the outcome of a change. The stage never fails, because a failure is retried later. */
  CompletionStage<Void> finish(Ticket ticket, Supplier<List<WebhookEvent>> outcome) {
    stopSaving(ticket.number);
    // An import's result cannot be derived from the stored links.
    boolean sync = ticket.intent instanceof Intent.Fallback;
    return append(outcomes, () -> finishing(ticket.number, outcome.get()), sync)
        .<@Nullable Throwable>handle((_, failed) -> failed)
        .thenAccept(failed -> {
          if (failed == null) {
            release(ticket.footprint);
          } else {
            finishLater(ticket, outcome);
          }
        });
  }

  /** Only the last record finishes the intent, so that a crash before it repeats all events. */
  private static List<EventRecord> finishing(long intent, List<WebhookEvent> events) {
    List<EventRecord> records = new ArrayList<>();
    for (WebhookEvent event : events) {
      long number = records.size() == events.size() - 1 ? intent : EventRecord.NO_INTENT;
      records.add(new EventRecord.Finished(number, Optional.of(event)));
    }
    return events.isEmpty() ? List.of(new EventRecord.Finished(intent, Optional.empty())) : records;
  }

  private void release(int footprint) {
    inProgress.decrementAndGet();
    room.release(footprint);
  }

  /** Returns whether many changes have been in progress at once since the previous call. */
  boolean pollBusy() {
    return wasBusy.getAndSet(inProgress.get() >= BUSY_CHANGES);
  }

  /** Leaves a change to {@link #finishRemaining}. Its outcome may block. */
  void finishLater(Ticket ticket, Supplier<List<WebhookEvent>> outcome) {
    stopSaving(ticket.number);
    unfinished.add(new Unfinished(ticket, outcome));
    loop.wake();
  }

  private void stopSaving(long intent) {
    savingBytes.addAndGet(-Objects.requireNonNullElse(saving.remove(intent), 0));
  }

  /** Finishes the changes whose outcome was unknown or not written. Blocks, on one thread only. */
  void finishRemaining() {
    for (int left = unfinished.size(); left > 0; left--) {
      List<WebhookEvent> events = unfinished.element().outcome.get();
      var _ = finish(unfinished.remove().ticket, () -> events);
    }
  }

  /** Durably records an event that has no intent. */
  CompletionStage<?> publish(WebhookEvent event) {
    return append(outcomes, () -> finishing(EventRecord.NO_INTENT, List.of(event)), true);
  }

  /** Makes all earlier records and the open intents durable in the current segment. */
  CompletionStage<?> sync() {
    return append(outcomes, () -> finishing(EventRecord.NO_INTENT, List.of()), true);
  }

  /** Returns an ID that the log of no other process has. */
  String run() {
    return run;
  }

  /** Returns why the last write failed, or empty if it succeeded. */
  Optional<String> failure() {
    return failure;
  }

  private CompletableFuture<EventRecord> append(
      Queue<Entry> queue, Supplier<List<EventRecord>> records, boolean sync) {
    Entry entry = new Entry(records, sync, new CompletableFuture<>());
    queue.add(entry);
    if (isClosing && queue.remove(entry)) {
      entry.written.completeExceptionally(new IOException("the server is shutting down"));
    }
    loop.wake();
    return entry.written;
  }

  private void writeAll() {
    while (!isClosing || !intents.isEmpty() || !outcomes.isEmpty()) {
      List<Encoded> batch = nextBatch();
      if (!batch.isEmpty()) {
        write(batch);
      } else if (!isClosing) {
        if (openIntents.isEmpty() && isSegmentOld()) {
          endSegment();
        }
        LockSupport.parkNanos(IDLE_NANOS);
      }
    }
    endSegment();
  }

  private List<Encoded> nextBatch() {
    List<Encoded> batch = new ArrayList<>();
    int bytes = 0;
    while (bytes < MAX_BATCH_BYTES) {
      Entry entry = outcomes.poll();
      if (entry == null && (isClosing || savingBytes.get() < MAX_SAVING_BYTES)) {
        entry = intents.poll();
      }
      if (entry == null) {
        break;
      }
      try {
        for (EventRecord record : entry.records.get()) {
          byte[] encoded = record.encode();
          batch.add(new Encoded(entry, record, encoded));
          bytes += encoded.length;
          if (record instanceof EventRecord.Begun(long number, _)) {
            saving.put(number, encoded.length);
            savingBytes.addAndGet(encoded.length);
          }
        }
      } catch (RuntimeException e) {
        report(e);
        entry.written.completeExceptionally(e);
      }
    }
    return batch;
  }

  private void write(List<Encoded> batch) {
    boolean isSegmentOld = segment != null;
    try {
      writableSegment()
          .append(
              batch.stream().map(Encoded::bytes).toList(),
              batch.stream().anyMatch(each -> each.entry.sync));
    } catch (IOException | RuntimeException e) {
      abandonSegment();
      if (isSegmentOld) {
        // A cluster gives up a segment during an outage, which may have ended long ago.
        LOG.log(Level.WARNING, "continuing the webhook events in a new segment: " + e);
        write(batch);
        return;
      }
      report(e);
      batch.forEach(each -> each.entry.written.completeExceptionally(e));
      return;
    }
    failure = Optional.empty();
    boolean hasEvents = false;
    for (Encoded each : batch) {
      segmentBytes += each.bytes.length;
      switch (each.record) {
        case EventRecord.Begun begun -> openIntents.put(begun.number(), each.bytes);
        case EventRecord.Finished finished -> {
          openIntents.remove(finished.number());
          hasEvents |= finished.event().isPresent();
        }
      }
      each.entry.written.complete(each.record);
    }
    if (hasEvents) {
      onEvents.run();
    }
  }

  private WebhookStore.SegmentWriter writableSegment() throws IOException {
    WebhookStore.SegmentWriter previous = segment;
    if (previous != null && segmentBytes < MAX_SEGMENT_BYTES && !isSegmentOld()) {
      return previous;
    }
    WebhookStore.SegmentWriter next = store.createSegment();
    try {
      if (!openIntents.isEmpty()) {
        next.append(List.copyOf(openIntents.values()), true);
      }
      if (previous != null) {
        previous.complete();
      }
    } catch (IOException | RuntimeException e) {
      next.abandon();
      throw e;
    }
    segment = next;
    segmentBytes = 0;
    segmentBegun = clock.instant();
    return next;
  }

  private boolean isSegmentOld() {
    return Intervals.hasPassed(MAX_SEGMENT_AGE, segmentBegun, clock.instant());
  }

  /** Completes the segment, or leaves its open intents to the recovery. */
  private void endSegment() {
    try {
      if (segment != null && openIntents.isEmpty()) {
        segment.complete();
        segment = null;
      }
    } catch (IOException | RuntimeException e) {
      LOG.log(
          Level.WARNING,
          "cannot complete a segment of webhook events, which will be recovered: " + e);
    }
    abandonSegment();
  }

  private void abandonSegment() {
    if (segment != null) {
      segment.abandon();
      segment = null;
    }
  }

  private void report(Exception e) {
    LOG.log(failure.isPresent() ? Level.DEBUG : Level.ERROR, "cannot save webhook events", e);
    failure = Optional.of(Objects.requireNonNullElse(e.getMessage(), e.toString()));
  }

  /** Writes the waiting records, and stops the thread. */
  @Override
  public void close() {
    isClosing = true;
    loop.close();
  }
}
