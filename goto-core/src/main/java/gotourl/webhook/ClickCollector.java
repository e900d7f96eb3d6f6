package gotourl.webhook;

import gotourl.click.Click;
import gotourl.click.LinkCounts;
import gotourl.click.Orphan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects clicks between two batches. Thread-safe. During a flood, clicks lose their details and
 * are only counted by link, so that a webhook adds next to nothing to the cost of a redirect.
 */
final class ClickCollector {
  /** The number of clicks per second that can keep their details indefinitely. */
  static final int DETAILS_PER_SECOND = 500;

  /** The number of further clicks that keep their details before a flood begins. They take 1 MB. */
  static final int MAX_DETAILS = 5_000;

  /** The limit on links whose clicks are counted, at which they take up to 3 MiB. */
  static final int MAX_LINKS = 1 << 16;

  /** The number of seconds for which the clicks of a flood are added up. */
  static final int SECONDS_PER_TALLY = 30;

  /**
   * Some clicks on one link.
   *
   * @param time when the click happened, or when the counting began
   * @param details the click, or null if the clicks were only counted
   */
  record Clicks(long link, Instant time, long count, long bots, @Nullable Click details) {}

  private record Tally(LinkCounts all, LinkCounts bots) {
    Tally() {
      this(new LinkCounts(), new LinkCounts());
    }
  }

  private List<Click> detailed = new ArrayList<>();
  private Tally tally = new Tally();
  private int tallySeconds;
  private int allowance = MAX_DETAILS;

  /** The number of clicks since the last {@link #take} that were only counted. */
  private long counted;

  private long dropped;

  synchronized void addAll(List<Click> clicks) {
    for (Click click : clicks) {
      add(click);
    }
  }

  private void add(Click click) {
    if (Orphan.isOrphan(click.link())) {
      return;
    }
    if (allowance > 0) {
      allowance--;
      detailed.add(click);
      return;
    }
    counted++;
    if (tally.all.size() == MAX_LINKS && tally.all.count(click.link()) == 0) {
      dropped++;
      return;
    }
    long millis = click.time().toEpochMilli();
    tally.all.add(click.link(), millis);
    if (click.isBot()) {
      tally.bots.add(click.link(), millis);
    }
  }

  /**
   * Takes the clicks that are due. Call it once a second.
   *
   * @param all whether to take the counted clicks even in the middle of a flood
   */
  List<Clicks> take(boolean all) {
    List<Click> details;
    Tally due = null;
    synchronized (this) {
      boolean isFlood = counted > DETAILS_PER_SECOND;
      counted = 0;
      allowance = isFlood ? 0 : Math.min(MAX_DETAILS, allowance + DETAILS_PER_SECOND);
      details = detailed;
      detailed = new ArrayList<>();
      if (all
          || !isFlood
          || ++tallySeconds >= SECONDS_PER_TALLY
          || tally.all.size() > MAX_LINKS / 2) {
        due = tally;
        tally = new Tally();
        tallySeconds = 0;
      }
    }
    List<Clicks> taken = new ArrayList<>();
    details.forEach(click ->
        taken.add(new Clicks(click.link(), click.time(), 1, click.isBot() ? 1 : 0, click)));
    if (due != null) {
      Instant began = Instant.ofEpochMilli(due.all.millis());
      LinkCounts bots = due.bots;
      due.all.forEach(
          (link, count) -> taken.add(new Clicks(link, began, count, bots.count(link), null)));
    }
    return taken;
  }

  /** Returns the number of clicks for which there was no room. */
  synchronized long dropped() {
    return dropped;
  }
}
