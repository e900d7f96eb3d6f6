package gotourl.api.click;

import gotourl.api.click.LinkLabels.Label;
import gotourl.api.click.TopRows.Row;
import gotourl.click.Dimension;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns a breakdown by link number into rows. Clicks on a link's other codes count toward that
 * link, and all deleted links are combined into one row.
 */
record LinkBreakdown(LinkLabels labels, int top, boolean isShared, boolean isAggregate) {

  private static final Comparator<Map.Entry<Label, Long>> MOST_CLICKED_FIRST =
      Map.Entry.<Label, Long>comparingByValue()
          .reversed()
          .thenComparing(
              Map.Entry::getKey, Comparator.comparing(Label::value).thenComparing(Label::domain));

  /** Returns the top links, which are compared unless {@code changes} is null. */
  TopRows rank(Breakdown breakdown, @Nullable RowChanges changes) {
    Map<Long, Label> found = new HashMap<>();
    Map<Label, Row> current = rows(breakdown, !isAggregate, found);
    TopRows ranked = new TopRows(List.copyOf(current.values()), breakdown, false);
    if (changes == null) {
      return ranked;
    }
    Breakdown before = changes.earlier(Dimension.LINK);
    Map<Label, Row> earlier = rows(before, !isAggregate && before.others() == 0, found);
    earlier.keySet().removeAll(current.keySet());
    Map<Label, Row> both = new HashMap<>(current);
    both.putAll(earlier);
    if (isAggregate || breakdown.others() > 0 || before.others() > 0) {
      both.remove(Label.REMOVED); // Not all deleted links are known.
    }
    Map<Row, Set<String>> numbers = new HashMap<>();
    labels
        .allNumbers(found, both.keySet())
        .forEach((label, all) -> numbers.put(both.get(label), all));
    return ranked.compared(
        Dimension.LINK,
        List.copyOf(earlier.values()),
        row -> numbers.getOrDefault(row, Set.of()),
        changes);
  }

  /** Returns the top rows in order, and adds the labels that it has read to {@code found}. */
  private Map<Label, Row> rows(Breakdown breakdown, boolean readsAll, Map<Long, Label> found) {
    // An exact ranking needs all links, because the last ones can add up to a top row.
    found.putAll(
        labels.ofCurrentCodes(
            breakdown.values().stream().map(value -> Long.valueOf(value.value())).toList(),
            readsAll ? Integer.MAX_VALUE : top));
    Map<Label, Long> links = new HashMap<>();
    for (Value value : breakdown.values()) {
      Optional.ofNullable(found.get(Long.valueOf(value.value())))
          .ifPresent(label -> links.merge(label, value.clicks(), Long::sum));
    }
    if (isShared && isAggregate) {
      links.remove(Label.REMOVED); // It would have the clicks of the private links.
    }
    Map<Label, Row> rows = new LinkedHashMap<>();
    links.entrySet().stream()
        .sorted(MOST_CLICKED_FIRST)
        .limit(top)
        .forEach(entry -> rows.put(entry.getKey(), row(entry.getKey(), entry.getValue())));
    return rows;
  }

  private Row row(Label label, long clicks) {
    boolean isLink = !label.shortUrl().isEmpty();
    return new Row(
        label.value(),
        isLink ? label.shortUrl() : null,
        isLink ? label.title() : null,
        isShared || label.utm().isEmpty() ? null : label.utm(),
        isShared || label.externalId().isEmpty() ? null : label.externalId(),
        label.value().isEmpty() ? null : label.domain(),
        !isShared && label.isInTrash(),
        clicks,
        null);
  }
}
