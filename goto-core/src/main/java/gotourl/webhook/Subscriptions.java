package gotourl.webhook;

import gotourl.link.DocumentStore;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The current webhooks, parsed from their documents. Thread-safe, and never blocks. */
final class Subscriptions {
  private static final Logger LOG = System.getLogger(Subscriptions.class.getName());

  private record Parsed(Map<String, String> documents, List<Webhook> webhooks) {}

  private final DocumentStore documents;
  private volatile Parsed parsed = new Parsed(Map.of(), List.of());

  Subscriptions(DocumentStore documents) {
    this.documents = documents;
  }

  /**
   * Returns all webhooks, oldest first.
   *
   * @throws UnreachableException if this server has not joined its cluster yet
   */
  List<Webhook> all() {
    Map<String, String> current = documents.withPrefix(Webhook.PREFIX);
    if (current.isEmpty()) {
      return List.of();
    }
    Parsed known = parsed;
    if (!known.documents.equals(current)) {
      known = parse(Map.copyOf(current));
      parsed = known;
    }
    return known.webhooks;
  }

  private static Parsed parse(Map<String, String> documents) {
    List<Webhook> webhooks = new ArrayList<>();
    documents.forEach((name, body) ->
        Webhook.parse(name, body)
            .ifPresentOrElse(
                webhooks::add,
                () -> LOG.log(Level.WARNING, "ignoring the unreadable document " + name)));
    webhooks.sort(Comparator.comparing(Webhook::created).thenComparing(Webhook::id));
    return new Parsed(documents, List.copyOf(webhooks));
  }

  Optional<Webhook> find(String id) {
    return all().stream().filter(webhook -> webhook.id().equals(id)).findFirst();
  }

  boolean anyWants(WebhookEventType type) {
    for (Webhook webhook : all()) {
      if (webhook.settings().wants(type)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the IDs of the webhooks that subscribe to an event and whose settings pass a test. */
  List<String> recipients(WebhookEventType type, Predicate<WebhookSettings> matches) {
    return all().stream()
        .filter(webhook -> webhook.settings().wants(type) && matches.test(webhook.settings()))
        .map(Webhook::id)
        .toList();
  }
}
