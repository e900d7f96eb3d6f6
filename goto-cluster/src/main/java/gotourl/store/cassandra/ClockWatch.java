package gotourl.store.cassandra;

import gotourl.concurrent.Intervals;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Compares this server's clock with those of the nodes, which have the type {@code N}. */
final class ClockWatch<N> {

  private static final Logger LOG = System.getLogger(ClockWatch.class.getName());

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Supplier<List<N>> nodes;
  private final Function<N, CompletionStage<Instant>> readTime;
  private final InstantSource clock;
  private final Map<N, Duration> offsets = new ConcurrentHashMap<>();
  private Instant askedAt = Instant.EPOCH;

  ClockWatch(
      Supplier<List<N>> nodes,
      Function<N, CompletionStage<Instant>> readTime,
      InstantSource clock) {
    this.nodes = nodes;
    this.readTime = readTime;
    this.clock = clock;
  }

  /** Asks the nodes if it is time to, without waiting. Call it periodically from one thread. */
  void refresh() {
    if (Intervals.hasPassed(INTERVAL, askedAt, clock.instant())) {
      List<N> all = nodes.get();
      offsets.keySet().retainAll(all);
      all.forEach(this::ask);
      askedAt = clock.instant();
    }
  }

  private void ask(N node) {
    Instant sent = clock.instant();
    var _ =
        readTime
            .apply(node)
            .whenComplete((time, failure) -> {
              if (failure == null) {
                offsets.put(node, certainOffset(sent, time, clock.instant()));
              } else {
                offsets.remove(node);
                LOG.log(Level.DEBUG, "cannot read the clock of " + node, failure);
              }
            });
  }

  /**
   * Returns the smallest offset that explains a response. The node has read its clock at any moment
   * of the round trip, and has rounded down to milliseconds, so a delay cannot add to the result.
   */
  private static Duration certainOffset(Instant sent, Instant ofNode, Instant received) {
    if (received.isBefore(ofNode)) {
      return Duration.between(ofNode, received);
    }
    Duration ahead = Duration.between(ofNode.plusMillis(1), sent);
    return ahead.isPositive() ? ahead : Duration.ZERO;
  }

  /**
   * Returns how far this server's clock is at least ahead of most nodes, or behind them if it is
   * negative. It is empty if no node has responded.
   */
  Optional<Duration> offset() {
    List<Duration> sorted =
        offsets.values().stream().sorted(Comparator.comparing(Duration::abs)).toList();
    return sorted.isEmpty() ? Optional.empty() : Optional.of(sorted.get((sorted.size() - 1) / 2));
  }
}
