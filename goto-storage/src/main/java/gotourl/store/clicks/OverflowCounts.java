package gotourl.store.clicks;

import gotourl.click.Click;
import gotourl.click.Orphan;
import gotourl.store.clicks.column.ClickTotals;
import java.lang.foreign.Arena;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Per-link counts of the clicks that do not fit in memory while the disk is unwritable. They take 8
 * bytes per link, off the heap. Not thread-safe.
 */
final class OverflowCounts {

  private Arena arena = newArena();
  private ClickTotals links = new ClickTotals(arena);

  /** The counts of orphan visits, indexed by the absolute value of their link number. */
  private ClickTotals orphans = new ClickTotals(arena);

  private long size;

  /** The time of the first overflow click. All overflow clicks are stored with this time. */
  private Instant time = Instant.EPOCH;

  private long next;

  void add(Click click) {
    if (size == 0) {
      time = click.time();
    }
    size++;
    boolean isOrphan = Orphan.isOrphan(click.link());
    (isOrphan ? orphans : links).add(Math.abs(click.link()), 1, click.isBot() ? 1 : 0);
  }

  long size() {
    return size;
  }

  /** Removes up to {@code max} clicks and passes them to the consumer, without details. */
  void drain(int max, Consumer<Click> consumer) {
    boolean isOrphans = links.count().total() == 0;
    next =
        (isOrphans ? orphans : links)
            .drain(
                Math.max(0, next),
                max,
                (link, clicks, bots) -> {
                  size -= clicks;
                  for (int i = 0; i < clicks; i++) {
                    consumer.accept(click(isOrphans ? -link : link, i < bots));
                  }
                });
    if (size == 0) {
      arena.close();
      arena = newArena();
      links = new ClickTotals(arena);
      orphans = new ClickTotals(arena);
    }
  }

  @SuppressWarnings("MustBeClosedChecker") // It is closed when the last click has been drained.
  private static Arena newArena() {
    return Arena.ofShared();
  }

  private Click click(long link, boolean isBot) {
    return new Click(link, time, 0, isBot, "", "", "", "", "", "", "", 0);
  }
}
