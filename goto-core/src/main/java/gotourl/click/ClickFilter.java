package gotourl.click;

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The criteria that select clicks.
 *
 * @param from the inclusive start time, or {@link Instant#MIN} for no limit
 * @param until the exclusive end time, or {@link Instant#MAX} for no limit
 * @param values the accepted values of each filtered dimension, except {@link Dimension#LINK}
 * @param visitor a visitor ID, or {@link #ANY_VISITOR}
 */
public record ClickFilter(
    Links links,
    Instant from,
    Instant until,
    Audience audience,
    Map<Dimension, Set<String>> values,
    int visitor) {

  public static final int ANY_VISITOR = 0;

  /** Matches all clicks on links, but not visits that failed to resolve to an active link. */
  public static final ClickFilter ALL = of(Links.All.ALL);

  public sealed interface Links permits Links.All, Links.Orphans, LinkNumbers, Aggregates {

    boolean has(long link);

    default boolean hasOrphans() {
      return this instanceof Links.Orphans
          || (this instanceof LinkNumbers numbers
              && numbers.size() > 0
              && Orphan.isOrphan(numbers.get(0)));
    }

    private boolean hasOnlyOrphans() {
      return hasOrphans()
          && (!(this instanceof LinkNumbers numbers)
              || Orphan.isOrphan(numbers.get(numbers.size() - 1)));
    }

    /** All links, including deleted ones. */
    enum All implements Links {
      ALL;

      @Override
      public boolean has(long link) {
        return !Orphan.isOrphan(link);
      }
    }

    /** Visits that did not resolve to an active link, on any domain. */
    enum Orphans implements Links {
      ORPHANS;

      @Override
      public boolean has(long link) {
        return Orphan.isOrphan(link);
      }
    }
  }

  public enum Audience {
    PEOPLE,
    BOTS,
    ALL;

    public boolean has(boolean isBot) {
      return this == ALL || isBot == (this == BOTS);
    }
  }

  public ClickFilter {
    Map<Dimension, Set<String>> copy = new EnumMap<>(Dimension.class);
    values.forEach((dimension, each) -> copy.put(dimension, Set.copyOf(each)));
    if (links.hasOnlyOrphans()) {
      // An orphan visit matches no rule, whatever ExpiredVisits has stored in its place.
      copy.computeIfPresent(Dimension.RULE, (_, rules) -> rules.contains("") ? null : Set.of());
    }
    values = Map.copyOf(copy);
    if (values.containsKey(Dimension.LINK)) {
      throw new IllegalArgumentException(
          "filter by link with the links argument, not with the LINK dimension");
    }
    if (values.keySet().stream().anyMatch(Dimension::isPlace)) {
      throw new IllegalArgumentException("filter by a place with inPlace");
    }
  }

  public static ClickFilter of(Links links) {
    return new ClickFilter(links, Instant.MIN, Instant.MAX, Audience.ALL, Map.of(), ANY_VISITOR);
  }

  public ClickFilter on(Links others) {
    return new ClickFilter(others, from, until, audience, values, visitor);
  }

  public ClickFilter between(Instant start, Instant end) {
    return new ClickFilter(links, start, end, audience, values, visitor);
  }

  public ClickFilter by(Audience other) {
    return new ClickFilter(links, from, until, other, values, visitor);
  }

  public ClickFilter with(Map<Dimension, Set<String>> others) {
    return new ClickFilter(links, from, until, audience, others, visitor);
  }

  /** Narrows this filter to the place with this {@link PlaceName}. */
  public ClickFilter inPlace(Dimension dimension, String name) {
    Map<Dimension, Set<String>> all = new HashMap<>(values);
    PlaceName.parse(dimension, name)
        .forEach((part, value) -> all.put(part, accepts(part, value) ? Set.of(value) : Set.of()));
    return with(all);
  }

  public ClickFilter ofVisitor(int number) {
    return new ClickFilter(links, from, until, audience, values, number);
  }

  /** Returns whether the filter selects by anything other than link, time and audience. */
  public boolean selectsByDetails() {
    return !values.isEmpty() || visitor != ANY_VISITOR;
  }

  /** Returns the campaign if the filter accepts exactly one. */
  public Optional<String> campaign() {
    Set<String> names = values.getOrDefault(Dimension.UTM_CAMPAIGN, Set.of());
    return names.stream().filter(name -> names.size() == 1 && !name.isEmpty()).findAny();
  }

  /** Returns whether a {@link #campaign} is the only detail that the filter selects by. */
  public boolean selectsOnlyCampaign() {
    return values.size() == 1 && visitor == ANY_VISITOR && campaign().isPresent();
  }

  /** Returns whether totals that are kept for all links together can answer this filter. */
  public boolean canUseSummaries() {
    return !(links instanceof LinkNumbers) && !selectsByDetails();
  }

  public boolean has(Click click) {
    return links.has(click.link())
        && !click.time().isBefore(from)
        && click.time().isBefore(until)
        && audience.has(click.isBot())
        && (visitor == ANY_VISITOR || click.visitor() == visitor)
        && values.keySet().stream().allMatch(dimension -> accepts(dimension, dimension.of(click)));
  }

  /**
   * Returns whether this value of a dimension passes. Case is ignored except in {@linkplain
   * Dimension#isCaseSensitive free text}, because older imports stored values such as "Chrome".
   */
  public boolean accepts(Dimension dimension, String value) {
    Set<String> wanted = values.get(dimension);
    return wanted == null
        || wanted.contains(value)
        || (!dimension.isCaseSensitive() && wanted.stream().anyMatch(value::equalsIgnoreCase));
  }
}
