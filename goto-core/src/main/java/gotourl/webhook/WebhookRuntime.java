package gotourl.webhook;

import gotourl.click.Click;
import gotourl.concurrent.BackgroundLoop;
import gotourl.link.LinkStore;
import gotourl.link.ShortUrls;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Assembles and runs everything that exists only while there are webhooks. Thread-safe. */
final class WebhookRuntime implements Dispatcher.Environment, AutoCloseable {
  private static final Logger LOG = System.getLogger(WebhookRuntime.class.getName());

  /** How often the dispatcher looks for retries that are due, and for other servers' events. */
  static final Duration POLL = Duration.ofMillis(250);

  /**
   * The dispatcher's pause after each step during a burst of changes. A delivery takes several
   * times the CPU time of a save, and can wait. A receiver that takes this long sets the same pace.
   */
  private static final Duration BURST_PAUSE = Duration.ofMillis(50);

  private static final Duration CLICK_INTERVAL = Duration.ofSeconds(1);

  private static final String DELIVER = "deliver webhook events";

  private interface Task {
    void run() throws IOException;
  }

  final WebhookStore store;
  final EventLog log;
  final LinkEvents events;
  final ChangeRecorder recorder;
  final DeliveryStates states;
  final DeliverySender deliverySender;
  final Dispatcher dispatcher;
  final ClickBatcher clicks;

  private final Subscriptions subscriptions;
  private final WebhookSender sender;
  private final IntentRecovery recovery;
  private final Consumer<Webhook> disabling;
  private final BackgroundLoop dispatching = new BackgroundLoop();
  private final BackgroundLoop batching = new BackgroundLoop();

  /** The reason for the last failure of each task that is failing. */
  private final Map<String, String> failingTasks = new ConcurrentHashMap<>();

  private volatile boolean isClosing;
  private volatile boolean wantsClicks;
  private volatile List<WebhookAdministration.View> views = List.of();

  WebhookRuntime(
      LinkStore links,
      ShortUrls urls,
      Subscriptions subscriptions,
      Webhooks.Resources resources,
      Consumer<Webhook> disabling,
      InstantSource clock) {
    this.subscriptions = subscriptions;
    this.disabling = disabling;
    store = resources.store();
    sender = resources.sender();
    log = new EventLog(store, clock, dispatching::wake);
    events = new LinkEvents(links, urls, subscriptions, clock);
    recorder = new ChangeRecorder(links, log, events, clock);
    states = new DeliveryStates(store);
    deliverySender = new DeliverySender(store, sender, clock);
    recovery = new IntentRecovery(store, log, events, links.domains());
    dispatcher =
        new Dispatcher(
            store,
            subscriptions,
            states,
            deliverySender,
            recovery,
            EventRetention.STANDARD,
            this,
            clock,
            resources.trusted());
    clicks = new ClickBatcher(links, urls, subscriptions, log, clock);
  }

  /** Recovers the events that a crash has interrupted. Blocks, and leaves failures to a retry. */
  void recover() {
    attempt(DELIVER, recovery::run);
  }

  void startDelivering() {
    webhooksChanged();
    dispatching.start(thread("goto-webhooks", POLL, () -> attempt(DELIVER, this::dispatch)));
    batching.start(
        thread(
            "goto-webhook-clicks",
            CLICK_INTERVAL,
            () -> {
              attempt("finish webhook events", log::finishRemaining);
              attempt("record clicks for webhooks", () -> clicks.flush(false));
            }));
  }

  private void dispatch() throws IOException {
    wantsClicks = subscriptions.anyWants(WebhookEventType.LINK_CLICKED);
    try {
      dispatcher.step();
    } finally {
      String installation = store.installation();
      views =
          subscriptions.all().stream()
              .map(webhook ->
                  WebhookAdministration.View.of(
                      webhook, installation, dispatcher.status(webhook.id())))
              .toList();
    }
    if (log.pollBusy() && dispatcher.canFallBehind()) {
      pause();
    }
  }

  /** Sleeps for {@link #BURST_PAUSE}, even if new events arrive. */
  private void pause() {
    long end = System.nanoTime() + BURST_PAUSE.toNanos();
    while (!isClosing && end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
    dispatching.wake();
  }

  Webhooks.Report report() {
    return new Webhooks.Report(
        views,
        log.failure()
            .map(reason ->
                "links cannot be changed, because their webhook events cannot be saved: " + reason)
            .or(() -> failingTasks.values().stream().findAny()),
        deliverySender.succeeded(),
        deliverySender.failed(),
        clicks.collector().dropped());
  }

  /** Applies a change to the webhooks at once, instead of at the next poll. */
  void webhooksChanged() {
    wantsClicks = subscriptions.anyWants(WebhookEventType.LINK_CLICKED);
    dispatching.wake();
  }

  void clicked(List<Click> batch) {
    if (wantsClicks) {
      clicks.collector().addAll(batch);
    }
  }

  private Thread thread(String name, Duration interval, Runnable step) {
    return Thread.ofPlatform()
        .daemon()
        .name(name)
        .unstarted(() -> {
          while (!isClosing) {
            step.run();
            if (!isClosing) {
              LockSupport.parkNanos(interval.toNanos());
            }
          }
        });
  }

  /** Runs a task, and logs only the first of several failures in a row. */
  private void attempt(String action, Task task) {
    try {
      task.run();
      failingTasks.remove(action);
    } catch (IOException | RuntimeException e) {
      boolean isFirst =
          failingTasks.put(action, "cannot " + action + ": " + e.getMessage()) == null;
      LOG.log(isFirst ? Level.WARNING : Level.DEBUG, "cannot " + action, e);
    }
  }

  @Override
  public void execute(Runnable request) {
    Thread.ofVirtual()
        .name("goto-webhook")
        .start(() -> {
          request.run();
          dispatching.wake();
        });
  }

  @Override
  public void disable(Webhook webhook) {
    disabling.accept(webhook);
  }

  /** Saves the remaining events and the positions. Requests in progress are repeated later. */
  @Override
  public void close() {
    isClosing = true;
    batching.close();
    dispatching.close();
    attempt("record clicks for webhooks", () -> clicks.flush(true));
    attempt("finish webhook events", log::finishRemaining);
    attempt("save the positions of webhooks", dispatcher::save);
    sender.close();
    log.close();
    if (dispatching.isStarted()) {
      attempt("delete unused webhook events", this::deleteIfUnused);
    }
    store.close();
  }

  /** Deletes what the last webhook has left, because the next start would not look at it. */
  private void deleteIfUnused() throws IOException {
    if (subscriptions.all().isEmpty() && store.tryLead()) {
      for (WebhookStore.Segment segment : store.segments()) {
        if (segment.state() != WebhookStore.Segment.State.OPEN) {
          store.deleteSegment(segment.id());
        }
      }
      states.deleteIf(_ -> true);
    }
  }
}
