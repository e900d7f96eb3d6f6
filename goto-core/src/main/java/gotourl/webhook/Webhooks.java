package gotourl.webhook;

import static gotourl.concurrent.Blocking.await;

import gotourl.click.Click;
import gotourl.link.BrokenLinks;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkWrites;
import gotourl.link.ShortUrls;
import gotourl.link.UnreachableException;
import gotourl.link.url.BaseUrl;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for webhooks. Thread-safe. Until there is a webhook, it has no threads or files.
 * It only records events until it is {@linkplain #start started}, which suits a command that
 * changes links without a server.
 */
public final class Webhooks implements AutoCloseable {
  /**
   * The store and the sender, which are closed with this object. Creating them must not block.
   *
   * @param trusted the time by which stored events expire
   */
  public record Resources(WebhookStore store, WebhookSender sender, InstantSource trusted) {}

  /** An import whose event is still to be sent. */
  public interface RunningImport {
    /** Records the event with the import's result. Blocks, and retries a failure later. */
    void finish(Map<String, @Nullable Object> result);
  }

  private final LinkStore links;
  private final ShortUrls urls;
  private final Subscriptions subscriptions;
  private final Supplier<Resources> resources;
  private final InstantSource clock;

  // Changed only while holding this object's lock.
  private volatile @Nullable WebhookRuntime runtime;
  private @Nullable WebhookAdministration administration;
  private boolean isClosed;
  private @Nullable Consumer<Consumer<List<Click>>> clickSource;

  public Webhooks(
      LinkStore links, BaseUrl base, Supplier<Resources> resources, InstantSource clock) {
    this.links = links;
    this.urls = new ShortUrls(base, links.domains());
    this.subscriptions = new Subscriptions(links.documents());
    this.resources = resources;
    this.clock = clock;
  }

  /** Returns the link writes that become events. Imports do not use them. */
  public LinkWrites recordingWrites() {
    return new RecordingWrites(links, subscriptions, () -> runtime().recorder);
  }

  public synchronized WebhookAdministration administration() {
    if (administration == null) {
      administration =
          new WebhookAdministration(links.documents(), subscriptions, this::runtime, clock);
    }
    return administration;
  }

  /**
   * Begins to deliver events, now or when the first webhook is created. Call it once.
   *
   * @param clickSource registers an observer of this server's clicks
   */
  public synchronized void start(Consumer<Consumer<List<Click>>> clickSource) {
    this.clickSource = clickSource;
    WebhookRuntime running = runtime;
    if (running != null) {
      deliver(running, clickSource);
    }
  }

  /**
   * Recovers the events that a crash has interrupted. A single server calls this before it accepts
   * changes, which could otherwise hide the interrupted ones. This method blocks.
   */
  public void recover() {
    if (!subscriptions.all().isEmpty()) {
      runtime().recover();
    }
  }

  /** Notices a webhook that another server of the cluster has created. Never blocks. */
  public synchronized void refresh() {
    if (!isClosed && runtime == null && !subscriptions.all().isEmpty()) {
      var _ = runtime();
    }
  }

  private WebhookRuntime runtime() {
    WebhookRuntime running = runtime;
    return running == null ? open() : running;
  }

  private synchronized WebhookRuntime open() {
    WebhookRuntime running = runtime;
    if (running == null) {
      running =
          new WebhookRuntime(
              links,
              urls,
              subscriptions,
              resources.get(),
              gone -> administration().disableGone(gone),
              clock);
      runtime = running;
      if (clickSource != null) {
        deliver(running, clickSource);
      }
    }
    return running;
  }

  private static void deliver(WebhookRuntime running, Consumer<Consumer<List<Click>>> clickSource) {
    clickSource.accept(running::clicked);
    running.startDelivering();
  }

  /** Durably records that a link has become broken. Blocks, and throws if that fails. */
  public void linkBroken(Link link, BrokenLinks.Broken broken) {
    if (subscriptions.anyWants(WebhookEventType.LINK_BROKEN)) {
      runtime().events.broken(link, broken).forEach(event -> await(runtime().log.publish(event)));
    }
  }

  /**
   * Durably records that an import is about to change links. This method blocks.
   *
   * @param ifInterrupted the result to report if the process dies before the import has finished
   */
  public RunningImport beginImport(Map<String, @Nullable Object> ifInterrupted) throws IOException {
    if (!subscriptions.anyWants(WebhookEventType.IMPORT_FINISHED)) {
      return _ -> {};
    }
    EventLog log = runtime().log;
    try {
      EventLog.Ticket ticket =
          await(log.begin(() -> new Intent.Fallback(importEvent(ifInterrupted), log.run()), 0));
      return result -> {
        WebhookEvent event = importEvent(result);
        await(log.finish(ticket, () -> List.of(event)));
      };
    } catch (CompletionException | EventLog.FullException | UnreachableException e) {
      throw new IOException("cannot save the webhook event for this import", e);
    }
  }

  private WebhookEvent importEvent(Map<String, @Nullable Object> result) {
    List<String> recipients = subscriptions.recipients(WebhookEventType.IMPORT_FINISHED, _ -> true);
    return WebhookEvent.of(
        WebhookEventType.IMPORT_FINISHED,
        UUID.randomUUID().toString(),
        clock.instant(),
        WebhookEvent.NO_SUBJECT,
        recipients,
        Map.of("import", result));
  }

  /**
   * The state of webhooks on this server.
   *
   * @param failure why this server cannot save or process events
   * @param succeeded the number of successful requests since this server started
   * @param droppedClicks the number of clicks that were left out of events for lack of memory
   */
  public record Report(
      List<WebhookAdministration.View> webhooks,
      Optional<String> failure,
      long succeeded,
      long failed,
      long droppedClicks) {}

  /**
   * Returns the state as of the last second, or empty if there never was a webhook. Never blocks.
   */
  public Optional<Report> report() {
    return Optional.ofNullable(runtime).map(WebhookRuntime::report);
  }

  /** Saves the remaining events. The link store must still be open. */
  @Override
  public void close() {
    WebhookRuntime running;
    synchronized (this) {
      isClosed = true;
      clickSource = null;
      running = runtime;
    }
    if (running != null) {
      running.close();
    }
  }
}
