package gotourl.webhook;

import gotourl.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Loads and saves the stored state of each webhook. Thread-safe, and its methods block. */
final class DeliveryStates {
  private static final Logger LOG = System.getLogger(DeliveryStates.class.getName());

  /** The state of a {@link DeliveryQueue}, which only the leading server writes. */
  private static final String QUEUE = "queue-";

  /** The deliveries that admins have asked for, which any server writes. */
  private static final String MANUAL = "manual-";

  private static final JsonObject<List<Delivery>> MANUAL_STATE =
      new JsonObject<List<Delivery>>().field(Delivery.LIST, deliveries -> deliveries);

  private final WebhookStore store;

  DeliveryStates(WebhookStore store) {
    this.store = store;
  }

  Map<?, ?> loadQueue(String webhook) throws IOException {
    return load(QUEUE + webhook);
  }

  void saveQueue(String webhook, String state) throws IOException {
    store.saveState(QUEUE + webhook, state);
  }

  /** Returns the recent deliveries, newest first. */
  List<Delivery> deliveries(String webhook) throws IOException {
    return Stream.concat(
            Delivery.LIST.in(load(MANUAL + webhook)).stream(),
            Delivery.LIST.in(loadQueue(webhook)).stream())
        .sorted(Comparator.comparing(Delivery::time).reversed())
        .toList();
  }

  synchronized void addManual(String webhook, Delivery delivery) throws IOException {
    List<Delivery> deliveries =
        Stream.concat(Stream.of(delivery), Delivery.LIST.in(load(MANUAL + webhook)).stream())
            .limit(Delivery.MAX_KEPT)
            .toList();
    store.saveState(MANUAL + webhook, MANUAL_STATE.toText(deliveries));
  }

  /** Deletes the states of the webhooks that pass a test. */
  void deleteIf(Predicate<String> isDeleted) throws IOException {
    for (String name : store.stateNames()) {
      if (isDeleted.test(name.substring(name.indexOf('-') + 1))) {
        store.deleteState(name);
      }
    }
  }

  private Map<?, ?> load(String name) throws IOException {
    Optional<String> text = store.loadState(name);
    try {
      return text.map(StoredFields::parse).orElse(Map.of());
    } catch (IllegalArgumentException e) {
      LOG.log(
          Level.WARNING,
          "the webhook state " + name + " is damaged, so some events may be sent again");
      store.deleteState(name);
      return Map.of();
    }
  }
}
