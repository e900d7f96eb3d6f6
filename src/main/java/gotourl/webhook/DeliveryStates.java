package gotourl.webhook;

import gotourl.json.JsonTree;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loads and saves the stored state of each webhook. Thread-safe, and its methods block. */
final class DeliveryStates {
  private static final Logger LOG = System.getLogger(DeliveryStates.class.getName());

  /** The state of a {@link DeliveryQueue}, which only the leading server writes. */
  private static final String QUEUE = "queue-";

  /** The deliveries that admins have asked for, which any server writes. */
  private static final String MANUAL = "manual-";

  private static final StoredJson EMPTY = new StoredJson(Map.of());

  private final WebhookStore store;

  DeliveryStates(WebhookStore store) {
    this.store = store;
  }

  StoredJson loadQueue(String webhook) throws IOException {
    return load(QUEUE + webhook);
  }

  void saveQueue(String webhook, Map<String, Object> state) throws IOException {
    store.saveState(QUEUE + webhook, JsonTree.write(state));
  }

  /** Returns the recent deliveries, newest first. */
  List<Delivery> deliveries(String webhook) throws IOException {
    return Stream.concat(
            Delivery.listIn(load(MANUAL + webhook)).stream(),
            Delivery.listIn(loadQueue(webhook)).stream())
        .sorted(Comparator.comparing(Delivery::time).reversed())
        .toList();
  }

  synchronized void addManual(String webhook, Delivery delivery) throws IOException {
    List<Map<String, @Nullable Object>> deliveries =
        Stream.concat(Stream.of(delivery), Delivery.listIn(load(MANUAL + webhook)).stream())
            .limit(Delivery.MAX_KEPT)
            .map(Delivery::toJson)
            .toList();
    store.saveState(MANUAL + webhook, JsonTree.write(Map.of("deliveries", deliveries)));
  }

  /** Deletes the states of the webhooks that pass a test. */
  void deleteIf(Predicate<String> isDeleted) throws IOException {
    for (String name : store.stateNames()) {
      if (isDeleted.test(name.substring(name.indexOf('-') + 1))) {
        store.deleteState(name);
      }
    }
  }

  private StoredJson load(String name) throws IOException {
    Optional<String> text = store.loadState(name);
    try {
      return text.map(StoredJson::parse).orElse(EMPTY);
    } catch (IllegalArgumentException e) {
      LOG.log(
          Level.WARNING,
          "the webhook state " + name + " is damaged, so some events may be sent again");
      store.deleteState(name);
      return EMPTY;
    }
  }
}
