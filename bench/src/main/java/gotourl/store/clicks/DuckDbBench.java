package gotourl.store.clicks;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;

/**
 * Runs the unfiltered queries of {@link ClickBench} in DuckDB, on the same files and one thread.
 */
final class DuckDbBench {

  private static final int RUNS = 5;

  private DuckDbBench() {}

  /** Prints the CPU times, and checks that DuckDB counts the same clicks and visitors. */
  static void run(Path directory, long clicks, long visitors) throws SQLException {
    String people =
        " FROM '" + directory.resolve(ClickDisks.DIRECTORY) + "/*.parquet' WHERE NOT bot";
    // Converting each click to local time would be several times slower than grouping by hour
    // first.
    String byDay =
        "SELECT date_trunc('day', to_timestamp(hour * 3600)), sum(clicks), sum(visitors) FROM"
            + " (SELECT epoch_ms(time) // 3600000 AS hour, count(*) AS clicks, count(*) FILTER (first_today) AS visitors"
            + people
            + " GROUP BY 1) GROUP BY 1";
    String top = "SELECT %s, count(*), 0" + people + " GROUP BY 1 ORDER BY 2 DESC LIMIT 10";
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement sql = connection.createStatement()) {
      sql.execute("SET threads = 1; SET TimeZone = 'Europe/Berlin'");
      long[] totals = totals(sql, byDay);
      if (totals[0] != clicks || totals[1] != visitors) {
        throw new IllegalStateException(
            "DuckDB counts %s, but Goto [%d, %d]"
                .formatted(Arrays.toString(totals), clicks, visitors));
      }
      time("DuckDB: everything by day", sql, byDay);
      time(
          "DuckDB: by day, referrer, country",
          sql,
          byDay,
          top.formatted("referrer"),
          top.formatted("country"));
    }
  }

  private static long[] totals(Statement sql, String query) throws SQLException {
    long[] totals = new long[2];
    try (ResultSet rows = sql.executeQuery(query)) {
      while (rows.next()) {
        totals[0] += rows.getLong(2);
        totals[1] += rows.getLong(3);
      }
    }
    return totals;
  }

  private static void time(String what, Statement sql, String... queries) throws SQLException {
    double[] millis = new double[RUNS];
    for (int run = 0; run < RUNS; run++) {
      long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      for (String query : queries) {
        var _ = totals(sql, query);
      }
      millis[run] = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e6;
    }
    Arrays.sort(millis);
    System.out.printf("%-40s %8.2f ms, best %.2f%n", what, millis[RUNS / 2], millis[0]);
  }
}
