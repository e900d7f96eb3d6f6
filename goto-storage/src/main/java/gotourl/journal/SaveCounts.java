package gotourl.journal;

import gotourl.journal.Save.Refusal;
import gotourl.metrics.Histogram;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.metrics.ThreadCounters;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/** Metrics for the save loop: saves, batch sizes and rejected saves by reason. */
final class SaveCounts {

  private static final int SAVED = 0;

  private final ThreadCounters saves = new ThreadCounters(1);
  private final Histogram batchSaves = Histogram.ofCounts();

  /** The rejected saves by reason. The constructor adds all keys, so reads need no lock. */
  private final Map<Refusal, AtomicLong> refused = new EnumMap<>(Refusal.class);

  SaveCounts() {
    for (Refusal refusal : Refusal.values()) {
      refused.put(refusal, new AtomicLong());
    }
  }

  /** Counts a saved batch. Only the save loop may call this. */
  void saved(int count) {
    saves.add(SAVED, count);
    batchSaves.recordSingleThreaded(count, 1);
  }

  void refused(Refusal refusal) {
    of(refusal).getAndIncrement();
  }

  void measure(Metrics metrics) {
    metrics.read(Metric.SAVES, () -> saves.get(SAVED));
    metrics.read(Metric.BATCH_SAVES, List.of(batchSaves));
    for (Refusal refusal : Refusal.values()) {
      metrics.read(Metric.SAVES_REFUSED, refusal.name().toLowerCase(Locale.ROOT), of(refusal)::get);
    }
  }

  private AtomicLong of(Refusal refusal) {
    return Objects.requireNonNull(refused.get(refusal));
  }
}
