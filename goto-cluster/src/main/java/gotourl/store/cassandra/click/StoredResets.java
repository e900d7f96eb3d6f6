package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.store.cassandra.click.SumRows.Stored;
import gotourl.store.cassandra.session.CassandraSession;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Removes what schema version 8 has stored about resets. The aggregates have the numbers of the
 * reset links in their {@link ErasedLinks}, where a purge would no longer find them. The partitions
 * -1 to -64 of {@code click_deletions} have a row for each reset, which tells the days:
 *
 * <pre>
 * link    the time of the reset in epoch milliseconds
 * days    (group, 12 bits | epoch hour, 24 bits | clicks, 28 bits) ..., with group 0 for all clicks
 * </pre>
 */
record StoredResets(CassandraSession session, SumRows rows, SumDirectory directory) {

  private static final List<Instant> PARTITIONS =
      LongStream.rangeClosed(-64, -1).mapToObj(Instant::ofEpochMilli).toList();

  private static final int HOUR_BITS = 24;
  private static final int CLICK_BITS = 28;
  private static final int PAGE_ROWS = 100;

  /**
   * Rewrites the aggregates, and then deletes the partitions. This is safe beside uploads, the
   * {@link SumCleanup} and other calls, and the next call completes an interrupted one.
   */
  void remove() {
    String partition = " FROM click_deletions WHERE period = ?";
    Set<Long> days = new HashSet<>();
    for (Instant key : PARTITIONS) {
      var read = SimpleStatement.newInstance("SELECT link, days" + partition, key);
      days.addAll(session.readPages(read.setPageSize(PAGE_ROWS), StoredResets::days));
    }
    days.forEach(this::rewrite);
    PARTITIONS.forEach(key -> session.run(SimpleStatement.newInstance("DELETE" + partition, key)));
  }

  private static Set<Long> days(ResultSet resets) {
    Set<Long> days = new HashSet<>();
    for (Row reset : resets) {
      days.addAll(ClickDeletion.backlogDays(Instant.ofEpochMilli(reset.getLong("link"))));
      Objects.requireNonNull(reset.getSet("days", Long.class)).stream()
          .filter(entry -> entry >>> (HOUR_BITS + CLICK_BITS) == 0)
          .forEach(entry -> days.add((entry >>> CLICK_BITS) / HourCounts.HOURS));
    }
    return days;
  }

  private void rewrite(long day) {
    for (String group : directory.groups(day)) {
      for (Stored row : rows.read(group, day, day + 1)) {
        DaySum sum = row.decode();
        if (sum.erase(day, Map.of())) {
          rows.rewriteUnlessChanged(row.with(sum));
        }
      }
    }
  }
}
