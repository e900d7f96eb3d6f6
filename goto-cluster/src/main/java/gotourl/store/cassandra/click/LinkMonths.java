package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Total;
import gotourl.click.LinkNumbers;
import gotourl.store.cassandra.click.LinkMonth.Slice;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PartitionScan;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.StatementWindow;
import gotourl.store.cassandra.session.TimeToLive;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the months in which each link was clicked, and caches their totals up to the {@link
 * CacheHorizon}.
 */
final class LinkMonths {

  private static final int PAGE_LINKS = 256;

  private static final String KEY = " WHERE link = :link AND month = :month";

  /** A month that may have clicks, with its cached total, if any, and the intervals after that. */
  record Listed(Slice uncounted, @Nullable Total total) {
    LinkMonth month() {
      return uncounted.month();
    }
  }

  private final StatementWindow window;
  private final ReplicaBatches batches;
  private final ClickRetention retention;
  private final PreparedQuery add;
  private final PreparedQuery read;
  private final PreparedQuery remove;
  private final PreparedQuery cacheTotal;
  private final PreparedQuery invalidateTotal;

  LinkMonths(CassandraSession session, ClickRetention retention) {
    this.window = new StatementWindow(session);
    this.batches = new ReplicaBatches(session);
    this.retention = retention;
    add =
        session.prepare(
            "INSERT INTO click_months (link, month) VALUES (:link, :month)"
                + " USING TIMESTAMP :written");
    read =
        session.prepare(
            "SELECT month, clicks, bots, last, y_until FROM click_months WHERE link = ?");
    remove = session.prepare("DELETE FROM click_months USING TIMESTAMP :written" + KEY);
    cacheTotal =
        session.prepare(
            "UPDATE click_months USING TIMESTAMP :written AND TTL :life"
                + " SET clicks = :clicks, bots = :bots, last = :last, y_until = :until"
                + KEY);
    invalidateTotal =
        session.prepare(
            "DELETE clicks, bots, last, y_until FROM click_months USING TIMESTAMP :written" + KEY);
  }

  /**
   * Returns the write that lists a block's month. It has the block's timestamp, so that a deletion
   * hides either both or neither.
   */
  BoundStatement insertion(LinkMonth month, Instant recorded) {
    return month.bind(add).setLong("written", ClickTimes.micros(recorded));
  }

  List<Listed> of(LinkNumbers links) {
    List<Listed> listed = new ArrayList<>();
    window.run(
        links.stream().boxed().toList(),
        read::bind,
        (link, rows) -> rows.forEach(row -> listed.add(listed(link, row))));
    return listed;
  }

  Iterable<Long> allLinks() {
    return () -> {
      var scan =
          new PartitionScan(
              window.session(), "click_months", "link", PAGE_LINKS, PartitionScan.START);
      return Stream.iterate(scan, each -> !each.isAtEnd(), each -> each)
          .flatMap(each -> each.next().stream())
          .map(row -> row.getLong("link"))
          .iterator();
    };
  }

  /** Returns the slices that may have blocks in a range of intervals, oldest first. */
  List<Slice> overlapping(LinkNumbers links, long from, long until) {
    return of(links).stream()
        .map(Listed::month)
        .sorted(Comparator.comparingLong(LinkMonth::firstDay))
        .map(month -> month.all().within(from, until))
        .filter(slice -> !slice.isEmpty())
        .toList();
  }

  private static Listed listed(long link, Row row) {
    Slice all = new LinkMonth(link, row.getInt("month")).all();
    Instant last = row.getInstant("last");
    return last == null
        ? new Listed(all, null)
        : new Listed(
            all.within(row.isNull("y_until") ? all.until() : row.getInt("y_until"), all.until()),
            new Total(new Count(row.getLong("clicks"), row.getLong("bots")), last));
  }

  /** Returns the total of each clicked link. It counts and caches what is not cached yet. */
  Map<Long, Total> totals(LinkNumbers links, BlockCounter counter, CacheHorizon horizon) {
    List<Listed> listed = of(links);
    Map<Long, Total> totals = new HashMap<>();
    Map<LinkMonth, Total> toCache = new HashMap<>();
    counter.count(
        listed.stream().map(Listed::uncounted).toList(),
        horizon,
        (month, total) -> {
          totals.merge(month.link(), total, BlockCounter::sum);
          if (ClickTimes.quarter(total.last()) < horizon.until()) {
            toCache.merge(month, total, BlockCounter::sum);
          }
        });
    for (Listed each : listed) {
      Total cached = each.total();
      if (cached != null) {
        totals.merge(each.month().link(), cached, BlockCounter::sum);
        boolean hasJustEnded =
            !each.uncounted().isEmpty() && each.uncounted().until() <= horizon.until();
        if (hasJustEnded || toCache.containsKey(each.month())) {
          toCache.merge(each.month(), cached, BlockCounter::sum);
        }
      }
    }
    cache(toCache, horizon);
    return totals;
  }

  /** Caches each month's total of the clicks before the horizon. */
  private void cache(Map<LinkMonth, Total> totals, CacheHorizon horizon) {
    batches.run(
        totals.entrySet(),
        each -> {
          int ttl = retention.remainingTtl(each.getValue().last());
          Total total = ClickRetention.retained(each.getValue(), ttl);
          return List.of(
              each.getKey()
                  .bind(cacheTotal)
                  .setLong("written", horizon.written())
                  .setInt("until", Math.toIntExact(horizon.until()))
                  .setInt("life", Math.max(TimeToLive.NO_EXPIRY, ttl))
                  .setLong("clicks", total.count().total())
                  .setLong("bots", total.count().bots())
                  .setInstant("last", total.last()));
        });
  }

  /** Deletes the cached totals of months whose blocks have just changed. */
  void invalidate(Collection<LinkMonth> months) {
    batches.run(months, month -> List.of(invalidation(month)));
  }

  private BoundStatement invalidation(LinkMonth month) {
    return month
        .bind(invalidateTotal)
        .setLong("written", ClickTimes.micros(retention.clock().instant()));
  }

  /**
   * Removes months from the list, unless they have a block that was recorded after the time.
   *
   * @param changed the months whose cached totals are deleted, even if they stay listed
   */
  void remove(Collection<LinkMonth> months, Set<LinkMonth> changed, Instant time) {
    batches.run(
        months,
        month -> {
          BoundStatement removal = month.bind(remove).setLong("written", ClickTimes.micros(time));
          return changed.contains(month) ? List.of(invalidation(month), removal) : List.of(removal);
        });
  }
}
