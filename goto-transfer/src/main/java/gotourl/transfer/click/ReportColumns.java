package gotourl.transfer.click;

import gotourl.click.Attribution;
import gotourl.click.Attribution.Step;
import gotourl.click.ChannelGroup;
import gotourl.click.Click;
import gotourl.click.Dimension;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The last columns of a CSV file of clicks, from which a spreadsheet can rebuild a report. They are
 * derived from the other columns, so an import ignores them.
 */
final class ReportColumns {

  static final String LOCAL_TIME = "localTime";

  static final List<String> LABELS =
      List.of(LOCAL_TIME, Dimension.SOURCE.apiName(), Dimension.CHANNEL_GROUP.apiName());

  /** Visitors can send a new value with each click. This many per step take a few megabytes. */
  private static final int MAX_VALUES = 2_048;

  private static final List<String> TWO_DIGITS =
      IntStream.range(0, 60).mapToObj(number -> (number < 10 ? "0" : "") + number).toList();

  private final ZoneId zone;
  private final List<Step> source = remembering(Dimension.SOURCE.derivation());
  private final List<Step> channel = remembering(Dimension.CHANNEL.derivation());
  private final List<Step> ad = remembering(ChannelGroup.AD_STEPS);

  ReportColumns(ZoneId zone) {
    this.zone = zone;
  }

  void addTo(List<String> cells, Click click) {
    cells.add(text(LocalDateTime.ofInstant(click.time(), zone)));
    cells.add(Attribution.derive(source, click));
    cells.add(ChannelGroup.of(click, channel, ad));
  }

  /** Without this, the steps would take longer than writing the rest of a row. */
  private static List<Step> remembering(List<Step> steps) {
    return steps.stream().map(ReportColumns::remembering).toList();
  }

  private static Step remembering(Step step) {
    Map<String, String> results = new HashMap<>();
    return new Step(
        step.from(),
        value -> {
          if (results.size() == MAX_VALUES) {
            results.clear();
          }
          return results.computeIfAbsent(value, step.result());
        });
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
}
