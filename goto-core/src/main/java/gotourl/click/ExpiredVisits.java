package gotourl.click;

import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Connects an {@link Orphan#INACTIVE} visit to the link that it has found inactive.
 *
 * <p>An orphan visit matches no rule, so {@link Click#storedRule} holds the link's number, in the
 * form of a rule ID. Earlier releases store and aggregate such a value. The code is looked up for
 * each report, so it disappears with its link, although a cluster cannot delete single visits.
 */
public final class ExpiredVisits {

  /** The name of the breakdown in the API. */
  public static final String API_NAME = "expiredLink";

  private ExpiredVisits() {}

  /** Returns the value to record for a link, which is empty if its number exceeds 32 bits. */
  public static String reference(long link) {
    return link >>> Integer.SIZE == 0 ? HexFormat.of().toHexDigits((int) link) : "";
  }

  /** Converts the breakdown of orphan visits by rule to one by link number. */
  public static Breakdown byLink(Breakdown byRule) {
    List<Value> links = new ArrayList<>();
    long others = byRule.others();
    for (Value each : byRule.values()) {
      if (each.value().matches("[0-9a-f]{8}")) {
        links.add(new Value(Long.toString(Long.parseLong(each.value(), 16)), each.clicks()));
      } else if (each.value().equals(Click.DROPPED_TEXT)) {
        others += each.clicks();
      }
    }
    return new Breakdown(links, others, byRule.isEstimated());
  }
}
