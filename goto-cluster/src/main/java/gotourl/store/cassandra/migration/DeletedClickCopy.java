package gotourl.store.cassandra.migration;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.store.cassandra.click.ClusterClicks;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * Takes the clicks out of the cluster that the source has deleted since they were copied. The
 * clicks that the cluster's own servers have counted stay.
 *
 * @param numbers maps a link number in the source to its number in the cluster
 */
public record DeletedClickCopy(ClickStore source, ClusterClicks target, LongUnaryOperator numbers) {

  /**
   * Removes the copied clicks of each 15-minute interval in which the source has fewer. The
   * source's new clicks must have been copied before.
   *
   * @return the links that have lost an interval, whose remaining clicks must be copied again
   */
  public long[] removeIntervals(LinkNumbers links) throws IOException {
    LinkNumbers real =
        LinkNumbers.of(links.stream().filter(link -> !Orphan.isOrphan(link)).toArray());
    Map<Long, ClickStore.Total> totals = ClusterRetry.call(() -> target.totals(real));
    LongStream.Builder affected = LongStream.builder();
    for (long link : links.stream().toArray()) {
      ClickStore.Total copied = totals.get(link);
      boolean hasMore =
          Orphan.isOrphan(link)
              || (copied != null && copied.count().total() > source.count(link).total());
      if (hasMore && removeIntervals(link)) {
        affected.add(link);
      }
    }
    return affected.build().toArray();
  }

  private boolean removeIntervals(long link) throws IOException {
    Map<Long, Long> counts = new HashMap<>();
    source.forEach(
        ClickFilter.of(LinkNumbers.of(link)),
        click -> counts.merge(click.quarterHour(), 1L, Long::sum));
    AtomicBoolean hasRemoved = new AtomicBoolean();
    ClusterRetry.run(() ->
        target.removeMigrated(
            numbers.applyAsLong(link),
            (quarter, count) -> {
              boolean isSurplus = count > counts.getOrDefault(quarter, 0L);
              hasRemoved.compareAndSet(false, isSurplus);
              return isSurplus;
            }));
    return hasRemoved.get();
  }
}
