package gotourl.cli.stats;

import gotourl.cli.output.Columns;
import gotourl.cli.stats.ColumnChart.Characters;
import gotourl.cli.stats.ColumnChart.Column;
import gotourl.cli.stats.StatsResponse.Breakdown;
import gotourl.cli.stats.StatsResponse.Counts;
import gotourl.cli.stats.StatsResponse.Value;
import gotourl.cli.stats.StatsResponse.Visitors;
import gotourl.click.Dimension;
import gotourl.click.Interval;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Formats click statistics for a terminal: totals, a chart, and tables of the most frequent values.
 *
 * @param subject a description of the selected links
 * @param counted the label of the total, such as {@code clicks by people}
 * @param hasBots whether to show clicks by bots as a separate total
 * @param isDefault whether the user left the choice of tables to the command
 * @param maxRows the maximum number of rows in side-by-side tables
 * @param width the maximum line width
 */
record StatsReport(
    String subject,
    String counted,
    boolean hasBots,
    StatsLabels labels,
    boolean isDefault,
    int maxRows,
    int width,
    Characters characters) {

  /** The minimum width of each side-by-side table, which is enough for a typical host name. */
  private static final int MIN_TABLE_WIDTH = 34;

  private static final String TABLE_GAP = "    ";

  /** The maximum width of a full-width table. Longer bars are hard to compare. */
  private static final int MAX_WIDE_TABLE = 100;

  private static final Set<String> WIDE = names(Dimension.LINK, Dimension.PATH);

  private static final Set<String> ORIGINS = names(Dimension.SOURCE, Dimension.CHANNEL);

  /** The tables that the default report omits if no click has a value. */
  private static final Set<String> OPTIONAL = names(Dimension.UTM_CAMPAIGN, Dimension.PATH);

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("uuuu-MM-dd", Locale.ROOT);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

  /** The format and spacing of the chart's axis labels for each interval. */
  private enum Label {
    HOUR("HH:mm", 1, 3, 6, 12, 24),
    DAY("d MMM", 1, 2, 7, 14, 28),
    WEEK("d MMM", 1, 2, 4, 8),
    MONTH("MMM uuuu", 1, 3, 6, 12),
    YEAR("uuuu", 1, 2, 5, 10);

    private final DateTimeFormatter format;

    @SuppressWarnings("ImmutableEnumChecker") // The array is never modified.
    private final int[] steps;

    Label(String pattern, int... steps) {
      this.format = DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
      this.steps = steps;
    }

    static Label of(String interval) {
      return switch (Interval.fromApiName(interval).orElse(Interval.DAY)) {
        case HOUR -> HOUR;
        case DAY -> DAY;
        case WEEK -> WEEK;
        case MONTH -> MONTH;
        case YEAR -> YEAR;
      };
    }

    /** Formats a label. In an hourly chart, midnight is labelled with the date. */
    String text(OffsetDateTime time) {
      boolean isNewDay = this == HOUR && time.toLocalTime().equals(LocalTime.MIDNIGHT);
      return (isNewDay ? DAY.format : format).format(time);
    }
  }

  private static Set<String> names(Dimension first, Dimension second) {
    return Set.of(first.apiName(), second.apiName());
  }

  List<String> lines(StatsResponse response) {
    List<String> lines = new ArrayList<>();
    lines.add(
        subject + ", " + period(response.from(), response.to()) + " (" + response.zone() + ")");
    lines.add("");
    lines.addAll(totals(response.counts(), response.before()));
    if (response.before().isPresent()) {
      response.trend().ifPresent(trend -> lines.addAll(comparedPeriods(trend)));
    }
    if (response.inactiveClicks() > 0) {
      lines.add(
          "Visits that found the link inactive: " + Columns.grouped(response.inactiveClicks()));
    }
    if (response.counts().clicks() > 0) {
      chart(response, lines);
      tables(response, lines);
      visitors(response.visitors(), lines);
    } else if (response.by().values().stream().anyMatch(each -> !each.values().isEmpty())) {
      tables(response, lines);
    }
    return characters == Characters.ASCII
        ? lines.stream().map(line -> line.replace(Columns.ELLIPSIS, "~")).toList()
        : lines;
  }

  private List<String> comparedPeriods(StatsResponse.Trend trend) {
    String now = "Changes compare " + period(trend.from(), trend.to());
    String before = "with " + period(trend.previousFrom(), trend.previousTo()) + ".";
    return now.length() + before.length() < width
        ? List.of(now + " " + before)
        : List.of(now, before);
  }

  private static String period(OffsetDateTime from, OffsetDateTime to) {
    boolean hasDays =
        from.toLocalTime().equals(LocalTime.MIDNIGHT)
            && to.toLocalTime().equals(LocalTime.MIDNIGHT);
    DateTimeFormatter format = hasDays ? DAY : TIME;
    String first = format.format(from);
    String last = format.format(hasDays ? to.minusDays(1) : to);
    return first.equals(last) ? first : first + " to " + last;
  }

  private List<String> totals(Counts now, Optional<Counts> before) {
    List<Total> totals = new ArrayList<>();
    totals.add(new Total(counted, now.clicks(), before.map(Counts::clicks)));
    totals.add(new Total("visitors", now.visitors(), before.map(Counts::visitors)));
    if (hasBots) {
      totals.add(new Total("clicks by bots", now.bots(), before.map(Counts::bots)));
    }
    List<String> lines = table(totals, Total::wasBefore);
    if (widest(lines) <= width || before.isEmpty()) {
      return lines;
    }
    // If the table is too wide, the compared counts go below each total.
    List<String> narrow = table(totals, _ -> "");
    return IntStream.range(0, totals.size())
        .mapToObj(i -> List.of(narrow.get(i), "  " + totals.get(i).wasBefore()))
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> table(List<Total> totals, Function<Total, String> last) {
    int widest = widest(totals.stream().map(total -> Columns.grouped(total.now)).toList());
    int widestChange = widest(totals.stream().map(Total::change).toList());
    int widestLast = widest(totals.stream().map(last).toList());
    Columns columns = new Columns();
    for (Total total : totals) {
      columns.add(
          Columns.right(Columns.grouped(total.now), widest),
          total.now == 1 ? total.name.replaceFirst("s\\b", "") : total.name,
          Columns.right(total.change(), widestChange),
          Columns.right(last.apply(total), widestLast));
    }
    return columns.lines();
  }

  private record Total(String name, long now, Optional<Long> before) {

    String wasBefore() {
      return before.map(count -> Columns.grouped(count) + " before").orElse("");
    }

    /** Returns the change in percent, or an empty string if the previous count was zero. */
    String change() {
      return before.filter(count -> count > 0).map(count -> percentChange(now, count)).orElse("");
    }
  }

  private static String percentChange(long now, long before) {
    // Only a drop to zero is -100%.
    long percent = Math.max(Math.round(100.0 * (now - before) / before), now > 0 ? -99 : -100);
    return (percent < 0 ? "" : "+") + Columns.grouped(percent) + "%";
  }

  private static String change(StatsResponse.Change change) {
    if (change.previous() == 0 && change.current() == 0) {
      return "";
    }
    return (change.isEstimated() ? "~" : "")
        + (change.previous() == 0 ? "new" : percentChange(change.current(), change.previous()));
  }

  private static int widest(List<String> texts) {
    return texts.stream().mapToInt(String::length).max().orElse(0);
  }

  private void chart(StatsResponse response, List<String> lines) {
    Optional<StatsResponse.Period> best =
        response.periods().stream().max(Comparator.comparingLong(StatsResponse.Period::clicks));
    if (best.isEmpty()) {
      return;
    }
    Label label = Label.of(response.interval());
    List<Column> columns =
        response.periods().stream()
            .map(period -> new Column(period.clicks(), label.text(period.from())))
            .toList();
    lines.add("");
    lines.addAll(new ColumnChart(columns, width, label.steps, characters).lines());
    lines.add("");
    lines.add(
        "Peak %s: %s (%s)"
            .formatted(
                response.interval(),
                Columns.grouped(best.get().clicks()),
                (label == Label.HOUR ? TIME : DAY).format(best.get().from())));
  }

  /**
   * Adds the tables. In the default report, those that say where clicks came from start a new row
   * at the end, so that scripts still find the other lines where they have always been.
   */
  private void tables(StatsResponse response, List<String> lines) {
    Map<String, Breakdown> first = new LinkedHashMap<>();
    Map<String, Breakdown> last = new LinkedHashMap<>();
    response
        .by()
        .forEach((name, breakdown) -> {
          if (!isDefault || !(ORIGINS.contains(name) || OPTIONAL.contains(name))) {
            first.put(name, breakdown);
          } else if (ORIGINS.contains(name) || hasKnownValue(breakdown)) {
            last.put(name, breakdown);
          }
        });
    tables(first, response.counts().clicks(), lines);
    tables(last, response.counts().clicks(), lines);
  }

  private static boolean hasKnownValue(Breakdown breakdown) {
    return breakdown.others() > 0
        || breakdown.values().stream().anyMatch(value -> !value.value().isEmpty());
  }

  /**
   * Adds tables side by side. The tables of links and of paths use the full width, and so does any
   * table that is the only one.
   */
  private void tables(Map<String, Breakdown> by, long clicks, List<String> lines) {
    List<ShareTable> narrow = new ArrayList<>();
    by.forEach((name, breakdown) -> {
      boolean isWide = by.size() == 1 || WIDE.contains(name);
      ShareTable table = table(name, breakdown, clicks, isWide ? Integer.MAX_VALUE : maxRows);
      if (isWide) {
        lines.add("");
        table.linesWithBars(Math.min(width, MAX_WIDE_TABLE), characters.full()).stream()
            .map(String::stripTrailing)
            .forEach(lines::add);
      } else {
        narrow.add(table);
      }
    });
    int beside = Math.max(1, (width + TABLE_GAP.length()) / (MIN_TABLE_WIDTH + TABLE_GAP.length()));
    for (int i = 0; i < narrow.size(); i += beside) {
      lines.add("");
      lines.addAll(beside(narrow.subList(i, Math.min(narrow.size(), i + beside)), beside));
    }
  }

  private static void visitors(Visitors visitors, List<String> lines) {
    lines.add("");
    lines.add(
        "Each visitor is counted once per UTC day."
            + (visitors.isEstimated() ? " The counts are estimates." : ""));
    if (visitors.clicksWithout() > 0) {
      lines.add("Clicks without a visitor ID: " + Columns.grouped(visitors.clicksWithout()));
    }
  }

  private List<String> beside(List<ShareTable> tables, int count) {
    int each = (width + TABLE_GAP.length()) / count - TABLE_GAP.length();
    List<List<String>> texts = tables.stream().map(table -> table.lines(each)).toList();
    int height = texts.stream().mapToInt(List::size).max().orElse(0);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < height; i++) {
      StringBuilder line = new StringBuilder();
      for (List<String> text : texts) {
        line.append(i < text.size() ? text.get(i) : " ".repeat(each)).append(TABLE_GAP);
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }

  private ShareTable table(String name, Breakdown breakdown, long total, int limit) {
    List<ShareTable.Row> rows = new ArrayList<>();
    long others = breakdown.others();
    List<Value> values = labels.rows(name, breakdown);
    List<Value> topBefore =
        values.stream()
            .filter(value -> earlierClicks(value) > 0)
            .sorted(Comparator.comparingLong(StatsReport::earlierClicks).reversed())
            .limit(limit)
            .toList();
    for (Value value : values) {
      if (rows.size() < limit || topBefore.contains(value)) {
        rows.add(
            new ShareTable.Row(
                labels.name(name, value),
                value.clicks(),
                value.change().map(StatsReport::change).orElse(""),
                value.title()));
      } else {
        others += value.clicks();
      }
    }
    if (others > 0) {
      rows.add(new ShareTable.Row("(others)", others, "", ""));
    }
    String note = breakdown.isEstimated() ? " (estimated)" : "";
    return new ShareTable(StatsLabels.title(name, breakdown) + note, rows, Math.max(1, total));
  }

  private static long earlierClicks(Value value) {
    return value.change().map(StatsResponse.Change::previous).orElse(0L);
  }
}
