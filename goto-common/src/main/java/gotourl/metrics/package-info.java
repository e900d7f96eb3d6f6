/**
 * Metrics. {@link gotourl.metrics.Metric} is the table of all metrics; {@link
 * gotourl.metrics.Metrics} collects their values and exports them for Prometheus.
 *
 * <p>This package imports no other package of Goto, so that every package may use it. Each
 * component counts in its own {@link gotourl.metrics.ThreadCounters}, {@link
 * gotourl.metrics.Histogram} or existing fields, and registers them once; they are read only when
 * metrics are scraped. Label values are constants or names that the operator chose: a request can
 * never create a new one.
 */
@NullMarked
package gotourl.metrics;

import org.jspecify.annotations.NullMarked;
