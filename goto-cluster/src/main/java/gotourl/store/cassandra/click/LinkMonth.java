package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import gotourl.store.cassandra.session.PreparedQuery;

/**
 * The partition key of a link's blocks in one month, or in a part of it ({@link MonthSplits}).
 *
 * @param month the proleptic month, or the negated epoch day on which a later part of it begins
 */
record LinkMonth(long link, int month) {

  /** A range of 15-minute intervals in one partition. The end is exclusive. */
  record Slice(LinkMonth month, long from, long until) {
    Slice within(long first, long end) {
      return new Slice(month, Math.max(from, first), Math.min(until, end));
    }

    boolean isEmpty() {
      return from >= until;
    }

    boolean has(long quarter) {
      return quarter >= from && quarter < until;
    }

    BoundStatement bind(PreparedQuery statement) {
      return month
          .bind(statement)
          .setInt("first", Math.toIntExact(from))
          .setInt("until", Math.toIntExact(until));
    }
  }

  long firstDay() {
    return month < 0 ? -month : ClickTimes.firstDay(month);
  }

  LinkMonth firstPart() {
    return new LinkMonth(link, ClickTimes.month(firstDay()));
  }

  /** Returns the intervals up to the end of the month, so readers need not know later splits. */
  Slice all() {
    long end = ClickTimes.firstDay(firstPart().month + 1);
    return new Slice(this, ClickTimes.firstQuarter(firstDay()), ClickTimes.firstQuarter(end));
  }

  BoundStatement bind(PreparedQuery statement) {
    return statement.bind().setLong("link", link).setInt("month", month);
  }
}
