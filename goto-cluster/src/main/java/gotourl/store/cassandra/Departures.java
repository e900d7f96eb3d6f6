package gotourl.store.cassandra;

import gotourl.link.Link;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Builds the {@link Labels} by which an index entry remembers the tags and domains that its link
 * has left, such as {@code left:tag:7} and {@code left:tag:7@2027-01}. A share needs them if the
 * link becomes private, because the aggregates keep its clicks.
 *
 * <p>These are the only labels that cannot be derived from the link, so a code change and a rebuild
 * carry them over.
 */
final class Departures {

  /** The label of every link that has left anything. */
  static final String ANY = "left:any";

  private static final String PREFIX = "left:";
  private static final String MONTH = "@";

  private Departures() {}

  /** Returns the label of the links that have ever left a tag or domain. */
  static String from(String group) {
    return PREFIX + group;
  }

  /** Returns the labels that an edit or a code change adds. */
  static Set<String> between(Link before, Link next) {
    Set<String> labels = new HashSet<>();
    if (before.isCurrentCode() && next.isCurrentCode()) {
      Set<String> kept = Labels.groups(next);
      for (String group : Labels.groups(before)) {
        if (!kept.contains(group)) {
          labels.addAll(List.of(ANY, from(group), from(group) + MONTH + month(next.changed())));
        }
      }
    }
    return labels;
  }

  static boolean isDeparture(String label) {
    return label.startsWith(PREFIX);
  }

  /** Returns whether a label says that its link left one of these groups in a month or later. */
  static boolean isSince(String label, Set<String> groups, Instant since) {
    int at = label.indexOf(MONTH);
    return isDeparture(label)
        && at >= 0
        && groups.contains(label.substring(PREFIX.length(), at))
        && !YearMonth.parse(label.substring(at + 1)).isBefore(month(since));
  }

  private static YearMonth month(Instant time) {
    return YearMonth.from(time.atOffset(ZoneOffset.UTC));
  }
}
