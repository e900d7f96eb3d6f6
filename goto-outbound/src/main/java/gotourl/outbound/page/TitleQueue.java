package gotourl.outbound.page;

import gotourl.outbound.SiteClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The links that are waiting for a title. A busy host does not hold up the links of others. */
final class TitleQueue {

  static final int CAPACITY = 500;

  /** The limit for one host, which keeps a bulk request from filling the queue. */
  static final int MAX_PER_HOST = 100;

  private static final Duration HOST_SPACING = Duration.ofSeconds(1);

  private final SiteClient sites;

  /** The host of each waiting link by its number, oldest first. */
  private final Map<Long, String> waiting = new LinkedHashMap<>();

  private final Map<String, Integer> countByHost = new HashMap<>();
  private long dropped;
  private boolean isClosed;

  TitleQueue(SiteClient sites) {
    this.sites = sites;
  }

  /** Adds a link, or drops it if the queue is full. */
  synchronized void add(long number, String host) {
    String previous = waiting.remove(number);
    if (previous != null) {
      uncount(previous);
    }
    if (waiting.size() >= CAPACITY || countByHost.getOrDefault(host, 0) >= MAX_PER_HOST) {
      dropped++;
      return;
    }
    waiting.put(number, host);
    countByHost.merge(host, 1, Integer::sum);
    notifyAll();
  }

  /** Removes the oldest link whose host may be contacted now, and returns its number. */
  synchronized Optional<Long> poll() {
    for (var links = waiting.entrySet().iterator(); links.hasNext(); ) {
      Map.Entry<Long, String> entry = links.next();
      long number = entry.getKey();
      String host = entry.getValue();
      boolean isPaused = sites.isPaused(host);
      if (isPaused || sites.tryTakeTurn(host, HOST_SPACING).isZero()) {
        links.remove();
        uncount(host);
        if (!isPaused) {
          return Optional.of(number);
        }
        dropped++;
      }
    }
    return Optional.empty();
  }

  /** Waits until {@link #poll} has a result. Returns empty once the queue is closed. */
  synchronized Optional<Long> take() throws InterruptedException {
    while (!isClosed) {
      Optional<Long> next = poll();
      if (next.isPresent()) {
        return next;
      }
      wait(waiting.isEmpty() ? 0 : HOST_SPACING.toMillis());
    }
    return Optional.empty();
  }

  private void uncount(String host) {
    countByHost.computeIfPresent(host, (_, count) -> count == 1 ? null : count - 1);
  }

  synchronized long dropped() {
    return dropped;
  }

  synchronized void close() {
    isClosed = true;
    notifyAll();
  }
}
