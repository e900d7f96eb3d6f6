package gotourl.webhook;

import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * One webhook's position in the event log, and the events before it that are not delivered yet. An
 * event that fails does not hold up the others. Only the {@link Dispatcher}'s thread uses it.
 */
final class DeliveryQueue {
  private static final Logger LOG = System.getLogger(DeliveryQueue.class.getName());

  /** The number of pending events above which no more are read. Only their positions are held. */
  static final int WINDOW = 1_000;

  /** The limit on concurrent requests to one receiver. */
  static final int MAX_IN_FLIGHT = 4;

  private static final int CHUNK_BYTES = 64 << 10;

  /** The most that one step reads, so that skipping other webhooks' events does not delay those. */
  private static final int MAX_FILL_BYTES = 4 << 20;

  /** An event that is not delivered yet. */
  static final class Pending {
    private final EventPosition position;
    private final long subject;
    private int failures;
    private Instant due = Instant.MIN;

    private Pending(EventPosition position, long subject, int failures) {
      this.position = position;
      this.subject = subject;
      this.failures = failures;
    }

    EventPosition position() {
      return position;
    }

    int attempt() {
      return failures + 1;
    }
  }

  private static final JsonField<Number> SUBJECT = StoredFields.number("subject");
  private static final JsonField<Number> FAILURES = StoredFields.number("failures");

  private static final JsonField<List<EventPosition>> READ =
      StoredFields.objects(
          "read", EventPosition.JSON, json -> Optional.of(EventPosition.parse(json)));

  private static final JsonField<List<Pending>> PENDING =
      StoredFields.objects(
          "pending",
          new JsonObject<Pending>()
              .include(EventPosition.JSON, Pending::position)
              .field(SUBJECT, event -> event.subject)
              .field(FAILURES, event -> event.failures),
          json ->
              Optional.of(
                  new Pending(
                      EventPosition.parse(json),
                      SUBJECT.in(json).longValue(),
                      FAILURES.in(json).intValue())));

  private static final JsonObject<DeliveryQueue> STATE =
      new JsonObject<DeliveryQueue>()
          .field(READ, DeliveryQueue::positions)
          .field(PENDING, queue -> List.copyOf(queue.pending))
          .field(WebhookStatus.STORED, DeliveryQueue::status)
          .field(Delivery.LIST, queue -> List.copyOf(queue.deliveries));

  private final String webhook;

  /** The offset up to which each segment has been read. */
  private final Map<String, Long> offsets = new HashMap<>();

  private final Set<Pending> pending = new LinkedHashSet<>();
  private final List<Pending> inFlight = new ArrayList<>();
  private final Deque<Delivery> deliveries;
  private long backlogBytes;
  private long dropped;
  private int failures;
  private Optional<Instant> failingSince;
  private String lastError;
  private Optional<Instant> lastSuccess;
  private Instant pausedUntil = Instant.MIN;
  private Instant retriesPausedUntil = Instant.MIN;
  private boolean isChanged;

  DeliveryQueue(String webhook, Map<?, ?> state) {
    this.webhook = webhook;
    READ.in(state).forEach(read -> offsets.put(read.segment(), read.offset()));
    pending.addAll(PENDING.in(state));
    deliveries = new ArrayDeque<>(Delivery.LIST.in(state));
    WebhookStatus status = WebhookStatus.STORED.in(state);
    dropped = status.dropped();
    failures = status.failures();
    failingSince = status.failingSince();
    lastError = status.lastError();
    lastSuccess = status.lastSuccess();
  }

  /**
   * Reads further events from the log while there is room for them.
   *
   * @throws IOException if a segment is unreadable, after the others have been read
   */
  void fill(WebhookStore store, List<WebhookStore.Segment> segments) throws IOException {
    IOException failure = null;
    long unread = 0;
    long budget = MAX_FILL_BYTES;
    for (WebhookStore.Segment segment : segments) {
      long start = offsetIn(segment.id());
      try {
        read(store, segment.id(), Math.min(segment.end(), start + budget));
      } catch (IOException e) {
        failure = e;
      }
      budget -= offsetIn(segment.id()) - start;
      unread += Math.max(0, segment.end() - offsetIn(segment.id()));
    }
    isChanged |= unread != backlogBytes;
    backlogBytes = unread;
    if (failure != null) {
      throw failure;
    }
  }

  private void read(WebhookStore store, String segment, long end) throws IOException {
    while (offsetIn(segment) < end && pending.size() < WINDOW) {
      WebhookStore.Chunk chunk = store.read(segment, offsetIn(segment), CHUNK_BYTES);
      if (chunk.next() <= offsetIn(segment)) {
        return;
      }
      for (WebhookStore.StoredRecord record : chunk.records()) {
        eventIn(record.bytes())
            .ifPresent(event ->
                pending.add(
                    new Pending(new EventPosition(segment, record.offset()), event.subject(), 0)));
      }
      offsets.put(segment, chunk.next());
      isChanged = true;
    }
  }

  private Optional<WebhookEvent> eventIn(byte[] record) {
    return EventRecord.eventIn(record).filter(event -> event.recipients().contains(webhook));
  }

  private long offsetIn(String segment) {
    return offsets.getOrDefault(segment, 0L);
  }

  /** Returns the next event to send, which must then be finished or released. */
  Optional<Pending> take(Instant now) {
    boolean isProbing = failures >= DeliveryBackoff.FAILURES_UNTIL_PROBING;
    if (now.isBefore(pausedUntil) || inFlight.size() >= (isProbing ? 1 : MAX_IN_FLIGHT)) {
      return Optional.empty();
    }
    boolean mayRetry = !now.isBefore(retriesPausedUntil);
    // The receiver may only be rejecting certain events, so those must not go before the others.
    Optional<Pending> next =
        pending.stream()
            .filter(event ->
                (mayRetry || event.failures == 0) && !now.isBefore(event.due) && !conflicts(event))
            .min(Comparator.comparingInt(event -> event.failures));
    next.ifPresent(inFlight::add);
    return next;
  }

  private boolean conflicts(Pending event) {
    for (Pending other : inFlight) {
      if (other == event
          || (event.subject != WebhookEvent.NO_SUBJECT && other.subject == event.subject)) {
        return true;
      }
    }
    return false;
  }

  void finish(Pending event, DeliverySender.Attempt attempt, Instant now) {
    inFlight.remove(event);
    isChanged = true;
    Delivery delivery = attempt.delivery();
    deliveries.addFirst(delivery);
    if (deliveries.size() > Delivery.MAX_KEPT) {
      deliveries.removeLast();
    }
    if (delivery.isSuccess()) {
      pending.remove(event);
      if (failures >= DeliveryBackoff.FAILURES_UNTIL_PROBING) {
        retryNow();
      }
      failures = 0;
      failingSince = Optional.empty();
      lastError = "";
      lastSuccess = Optional.of(delivery.time());
      return;
    }
    event.due = now.plus(DeliveryBackoff.forEvent(++event.failures));
    failingSince = failingSince.or(() -> Optional.of(delivery.time()));
    lastError = delivery.error();
    Instant resumes = now.plus(DeliveryBackoff.forReceiver(++failures, attempt.retryAfter()));
    // A failed retry says little about whether the receiver would accept a new event.
    if (event.failures == 1 || attempt.retryAfter().isPositive()) {
      pausedUntil = resumes.isAfter(pausedUntil) ? resumes : pausedUntil;
    } else {
      retriesPausedUntil = resumes;
    }
  }

  /** Returns an event to the queue after this server has failed to send it. */
  void release(Pending event, Instant now) {
    inFlight.remove(event);
    event.due = now.plus(DeliveryBackoff.forEvent(1));
  }

  /** Gives up an event that is no longer in the log. */
  void drop(Pending event) {
    inFlight.remove(event);
    if (pending.remove(event)) {
      dropped++;
      isChanged = true;
    }
  }

  /** Ends all pauses, because the receiver has recovered or the webhook was changed. */
  void retryNow() {
    pausedUntil = Instant.MIN;
    retriesPausedUntil = Instant.MIN;
    pending.forEach(event -> event.due = Instant.MIN);
  }

  /** Returns whether the segment may have events that are not delivered yet. */
  boolean needs(WebhookStore.Segment segment) {
    return offsetIn(segment.id()) < segment.end()
        || pending.stream().anyMatch(event -> event.position.segment().equals(segment.id()));
  }

  /** Gives up the events of a segment that is about to be deleted, and returns their number. */
  long expire(WebhookStore store, WebhookStore.Segment segment) throws IOException {
    LongAdder lost = new LongAdder();
    if (offsetIn(segment.id()) < segment.end()) {
      try {
        RecordScan.forEach(
            store,
            segment.id(),
            offsetIn(segment.id()),
            record -> eventIn(record).ifPresent(_ -> lost.increment()));
      } catch (IOException e) {
        LOG.log(
            Level.WARNING, "webhook " + webhook + ": dropping events that cannot be read: " + e);
      }
      offsets.put(segment.id(), segment.end());
    }
    int before = pending.size();
    pending.removeIf(event -> event.position.segment().equals(segment.id()));
    lost.add(before - pending.size());
    dropped += lost.sum();
    isChanged = true;
    return lost.sum();
  }

  /** Forgets the positions in all segments except these. */
  void retain(Set<String> segments) {
    isChanged |= offsets.keySet().retainAll(segments);
  }

  WebhookStatus status() {
    return new WebhookStatus(
        pending.size(), backlogBytes, dropped, failures, failingSince, lastError, lastSuccess);
  }

  void saveIfChanged(DeliveryStates states) throws IOException {
    if (!isChanged) {
      return;
    }
    states.saveQueue(webhook, STATE.toText(this));
    isChanged = false;
  }

  private List<EventPosition> positions() {
    return offsets.entrySet().stream()
        .map(read -> new EventPosition(read.getKey(), read.getValue()))
        .toList();
  }
}
