package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Total;
import gotourl.click.LinkNumbers;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.StatementWindow;
import gotourl.store.cassandra.session.TimeToLive;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lists the months in which each link was clicked, and caches the totals of those before the
 * previous month. Like {@link DayCountCache}, it relies on write timestamps to stay correct.
 */
final class LinkMonths {

  private static final String KEY = " WHERE link = :link AND month = :month";

  /** A month that may have clicks, and its cached total, if there is one. */
  record Listed(LinkMonth month, @Nullable Total total) {}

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
    read = session.prepare("SELECT month, clicks, bots, last FROM click_months WHERE link = ?");
    remove = session.prepare("DELETE FROM click_months USING TIMESTAMP :written" + KEY);
    cacheTotal =
        session.prepare(
            "UPDATE click_months USING TIMESTAMP :written AND TTL :life"
                + " SET clicks = :clicks, bots = :bots, last = :last"
                + KEY);
    invalidateTotal =
        session.prepare(
            "DELETE clicks, bots, last FROM click_months USING TIMESTAMP :written" + KEY);
  }

  /**
   * Returns the write that lists a block's month. It has the block's timestamp, so that a deletion
   * hides either both or neither.
   */
  BoundStatement insertion(LinkMonth month, Instant recorded) {
    return month.bind(add).setLong("written", ClickTimes.micros(recorded));
  }

  /** Returns the months of these links, oldest first for each link. */
  List<Listed> of(LinkNumbers links) {
    List<Listed> listed = new ArrayList<>();
    window.run(
        links.stream().boxed().toList(),
        read::bind,
        (link, rows) -> rows.forEach(row -> listed.add(listed(link, row))));
    return listed;
  }

  List<LinkMonth> overlapping(LinkNumbers links, long from, long until) {
    return of(links).stream()
        .map(Listed::month)
        .filter(month -> month.overlaps(from, until))
        .toList();
  }

  private static Listed listed(long link, Row row) {
    Instant last = row.getInstant("last");
    return new Listed(
        new LinkMonth(link, row.getInt("month")),
        last == null
            ? null
            : new Total(new Count(row.getLong("clicks"), row.getLong("bots")), last));
  }

  private static boolean isClosed(LinkMonth month, Instant now) {
    return month.month() < ClickTimes.month(now) - 1;
  }

  /** Caches those totals that are old enough. Counting must not have started before the time. */
  void cache(Map<LinkMonth, Total> totals, Instant begin) {
    Instant written = begin.minus(ClickTimes.MAX_SKEW);
    batches.run(
        totals.entrySet().stream().filter(each -> isClosed(each.getKey(), written)).toList(),
        each -> {
          int ttl = retention.remainingTtl(each.getValue().last());
          Total total = ClickRetention.retained(each.getValue(), ttl);
          return List.of(
              each.getKey()
                  .bind(cacheTotal)
                  .setLong("written", ClickTimes.micros(written))
                  .setInt("life", Math.max(TimeToLive.NO_EXPIRY, ttl))
                  .setLong("clicks", total.count().total())
                  .setLong("bots", total.count().bots())
                  .setInstant("last", total.last()));
        });
  }

  /** Deletes the cached totals of months whose blocks have just changed. */
  void invalidate(Collection<LinkMonth> months) {
    Instant now = retention.clock().instant();
    batches.run(
        months.stream().filter(month -> isClosed(month, now)).toList(),
        month -> List.of(month.bind(invalidateTotal).setLong("written", ClickTimes.micros(now))));
  }

  /** Removes months from the list, unless they have a block that was recorded after the time. */
  void remove(Collection<LinkMonth> months, Instant time) {
    batches.run(
        months, month -> List.of(month.bind(remove).setLong("written", ClickTimes.micros(time))));
  }
}
