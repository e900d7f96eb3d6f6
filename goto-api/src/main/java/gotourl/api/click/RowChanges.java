package gotourl.api.click;

import gotourl.api.click.ClickQuery.StatisticsOptions;
import gotourl.api.click.Trend.Totals;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.StatisticsQuery;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Counts the rows of a report's breakdowns in the two ranges that it compares. Methods block. */
final class RowChanges {
  /** The breakdowns that {@link ClickParameter#COMPARE} applies to. */
  static final Set<Dimension> DIMENSIONS =
      Set.of(Dimension.LINK, Dimension.SOURCE, Dimension.UTM_CAMPAIGN, Dimension.COUNTRY);

  /**
   * A listed row.
   *
   * @param values the stored values that add up to it, or none if it cannot be compared
   */
  record Listed(Set<String> values, long clicks) {}

  /** A row's clicks in both ranges. */
  record Change(long current, long previous) {}

  private final ClickStore clicks;
  private final ClickFilter filter;
  private final Trend ranges;
  private final boolean isCurrentComplete;
  private final Function<Totals, Map<Dimension, Breakdown>> visible;
  private final QueryBudget budget;

  /**
   * Prepares the comparison of a report.
   *
   * @param share null unless the report is a share that may have to hide values
   */
  RowChanges(
      ClickStore clicks,
      ClickFilter filter,
      StatisticsResponse report,
      @Nullable SharedAggregates share,
      QueryBudget budget) {
    this.clicks = clicks;
    this.filter = filter;
    this.ranges = report.comparison();
    this.isCurrentComplete = ranges.current().statistics().clicks() == report.statistics().clicks();
    this.budget = budget;
    var known = new IdentityHashMap<Totals, Map<Dimension, Breakdown>>();
    this.visible = range -> known.computeIfAbsent(range, _ -> visible(range, share));
  }

  /**
   * Returns the breakdowns to count along with the totals of the compared ranges. The embedded
   * store finds the listed links faster than it ranks all of them.
   */
  static Set<Dimension> countedWithTotals(ClickStore clicks, StatisticsOptions options) {
    return options.by().stream()
        .filter(each -> options.compares(each) && (each != Dimension.LINK || clicks.hasGroups()))
        .collect(Collectors.toSet());
  }

  private Map<Dimension, Breakdown> visible(Totals range, @Nullable SharedAggregates share) {
    Map<Dimension, Breakdown> by = new HashMap<>(range.statistics().by());
    if (share != null) {
      share
          .restrict(
              range.statistics(),
              filter,
              range.time().asOnePeriod(),
              StatisticsQuery.MAX_TOP,
              budget)
          .forEach((dimension, shown) -> by.put(dimension, shown.breakdown()));
    }
    return by;
  }

  /** Returns the change of each row, which is empty if one of its counts is unknown or hidden. */
  List<Optional<Change>> of(Dimension dimension, List<Listed> rows) {
    Set<String> values =
        rows.stream().flatMap(row -> row.values.stream()).collect(Collectors.toSet());
    Map<String, Long> previous = count(ranges.previous(), dimension, values);
    Map<String, Long> current =
        isCurrentComplete ? Map.of() : count(ranges.current(), dimension, values);
    return rows.stream()
        .map(row ->
            (isCurrentComplete ? Optional.of(row.clicks) : sum(row, current))
                .flatMap(now -> sum(row, previous).map(then -> new Change(now, then))))
        .toList();
  }

  private static Optional<Long> sum(Listed row, Map<String, Long> counts) {
    return counts.keySet().containsAll(row.values)
        ? row.values.stream().map(counts::get).reduce(Long::sum)
        : Optional.empty();
  }

  /** Returns the clicks of those values whose count is known. Aggregates cannot look up a value. */
  private Map<String, Long> count(Totals range, Dimension dimension, Set<String> values) {
    if (range.statistics().isIncomplete()) {
      return Map.of();
    }
    Breakdown listed =
        range.statistics().clicks() == 0
            ? new Breakdown(List.of(), 0)
            : visible.apply(range).get(dimension);
    Map<String, Long> counts = new HashMap<>(listed == null ? Map.of() : read(listed, values));
    Set<String> missing =
        values.stream().filter(value -> !counts.containsKey(value)).collect(Collectors.toSet());
    if (!missing.isEmpty() && !clicks.isAggregate(filter.links())) {
      Periods periods = range.time().asOnePeriod();
      counts.putAll(
          dimension == Dimension.LINK
              ? lookUpLinks(periods, missing)
              : lookUp(periods, dimension, missing));
    }
    return Collections.unmodifiableMap(counts);
  }

  /** Only a complete list shows that an absent value had no clicks. */
  private static Map<String, Long> read(Breakdown list, Set<String> values) {
    Map<String, Long> counts = new HashMap<>();
    if (!list.isEstimated()) {
      if (list.others() == 0) {
        values.forEach(value -> counts.put(value, 0L));
      }
      list.values().forEach(each -> counts.put(each.value(), each.clicks()));
    }
    return counts;
  }

  private Map<String, Long> lookUp(Periods range, Dimension dimension, Set<String> values) {
    Map<Dimension, Set<String>> narrowed = new HashMap<>(filter.values());
    narrowed.put(dimension, values);
    var query =
        new StatisticsQuery(
            filter.with(narrowed), range, Set.of(dimension), StatisticsQuery.MAX_TOP);
    return read(
        Objects.requireNonNull(clicks.statistics(query, budget).by().get(dimension)), values);
  }

  private Map<String, Long> lookUpLinks(Periods range, Set<String> numbers) {
    LinkNumbers selected =
        LinkNumbers.of(
            numbers.stream().mapToLong(Long::parseLong).filter(filter.links()::has).toArray());
    Map<String, Long> counts =
        clicks.countByLink(filter.on(selected), range, () -> new LinkSums(new HashMap<>()), budget)
            .byNumber;
    numbers.forEach(number -> counts.putIfAbsent(number, 0L));
    return counts;
  }

  private record LinkSums(Map<String, Long> byNumber) implements ClickStore.LinkCounter {
    @Override
    public void add(long link, long clicks) {
      byNumber.merge(Long.toString(link), clicks, Long::sum);
    }
  }
}
