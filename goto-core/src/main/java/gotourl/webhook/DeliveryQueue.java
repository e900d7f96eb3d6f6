package gotourl.webhook;

import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One webhook's position in the event log, and the events before it that are not delivered yet. An
 * event that fails does not hold up the others. Only the {@link Dispatcher}'s thread uses it.
 *
 * <p>For a chat format, events are collected in a {@link ChatGroup}. Each group becomes one pending
 * message, which is stored and retried like an event.
 */
final class DeliveryQueue {
  private static final Logger LOG = System.getLogger(DeliveryQueue.class.getName());

  /** The number of pending events above which no more are read. Only their positions are held. */
  static final int WINDOW = 1_000;

  /** The limit on concurrent requests to one receiver. */
  static final int MAX_IN_FLIGHT = 4;

  /**
   * The limit on pending chat messages, whose texts are part of the stored state. At the limit, the
   * oldest message that got status 400 is dropped, or else events are collected for a later one.
   */
  static final int MAX_MESSAGES = 25;

  /** Slack accepts one message a second. */
  private static final Duration CHAT_INTERVAL = Duration.ofSeconds(1);

  /** How long a receiver may respond only with status 429 before that counts as failing. */
  private static final Duration THROTTLE_GRACE = Duration.ofMinutes(10);

  private static final int BAD_REQUEST = 400;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final Set<Integer> GATEWAY_ERRORS = Set.of(502, 504);

  private static final int CHUNK_BYTES = 64 << 10;

  /** The most that one step reads, so that skipping other webhooks' events does not delay those. */
  private static final int MAX_FILL_BYTES = 4 << 20;

  /** An event or a chat message that is not delivered yet. */
  static final class Pending {
    private final EventPosition position;
    private final long subject;
    private final Optional<ChatMessage> message;
    private int failures;
    private Instant due = Instant.MIN;
    private Instant started = Instant.MIN;
    private boolean isRejected;

    private Pending(
        EventPosition position, long subject, Optional<ChatMessage> message, int failures) {
      this.message = message;
      this.position = position;
      this.subject = subject;
      this.failures = failures;
    }

    EventPosition position() {
      return position;
    }

    Optional<ChatMessage> message() {
      return message;
    }

    private long events() {
      return message.map(ChatMessage::events).orElse(1L);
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
              .field(FAILURES, event -> event.failures)
              .includeOptional(ChatMessage.JSON, event -> event.message.orElse(null)),
          json ->
              Optional.of(
                  new Pending(
                      EventPosition.parse(json),
                      SUBJECT.in(json).longValue(),
                      ChatMessage.parse(json),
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
  private Throttle throttle = new Throttle();
  private boolean isChat;
  private @Nullable ChatGroup group;
  private Instant groupEnded = Instant.MIN;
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

  /** Applies the webhook's format, which may have changed. */
  void setFormat(WebhookFormat format) {
    isChat = format.isChat();
    if (isChat) {
      return;
    }
    if (group != null) {
      Map<String, Long> before = group.offsetsBefore();
      offsets.replaceAll((segment, _) -> before.getOrDefault(segment, 0L));
      group = null;
    }
    // A message does not know the positions of its other events.
    pending.stream()
        .filter(each -> each.events() > 1 && !inFlight.contains(each))
        .toList()
        .forEach(this::drop);
  }

  /**
   * Reads further events from the log while there is room for them.
   *
   * @throws IOException if a segment is unreadable, after the others have been read
   */
  void fill(WebhookStore store, List<WebhookStore.Segment> segments, Instant now)
      throws IOException {
    if (isChat && group == null && pending.stream().anyMatch(each -> each.message.isEmpty())) {
      groupPendingEvents(store);
    }
    IOException failure = null;
    long unread = 0;
    long budget = MAX_FILL_BYTES;
    for (WebhookStore.Segment segment : segments) {
      long start = offsetIn(segment.id());
      try {
        read(store, segment.id(), Math.min(segment.end(), start + budget), now);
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

  /** Replaces the events that were pending in the JSON format with one message. */
  private void groupPendingEvents(WebhookStore store) throws IOException {
    List<Pending> events = pending.stream().filter(each -> each.message.isEmpty()).toList();
    ChatSummary summary = null;
    for (Pending each : events) {
      Optional<WebhookEvent> event = RecordScan.eventAt(store, each.position);
      if (event.isEmpty()) {
        drop(each);
      } else if (summary == null) {
        summary = new ChatSummary(event.get());
      } else {
        summary.add(event.get());
      }
    }
    events.forEach(pending::remove);
    if (summary != null) {
      addMessage(summary, events.getLast().position);
    }
  }

  private void addMessage(ChatSummary summary, EventPosition position) {
    pending.add(
        new Pending(position, WebhookEvent.NO_SUBJECT, Optional.of(summary.toMessage()), 0));
    isChanged = true;
  }

  private void read(WebhookStore store, String segment, long end, Instant now) throws IOException {
    while (offsetIn(segment) < end && pending.size() < WINDOW) {
      WebhookStore.Chunk chunk = store.read(segment, offsetIn(segment), CHUNK_BYTES);
      if (chunk.next() <= offsetIn(segment)) {
        return;
      }
      for (WebhookStore.StoredRecord record : chunk.records()) {
        eventIn(record.bytes())
            .ifPresent(event -> add(event, new EventPosition(segment, record.offset()), now));
      }
      offsets.put(segment, chunk.next());
      isChanged = true;
    }
  }

  private void add(WebhookEvent event, EventPosition position, Instant now) {
    if (!isChat) {
      pending.add(new Pending(position, event.subject(), Optional.empty(), 0));
    } else if (group == null) {
      group = new ChatGroup(offsets, event, position, groupEnded, now);
    } else {
      group.add(event, position, now);
    }
  }

  /** Turns the group into a message that can be sent at once. Until then, it keeps growing. */
  private void endGroupIfDue(Instant now) {
    ChatGroup due = group;
    if (due == null || !due.isDue(now) || pending.stream().anyMatch(each -> each.failures == 0)) {
      return;
    }
    if (pending.size() >= MAX_MESSAGES) {
      pending.stream().filter(each -> each.isRejected).findFirst().ifPresent(this::drop);
    }
    if (pending.size() < MAX_MESSAGES) {
      addMessage(due.summary(), due.last());
      group = null;
      groupEnded = now;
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
    if (now.isBefore(pausedUntil)
        || !throttle.allows(now)
        || inFlight.size() >= (isProbing || isChat ? 1 : MAX_IN_FLIGHT)) {
      return Optional.empty();
    }
    endGroupIfDue(now);
    Optional<Pending> next = nextDue(now);
    next.ifPresent(event -> {
      inFlight.add(event);
      event.started = now;
      throttle.start(now, isChat ? CHAT_INTERVAL : Duration.ZERO);
    });
    return next;
  }

  /**
   * Returns the first of the due events that have failed least often. The receiver may only be
   * rejecting certain events, so those must not go before the others.
   */
  private Optional<Pending> nextDue(Instant now) {
    boolean mayRetry = !now.isBefore(retriesPausedUntil);
    Supplier<Stream<Pending>> due =
        () -> pending.stream().filter(event -> !now.isBefore(event.due) && !conflicts(event));
    return due.get()
        .filter(event -> event.failures == 0)
        .findFirst()
        .or(() ->
            mayRetry
                ? due.get().min(Comparator.comparingInt(event -> event.failures))
                : Optional.empty());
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
      throttle.speedUp();
      if (failures >= DeliveryBackoff.FAILURES_UNTIL_PROBING) {
        retryNow();
      }
      failures = 0;
      failingSince = Optional.empty();
      lastError = "";
      lastSuccess = Optional.of(delivery.time());
      return;
    }
    boolean isThrottled = delivery.status() == TOO_MANY_REQUESTS;
    // A gateway error on a retry may be caused by the event, which must not slow the others down.
    if (isThrottled || (GATEWAY_ERRORS.contains(delivery.status()) && event.failures == 0)) {
      throttle.slowDown(event.started, now);
    }
    event.isRejected = delivery.status() == BAD_REQUEST;
    event.due = now.plus(DeliveryBackoff.forEvent(++event.failures));
    failingSince = failingSince.or(() -> Optional.of(delivery.time()));
    lastError = delivery.error();
    if (!isThrottled || delivery.time().isAfter(failingSince.orElseThrow().plus(THROTTLE_GRACE))) {
      failures++;
    }
    Instant resumes = now.plus(DeliveryBackoff.forReceiver(failures, attempt.retryAfter()));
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

  /** Gives up an event or a message, and counts its events as dropped. */
  void drop(Pending event) {
    inFlight.remove(event);
    if (pending.remove(event)) {
      dropped += event.events();
      isChanged = true;
    }
  }

  /** Returns to full speed, because the webhook was changed. */
  void restart() {
    throttle = new Throttle();
    retryNow();
  }

  private void retryNow() {
    pausedUntil = Instant.MIN;
    retriesPausedUntil = Instant.MIN;
    pending.forEach(event -> event.due = Instant.MIN);
  }

  /** Returns whether the segment may have events that are not delivered yet. */
  boolean needs(WebhookStore.Segment segment) {
    return savedOffsets().getOrDefault(segment.id(), 0L) < segment.end()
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
    Predicate<Pending> isInSegment = event -> event.position.segment().equals(segment.id());
    lost.add(pending.stream().filter(isInSegment).mapToLong(Pending::events).sum());
    pending.removeIf(isInSegment);
    if (group != null && group.last().segment().equals(segment.id())) {
      lost.add(group.summary().events());
      group = null;
    }
    dropped += lost.sum();
    isChanged = true;
    return lost.sum();
  }

  /** Forgets the positions in all segments except these. */
  void retain(Set<String> segments) {
    isChanged |= offsets.keySet().retainAll(segments);
  }

  /** Returns the number of requests that have failed in a row. */
  int failures() {
    return failures;
  }

  WebhookStatus status() {
    long events =
        pending.stream().mapToLong(Pending::events).sum()
            + (group == null ? 0 : group.summary().events());
    return new WebhookStatus(
        Math.clamp(events, 0, Integer.MAX_VALUE),
        backlogBytes,
        dropped,
        failures,
        failingSince,
        lastError,
        lastSuccess);
  }

  void saveIfChanged(DeliveryStates states) throws IOException {
    if (!isChanged) {
      return;
    }
    states.saveQueue(webhook, STATE.toText(this));
    isChanged = false;
  }

  private Map<String, Long> savedOffsets() {
    return group == null ? offsets : group.offsetsBefore();
  }

  private List<EventPosition> positions() {
    return savedOffsets().entrySet().stream()
        .map(read -> new EventPosition(read.getKey(), read.getValue()))
        .toList();
  }
}
