package gotourl.transfer.click;

import gotourl.click.Attribution;
import gotourl.click.ChannelGroup;
import gotourl.click.Click;
import gotourl.click.Dimension;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The last columns of a CSV file of clicks, from which a spreadsheet can rebuild a report. They are
 * derived from the other columns, so an import ignores them.
 */
final class ReportColumns {

  static final String LOCAL_TIME = "localTime";

  private static final List<Dimension> DERIVED = List.of(Dimension.SOURCE, Dimension.CHANNEL_GROUP);

  static final List<String> LABELS =
      Stream.concat(Stream.of(LOCAL_TIME), DERIVED.stream().map(Dimension::apiName)).toList();

  /** The stored dimensions that decide the source and the channel. */
  private static final List<Dimension> ORIGIN =
      Stream.concat(
              Stream.of(Dimension.SOURCE, Dimension.CHANNEL)
                  .flatMap(dimension -> dimension.derivation().stream())
                  .map(Attribution.Step::from),
              ChannelGroup.AD_SIGNS.stream())
          .distinct()
          .toList();

  /** Visitors can send a new origin with each click. This many take at most a few megabytes. */
  private static final int MAX_ORIGINS = 2_048;

  private static final List<String> TWO_DIGITS =
      IntStream.range(0, 60).mapToObj(number -> (number < 10 ? "0" : "") + number).toList();

  private final ZoneId zone;

  /** Deriving the values takes longer than writing the rest of a row. */
  private final Map<List<String>, List<String>> byOrigin = new HashMap<>();

  ReportColumns(ZoneId zone) {
    this.zone = zone;
  }

  void addTo(List<String> cells, Click click) {
    cells.add(text(LocalDateTime.ofInstant(click.time(), zone)));
    if (byOrigin.size() == MAX_ORIGINS) {
      byOrigin.clear();
    }
    cells.addAll(byOrigin.computeIfAbsent(values(ORIGIN, click), _ -> values(DERIVED, click)));
  }

  /**
   * Formats a time without the T and the offset, which make a spreadsheet read it as text. A {@code
   * DateTimeFormatter} takes several times as long.
   */
  private static String text(LocalDateTime time) {
    return time.toLocalDate()
        + " "
        + TWO_DIGITS.get(time.getHour())
        + ":"
        + TWO_DIGITS.get(time.getMinute())
        + ":"
        + TWO_DIGITS.get(time.getSecond());
  }

  private static List<String> values(List<Dimension> dimensions, Click click) {
    List<String> values = new ArrayList<>(dimensions.size());
    for (Dimension dimension : dimensions) {
      values.add(dimension.of(click));
    }
    return values;
  }
}
