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
import gotourl.link.TagStore.Tag;
import gotourl.link.TagSums;
import gotourl.link.TagSums.Total;
import gotourl.link.Tags;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkWalk;
import java.util.HashMap;
import java.util.List;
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

  /** The number of clicked links whose tags are read together. They take at most 1.5 MB. */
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

  /**
   * The clicks per tag. Links may arrive in any order, but only those in ascending order can be
   * matched with the rows of an index. The others are looked up.
   */
  private final class Counts implements ClickStore.LinkCounter {

    private final TagSums byTag = new TagSums();

    /** The batch of links whose tags have not been read yet. */
    private final long[] links = new long[BATCH_LINKS];

    /** The clicks of each link in the batch, or 0 once they have been added to its tags. */
    private final long[] unread = new long[BATCH_LINKS];

    private int size;

    /** The first position in the batch that the rows have not passed yet. */
    private int next;

    private long untagged;

    @Override
    public void add(long link, long clicks) {
      if (Orphan.isOrphan(link)) {
        untagged += clicks;
        return;
      }
      links[size] = link;
      unread[size++] = clicks;
      if (size == BATCH_LINKS) {
        readLinks();
      }
    }

    void add(TagName tag, long clicks) {
      byTag.add(tag, clicks);
    }

    private void readLinks() {
      if (size > 0
          && !totals.clicks().hasGroups()
          && links[size - 1] - links[0] < (long) size * ROWS_PER_LOOKUP) {
        readRows(links[0], links[size - 1]);
      }
      lookUpUnread();
      size = 0;
      next = 0;
    }

    /**
     * Reads the tags of the accessible links. Other codes, and all links after a failure, remain.
     */
    private void readRows(long first, long last) {
      SearchRow.Visitor visitor =
          row -> {
            long number = row.number();
            long clicks = take(number);
            if (clicks > 0 && !row.tryAddTo(byTag, clicks)) {
              untagged += clicks;
            }
            return number < last;
          };
      LinkWalk walk =
          accessible.walk(LinkFilter.ALL, visitor).from(new Cursor(Order.OLDEST, first));
      var _ = walk.forEach(() -> walk.position().orElseThrow().number() > last, _ -> {});
    }

    /** Advances to a link, and removes and returns its clicks. Returns 0 if it is not ahead. */
    private long take(long link) {
      while (next < size && links[next] < link) {
        next++;
      }
      if (next == size || links[next] != link) {
        return 0;
      }
      long clicks = unread[next];
      unread[next++] = 0;
      return clicks;
    }

    private void lookUpUnread() {
      Map<Long, Long> rest = new HashMap<>();
      for (int i = 0; i < size; i++) {
        if (unread[i] > 0) {
          rest.merge(links[i], unread[i], Long::sum);
        }
      }
      totals
          .links()
          .findAll(rest.keySet().stream())
          .forEach(found -> {
            long clicks = rest.getOrDefault(found.number(), 0L);
            List<TagName> tags = found.link().map(link -> tags(link).names()).orElse(List.of());
            tags.forEach(tag -> add(tag, clicks));
            if (tags.isEmpty()) {
              untagged += clicks;
            }
          });
    }

    /** A previous code counts for its link's tags. The tags of a hidden link are not shown. */
    private Tags tags(Link link) {
      Link current = totals.currentLink(link);
      return accessible.canAccess(current) ? current.metadata().tags() : Tags.NONE;
    }

    Breakdown breakdown(int top) {
      readLinks();
      add(NO_TAG, untagged);
      List<Total> rows = byTag.totals();
      List<Value> values =
          rows.stream()
              .sorted(comparingLong(Total::sum).reversed().thenComparing(Total::tag, TagName.ORDER))
              .limit(top)
              .map(row -> new Value(row.tag().text(), row.sum()))
              .toList();
      long all = rows.stream().mapToLong(Total::sum).sum();
      return new Breakdown(values, all - values.stream().mapToLong(Value::clicks).sum());
    }
  }
}
