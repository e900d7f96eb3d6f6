package gotourl.webhook;

import gotourl.click.Click;
import gotourl.click.Orphan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects clicks between two batches. Thread-safe. Above a steady rate, clicks lose their details
 * and are only counted by link, so that a webhook adds next to nothing to the cost of a redirect.
 */
final class ClickCollector {
  /** The number of clicks per second that keep their details. */
  static final int DETAILS_PER_SECOND = 200;

  /** The number of clicks in a burst that keep their details. They take about 1 MB. */
  static final int MAX_DETAILS = 5_000;

  /** The limit on links with counted clicks, which take about 4 MB. */
  static final int MAX_COUNTED_LINKS = 50_000;

  /** Some clicks on one link. If there are several, {@code click} is the first of them. */
  record Clicks(Click click, long count, boolean hasDetails) {}

  private static final class Count {
    private final long firstSecond;
    private long count;

    Count(long firstSecond) {
      this.firstSecond = firstSecond;
    }
  }

  private List<Click> detailed = new ArrayList<>();

  /** The counts by twice the link number, plus one for bots. */
  private Map<Long, Count> counted = new HashMap<>();

  private int allowance = MAX_DETAILS;
  private long dropped;

  synchronized void add(Click click) {
    if (Orphan.isOrphan(click.link())) {
      return;
    }
    if (allowance > 0 && detailed.size() < MAX_DETAILS) {
      allowance--;
      detailed.add(click);
      return;
    }
    Long key = 2 * click.link() + (click.isBot() ? 1 : 0);
    Count count = counted.get(key);
    if (count == null) {
      if (counted.size() >= MAX_COUNTED_LINKS) {
        dropped++;
        return;
      }
      count = new Count(click.time().getEpochSecond());
      counted.put(key, count);
    }
    count.count++;
  }

  /**
   * Takes the clicks of the last second.
   *
   * @param withCounts whether to take the counted clicks even if there is room for more
   */
  List<Clicks> take(boolean withCounts) {
    List<Click> details;
    Map<Long, Count> counts = Map.of();
    synchronized (this) {
      allowance = Math.min(MAX_DETAILS, allowance + DETAILS_PER_SECOND);
      details = detailed;
      detailed = new ArrayList<>();
      if (withCounts || counted.size() > MAX_COUNTED_LINKS / 2) {
        counts = counted;
        counted = new HashMap<>();
      }
    }
    List<Clicks> all = new ArrayList<>();
    details.forEach(click -> all.add(new Clicks(click, 1, true)));
    counts.forEach((key, count) ->
        all.add(
            new Clicks(
                Click.at(key / 2, Instant.ofEpochSecond(count.firstSecond))
                    .bot(key % 2 == 1)
                    .build(),
                count.count,
                false)));
    return all;
  }

  /** Returns the number of clicks for which there was no room. */
  synchronized long dropped() {
    return dropped;
  }
}
