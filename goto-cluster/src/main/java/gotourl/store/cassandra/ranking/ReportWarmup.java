package gotourl.store.cassandra.ranking;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.StatisticsQuery;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs the usual queries about the most clicked links as a job. A cluster stores their counts and
 * summaries, so the first request after an import or a long pause need not read all new clicks.
 */
public final class ReportWarmup {

  private static final int SUMMARIZED_LINKS = 20;

  /** The dashboard's default period, and the one before it. */
  private static final int SUMMARIZED_DAYS = 60;

  private ReportWarmup() {}

  public static void run(ClickStore clicks, Instant now) {
    Instant today = now.truncatedTo(ChronoUnit.DAYS);
    Periods days = Periods.one(today.minus(SUMMARIZED_DAYS, ChronoUnit.DAYS), today);
    LinkNumbers top =
        new TopLinks(clicks, System::nanoTime)
            .find(List.of(ClickFilter.Links.All.ALL), now, QueryBudget.DEFAULT);
    clicks.totals(top).entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(each -> -each.count().total())))
        .limit(SUMMARIZED_LINKS)
        .forEach(link -> summarize(clicks, link.getKey(), days));
  }

  private static void summarize(ClickStore clicks, long link, Periods days) {
    var query = new StatisticsQuery(ClickFilter.of(LinkNumbers.of(link)), days, Set.of(), 1);
    try {
      var _ = clicks.statistics(query, QueryBudget.DEFAULT);
    } catch (QueryBudget.QueryTooLargeException e) {
      System.getLogger(ReportWarmup.class.getName())
          .log(
              System.Logger.Level.DEBUG,
              "link " + link + " is too busy to summarize in advance",
              e);
    }
  }
}
