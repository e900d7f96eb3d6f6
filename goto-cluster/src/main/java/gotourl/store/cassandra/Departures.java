package gotourl.store.cassandra;

import gotourl.click.GroupHistory;
import gotourl.click.LinkGroup;
import gotourl.link.Link;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Builds the {@link Labels} by which an index entry remembers the tags and domains that its link
 * has left. A share needs them if the link becomes private, because the aggregates keep its clicks.
 *
 * <pre>
 * left:tag:7             the link has left this tag
 * left:tag:7@2027-01     it did so in this month
 * left:tag:7/FROM/UNTIL  it had the tag at least between these epoch milliseconds
 * </pre>
 *
 * <p>These are the only labels that cannot be derived from the link, so a code change and a rebuild
 * carry them over.
 */
final class Departures {

  /** The label of every link that has left anything. */
  static final String ANY = "left:any";

  private static final String PREFIX = "left:";
  private static final String MONTH = "@";

  private static final String SPAN = "/";

  /** Shorter spans get no label, so that frequent edits do not make an entry large. */
  private static final Duration MIN_SPAN = Duration.ofDays(1);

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
          Instant since = hasAlwaysHad(before, group) ? Instant.EPOCH : before.changed();
          if (since.plus(MIN_SPAN).isBefore(next.changed())) {
            labels.add(
                from(group) + SPAN + since.toEpochMilli() + SPAN + next.changed().toEpochMilli());
          }
        }
      }
    }
    return labels;
  }

  /** Returns whether a link alone shows that it has never been without one of its groups. */
  private static boolean hasAlwaysHad(Link link, String group) {
    return link.version() == 1
        || (link.lineage().deletedCodes().isEmpty()
            && link.allKeys().allMatch(key -> Labels.domain(key.domain()).equals(group)));
  }

  /**
   * Returns the spans in a link's labels, and the groups that it has never been without.
   *
   * @param labels the result of {@link LinkDirectory#versionedLabels}
   * @param aggregateKey returns the key of a tag's number, unless the tag was deleted
   */
  static GroupHistory history(
      Link link, Map<String, Integer> labels, IntFunction<Optional<String>> aggregateKey) {
    GroupHistory history = new GroupHistory();
    for (String group : Labels.groups(link)) {
      if (labels.getOrDefault(group, 0) == 1 || hasAlwaysHad(link, group)) {
        group(group, aggregateKey).ifPresent(each -> history.add(each, Instant.MIN, Instant.MAX));
      }
    }
    for (String label : labels.keySet()) {
      if (isDeparture(label) && label.contains(SPAN)) {
        String[] parts = label.substring(PREFIX.length()).split(SPAN, -1);
        group(parts[0], aggregateKey)
            .ifPresent(each -> history.add(each, time(parts[1]), time(parts[2])));
      }
    }
    return history;
  }

  private static Optional<LinkGroup> group(
      String label, IntFunction<Optional<String>> aggregateKey) {
    OptionalInt tag = Labels.tagOf(label);
    return tag.isPresent()
        ? aggregateKey.apply(tag.getAsInt()).map(LinkGroup::ofTag)
        : Optional.of(LinkGroup.ofDomain(Labels.domainOf(label)));
  }

  private static Instant time(String millis) {
    return Instant.ofEpochMilli(Long.parseLong(millis));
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
