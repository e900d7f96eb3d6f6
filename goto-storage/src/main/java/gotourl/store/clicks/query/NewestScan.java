package gotourl.store.clicks.query;

import static gotourl.store.clicks.column.ClickBlock.MINUTE;
import static java.util.Comparator.comparingLong;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.ListedClick;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.ClickReader;
import gotourl.store.clicks.column.ClickSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Lists the newest clicks that match a filter. The scan starts with the minute before the
 * pagination cursor and repeatedly widens the time window by a factor of eight until the page is
 * full. This way, only a few exact timestamps have to be read.
 */
public final class NewestScan {

  private static final int GROWTH = 8;

  /**
   * A candidate for the page of newest clicks.
   *
   * @param order sorts the clicks of a link by arrival
   */
  private record Candidate(long second, long link, long order, ClickBlock block, int row) {}

  private static final Comparator<Candidate> ORDER =
      comparingLong(Candidate::second)
          .thenComparingLong(Candidate::link)
          .thenComparingLong(Candidate::order);

  private final List<ClickBlock> blocks;
  private final ClickFilter filter;
  private final ClickCursor after;
  private final int limit;
  private final QueryBudget budget;

  private NewestScan(
      List<ClickBlock> blocks,
      ClickFilter filter,
      ClickCursor after,
      int limit,
      QueryBudget budget) {
    this.blocks = blocks;
    this.filter = filter;
    this.after = after;
    this.limit = limit;
    this.budget = budget;
  }

  /** Returns the clicks that follow the cursor, newest first. */
  public static List<ListedClick> newest(
      ClickFilter filter,
      ClickCursor after,
      int limit,
      ClickSnapshot snapshot,
      QueryBudget budget) {
    List<ClickBlock> blocks =
        snapshot.blocks(filter.links()).stream().filter(block -> block.rows() > 0).toList();
    return new NewestScan(blocks, filter, after, limit, budget).listed();
  }

  private List<ListedClick> listed() {
    long earliest = blocks.stream().mapToLong(ClickBlock::earliest).min().orElse(0);
    long latest = blocks.stream().mapToLong(ClickBlock::end).max().orElse(0);
    long until = Math.min(Math.min(latest, filter.until().getEpochSecond()), endOf(after));
    long from = Math.max(earliest, filter.from().getEpochSecond());
    PriorityQueue<Candidate> newest = new PriorityQueue<>(ORDER);
    long window = MINUTE;
    while (from < until && newest.size() < limit) {
      newest.clear();
      long start = Math.max(from, until - window);
      find(Math.max(from, start / MINUTE * MINUTE), until, newest);
      if (start == from) {
        break;
      }
      window *= GROWTH;
    }
    List<Candidate> sorted = new ArrayList<>(newest);
    sorted.sort(ORDER.reversed());
    return withCursors(sorted);
  }

  /** Returns the end of the minute that contains the cursor's time, in Unix seconds. */
  private static long endOf(ClickCursor cursor) {
    return cursor.second() == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : (cursor.second() / MINUTE + 1) * MINUTE;
  }

  private void find(long from, long until, PriorityQueue<Candidate> newest) {
    Periods window = new Periods(new long[] {from, until});
    int[] index = {0};
    for (int i = 0; i < blocks.size(); i++) {
      budget.checkCancelled();
      ClickBlock block = blocks.get(i);
      LinkCursor links = block.links();
      Batch batch = new Batch();
      long before = (long) i << Integer.SIZE;
      ClickScan.scan(
          block,
          filter,
          window,
          (first, rows, count, periodOf) -> {
            for (int each = 0; each < count; each++) {
              int row = first + rows[each];
              long second = block.second(row, batch);
              if (isTooOld(newest, second)) {
                continue;
              }
              long link = links.at(row);
              if (follows(second, link, index)) {
                newest.add(new Candidate(second, link, before | row, block, row));
                if (newest.size() > limit) {
                  newest.remove();
                }
              }
            }
          });
    }
  }

  /** Returns whether the page is already full of newer clicks. */
  private boolean isTooOld(PriorityQueue<Candidate> newest, long second) {
    return newest.size() == limit && second < newest.element().second() && second != after.second();
  }

  /**
   * Returns whether a click comes after the pagination cursor in the listing order.
   *
   * @param index a running count of the clicks seen so far that have the same link and timestamp as
   *     the cursor
   */
  private boolean follows(long second, long link, int[] index) {
    if (second == after.second() && link == after.link()) {
      return index[0]++ < after.index();
    }
    return second < after.second() || (second == after.second() && link < after.link());
  }

  /**
   * Computes the pagination cursor of each click, which requires counting the clicks that share its
   * link and second. Only the last such group can be cut off by the end of the page, so all other
   * groups can be counted within the page.
   */
  private List<ListedClick> withCursors(List<Candidate> sorted) {
    IdentityHashMap<ClickBlock, ClickReader> readers = new IdentityHashMap<>();
    Batch batch = new Batch();
    List<ListedClick> listed = new ArrayList<>();
    for (int start = 0; start < sorted.size(); ) {
      Candidate first = sorted.get(start);
      int end = start;
      while (end < sorted.size() && isSame(first, sorted.get(end))) {
        end++;
      }
      int index = end < sorted.size() ? end - start : count(first);
      for (; start < end; start++) {
        Candidate found = sorted.get(start);
        index--;
        ClickReader reader =
            readers.computeIfAbsent(found.block, block -> new ClickReader(block, batch));
        listed.add(
            new ListedClick(
                new ClickCursor(found.second, found.link, index),
                reader.click(found.row, found.link)));
      }
    }
    return listed;
  }

  private static boolean isSame(Candidate one, Candidate other) {
    return one.second == other.second && one.link == other.link;
  }

  /**
   * Returns how many clicks after the page cursor have the same link and timestamp as this click.
   */
  private int count(Candidate one) {
    long minute = one.second / MINUTE * MINUTE;
    Periods periods = new Periods(new long[] {minute, minute + MINUTE});
    ClickFilter ofLink = filter.on(LinkNumbers.of(one.link));
    int[] count = {0};
    for (ClickBlock block : blocks) {
      Batch batch = new Batch();
      ClickScan.scan(
          block,
          ofLink,
          periods,
          (from, rows, selected, periodOf) -> {
            for (int i = 0; i < selected; i++) {
              count[0] += block.second(from + rows[i], batch) == one.second ? 1 : 0;
            }
          });
    }
    boolean isAtCursor = one.second == after.second() && one.link == after.link();
    return isAtCursor ? Math.min(count[0], after.index()) : count[0];
  }
}
