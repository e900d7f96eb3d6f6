package gotourl.store.embedded.search;

import static gotourl.store.embedded.table.IndexBlock.Column.AUTHOR;
import static gotourl.store.embedded.table.IndexBlock.Column.CREATED_MILLIS;
import static gotourl.store.embedded.table.IndexBlock.Column.DOMAIN;
import static gotourl.store.embedded.table.IndexBlock.Column.HAS_SEVERAL_CODES;
import static gotourl.store.embedded.table.IndexBlock.Column.IMPORTED_VISITS;
import static gotourl.store.embedded.table.IndexBlock.Column.IS_ARCHIVED;
import static gotourl.store.embedded.table.IndexBlock.Column.IS_OTHER_CODE;
import static gotourl.store.embedded.table.IndexBlock.Column.IS_PRIVATE;
import static gotourl.store.embedded.table.IndexBlock.Column.IS_TRASHED;
import static gotourl.store.embedded.table.IndexBlock.Column.STATE;
import static gotourl.store.embedded.table.IndexBlock.ListColumn.MAX_VISITS;
import static gotourl.store.embedded.table.IndexBlock.ListColumn.TAGS;
import static gotourl.store.embedded.table.IndexBlock.ListColumn.VALID_SINCE_MILLIS;
import static gotourl.store.embedded.table.IndexBlock.ListColumn.VALID_UNTIL_MILLIS;

import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.TagName;
import gotourl.owner.Owner;
import gotourl.store.embedded.table.IndexBlock;
import gotourl.store.embedded.table.IndexBlock.Column;
import gotourl.store.embedded.table.IndexBlock.ListColumn;
import gotourl.store.embedded.table.LinkSource;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;

/** A condition of a {@link LinkFilter}, tested on the columns of an {@link IndexBlock}. */
interface BlockCondition {
  /**
   * Removes the rows that fail, and adds those that only their link can decide to {@code unsure}.
   */
  void narrow(IndexBlock block, BitSet rows, BitSet unsure);

  /** Returns the equivalent of a condition, or empty if the index knows nothing about it. */
  static Optional<BlockCondition> of(LinkFilter.Condition condition, LinkSource source) {
    return Optional.ofNullable(
        switch (condition) {
          case LinkFilter.NotInTrash _ -> is(IS_TRASHED, false);
          case LinkFilter.Archived(boolean value) -> is(IS_ARCHIVED, value);
          case LinkFilter.MarkedPrivate _ -> is(IS_PRIVATE, true);
          case LinkFilter.Shareable _ -> is(IS_PRIVATE, false).and(is(IS_TRASHED, false));
          case LinkFilter.PrimaryCode _ -> is(IS_OTHER_CODE, false);
          case LinkFilter.OtherCode _ -> is(IS_OTHER_CODE, true);
          case LinkFilter.WithSeveralCodes _ -> is(HAS_SEVERAL_CODES, true);
          case LinkFilter.WithImportedVisits(long min) ->
              has(IMPORTED_VISITS, visits -> visits >= min);
          case LinkFilter.WithEarlierVisits _ ->
              is(HAS_SEVERAL_CODES, true).or(has(IMPORTED_VISITS, visits -> visits > 0));
          case LinkFilter.OfDomain(Set<Integer> domains) -> has(DOMAIN, oneOf(domains));
          case LinkFilter.SavedBy(Set<Integer> authors) -> has(AUTHOR, oneOf(authors));
          case LinkFilter.OwnedBy(Set<Owner> owners) -> isOwnedBy(owners, source);
          case LinkFilter.CreatedBetween between -> isCreatedIn(CreatedRange.of(between));
          case LinkFilter.Tagged(Set<TagName> names, boolean all) ->
              hasTags(source.tags().numbers(names), all ? names.size() : 1);
          case LinkFilter.InState inState -> isInState(inState);
          case LinkFilter.AtLimit atLimit -> isAtLimit(atLimit);
          case LinkFilter.WithNumber(LongPredicate numbers) -> hasNumber(numbers);
          case LinkFilter.Anonymous(boolean value) -> value ? isAnonymous() : isAnonymous().not();
          case LinkFilter.Overdue overdue -> isOverdue(overdue);
          case LinkFilter.Not(LinkFilter.Condition negated) ->
              of(negated, source).map(BlockCondition::not).orElse(null);
          default -> null;
        });
  }

  /** Reads only trashed links, and those that can expire in a domain that cleans them up. */
  private static BlockCondition isOverdue(LinkFilter.Overdue overdue) {
    LongPredicate cleansUp = domain -> overdue.expiredBefore((int) domain).isAfter(Instant.MIN);
    return is(IS_TRASHED, true)
        .or(hasAny(VALID_UNTIL_MILLIS).and(has(DOMAIN, cleansUp)))
        .and(unknown());
  }

  /** Matches links that have at least {@code count} of these tags. */
  static BlockCondition hasTags(Set<Integer> tags, int count) {
    LongPredicate isWanted = oneOf(tags);
    return (block, rows, _) -> {
      if (tags.size() < count) {
        rows.clear();
      } else if (count > 0) {
        rows.and(block.rowsWith(TAGS, isWanted, count));
      }
    };
  }

  static BlockCondition has(Column column, LongPredicate test) {
    return (block, rows, _) -> block.column(column).retain(rows, test);
  }

  static BlockCondition hasNumber(LongPredicate numbers) {
    return (block, rows, _) -> retain(rows, row -> numbers.test(block.number(row)));
  }

  /** Leaves every link to be tested on its own. */
  static BlockCondition unknown() {
    return (_, rows, unsure) -> unsure.or(rows);
  }

  private static BlockCondition is(Column flag, boolean isSet) {
    return isSet
        ? (block, rows, _) -> rows.and(block.rows(flag))
        : (block, rows, _) -> rows.andNot(block.rows(flag));
  }

  private static BlockCondition hasAny(ListColumn column) {
    return (block, rows, _) -> block.lengths(column).retain(rows, length -> length > 0);
  }

  private static BlockCondition isCreatedIn(CreatedRange range) {
    return has(CREATED_MILLIS, millis -> range.overlaps(millis, millis));
  }

  private static BlockCondition isOwnedBy(Set<Owner> owners, LinkSource source) {
    long[] hashes = owners.stream().mapToLong(source::ownerHash).toArray();
    return (block, rows, _) -> block.retainOwners(rows, hashes);
  }

  private static BlockCondition isAnonymous() {
    return has(AUTHOR, author -> author == LinkContent.NO_AUTHOR).and(unknown());
  }

  private static BlockCondition isInState(LinkFilter.InState condition) {
    List<Integer> states = condition.states().stream().map(LinkState::ordinal).toList();
    BlockCondition byLimits =
        (block, rows, _) ->
            retain(
                rows,
                row ->
                    condition
                        .states()
                        .contains(condition.now().of(limits(block, row), block.number(row))));
    return has(STATE, oneOf(states))
        .or(has(STATE, state -> state == IndexBlock.LIMITED).and(byLimits));
  }

  private static BlockCondition isAtLimit(LinkFilter.AtLimit condition) {
    return hasAny(VALID_UNTIL_MILLIS)
        .or(hasAny(MAX_VISITS))
        .and((block, rows, _) ->
            retain(rows, row -> condition.isMetBy(limits(block, row), block.number(row))));
  }

  /** Returns settings that have only the limits of a link. */
  private static LinkSettings limits(IndexBlock block, int row) {
    return LinkSettings.NONE
        .withValidSince(only(VALID_SINCE_MILLIS, block, row).map(Instant::ofEpochMilli))
        .withValidUntil(only(VALID_UNTIL_MILLIS, block, row).map(Instant::ofEpochMilli))
        .withMaxVisits(
            only(MAX_VISITS, block, row).map(Long::intValue).orElse(LinkSettings.NO_VISIT_LIMIT));
  }

  private static Optional<Long> only(ListColumn column, IndexBlock block, int row) {
    return block.lengths(column).get(row) == 0
        ? Optional.empty()
        : Optional.of(block.get(column, row, 0));
  }

  default BlockCondition and(BlockCondition other) {
    return (block, rows, unsure) -> {
      narrow(block, rows, unsure);
      if (!rows.isEmpty()) {
        other.narrow(block, rows, unsure);
      }
    };
  }

  default BlockCondition not() {
    return (block, rows, unsure) -> {
      BitSet passing = (BitSet) rows.clone();
      BitSet undecided = new BitSet(0);
      narrow(block, passing, undecided);
      undecided.and(passing);
      passing.andNot(undecided);
      rows.andNot(passing);
      unsure.or(undecided);
    };
  }

  default BlockCondition or(BlockCondition other) {
    return not().and(other.not()).not();
  }

  static void retain(BitSet rows, IntPredicate test) {
    for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
      if (!test.test(row)) {
        rows.clear(row);
      }
    }
  }

  /** A short word can match thousands of tags, so a bit for each rules most others out. */
  private static LongPredicate oneOf(Collection<Integer> numbers) {
    int[] sorted = numbers.stream().mapToInt(Integer::intValue).sorted().toArray();
    if (sorted.length == 1) {
      return value -> value == sorted[0];
    }
    BitSet lowBits = new BitSet(0);
    numbers.forEach(number -> lowBits.set(number & 0xFFFF));
    return value ->
        lowBits.get((int) value & 0xFFFF) && Arrays.binarySearch(sorted, (int) value) >= 0;
  }
}
