package gotourl.link.ranking;

import static java.util.Comparator.comparingLong;

import gotourl.click.Aggregates;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.Dimension;
import gotourl.click.ExpiredVisits;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import gotourl.click.StatisticsQuery;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.ListRequest.Order;
import gotourl.link.SearchRow;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.TagStore.Tag;
import gotourl.link.Tags;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkWalk;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Breaks clicks down by the tags of their links. A click counts once for each tag, so the rows can
 * add up to more than the number of clicks. The empty value stands for clicks without a tag.
 *
 * @param accessible the links that the caller may see
 */
public record TagClicks(LinkClicks totals, LinkService accessible) {

  /** The name of the breakdown in the API. Tags are not stored with clicks, unlike a dimension. */
  public static final String API_NAME = "tag";

  /** The names of all breakdowns: the dimensions, and then those that are computed from them. */
  public static final List<String> BREAKDOWNS =
      Stream.concat(
              Stream.of(Dimension.values()).map(Dimension::apiName),
              Stream.of(API_NAME, ExpiredVisits.API_NAME))
          .toList();

  /** The maximum number of tags in a cluster's breakdown, where each tag takes a database query. */
  static final int MAX_GROUPS = 500;

  /** The number of clicked links whose tags are read together. They take about 1 MB. */
  private static final int BATCH_LINKS = 1 << 14;

  /** Looking up one link takes as long as passing over this many rows of an index. */
  private static final int ROWS_PER_LOOKUP = 64;

  private static final TagName NO_TAG = TagName.ofStored("");

  /** Returns the {@code top} tags. {@link Breakdown#others} is the sum of the remaining rows. */
  public Breakdown breakdown(ClickFilter filter, Periods periods, int top, QueryBudget budget) {
    ClickStore clicks = totals.clicks();
    Links links = filter.links();
    Counts counts;
    if (links instanceof Links.Orphans) {
      counts = new Counts();
      counts.add(NO_TAG, count(filter, periods, budget));
    } else if (clicks.isAggregate(links)) {
      counts = new Counts();
      for (TagName tag : groups(filter)) {
        counts.add(tag, count(filter.on(totals.aggregates(tag)), periods, budget));
      }
    } else {
      counts = clicks.countByLink(filter, periods, () -> new Counts(), budget);
    }
    return counts.breakdown(top);
  }

  private long count(ClickFilter filter, Periods periods, QueryBudget budget) {
    budget.checkCancelled();
    StatisticsQuery query = new StatisticsQuery(filter, periods, Set.of(), 1);
    return totals.clicks().statistics(query, budget).clicks();
  }

  /** Returns whether the aggregates of tags can break down those that a filter selects. */
  public boolean canUseAggregates(ClickFilter filter) {
    int tags = totals.links().tags().size();
    return switch (filter.links()) {
      case Links.All _ -> tags == 0 || (tags <= MAX_GROUPS && !filter.selectsByDetails());
      case Aggregates selected -> selected.isOfTag();
      case Links.Orphans _, LinkNumbers _ -> false;
    };
  }

  /** Returns the tags whose aggregates lie entirely within the selected links. */
  private List<TagName> groups(ClickFilter filter) {
    if (!canUseAggregates(filter)) {
      // A tag was created after the caller had checked this.
      throw new UnsupportedQueryException(
          "In a cluster, these links cannot be broken down by tag. Select fewer links.");
    }
    Links links = filter.links();
    return totals.links().tags().all().stream()
        .map(Tag::name)
        .filter(tag -> links instanceof Links.All || totals.aggregates(tag).equals(links))
        .toList();
  }

  /** The clicks per tag. With {@link TagStore#MAX_TAGS} tags, they take less than 5 MB. */
  private final class Counts implements ClickStore.LinkCounter {

    private final Map<TagName, Long> byTag = new HashMap<>();
    private final Map<Long, Long> unread = new HashMap<>();

    @Override
    public void add(long link, long clicks) {
      if (Orphan.isOrphan(link)) {
        add(NO_TAG, clicks);
        return;
      }
      unread.merge(link, clicks, Long::sum);
      if (unread.size() == BATCH_LINKS) {
        readLinks();
      }
    }

    private void readLinks() {
      LongSummaryStatistics range =
          unread.keySet().stream().mapToLong(Long::longValue).summaryStatistics();
      if (!unread.isEmpty()
          && !totals.clicks().hasGroups()
          && range.getMax() - range.getMin() < range.getCount() * ROWS_PER_LOOKUP) {
        readRows(range.getMin(), range.getMax());
      }
      totals
          .links()
          .findAll(unread.keySet().stream())
          .forEach(found -> {
            long clicks = unread.getOrDefault(found.number(), 0L);
            add(found.link().map(link -> tags(link).names()).orElse(List.of()), clicks);
          });
      unread.clear();
    }

    /**
     * Reads the tags of the accessible links. Other codes, and all links after a failure, remain.
     */
    private void readRows(long first, long last) {
      SearchRow.Visitor visitor =
          row -> {
            Long clicks = unread.remove(row.number());
            if (clicks != null) {
              add(row.tags(), clicks);
            }
            return row.number() < last;
          };
      LinkWalk walk =
          accessible.walk(LinkFilter.ALL, visitor).from(new Cursor(Order.OLDEST, first));
      var _ = walk.forEach(() -> walk.position().orElseThrow().number() > last, _ -> {});
    }

    private void add(List<TagName> tags, long clicks) {
      for (TagName tag : tags.isEmpty() ? List.of(NO_TAG) : tags) {
        add(tag, clicks);
      }
    }

    void add(TagName tag, long clicks) {
      if (clicks > 0) {
        byTag.merge(tag, clicks, Long::sum);
      }
    }

    /** A previous code counts for its link's tags. The tags of a hidden link are not shown. */
    private Tags tags(Link link) {
      Link current = totals.currentLink(link);
      return accessible.canAccess(current) ? current.metadata().tags() : Tags.NONE;
    }

    Breakdown breakdown(int top) {
      readLinks();
      List<Value> values =
          byTag.entrySet().stream()
              .sorted(
                  comparingLong((Map.Entry<TagName, Long> row) -> -row.getValue())
                      .thenComparing(Map.Entry::getKey, TagName.ORDER))
              .limit(top)
              .map(row -> new Value(row.getKey().text(), row.getValue()))
              .toList();
      long all = byTag.values().stream().mapToLong(Long::longValue).sum();
      return new Breakdown(values, all - values.stream().mapToLong(Value::clicks).sum());
    }
  }
}
