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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds and counts the rows of a report's breakdowns in the two ranges that it compares. Methods
 * block.
 */
final class RowChanges {
  /** The breakdowns that {@link ClickParameter#COMPARE} applies to. */
  static final Set<Dimension> DIMENSIONS =
      Set.of(Dimension.LINK, Dimension.SOURCE, Dimension.UTM_CAMPAIGN, Dimension.COUNTRY);

  /**
   * A listed row.
   *
   * @param values the stored values that add up to it, or none if it cannot be compared
   * @param clicks its current clicks, unless only the preceding range lists it
   */
  record Listed(Set<String> values, Optional<Long> clicks) {}

  /** A row's clicks in both ranges. */
  record Change(long current, long previous) {}

  private static final Breakdown NO_CLICKS = new Breakdown(List.of(), 0);

  private final ClickStore clicks;
  private final ClickFilter filter;
  private final Trend ranges;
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
    this.budget = budget;
    var known = new IdentityHashMap<Totals, Map<Dimension, Breakdown>>();
    this.visible = range -> known.computeIfAbsent(range, _ -> visible(range, share));
  }

  /** Returns the breakdowns to count along with the totals of the preceding range. */
  static Set<Dimension> countedWithTotals(StatisticsOptions options) {
    return options.by().stream().filter(options::compares).collect(Collectors.toSet());
  }

  /** Returns the values of the preceding range that the reader may see. */
  Breakdown earlier(Dimension dimension) {
    return visible.apply(ranges.previous()).getOrDefault(dimension, NO_CLICKS);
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
    Map<String, Long> previous = count(ranges.previous(), dimension, values(rows.stream()));
    Map<String, Long> current =
        count(
            ranges.current(), dimension, values(rows.stream().filter(row -> row.clicks.isEmpty())));
    return rows.stream()
        .map(row ->
            row.clicks
                .or(() -> sum(row, current))
                .flatMap(now -> sum(row, previous).map(then -> new Change(now, then))))
        .toList();
  }

  private static Set<String> values(Stream<Listed> rows) {
    return rows.flatMap(row -> row.values.stream()).collect(Collectors.toSet());
  }

  private static Optional<Long> sum(Listed row, Map<String, Long> counts) {
    return counts.keySet().containsAll(row.values)
        ? row.values.stream().map(counts::get).reduce(Long::sum)
        : Optional.empty();
  }

  /** Returns the clicks of those values whose count is known. Aggregates cannot look up a value. */
  private Map<String, Long> count(Totals range, Dimension dimension, Set<String> values) {
    if (values.isEmpty() || range.statistics().isIncomplete()) {
      return Map.of();
    }
    Map<String, Long> counts =
        read(visible.apply(range).getOrDefault(dimension, NO_CLICKS), values);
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
