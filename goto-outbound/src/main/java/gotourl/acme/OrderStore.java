package gotourl.acme;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Holds the open order of each served domain and saves it in its own file. Not thread-safe. */
final class OrderStore {

  private static final Logger LOG = System.getLogger(CertificateManager.class.getName());

  private static final String SUFFIX = ".order";

  private final FileStore files;
  private final Map<String, OpenOrder> byName = new HashMap<>();
  private final Set<String> unsaved = new HashSet<>();

  OrderStore(FileStore files) {
    this.files = files;
  }

  @Nullable OpenOrder of(String name) {
    return byName.get(name);
  }

  void restore(String name) {
    try {
      Optional<String> text = files.read(name + SUFFIX);
      withdraw(name);
      if (text.isPresent()) {
        byName.put(
            name,
            OpenOrder.parse(name, text.get()).orElseThrow(() -> new IOException("it is damaged")));
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot resume the order in {0}: {1}", name + SUFFIX, e.getMessage());
    }
  }

  /** Adds an order in memory only; {@link #save} makes it durable. */
  void add(OpenOrder order) {
    byName.put(order.name(), order);
    unsaved.add(order.name());
  }

  void save(OpenOrder order) throws IOException {
    if (unsaved.contains(order.name())) {
      files.write(order.name() + SUFFIX, order.text());
      unsaved.remove(order.name());
    }
  }

  /** Updates an order's failure count. The order can be resumed even if this update is lost. */
  void update(OpenOrder order) {
    byName.put(order.name(), order);
    try {
      files.write(order.name() + SUFFIX, order.text());
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot update {0}: {1}", order.name() + SUFFIX, e.getMessage());
    }
  }

  /** Removes a domain's order from memory. Its file is kept in case the domain is added again. */
  void withdraw(String name) {
    byName.remove(name);
    unsaved.remove(name);
  }

  void delete(String name) {
    withdraw(name);
    try {
      if (files.read(name + SUFFIX).isPresent()) {
        files.delete(name + SUFFIX);
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot delete {0}: {1}", name + SUFFIX, e.getMessage());
    }
  }

  /** Deletes the expired orders of domains that are no longer served. */
  void deleteUnused(List<String> served, Instant now) {
    try {
      for (String file : files.names()) {
        String name = file.endsWith(SUFFIX) ? file.substring(0, file.lastIndexOf(SUFFIX)) : "";
        if (!name.isEmpty() && !served.contains(name)) {
          Optional<OpenOrder> order = files.read(file).flatMap(text -> OpenOrder.parse(name, text));
          if (order.isPresent() && order.get().expires().isBefore(now)) {
            files.delete(file);
          }
        }
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot delete expired orders: " + e.getMessage());
    }
  }
}
