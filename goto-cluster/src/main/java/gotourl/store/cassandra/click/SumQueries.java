package gotourl.store.cassandra.click;

import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.store.cassandra.click.SumStore.Sum;
import gotourl.store.clicks.Breakdowns;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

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
          read(
              group,
              pass,
              _ -> Set.of(Dimension.UTM_CAMPAIGN),
              (scan, day, sum) -> scan.expectCampaign(campaign.get(), day, sum));
        }
        read(
            campaign.map(LinkGroup::ofCampaign).orElse(group),
            pass,
            SumScan::dimensions,
            SumScan::add);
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
  private void read(
      LinkGroup group,
      List<SumScan> scans,
      Function<SumScan, Collection<Dimension>> wanted,
      Receiver receiver) {
    List<BitSet> covered = scans.stream().map(scan -> scan.days(lastDay)).toList();
    BitSet all = new BitSet();
    covered.forEach(all::or);
    for (int from = all.nextSetBit(0); from >= 0; from = all.nextSetBit(all.nextClearBit(from))) {
      for (Sum row : store.sums(group.label(), from, all.nextClearBit(from))) {
        budget.checkCancelled();
        int day = Math.toIntExact(row.key().day());
        List<SumScan> covering =
            IntStream.range(0, scans.size())
                .filter(i -> covered.get(i).get(day))
                .mapToObj(scans::get)
                .toList();
        Set<Dimension> dimensions = EnumSet.noneOf(Dimension.class);
        covering.forEach(scan -> dimensions.addAll(wanted.apply(scan)));
        DaySum sum = decode(row, dimensions);
        covering.forEach(scan -> receiver.accept(scan, day, sum));
      }
    }
  }

  private DaySum decode(Sum row, Set<Dimension> wanted) {
    DaySum sum = DaySum.read(row.values(), row.details(), wanted);
    Instant start = ClickTimes.start(ClickTimes.firstQuarter(row.key().day()));
    if (row.details().length == 0 && areDetailsExpired.test(start)) {
      sum.expireDetails();
    }
    return sum;
  }
}
