package gotourl.store.cassandra.click;

import gotourl.click.LinkGroup;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.store.cassandra.click.SumStore.Sum;
import gotourl.store.clicks.Breakdowns;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Answers several queries with one filter from aggregates, which it reads and decodes once.
 *
 * @param lastDay the last UTC epoch day that can have clicks
 */
record SumQueries(
    SumStore store, long lastDay, Predicate<Instant> areDetailsExpired, QueryBudget budget) {

  /** Runs queries for a group, or for the campaign that their filter selects among all links. */
  List<Statistics> statistics(LinkGroup group, List<StatisticsQuery> queries) {
    long withBreakdowns = queries.stream().filter(query -> !query.by().isEmpty()).count();
    long bytes = budget.bytes() / 2 / Math.max(1, withBreakdowns);
    List<SumScan> scans =
        queries.stream().map(query -> new SumScan(query, new Breakdowns(query, bytes))).toList();
    try {
      Optional<String> campaign = CampaignGroups.selectedBy(queries.getFirst().filter());
      List<SumScan> pass = scans;
      while (!pass.isEmpty()) {
        if (campaign.isPresent()) {
          read(group, pass, (scan, day, sum) -> scan.expectCampaign(campaign.get(), day, sum));
        }
        read(campaign.map(LinkGroup::ofCampaign).orElse(group), pass, SumScan::add);
        pass = pass.stream().flatMap(scan -> scan.endPass().stream()).toList();
      }
      return scans.stream().map(SumScan::result).toList();
    } finally {
      scans.forEach(SumScan::close);
    }
  }

  private interface Receiver {
    void accept(SumScan scan, long day, DaySum sum);
  }

  /** Passes each scan the aggregates of its days in order, and skips days that no scan covers. */
  private void read(LinkGroup group, List<SumScan> scans, Receiver receiver) {
    List<BitSet> covered = scans.stream().map(scan -> scan.days(lastDay)).toList();
    BitSet all = new BitSet();
    covered.forEach(all::or);
    for (int from = all.nextSetBit(0); from >= 0; from = all.nextSetBit(all.nextClearBit(from))) {
      for (Sum row : store.sums(group.label(), from, all.nextClearBit(from))) {
        budget.checkCancelled();
        int day = Math.toIntExact(row.key().day());
        DaySum sum = decode(row);
        for (int i = 0; i < scans.size(); i++) {
          if (covered.get(i).get(day)) {
            receiver.accept(scans.get(i), day, sum);
          }
        }
      }
    }
  }

  private DaySum decode(Sum row) {
    DaySum sum = DaySum.read(row.values(), row.details());
    Instant start = ClickTimes.start(ClickTimes.firstQuarter(row.key().day()));
    if (row.details().length == 0 && areDetailsExpired.test(start)) {
      sum.expireDetails();
    }
    return sum;
  }
}
