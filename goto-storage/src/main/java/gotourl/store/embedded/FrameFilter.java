package gotourl.store.embedded;

import static java.util.stream.Collectors.toSet;

import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.TagName;
import gotourl.link.TextFilter;
import gotourl.link.code.DomainKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.Set;

/**
 * A search filter that is evaluated on a frame, without decoding the link. Times are in Unix
 * milliseconds.
 */
final class FrameFilter {

  private static final FrameCondition[] NO_CONDITIONS = {};

  static final FrameFilter ALL =
      new FrameFilter(Long.MIN_VALUE, Long.MAX_VALUE, false, false, NO_CONDITIONS);

  static final FrameFilter NONE =
      new FrameFilter(Long.MAX_VALUE, Long.MIN_VALUE, false, false, NO_CONDITIONS);

  /** The earliest creation time, inclusive. */
  private final long createdFrom;

  /** The latest creation time, exclusive. */
  private final long createdUntil;

  /**
   * Whether to exclude frames without fields. Such a link has no settings or tags, and belongs to
   * the default domain.
   */
  private final boolean needsFields;

  /** Whether the conditions are likely to exclude many links, and so are worth testing early. */
  private final boolean isSelective;

  private final FrameCondition[] conditions;

  private FrameFilter(
      long createdFrom,
      long createdUntil,
      boolean needsFields,
      boolean isSelective,
      FrameCondition[] conditions) {
    this.createdFrom = createdFrom;
    this.createdUntil = createdUntil;
    this.needsFields = needsFields;
    this.isSelective = isSelective;
    this.conditions = conditions;
  }

  static FrameFilter of(LinkFilter filter, TagTable table) {
    if (filter.owners().filter(Set::isEmpty).isPresent()) {
      return NONE;
    }
    long from = Long.MIN_VALUE;
    long until = Long.MAX_VALUE;
    boolean needsFields = false;
    boolean isSelective = false;
    for (LinkFilter.Condition condition : filter.conditions()) {
      switch (condition) {
        case LinkFilter.CreatedBetween between -> {
          from = Math.max(from, firstMillis(between.from()));
          until = Math.min(until, firstMillis(between.until()));
        }
        case LinkFilter.OfDomain(Set<Integer> domains) -> {
          if (domains.isEmpty()) {
            return NONE;
          }
          needsFields |= !domains.contains(DomainKey.DEFAULT_NUMBER);
        }
        case LinkFilter.InState(Set<LinkState> states, LinkStates _) ->
            needsFields |= !states.contains(LinkState.ACTIVE);
        case LinkFilter.SavedBy(Set<Integer> authors) ->
            needsFields |= !authors.contains(LinkContent.NO_AUTHOR);
        case LinkFilter.Overdue _,
            LinkFilter.WithEarlierVisits _,
            LinkFilter.OtherCode _,
            LinkFilter.WithSeveralCodes _ ->
            needsFields = true;
        case LinkFilter.Tagged(Set<TagName> names, boolean all) -> {
          Set<Integer> numbers = numbers(names, table);
          if (numbers.isEmpty() || (all && numbers.size() < names.size())) {
            return NONE;
          }
          needsFields = true;
        }
        case LinkFilter.Archived(boolean value) -> needsFields |= value;
        case LinkFilter.WithPrefix _ -> isSelective = true;
        default -> {}
      }
    }
    FrameCondition[] conditions =
        filter.conditions().stream()
            // A text is the slowest condition to test, and it never excludes a link.
            .sorted(Comparator.comparing(TextFilter.class::isInstance))
            .map(condition -> FrameCondition.of(condition, table))
            .toArray(FrameCondition[]::new);
    return new FrameFilter(from, until, needsFields, isSelective || needsFields, conditions);
  }

  /** Returns the numbers of those tags that exist. */
  static Set<Integer> numbers(Set<TagName> names, TagTable table) {
    return names.stream().flatMap(name -> table.number(name).stream()).collect(toSet());
  }

  /** Returns a filter that accepts links with at least one of these tag numbers. */
  static FrameFilter ofAnyTag(Set<Integer> numbers) {
    FrameCondition[] tagged = {FrameCondition.hasTags(numbers, 1)};
    return numbers.isEmpty()
        ? NONE
        : new FrameFilter(Long.MIN_VALUE, Long.MAX_VALUE, true, true, tagged);
  }

  /**
   * Returns this filter, limited to links created at or after {@code from} and before {@code
   * until}.
   */
  FrameFilter createdBetween(long from, long until) {
    return new FrameFilter(
        Math.max(createdFrom, from),
        Math.min(createdUntil, until),
        needsFields,
        isSelective,
        conditions);
  }

  /** Rounds an instant up to Unix milliseconds, clamped to the range of a long. */
  private static long firstMillis(Instant instant) {
    if (instant.compareTo(Instant.ofEpochMilli(Long.MIN_VALUE)) <= 0) {
      return Long.MIN_VALUE;
    }
    if (instant.compareTo(Instant.ofEpochMilli(Long.MAX_VALUE)) >= 0) {
      return Long.MAX_VALUE;
    }
    long millis = instant.toEpochMilli();
    return Instant.ofEpochMilli(millis).isBefore(instant) ? millis + 1 : millis;
  }

  /** Returns whether the filter is expected to exclude few links or none. */
  boolean isBroad() {
    return !isSelective && !hasTimeLimit();
  }

  boolean isNever() {
    return createdFrom >= createdUntil;
  }

  boolean isSelective() {
    return isSelective;
  }

  boolean hasTimeLimit() {
    return createdFrom != Long.MIN_VALUE || createdUntil != Long.MAX_VALUE;
  }

  /** Returns whether any link that was created in this period, including both ends, may match. */
  boolean overlaps(long oldestMillis, long newestMillis) {
    return !isNever() && newestMillis >= createdFrom && oldestMillis < createdUntil;
  }

  /**
   * Tests a frame.
   *
   * @param fields a reusable reader for the frame's fields
   * @param payloadBytes the size of the payload that the frame was parsed from
   */
  Match test(LinkFrame frame, FrameFields fields, int payloadBytes) {
    if (!mayPass(frame.frameKind(), frame.createdMillis())) {
      return Match.NO;
    }
    if (conditions.length == 0) {
      return Match.YES;
    }
    return fields.read(frame, payloadBytes)
        ? FrameCondition.all(conditions, frame, fields)
        : Match.MAYBE;
  }

  /** Returns whether a link may match, given its frame's stored kind. */
  boolean mayPass(int kind) {
    return !needsFields || (kind & RecordCodec.HAS_FIELDS) != 0;
  }

  /** Returns whether a link may match, given its frame's stored kind and its creation time. */
  boolean mayPass(int kind, long createdMillis) {
    return mayPass(kind) && createdMillis >= createdFrom && createdMillis < createdUntil;
  }
}
