package gotourl.link.ranking;

import gotourl.click.ClickStore.Rank;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;

/** Keeps the best ranks that follow a position, in {@link LinkRanking#ORDER}. Not thread-safe. */
public final class TopRanks {
  private final NavigableSet<Rank> best = new TreeSet<>(LinkRanking.ORDER);
  private final Rank after;
  private final int limit;

  /** The last rank once the limit is reached. Until then, every rank is better than this one. */
  private Rank worst = new Rank(Long.MIN_VALUE, Long.MIN_VALUE);

  public TopRanks(Rank after, int limit) {
    this.after = after;
    this.limit = limit;
  }

  /** Returns whether this rank is better than the last one that is kept. */
  boolean hasRoomFor(long clicks, long link) {
    return clicks > worst.clicks() || (clicks == worst.clicks() && link > worst.link());
  }

  boolean wants(long clicks, long link) {
    return hasRoomFor(clicks, link)
        && (clicks < after.clicks() || (clicks == after.clicks() && link < after.link()));
  }

  public void offer(long clicks, long link) {
    if (wants(clicks, link) && best.add(new Rank(clicks, link)) && best.size() >= limit) {
      if (best.size() > limit) {
        best.removeLast();
      }
      worst = best.last();
    }
  }

  public SequencedSet<Rank> ranks() {
    return best;
  }

  /** Returns whether the ranks were cut off after this one, so that those after it are unknown. */
  boolean endsAt(Rank rank) {
    return rank.equals(worst);
  }
}
