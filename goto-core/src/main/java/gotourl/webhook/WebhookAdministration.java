package gotourl.webhook;

import static gotourl.concurrent.Blocking.await;

import gotourl.link.DocumentStore;
import gotourl.link.LinkStore;
import gotourl.link.TagName;
import gotourl.link.UnreachableException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Creates, changes and tests webhooks. Thread-safe. Its methods may block, and throw {@link
 * UnreachableException} in a cluster. The caller checks permissions.
 */
public final class WebhookAdministration {
  /** The limit on webhooks. Each one reads the whole event log, and holds up to 1,000 positions. */
  public static final int MAX_WEBHOOKS = 20;

  private static final Logger LOG = System.getLogger(WebhookAdministration.class.getName());

  /** Whether a webhook is being sent to. */
  public enum State {
    ACTIVE,
    FAILING,
    /** It was restored or imported. Its events are held until an admin enables it here. */
    PAUSED,
    /** It gets no new events, and its pending ones are held. */
    DISABLED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public record View(Webhook webhook, State state, WebhookStatus status) {
    static View of(Webhook webhook, String installation, WebhookStatus status) {
      if (!webhook.settings().isEnabled()) {
        return new View(webhook, State.DISABLED, status);
      }
      if (!webhook.installation().equals(installation)) {
        return new View(webhook, State.PAUSED, status);
      }
      return new View(webhook, status.isFailing() ? State.FAILING : State.ACTIVE, status);
    }
  }

  public sealed interface Outcome {}

  /** The webhook was saved, or deleted. */
  public record Done(Webhook webhook) implements Outcome {}

  public record Missing() implements Outcome {}

  public record Invalid(List<WebhookSettings.Fault> faults) implements Outcome {}

  /** There are too many webhooks or documents. */
  public record Full() implements Outcome {}

  public record Failed(LinkStore.Unsaved unsaved) implements Outcome {}

  private final DocumentStore documents;
  private final Subscriptions subscriptions;
  private final Supplier<WebhookRuntime> runtime;
  private final InstantSource clock;
  private final RandomGenerator random = new SecureRandom();

  WebhookAdministration(
      DocumentStore documents,
      Subscriptions subscriptions,
      Supplier<WebhookRuntime> runtime,
      InstantSource clock) {
    this.documents = documents;
    this.subscriptions = subscriptions;
    this.runtime = runtime;
    this.clock = clock;
  }

  /** Returns all webhooks, oldest first. */
  public List<Webhook> all() {
    return subscriptions.all();
  }

  public Optional<Webhook> find(String id) {
    return subscriptions.find(id);
  }

  public View view(Webhook webhook) throws IOException {
    return View.of(
        webhook, runtime.get().store.installation(), runtime.get().dispatcher.status(webhook.id()));
  }

  /** Creates a webhook. Without a secret, it gets a random one. */
  public synchronized Outcome create(WebhookSettings settings, Optional<SigningSecret> secret)
      throws IOException {
    if (subscriptions.all().size() >= MAX_WEBHOOKS) {
      return new Full();
    }
    if (!settings.faults().isEmpty()) {
      return new Invalid(settings.faults());
    }
    byte[] id = new byte[Webhook.ID_BYTES];
    random.nextBytes(id);
    return save(
        new Webhook(
            HexFormat.of().formatHex(id),
            settings,
            secret.orElseGet(() -> SigningSecret.random(random)),
            Optional.empty(),
            runtime.get().store.installation(),
            false,
            now()));
  }

  /**
   * Changes a webhook's settings.
   *
   * @param resumes whether a {@linkplain State#PAUSED paused} webhook starts to send. Pass true
   *     only if the admin has explicitly enabled it.
   */
  public synchronized Outcome update(
      String id, UnaryOperator<WebhookSettings> change, boolean resumes) throws IOException {
    Optional<Webhook> found = find(id);
    if (found.isEmpty()) {
      return new Missing();
    }
    WebhookSettings before = found.get().settings();
    WebhookSettings settings = change.apply(before);
    if (!settings.faults().isEmpty()) {
      return new Invalid(settings.faults());
    }
    if (!settings.origin().equals(before.origin()) && keepsHeaderValue(before, change)) {
      return new Invalid(
          List.of(
              new WebhookSettings.Fault(
                  SecretHeader.VALUE_FIELD,
                  "must be given again if the URL's scheme, host or port changes, unless you remove the header")));
    }
    Webhook changed = found.get().withSettings(settings);
    return save(resumes ? changed.withInstallation(runtime.get().store.installation()) : changed);
  }

  /** Returns whether a change relies on the stored value, which only its receiver may get. */
  private static boolean keepsHeaderValue(
      WebhookSettings before, UnaryOperator<WebhookSettings> change) {
    SecretHeader withoutValue = new SecretHeader(before.header().name(), "");
    SecretHeader after = change.apply(before.withDelivery(before.format(), withoutValue)).header();
    return after.isPresent() && after.value().isEmpty();
  }

  /** Makes the filters follow a renamed tag. Logs each failure, and returns the last one. */
  public synchronized DocumentStore.Outcome renameTag(TagName from, TagName to) {
    DocumentStore.Outcome result = new DocumentStore.Done();
    for (Webhook webhook : all()) {
      if (webhook.settings().tags().contains(from)) {
        Webhook renamed = webhook.withSettings(webhook.settings().withTagRenamed(from, to));
        DocumentStore.Outcome outcome =
            await(documents.put(renamed.documentName(), renamed.body()));
        if (!(outcome instanceof DocumentStore.Done)) {
          LOG.log(
              Level.WARNING,
              "webhook %s: cannot change the tag \"%s\" in its filter to \"%s\"; edit the webhook"
                  .formatted(webhook.id(), from, to));
          result = outcome;
        }
      }
    }
    return result;
  }

  /** Replaces the secret. For a day, requests are signed with both the old and the new one. */
  public synchronized Outcome rotateSecret(String id) {
    return find(id)
        .map(webhook -> save(webhook.withNewSecret(SigningSecret.random(random), now())))
        .orElseGet(Missing::new);
  }

  public synchronized Outcome delete(String id) {
    return find(id)
        .map(webhook -> outcomeOf(documents.delete(webhook.documentName()), webhook))
        .orElseGet(Missing::new);
  }

  /**
   * Disables a webhook whose receiver is gone, unless an admin has changed it since the request.
   */
  synchronized void disableGone(Webhook sent) {
    if (find(sent.id()).filter(sent::equals).isPresent()) {
      Outcome outcome = save(sent.asGone());
      LOG.log(
          Level.WARNING,
          "webhook %s: %s responded that the URL is gone, %s"
              .formatted(
                  sent.id(),
                  sent.settings().origin(),
                  outcome instanceof Done
                      ? "so the webhook was disabled"
                      : "but the webhook could not be disabled"));
    }
  }

  /** Sends a test event in any state of the webhook, and waits for the response. */
  public Delivery test(Webhook webhook) throws IOException {
    WebhookEvent event =
        WebhookEvent.of(
            WebhookEventType.TEST,
            UUID.randomUUID().toString(),
            now(),
            WebhookEvent.NO_SUBJECT,
            List.of(webhook.id()),
            Map.of("webhook", webhook.id()));
    return sendNow(webhook, event, Optional.empty());
  }

  /** Returns the recent deliveries, newest first. The automatic ones may be a second behind. */
  public List<Delivery> deliveries(Webhook webhook) throws IOException {
    return runtime.get().states.deliveries(webhook.id());
  }

  /** Returns the request body of a delivery, or empty for a JSON test or an expired event. */
  public Optional<String> body(Delivery delivery) throws IOException {
    return delivery.message().isPresent()
        ? Optional.of(ChatPayloads.body(delivery.format(), delivery.message().get().text()))
        : event(delivery).map(WebhookEvent::body);
  }

  /**
   * Sends a delivery's event or message again in the webhook's current format, and waits for the
   * response. Returns empty if the event has expired, or for a group of events if the format is now
   * JSON.
   */
  public Optional<Delivery> redeliver(Webhook webhook, Delivery delivery) throws IOException {
    if (delivery.type() == WebhookEventType.TEST) {
      return Optional.of(test(webhook));
    }
    if (delivery.message().isPresent() && webhook.settings().format().isChat()) {
      return Optional.of(
          recordManual(
              webhook,
              runtime
                  .get()
                  .deliverySender
                  .send(webhook, delivery.message().get(), delivery.position(), 0)));
    }
    Optional<WebhookEvent> event = event(delivery);
    return event.isEmpty()
        ? Optional.empty()
        : Optional.of(sendNow(webhook, event.get(), delivery.position()));
  }

  private Optional<WebhookEvent> event(Delivery delivery) throws IOException {
    return delivery.position().isEmpty() || delivery.eventCount() > 1
        ? Optional.empty()
        : runtime.get().deliverySender.read(delivery.position().get());
  }

  private Delivery sendNow(Webhook webhook, WebhookEvent event, Optional<EventPosition> position)
      throws IOException {
    return recordManual(webhook, runtime.get().deliverySender.send(webhook, event, position, 0));
  }

  private Delivery recordManual(Webhook webhook, DeliverySender.Attempt attempt)
      throws IOException {
    runtime.get().states.addManual(webhook.id(), attempt.delivery());
    return attempt.delivery();
  }

  private Outcome save(Webhook webhook) {
    return outcomeOf(documents.put(webhook.documentName(), webhook.body()), webhook);
  }

  private Outcome outcomeOf(CompletionStage<DocumentStore.Outcome> write, Webhook webhook) {
    DocumentStore.Outcome outcome = await(write);
    runtime.get().webhooksChanged();
    return switch (outcome) {
      case DocumentStore.Done _ -> new Done(webhook);
      case DocumentStore.NoRoom _ -> new Full();
      case LinkStore.Unsaved unsaved -> new Failed(unsaved);
    };
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
