package gotourl.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkWrites;
import gotourl.link.ShortUrls;
import gotourl.link.url.BaseUrl;
import gotourl.store.webhook.WebhookFiles;
import gotourl.support.Keys;
import gotourl.support.MemoryStore;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A test fixture that runs the webhook components on a simulated disk. The test runs each step
 * itself and controls the clock.
 */
final class WebhookBench implements Dispatcher.Environment, AutoCloseable {
  final MemoryStore store;
  final SimDisk disk;
  final FakeReceiver receiver = new FakeReceiver();
  final List<String> disabled = new ArrayList<>();
  final Subscriptions subscriptions;

  private final Queue<Runnable> requests = new ArrayDeque<>();
  private volatile Instant now = Instant.parse("2026-01-31T12:00:00Z");
  private EventRetention retention = EventRetention.STANDARD;
  private UnaryOperator<LinkStore> around = same -> same;
  private Parts parts;

  /** How far the clock is ahead of the trusted time. */
  Duration untrusted = Duration.ZERO;

  private int count;

  /** The components that a restart replaces. */
  record Parts(
      WebhookFiles files,
      EventLog log,
      LinkEvents events,
      LinkWrites links,
      IntentRecovery recovery,
      Dispatcher dispatcher,
      ClickBatcher clicks) {}

  WebhookBench() {
    this(1);
  }

  WebhookBench(long seed) {
    store = new MemoryStore(false, () -> now);
    disk = new SimDisk(seed);
    subscriptions = new Subscriptions(store.documents());
    parts = start();
  }

  private Parts start() {
    InstantSource clock = () -> now;
    WebhookFiles files = new WebhookFiles(() -> disk, clock);
    ShortUrls urls = new ShortUrls(BaseUrl.parse("https://go.example"), store.domains());
    LinkStore inner = around.apply(store);
    EventLog log = new EventLog(files, clock, () -> {});
    LinkEvents events = new LinkEvents(inner, urls, subscriptions, clock);
    ChangeRecorder recorder = new ChangeRecorder(inner, log, events, clock);
    IntentRecovery recovery = new IntentRecovery(files, log, events, store.domains());
    Dispatcher dispatcher =
        new Dispatcher(
            files,
            subscriptions,
            new DeliveryStates(files),
            new DeliverySender(files, receiver, clock),
            recovery,
            retention,
            this,
            clock,
            () -> clock.instant().minus(untrusted));
    return new Parts(
        files,
        log,
        events,
        new RecordingWrites(inner, subscriptions, () -> recorder),
        recovery,
        dispatcher,
        new ClickBatcher(inner, urls, subscriptions, log, clock));
  }

  Parts parts() {
    return parts;
  }

  LinkWrites links() {
    return parts.links;
  }

  /**
   * Simulates a clean restart. After the restart, changes are written to the link store as wrapped
   * by {@code other}.
   */
  void restart(UnaryOperator<LinkStore> other, EventRetention limits) throws IOException {
    around = other;
    retention = limits;
    parts.dispatcher.save();
    parts.log.close();
    parts = start();
  }

  /**
   * Stops the server without letting it write, applies the given kind of crash to the disk, and
   * restarts.
   */
  void crash(Consumer<SimDisk> kind) throws IOException {
    disk.faultAfter(0, SimDisk.Fault.CRASH);
    parts.log.close();
    disk.heal();
    kind.accept(disk);
    requests.clear();
    around = same -> same;
    parts = start();
    parts.recovery.run();
  }

  static WebhookSettings settings(String path, WebhookEventType... events) {
    return new WebhookSettings(
        "https://receiver.example" + path,
        "",
        events.length == 0 ? WebhookEventType.DEFAULTS : Set.of(events),
        Set.of(),
        Set.of(),
        true);
  }

  Webhook subscribe(WebhookSettings settings) throws IOException {
    return save(
        new Webhook(
            "%012x".formatted(++count),
            settings,
            SigningSecret.random(new Random(count)),
            Optional.empty(),
            parts.files.installation(),
            false,
            now));
  }

  Webhook save(Webhook webhook) {
    store.documents().put(webhook.documentName(), webhook.body()).toCompletableFuture().join();
    return webhook;
  }

  static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  Link add(String code) {
    return add(code, LinkContent.to("https://example.org/" + code));
  }

  Link add(String code, LinkContent content) {
    return ((LinkStore.Saved) join(links().add(Keys.key(code), content))).link();
  }

  Link replace(Link link, LinkContent content) {
    return ((LinkStore.Saved) join(links().replace(link.key(), link.version(), content))).link();
  }

  /** Sends everything that is due, and returns the requests that were made. */
  List<FakeReceiver.Request> deliver() throws IOException {
    int before = receiver.requests().size();
    parts.dispatcher.step();
    for (int rounds = 0; !requests.isEmpty(); rounds++) {
      assertThat(rounds).isLessThan(100_000);
      // Real requests run concurrently and can finish in any order. Simulate that by completing
      // each round's requests in reverse.
      List<Runnable> round = List.copyOf(requests).reversed();
      requests.clear();
      round.forEach(Runnable::run);
      parts.dispatcher.step();
    }
    List<FakeReceiver.Request> all = receiver.requests();
    return all.subList(before, all.size());
  }

  /**
   * Advances the clock by {@code total} in steps, and sends everything that is due after each step.
   */
  void deliverFor(Duration total, Duration step) throws IOException {
    for (long i = 0; i < total.dividedBy(step); i++) {
      advance(step);
      deliver();
    }
  }

  void advance(Duration time) {
    now = now.plus(time);
  }

  Instant now() {
    return now;
  }

  WebhookStatus status(Webhook webhook) {
    return parts.dispatcher.status(webhook.id());
  }

  @Override
  public void execute(Runnable request) {
    requests.add(request);
  }

  @Override
  public void disable(Webhook webhook) {
    disabled.add(webhook.id());
    save(webhook.asGone());
  }

  @Override
  public void close() {
    parts.log.close();
  }
}
