package gotourl.store.cassandra.list;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import java.time.Duration;
import java.util.Set;

/** Remembers which labels an {@link EntryScan} could query through the index. Thread-safe. */
final class LabelFrequencies {

  private static final int MAX_LABELS = 10_000;
  private static final Duration TTL = Duration.ofMinutes(10);

  /** How long a label is treated as frequent after its index query failed. */
  private static final Duration UNKNOWN_TTL = Duration.ofMinutes(1);

  private record Finding(boolean isFrequent, Duration ttl) {}

  private final Cache<String, Finding> findings =
      Caffeine.newBuilder()
          .maximumSize(MAX_LABELS)
          .expireAfter(Expiry.<String, Finding>writing((_, finding) -> finding.ttl))
          .build();

  void record(String label, boolean isFrequent) {
    findings.put(label, new Finding(isFrequent, TTL));
  }

  void recordFailure(String label) {
    findings.put(label, new Finding(true, UNKNOWN_TTL));
  }

  /** Returns whether one of these labels is known to be frequent. */
  boolean hasFrequent(Set<String> labels) {
    return findings.getAllPresent(labels).values().stream().anyMatch(Finding::isFrequent);
  }

  /** Returns whether all these labels are known to be rare. */
  boolean areRare(Set<String> labels) {
    return findings.getAllPresent(labels).size() == labels.size() && !hasFrequent(labels);
  }
}
