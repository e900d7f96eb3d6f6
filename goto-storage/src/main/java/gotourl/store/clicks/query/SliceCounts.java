package gotourl.store.clicks.query;

import gotourl.click.Periods;
import java.util.Arrays;
import java.util.List;

/**
 * The totals that several queries share. Time is cut into slices wherever one of their periods
 * starts or ends, so each period is a sum of slices. Not thread-safe.
 */
final class SliceCounts {

  final Periods slices;
  final long[] clicks;
  final long[] bots;
  final long[] visitors;
  final long[] withoutVisitor;

  /** The slices whose visitor counts may be inexact. */
  final boolean[] isEstimated;

  SliceCounts(List<Periods> all) {
    slices =
        new Periods(
            all.stream().flatMapToLong(each -> Arrays.stream(each.starts())).sorted().toArray());
    isEstimated = new boolean[slices.count()];
    clicks = new long[slices.count()];
    bots = new long[slices.count()];
    visitors = new long[slices.count()];
    withoutVisitor = new long[slices.count()];
  }

  /** Adds up the slices for the periods of one query. */
  PeriodCounts sum(Periods periods) {
    PeriodCounts counts = new PeriodCounts(periods.count());
    for (int slice = 0; slice < slices.count(); slice++) {
      int period = periods.of(slices.starts()[slice]);
      if (period >= 0) {
        counts.clicks()[period] += clicks[slice];
        counts.visitors()[period] += visitors[slice];
        counts.addBots(bots[slice]);
        counts.addClicksWithoutVisitor(withoutVisitor[slice]);
        if (isEstimated[slice]) {
          counts.markVisitorsEstimated();
        }
      }
    }
    return counts;
  }
}
