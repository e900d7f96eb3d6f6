package gotourl.webhook;

import static java.util.Objects.requireNonNull;

import gotourl.concurrent.Intervals;
import gotourl.link.UnreachableException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which events to send when. In a cluster, one server does this, and the others only load
 * its results. One thread at a time may call {@link #step}, which never waits for a receiver.
 */
final class Dispatcher {
  private static final Logger LOG = System.getLogger(Dispatcher.class.getName());

  /** How often the positions are saved. After a crash, the deliveries of that time are repeated. */
  static final Duration SAVE_INTERVAL = Duration.ofSeconds(1);

  static final Duration CLEANUP_INTERVAL = Duration.ofSeconds(10);

  /** How often a server that does not lead loads the status of the webhooks. */
  private static final Duration FOLLOW_INTERVAL = Duration.ofSeconds(2);

  /** What the dispatcher needs from its surroundings. */
  interface Environment {
    /** Runs a request in the background, and causes another step when it has ended. */
    void execute(Runnable request);

    /** Disables a webhook whose receiver says that it is gone. */
    void disable(Webhook webhook);
  }

  private final WebhookStore store;
  private final Subscriptions subscriptions;
  private final DeliveryStates states;
  private final DeliverySender deliverySender;
  private final IntentRecovery recovery;
  private final EventRetention retention;
  private final Environment environment;
  private final InstantSource clock;
  private final InstantSource trusted;
  private final Map<String, DeliveryQueue> queues = new HashMap<>();

  /** The webhooks as of the last step, to notice changes. */
  private final Map<String, Webhook> known = new HashMap<>();

  /** The results of requests, which are applied on the dispatcher's thread. */
  private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();

  private volatile Map<String, WebhookStatus> statuses = Map.of();
  private @Nullable Instant leadingSince;
  private boolean isLogSmall;
  private Instant saved = Instant.EPOCH;
  private Instant cleaned = Instant.EPOCH;
  private Set<String> complete = Set.of();
  private Instant lastTime = Instant.MIN;

  /** How far the clock has been set back in total. */
  private Duration setBack = Duration.ZERO;

  Dispatcher(
      WebhookStore store,
      Subscriptions subscriptions,
      DeliveryStates states,
      DeliverySender deliverySender,
      IntentRecovery recovery,
      EventRetention retention,
      Environment environment,
      InstantSource clock,
      InstantSource trusted) {
    this.store = store;
    this.subscriptions = subscriptions;
    this.states = states;
    this.deliverySender = deliverySender;
    this.recovery = recovery;
    this.retention = retention;
    this.environment = environment;
    this.clock = clock;
    this.trusted = trusted;
  }

  /** Returns the last known status of a webhook. Thread-safe, and never blocks. */
  WebhookStatus status(String webhook) {
    return statuses.getOrDefault(webhook, WebhookStatus.NEW);
  }

  /** Returns whether, as of the last step, deliveries can fall behind without losing events. */
  boolean canFallBehind() {
    return isLogSmall;
  }

  void step() throws IOException {
    applyResults();
    Instant now = clock.instant();
    List<Webhook> webhooks = subscriptions.all();
    if (!store.tryLead()) {
      follow(webhooks, now);
      return;
    }
    Instant since = leadingSince == null || now.isBefore(leadingSince) ? now : leadingSince;
    leadingSince = since;
    updateQueues(webhooks);
    List<WebhookStore.Segment> segments = store.segments();
    isLogSmall = retention.isFarFromLimit(segments);
    Map<String, WebhookStatus> current = new HashMap<>();
    IOException unreadable = null;
    for (Webhook webhook : webhooks) {
      DeliveryQueue queue = requireNonNull(queues.get(webhook.id()));
      try {
        queue.setFormat(webhook.settings().format());
        queue.fill(store, segments, steadyTime());
      } catch (IOException e) {
        unreadable = e;
      }
      if (webhook.settings().isEnabled() && webhook.installation().equals(store.installation())) {
        sendDue(webhook, queue, steadyTime());
      }
      current.put(webhook.id(), queue.status());
    }
    statuses = current;
    // The cleanup comes first, because it makes room on a full disk.
    if (Intervals.hasPassed(CLEANUP_INTERVAL, cleaned, now)) {
      cleaned = now;
      Duration leading = Duration.between(since, now);
      complete = retention.apply(store, queues, complete, trusted.instant(), leading);
      states.deleteIf(id -> subscriptions.find(id).isEmpty());
    }
    if (Intervals.hasPassed(SAVE_INTERVAL, saved, now)) {
      saved = now;
      save();
      recovery.run();
    }
    if (unreadable != null) {
      throw unreadable;
    }
  }

  /** Returns the time that pauses are measured in, which never runs backwards. */
  private Instant steadyTime() {
    Instant now = clock.instant();
    if (now.isBefore(lastTime)) {
      setBack = setBack.plus(Duration.between(now, lastTime));
    }
    lastTime = now;
    return now.plus(setBack);
  }

  /** Saves the positions, including the requests that have ended since the last step. */
  void save() throws IOException {
    applyResults();
    for (DeliveryQueue queue : queues.values()) {
      queue.saveIfChanged(states);
    }
  }

  private void applyResults() {
    for (Runnable result = results.poll(); result != null; result = results.poll()) {
      result.run();
    }
  }

  private void follow(List<Webhook> webhooks, Instant now) throws IOException {
    leadingSince = null;
    queues.clear();
    known.clear();
    if (Intervals.hasPassed(FOLLOW_INTERVAL, saved, now)) {
      saved = now;
      Map<String, WebhookStatus> loaded = new HashMap<>();
      for (Webhook webhook : webhooks) {
        loaded.put(webhook.id(), WebhookStatus.STORED.in(states.loadQueue(webhook.id())));
      }
      statuses = loaded;
    }
  }

  private void updateQueues(List<Webhook> webhooks) throws IOException {
    Set<String> ids = webhooks.stream().map(Webhook::id).collect(Collectors.toSet());
    queues.keySet().retainAll(ids);
    known.keySet().retainAll(ids);
    for (Webhook webhook : webhooks) {
      DeliveryQueue queue = queues.get(webhook.id());
      if (queue == null) {
        queues.put(webhook.id(), new DeliveryQueue(webhook.id(), states.loadQueue(webhook.id())));
        if (webhook.settings().isEnabled()
            && !webhook.installation().equals(store.installation())) {
          LOG.log(
              Level.WARNING,
              "webhook %s is paused, because its data was restored, imported, copied or remounted; to resume it, run \"goto webhooks enable %1$s\""
                  .formatted(webhook.id()));
        }
      } else if (!webhook.equals(known.get(webhook.id()))) {
        queue.restart();
      }
      known.put(webhook.id(), webhook);
    }
  }

  private void sendDue(Webhook webhook, DeliveryQueue queue, Instant now) {
    for (Optional<DeliveryQueue.Pending> next = queue.take(now);
        next.isPresent();
        next = queue.take(now)) {
      DeliveryQueue.Pending event = next.get();
      int attempt = event.attempt();
      environment.execute(() -> results.add(send(webhook, queue, event, attempt)));
    }
  }

  /** Sends an event on a background thread, and returns the step that applies the result. */
  private Runnable send(
      Webhook webhook, DeliveryQueue queue, DeliveryQueue.Pending pending, int attempt) {
    try {
      Optional<EventPosition> position = Optional.of(pending.position());
      Optional<DeliverySender.Attempt> result =
          pending.message().isPresent() && webhook.settings().format().isChat()
              ? pending
                  .message()
                  .map(message -> deliverySender.send(webhook, message, position, attempt))
              : deliverySender
                  .read(pending.position())
                  .map(event -> deliverySender.send(webhook, event, position, attempt));
      return result.isEmpty()
          ? () -> queue.drop(pending)
          : () -> finish(webhook, queue, pending, result.get());
    } catch (IOException | RuntimeException e) {
      boolean isOutage = e instanceof UnreachableException;
      LOG.log(
          isOutage ? Level.DEBUG : Level.WARNING,
          "webhook " + webhook.id() + ": cannot send an event",
          e);
      return () -> queue.release(pending, steadyTime());
    }
  }

  private void finish(
      Webhook webhook,
      DeliveryQueue queue,
      DeliveryQueue.Pending pending,
      DeliverySender.Attempt attempt) {
    queue.finish(pending, attempt, steadyTime());
    Delivery delivery = attempt.delivery();
    if (queue.failures() == DeliveryBackoff.FAILURES_UNTIL_PROBING) {
      LOG.log(
          Level.WARNING,
          "webhook %s: deliveries to %s keep failing: %s"
              .formatted(webhook.id(), webhook.settings().origin(), delivery.error()));
    }
    if (delivery.isGone()) {
      environment.disable(webhook);
    }
  }
}
