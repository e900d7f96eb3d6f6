package gotourl.store.clicks.query;

import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.ClickSnapshot;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

public final class LinkScan {

  private static final long NEVER = Long.MIN_VALUE;

  private LinkScan() {}

  /**
   * Returns the time of each link's last click. The blocks are scanned once, newest first. A sorted
   * block is searched only for the links whose last click could be in that block.
   */
  public static Map<Long, Instant> last(LinkNumbers links, ClickSnapshot snapshot) {
    Batch batch = new Batch();
    LinkIndexes indexes = new LinkIndexes(links);
    long[] last = new long[links.size()];
    Arrays.fill(last, NEVER);
    for (ClickBlock block : snapshot.blocks(links).reversed()) {
      LinkNumbers open =
          block.isSorted()
              ? LinkNumbers.of(
                  links.stream().filter(link -> last[indexes.of(link)] < block.end()).toArray())
              : links;
      if (block.rows() > 0 && open.size() > 0) {
        LinkCursor cursor = block.links();
        block.ranges(
            open,
            (from, until) -> {
              if (block.isSorted()) {
                int index = indexes.of(cursor.at(from));
                last[index] = Math.max(last[index], block.last(from, until, batch));
                return;
              }
              for (int row = from; row < until; row++) {
                int index = indexes.of(cursor.at(row));
                if (index >= 0) {
                  last[index] = Math.max(last[index], block.second(row, batch));
                }
              }
            });
      }
    }
    Map<Long, Instant> times = new HashMap<>();
    for (int index = 0; index < last.length; index++) {
      if (last[index] != NEVER) {
        times.put(links.get(index), Instant.ofEpochSecond(last[index]));
      }
    }
    return times;
  }

  /** Counts all clicks of a link by this audience. */
  public static long total(long link, Audience audience, ClickSnapshot snapshot) {
    ClickFilter filter = ClickFilter.of(LinkNumbers.of(link)).by(audience);
    long[] total = {0};
    for (ClickBlock block : snapshot.blocks(filter.links())) {
      if (block.rows() > 0) {
        Periods whole = new Periods(new long[] {block.earliest(), block.end()});
        ClickScan.scan(block, filter, whole, (_, _, count, _) -> total[0] += count);
      }
    }
    return total[0];
  }

  /** Returns each link's number of clicks per period. */
  public static int[][] clicks(
      long[] links, Periods periods, Audience audience, ClickSnapshot snapshot) {
    LinkNumbers distinct = LinkNumbers.of(links);
    LinkIndexes indexes = new LinkIndexes(distinct);
    int[][] counts = new int[distinct.size()][periods.count()];
    ClickFilter filter = ClickFilter.of(distinct).by(audience);
    for (ClickBlock block : snapshot.blocks(filter.links())) {
      LinkCursor cursor = block.links();
      ClickScan.scan(
          block,
          filter,
          periods,
          (from, rows, count, periodOf) -> {
            for (int i = 0; i < count; i++) {
              int index = indexes.of(cursor.at(from + rows[i]));
              if (index >= 0) {
                counts[index][periodOf[rows[i]]]++;
              }
            }
          });
    }
    return Arrays.stream(links).mapToObj(link -> counts[indexes.of(link)]).toArray(int[][]::new);
  }
}
