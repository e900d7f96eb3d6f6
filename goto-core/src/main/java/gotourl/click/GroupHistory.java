package gotourl.click;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The times at which a link may have been in each {@link LinkGroup}, public or private. Whatever is
 * not known counts as possible. Not thread-safe.
 */
public final class GroupHistory {

  /** How long servers may go on using a link's earlier version. */
  public static final Duration STALE = Duration.ofMinutes(30);

  /** Stands for all domains and tags, at times for which the link's versions are gone. */
  public static final LinkGroup UNKNOWN = new LinkGroup("unknown");

  /** Stands for the {@linkplain Aggregates#publicPart public parts} of the link's groups. */
  public static final LinkGroup PUBLIC = new LinkGroup("public");

  /** Stands for the {@linkplain Aggregates#privatePart private parts} of the link's groups. */
  public static final LinkGroup PRIVATE = new LinkGroup("private");

  private record Span(Instant from, Instant until) {}

  private final Map<LinkGroup, List<Span>> spans = new HashMap<>();

  public void add(LinkGroup group, Instant from, Instant until) {
    spans.computeIfAbsent(group, _ -> new ArrayList<>()).add(new Span(from, until));
  }

  /** Adds a time for which nothing is known about the link. */
  public void addUnknown(Instant from, Instant until) {
    List.of(UNKNOWN, PUBLIC, PRIVATE).forEach(group -> add(group, from, until));
  }

  public Set<LinkGroup> groups() {
    return Set.copyOf(spans.keySet());
  }

  /** Returns whether a group may have got a click that was recorded between two times. */
  public boolean mayHave(LinkGroup group, Instant from, Instant until) {
    Instant earliest = from.minus(STALE);
    for (Span span : spans.getOrDefault(group, List.of())) {
      if (span.until.isAfter(earliest) && !span.from.isAfter(until)) {
        return true;
      }
    }
    return false;
  }
}
