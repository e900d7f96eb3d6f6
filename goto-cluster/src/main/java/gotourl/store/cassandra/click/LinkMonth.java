package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.cassandra.session.PreparedQuery;

/** The partition key of a link's blocks in one month. */
record LinkMonth(long link, int month) {

  static LinkMonth of(BlockKey key) {
    return new LinkMonth(key.link(), ClickTimes.month(ClickTimes.day(key.quarter())));
  }

  long firstQuarter() {
    return ClickTimes.firstQuarter(ClickTimes.firstDay(month));
  }

  /** Returns the first 15-minute interval of the next month. */
  long endQuarter() {
    return ClickTimes.firstQuarter(ClickTimes.firstDay(month + 1));
  }

  boolean overlaps(long from, long until) {
    return Math.max(from, firstQuarter()) < Math.min(until, endQuarter());
  }

  BoundStatement bind(PreparedQuery statement) {
    return statement.bind().setLong("link", link).setInt("month", month);
  }

  /** Binds a statement that selects the part of a range of intervals that is in this month. */
  BoundStatement bind(PreparedQuery statement, long from, long until) {
    return bind(statement)
        .setInt("first", Math.toIntExact(Math.max(from, firstQuarter())))
        .setInt("until", Math.toIntExact(Math.min(until, endQuarter())));
  }
}
