package gotourl.store.embedded.table;

import gotourl.link.LinkState;
import gotourl.store.embedded.index.PackedLongs;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link LinkIndex} knows about {@link #ROWS} consecutive link numbers, as columns. A row
 * is a link number minus the first one. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // A stored block is used only with the same constants.
public final class IndexBlock {
  /** Indexing a block takes 0.1 to 0.7 ms, and replacing a few of its rows about 0.05 ms. */
  public static final int ROWS = 1024;

  /** The {@link Column#STATE} of a link whose state depends on the time or on its visits. */
  public static final int LIMITED = LinkState.values().length;

  /** The columns with one value for each row. A flag is 0 or 1. */
  public enum Column {
    /** Marks the rows whose links are being served. All other rows have meaningless values. */
    IS_LINK,
    IS_TRASHED,
    IS_ARCHIVED,
    IS_PRIVATE,
    IS_OTHER_CODE,
    HAS_SEVERAL_CODES,
    /** Marks the links that list a code which did not point back to them. */
    LACKS_A_CODE,
    /** The ordinal of the {@link LinkState}, or {@link #LIMITED}. */
    STATE,
    CREATED_MILLIS,
    DOMAIN,
    /** See {@link CodeStart}. */
    CODE_START,
    AUTHOR,
    /** An index into the block's sorted hashes of owners. */
    OWNER,
    IMPORTED_VISITS
  }

  /** The columns with any number of values for each row. */
  public enum ListColumn {
    TAGS,
    /** The numbers besides its own under which a link's clicks are stored. */
    OTHER_NUMBERS,
    VALID_SINCE_MILLIS,
    VALID_UNTIL_MILLIS,
    MAX_VISITS
  }

  // The packed columns are the columns, the lists' lengths, the lists' values, and the owners.
  private static final int LISTS = ListColumn.values().length;
  private static final int LENGTHS_AT = Column.values().length;
  private static final int VALUES_AT = LENGTHS_AT + LISTS;
  private static final int OWNERS_AT = VALUES_AT + LISTS;

  private final long first;
  private final PackedLongs[] columns;

  /** For each list column that has been read, the index of each row's first value. */
  private final int[] @Nullable [] starts = new int[LISTS][];

  /** Creates a view of {@link Packed#words}. */
  IndexBlock(long first, long[] words) {
    this.first = first;
    this.columns = PackedLongs.unpack(words, OWNERS_AT + 1);
  }

  /** Returns the first link number of the block that has this number. */
  public static long firstOf(long number) {
    return number & -ROWS;
  }

  public long number(int row) {
    return first + row;
  }

  public PackedLongs column(Column column) {
    return columns[column.ordinal()];
  }

  /** Returns the rows in which a flag is set. The caller may change the result. */
  public BitSet rows(Column flag) {
    return column(flag).ones();
  }

  /** Returns the number of values that each row has in a list column. */
  public PackedLongs lengths(ListColumn column) {
    return columns[LENGTHS_AT + column.ordinal()];
  }

  public long get(ListColumn column, int row, int index) {
    return columns[VALUES_AT + column.ordinal()].get(starts(column)[row] + index);
  }

  private int[] starts(ListColumn column) {
    int[] known = starts[column.ordinal()];
    if (known == null) {
      known = new int[ROWS + 1];
      PackedLongs lengths = lengths(column);
      for (int row = 0; row < ROWS; row++) {
        known[row + 1] = known[row] + (int) lengths.get(row);
      }
      starts[column.ordinal()] = known;
    }
    return known;
  }

  /** Returns the rows whose lists have at least {@code count} values that pass a test. */
  public BitSet rowsWith(ListColumn column, LongPredicate test, int count) {
    PackedLongs values = columns[VALUES_AT + column.ordinal()];
    BitSet rows = new BitSet(0);
    int row = 0;
    int found = 0;
    for (int i = 0; i < values.size(); i++) {
      if (test.test(values.get(i))) {
        for (int[] starts = starts(column); starts[row + 1] <= i; row++) {
          found = 0;
        }
        if (++found == count) {
          rows.set(row);
        }
      }
    }
    return rows;
  }

  /** Removes the rows whose owners have none of these hashes. */
  public void retainOwners(BitSet rows, long[] wantedHashes) {
    PackedLongs hashes = columns[OWNERS_AT];
    boolean[] isWanted = new boolean[hashes.size()];
    boolean hasAny = false;
    for (long hash : wantedHashes) {
      int owner = hashes.binarySearch(hash);
      if (owner >= 0) {
        isWanted[owner] = true;
        hasAny = true;
      }
    }
    if (hasAny) {
      column(Column.OWNER).retain(rows, owner -> isWanted[(int) owner]);
    } else {
      rows.clear();
    }
  }

  /** A block as it is cached. Without links, {@code oldestMillis} is after {@code newestMillis}. */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  record Packed(long[] words, long oldestMillis, long newestMillis) {}

  /** Collects the values of a block, in the order of its rows. It can be reused. */
  static final class Builder {
    /** Until {@link #build}, the column of owners has their hashes. */
    private final List<PackedLongs.Builder> columns =
        Stream.generate(PackedLongs.Builder::new).limit(OWNERS_AT + 1L).toList();

    private int row;

    void reset() {
      for (int i = 0; i < columns.size(); i++) {
        columns.get(i).reset(i < VALUES_AT ? ROWS : 0);
      }
    }

    private PackedLongs.Builder column(Column column) {
      return columns.get(column.ordinal());
    }

    /** Starts the row of a link, to which the following calls add values. */
    void addRow(int linkRow, long createdMillis, long ownerHash) {
      row = linkRow;
      set(Column.IS_LINK, true);
      set(Column.CREATED_MILLIS, createdMillis);
      set(Column.OWNER, ownerHash);
    }

    void set(Column column, long value) {
      column(column).set(row, value);
    }

    void set(Column flag, boolean isSet) {
      set(flag, isSet ? 1 : 0);
    }

    void add(ListColumn column, long value) {
      PackedLongs.Builder lengths = columns.get(LENGTHS_AT + column.ordinal());
      lengths.set(row, lengths.get(row) + 1);
      columns.get(VALUES_AT + column.ordinal()).add(value);
    }

    /** Adds the rows from {@code from} to {@code to - 1} of another block. */
    void copyRows(IndexBlock old, int from, int to) {
      for (int i = 0; i < VALUES_AT; i++) {
        columns.get(i).copy(old.columns[i], from, to);
      }
      PackedLongs.Builder owners = column(Column.OWNER);
      for (int i = from; i < to; i++) {
        owners.set(i, old.columns[OWNERS_AT].get((int) owners.get(i)));
      }
      for (ListColumn list : ListColumn.values()) {
        int at = VALUES_AT + list.ordinal();
        if (old.columns[at].size() > 0) {
          columns.get(at).addAll(old.columns[at], old.starts(list)[from], old.starts(list)[to]);
        }
      }
    }

    Packed build() {
      PackedLongs.Builder isLink = column(Column.IS_LINK);
      PackedLongs.Builder created = column(Column.CREATED_MILLIS);
      long oldest = Long.MAX_VALUE;
      long newest = Long.MIN_VALUE;
      for (int i = 0; i < ROWS; i++) {
        if (isLink.get(i) != 0) {
          oldest = Math.min(oldest, created.get(i));
          newest = Math.max(newest, created.get(i));
        }
      }
      for (int i = 0; i < ROWS; i++) {
        if (isLink.get(i) == 0) {
          created.set(i, oldest); // Any other time could widen the column.
        }
      }
      numberOwners();
      return new Packed(PackedLongs.pack(columns), oldest, newest);
    }

    /** Replaces the owners' hashes with indexes into a sorted list of the distinct ones. */
    private void numberOwners() {
      PackedLongs.Builder owners = column(Column.OWNER);
      long[] hashes = owners.sortedDistinct();
      for (int i = 0; i < ROWS; i++) {
        owners.set(i, Arrays.binarySearch(hashes, owners.get(i)));
      }
      for (long hash : hashes) {
        columns.get(OWNERS_AT).add(hash);
      }
    }
  }
}
