package gotourl.metrics;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A registry of metrics, which exports them in the text format of Prometheus. The components
 * register their sources while the server is assembled. {@link #text} may be called on any thread,
 * and may block while sources are read.
 */
public final class Metrics {

  public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

  /** A supplier of a metric's value, together with its labels. */
  private record Source<T>(Labels labels, T reading) {}

  private final Map<Metric, List<Source<DoubleSupplier>>> numbers = new EnumMap<>(Metric.class);
  private final Map<Metric, Supplier<Map<String, Double>>> changing = new EnumMap<>(Metric.class);
  private final Map<Metric, List<Histogram>> histograms = new EnumMap<>(Metric.class);

  /** Registers the source of a metric without a label. */
  public synchronized void read(Metric metric, DoubleSupplier now) {
    require(metric, metric.label().isEmpty() && metric.kind() != Metric.Kind.HISTOGRAM);
    add(metric, Labels.EMPTY, now);
  }

  /**
   * Registers the source of a metric for one value of its label.
   *
   * @param value the label value. It must be one of a few constants, and must never come from a
   *     client
   */
  public synchronized void read(Metric metric, String value, DoubleSupplier now) {
    require(metric, !metric.label().isEmpty() && metric.kind() != Metric.Kind.HISTOGRAM);
    add(metric, Labels.of(metric.label(), value), now);
  }

  /**
   * Registers a gauge or counter whose label values change over time.
   *
   * @param now returns the current readings, keyed by label value. There must be only a few label
   *     values, and they must be chosen by the operator, never by a client
   */
  public synchronized void readEach(Metric metric, Supplier<Map<String, Double>> now) {
    require(metric, !metric.label().isEmpty() && metric.kind() != Metric.Kind.HISTOGRAM);
    require(metric, !has(metric) && changing.put(metric, now) == null);
  }

  /** Registers a histogram metric that sums several histograms with the same buckets. */
  public synchronized void read(Metric metric, List<Histogram> parts) {
    require(metric, metric.kind() == Metric.Kind.HISTOGRAM && !parts.isEmpty());
    require(metric, histograms.put(metric, List.copyOf(parts)) == null);
  }

  private void add(Metric metric, Labels labels, DoubleSupplier now) {
    List<Source<DoubleSupplier>> sources = numbers.computeIfAbsent(metric, _ -> new ArrayList<>());
    require(metric, sources.stream().noneMatch(source -> source.labels().equals(labels)));
    sources.add(new Source<>(labels, now));
  }

  private static void require(Metric metric, boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException(
          metric + " is registered twice, or with the wrong type or label");
    }
  }

  public synchronized boolean has(Metric metric) {
    return numbers.containsKey(metric)
        || changing.containsKey(metric)
        || histograms.containsKey(metric);
  }

  public synchronized byte[] text() {
    List<MetricSnapshot> all = new ArrayList<>();
    for (Metric metric : Metric.values()) {
      if (has(metric)) {
        all.add(snapshot(metric));
      }
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create()
          .write(out, new MetricSnapshots(all), EscapingScheme.UNDERSCORE_ESCAPING);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return out.toByteArray();
  }

  private MetricSnapshot snapshot(Metric metric) {
    MetricMetadata metadata = new MetricMetadata(metric.baseName(), metric.help());
    return switch (metric.kind()) {
      case COUNTER ->
          new CounterSnapshot(
              metadata,
              points(
                  metric,
                  source ->
                      new CounterDataPointSnapshot(
                          source.reading().getAsDouble(), source.labels(), null, 0)));
      case GAUGE ->
          new GaugeSnapshot(
              metadata,
              points(
                  metric,
                  source ->
                      new GaugeDataPointSnapshot(
                          source.reading().getAsDouble(), source.labels(), null)));
      case HISTOGRAM -> {
        Histogram.Reading read = Histogram.read(histograms.getOrDefault(metric, List.of()));
        yield new HistogramSnapshot(
            metadata,
            List.of(
                new HistogramDataPointSnapshot(
                    ClassicHistogramBuckets.of(read.bounds(), read.counts()),
                    read.sum(),
                    Labels.EMPTY,
                    null,
                    0)));
      }
    };
  }

  private <P> List<P> points(Metric metric, Function<Source<DoubleSupplier>, P> point) {
    List<Source<DoubleSupplier>> sources = new ArrayList<>(numbers.getOrDefault(metric, List.of()));
    changing
        .getOrDefault(metric, Map::of)
        .get()
        .forEach((value, number) ->
            sources.add(new Source<>(Labels.of(metric.label(), value), () -> number)));
    return sources.stream().map(point).toList();
  }
}
