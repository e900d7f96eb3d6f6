package gotourl.store.clicks.column;

import gotourl.click.Periods;

/** Maps times to periods. It is optimized for consecutive times in one period. Not thread-safe. */
public final class PeriodFinder {

  private final Periods periods;
  private int found = -1;

  /** The time range for which {@link #found} is valid. */
  private long from = Long.MAX_VALUE;

  private long until = Long.MIN_VALUE;

  /** The length of each period if all are equally long, otherwise 0. */
  private final long step;

  public PeriodFinder(Periods periods) {
    this.periods = periods;
    this.step = step(periods.starts());
  }

  private static long step(long[] starts) {
    long step = starts[1] - starts[0];
    for (int i = 2; i < starts.length; i++) {
      if (starts[i] - starts[i - 1] != step) {
        return 0;
      }
    }
    return step;
  }

  /** Returns the period that contains a time in Unix seconds, or -1 if there is none. */
  public int of(long second) {
    if (step > 0) {
      long start = periods.starts()[0];
      int period = second < start ? -1 : (int) Math.min((second - start) / step, periods.count());
      return period == periods.count() ? -1 : period;
    }
    if (second < from || second >= until) {
      found = periods.of(second);
      from = found < 0 ? Long.MAX_VALUE : periods.starts()[found];
      until = found < 0 ? Long.MIN_VALUE : periods.starts()[found + 1];
    }
    return found;
  }
}
