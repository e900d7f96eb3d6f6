package gotourl.store.cassandra.click;

import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.ListedClick;
import gotourl.click.ClickStore.Total;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.store.cassandra.click.BlockStore.Block;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Lists the newest clicks of some links in a cluster. It reads each link's blocks backwards until
 * the page is full, and holds only the page and one block.
 */
final class ClusterNewestScan {

  private static final class Second {
    private int clicks;
  }

  /**
   * A candidate for the page of newest clicks.
   *
   * @param later the number of later selected clicks on the same link in the same second
   */
  private record Candidate(Click click, Second second, int later) {

    ListedClick listed() {
      long time = click.time().getEpochSecond();
      return new ListedClick(new ClickCursor(time, click.link(), second.clicks - 1 - later), click);
    }
  }

  private static final Comparator<Candidate> ORDER =
      comparingLong((Candidate found) -> found.click.time().getEpochSecond())
          .thenComparingLong(found -> found.click.link())
          .thenComparing(comparingInt(Candidate::later).reversed());

  private final BlockStore store;
  private final ClickFilter atAnyTime;
  private final Periods time;
  private final ClickCursor after;
  private final int limit;
  private final QueryBudget budget;
  private final PriorityQueue<Candidate> newest = new PriorityQueue<>(ORDER);

  ClusterNewestScan(
      BlockStore store, ClickFilter filter, ClickCursor after, int limit, QueryBudget budget) {
    this.store = store;
    this.atAnyTime = filter.between(Instant.MIN, Instant.MAX);
    this.time = Periods.one(filter.from(), filter.until());
    this.after = after;
    this.limit = limit;
    this.budget = budget;
  }

  /** Returns the clicks that follow the cursor, newest first. */
  List<ListedClick> newest(LinkNumbers links) {
    if (links.size() == 1) {
      read(links.get(0));
    } else {
      for (LinkNumbers some : links.batches(ClickStore.MAX_CLUSTER_LINKS)) {
        store.totals(some).entrySet().stream()
            .filter(each ->
                ClickTimes.quarter(each.getValue().last()) >= LinkBlock.quarter(time.from()))
            .sorted(Map.Entry.comparingByValue(Comparator.comparing(Total::last).reversed()))
            .takeWhile(each -> !isFullAfter(ClickTimes.quarter(each.getValue().last())))
            .forEachOrdered(each -> read(each.getKey()));
        budget.advance(some.size());
      }
    }
    return newest.stream().sorted(ORDER.reversed()).map(Candidate::listed).toList();
  }

  private boolean isFullAfter(long quarter) {
    return newest.size() == limit && newest.element().click.quarterHour() > quarter;
  }

  private void read(long link) {
    budget.advance(0);
    long first = LinkBlock.quarter(time.starts()[0]);
    long last = LinkBlock.quarter(Math.min(time.starts()[1], after.second()));
    int listed = link == after.link() ? countAtCursor() - after.index() : 0;
    Map<Instant, Second> seconds = new HashMap<>();
    long quarter = Long.MAX_VALUE;
    for (Block block : store.blocks(link, first, last + 1, true)) {
      if (block.key().quarter() != quarter) {
        quarter = block.key().quarter();
        seconds.clear();
        if (isFullAfter(quarter)) {
          return;
        }
      }
      for (Click click : selected(block).reversed()) {
        Second second = seconds.computeIfAbsent(click.time(), _ -> new Second());
        offer(new Candidate(click, second, second.clicks++), listed);
      }
    }
  }

  /**
   * Adds a click to the page if it follows the cursor.
   *
   * @param listed how many clicks on earlier pages have the cursor's link and timestamp
   */
  private void offer(Candidate found, int listed) {
    long second = found.click.time().getEpochSecond();
    long link = found.click.link();
    boolean follows =
        second == after.second()
            ? link < after.link() || (link == after.link() && found.later >= listed)
            : second < after.second();
    if (follows) {
      newest.add(found);
      if (newest.size() > limit) {
        newest.remove();
      }
    }
  }

  /** Returns the number of selected clicks with the same link and timestamp as the page cursor. */
  private int countAtCursor() {
    long quarter = LinkBlock.quarter(after.second());
    int count = 0;
    for (Block block : store.blocks(after.link(), quarter, quarter + 1, false)) {
      for (Click click : selected(block)) {
        count += click.time().getEpochSecond() == after.second() ? 1 : 0;
      }
    }
    return count;
  }

  private List<Click> selected(Block block) {
    budget.advance(0);
    List<Click> clicks = new ArrayList<>();
    LinkBlock.read(
        block,
        click -> {
          if (atAnyTime.has(click) && time.of(click.time().getEpochSecond()) >= 0) {
            clicks.add(click);
          }
        });
    return clicks;
  }
}
