package gotourl.store.embedded.table;

import gotourl.store.embedded.record.JournalRecord;
import java.util.List;

/** A change that is applied to the {@link StoreTables} after a frame has been saved. */
public sealed interface LinkChange {

  /** A link has a new version: its newest frame was at {@code from} and is now at {@code to}. */
  record Replaced(long hash, long number, long from, long to) implements LinkChange {}

  /**
   * A link was removed: its newest frame was at {@code from}, and its tombstone is at {@code
   * tombstone}.
   *
   * @param purges whether all earlier frames of the link must be erased from disk
   * @param erasesHistory see {@link JournalRecord.Tombstone#erasesHistory}
   */
  record Removed(
      long hash, long number, long from, long tombstone, boolean purges, boolean erasesHistory)
      implements LinkChange {}

  /** A previous code that was deleted earlier is purged together with its link. */
  record Purged(long number) implements LinkChange {}

  /** Marks the numbers of a sequence below {@code next} as used. */
  record Claimed(int sequence, long next) implements LinkChange {}

  /** Indicates that a copy of a store now generates different short codes than the original. */
  enum Forked implements LinkChange {
    FORKED
  }

  record Identified(JournalRecord.StoreIdentity identity) implements LinkChange {}

  record Recorded(List<PlacedRecord> records) implements LinkChange {}

  /**
   * The tags of a link have changed.
   *
   * @param removedTags the tags that lose a link
   * @param addedTags the tags that gain a link
   */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  record Tagged(int[] removedTags, int[] addedTags) implements LinkChange {}

  record Several(List<LinkChange> changes) implements LinkChange {}

  record PlacedRecord(JournalRecord.Auxiliary record, long position) {}
}
