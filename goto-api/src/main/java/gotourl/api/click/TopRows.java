package gotourl.api.click;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.URL;

import gotourl.api.click.RowChanges.Change;
import gotourl.api.click.RowChanges.Listed;
import gotourl.click.Dimension;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import gotourl.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows that a report lists, of a breakdown that may have more. */
record TopRows(List<Row> rows, Breakdown all, boolean hidesValues) {

  /** A row of a breakdown. A null member is omitted. */
  record Row(
      String value,
      @Nullable String shortUrl,
      @Nullable String title,
      @Nullable String utmLabel,
      @Nullable String externalId,
      @Nullable String domain,
      boolean isInTrash,
      long clicks,
      @Nullable Change comparison) {

    private static Row of(Value value) {
      return new Row(value.value(), null, null, null, null, null, false, value.clicks(), null);
    }

    private Row with(Change change) {
      return new Row(
          value,
          shortUrl,
          title,
          utmLabel,
          externalId,
          domain,
          isInTrash,
          change.current(),
          change);
    }

    private long earlierClicks() {
      return comparison == null ? 0 : comparison.previous();
    }
  }

  private static final JsonObject<Row> ROW =
      new JsonObject<Row>()
          .field("value", TEXT, Row::value)
          .doc(
              "Empty if the value is unknown. In the breakdown by link, an empty value represents all deleted links. In the breakdown by tag, it represents clicks without a tag.")
          .optional("shortUrl", URL, Row::shortUrl)
          .doc("The short URL, in the breakdown by link.")
          .optional("title", TEXT.nullFor(""), Row::title)
          .doc(
              "The link's title, in the breakdown by link. Null if it has none, or if the API key cannot access the link.")
          .optional("utmLabel", TEXT, Row::utmLabel)
          .doc(
              "The first 128 characters of utm_content, or else of utm_term, in the link's current target, without the suffix of an A/B variant. It is not recorded with clicks, and is omitted in shared statistics and if the API key cannot access the link.")
          .optional("externalId", TEXT, Row::externalId)
          .doc("The link's external ID, in the breakdown by link. It is omitted like utmLabel.")
          .optional("domain", TEXT.nullFor(""), Row::domain)
          .doc("The domain, in the breakdown by link. Null for the default domain.")
          .optional("inTrash", FLAG, row -> row.isInTrash ? true : null)
          .doc("True if the link is in the trash, in the breakdown by link.")
          .field("clicks", COUNT, Row::clicks)
          .optional(
              "comparison",
              new JsonObject<Change>()
                  .field("current", COUNT, Change::current)
                  .field("previous", COUNT, Change::previous),
              Row::comparison)
          .doc(
              "With compare=true, this value's clicks in the two ranges of the report's comparison. It is omitted if one of them is unknown or hidden, and is inexact if the report is an estimate.");

  static final JsonObject<TopRows> JSON =
      new JsonObject<TopRows>()
          .field("values", ROW.list(), TopRows::rows)
          .doc(
              "The values, most frequent first. With compare=true, they include the top values of the preceding range, which may have no clicks now.")
          .field("others", COUNT, TopRows::others)
          .doc(
              "The number of clicks with any other value. In the breakdown by tag, a click counts once for each tag, so this is the sum of the rows that are not listed.")
          .optional("estimated", FLAG, top -> top.all.isEstimated() ? true : null)
          .doc("True if the counts may be too low, because a cluster keeps 256 values per day.")
          .optional("valuesHidden", FLAG, top -> top.hidesValues ? true : null)
          .doc(
              "True if a cluster's share counts some values as others, because it knows no public link that had them.")
          .named("ClickBreakdown");

  static TopRows of(Breakdown all, int top, boolean hidesValues) {
    return new TopRows(all.values().stream().limit(top).map(Row::of).toList(), all, hidesValues);
  }

  /** Compares a breakdown whose rows are single values. */
  TopRows compared(Dimension dimension, int top, RowChanges changes) {
    Set<String> listed = rows.stream().map(Row::value).collect(Collectors.toSet());
    List<Row> earlier =
        changes.earlier(dimension).values().stream()
            .limit(top)
            .filter(value -> !listed.contains(value.value()))
            .map(Row::of)
            .toList();
    return compared(dimension, earlier, row -> Set.of(row.value), changes);
  }

  /**
   * Adds each row's change.
   *
   * @param earlier the top rows that only the preceding range has, which are added if their change
   *     is known
   * @param values returns the stored values that add up to a row
   */
  TopRows compared(
      Dimension dimension,
      List<Row> earlier,
      Function<Row, Set<String>> values,
      RowChanges changes) {
    List<Row> both = Stream.concat(rows.stream(), earlier.stream()).toList();
    List<Optional<Change>> known =
        changes.of(
            dimension,
            Stream.concat(
                    rows.stream()
                        .map(row -> new Listed(values.apply(row), Optional.of(row.clicks))),
                    earlier.stream().map(row -> new Listed(values.apply(row), Optional.empty())))
                .toList());
    List<Row> compared = new ArrayList<>();
    for (int i = 0; i < both.size(); i++) {
      if (i < rows.size() || known.get(i).isPresent()) {
        compared.add(known.get(i).map(both.get(i)::with).orElse(both.get(i)));
      }
    }
    compared.sort(
        Comparator.comparingLong(Row::clicks).thenComparingLong(Row::earlierClicks).reversed());
    return new TopRows(compared, all, hidesValues);
  }

  private long others() {
    return all.values().stream().mapToLong(Value::clicks).sum()
        + all.others()
        - rows.stream().mapToLong(Row::clicks).sum();
  }
}
