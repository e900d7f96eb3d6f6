package gotourl.store.embedded.table;

import gotourl.access.UserTable;
import gotourl.store.embedded.record.AuxiliaryTable;
import gotourl.store.embedded.record.JournalRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The users, restored from the journal. One thread writes them (first recovery, then the save
 * loop), and any thread may read them.
 */
public final class UserRecords implements AuxiliaryTable<UserRecords, JournalRecord.OfUser> {

  private volatile UserTable table = UserTable.EMPTY;

  /** Only the writing thread uses this field. A checkpoint reads a copy of the table. */
  private long nextSequence;

  @Override
  public UserRecords copy() {
    UserRecords copy = new UserRecords();
    copy.table = table;
    copy.nextSequence = nextSequence;
    return copy;
  }

  @Override
  public void apply(JournalRecord.OfUser record) {
    UserTable before = table;
    table = record.user().map(before::with).orElseGet(() -> before.without(record.number()));
    if (record.sequence() >= nextSequence) {
      nextSequence = record.sequence() + 1;
    }
  }

  public UserTable table() {
    return table;
  }

  public long nextSequence() {
    return nextSequence;
  }

  /** Returns records that rebuild the users. The caller must prevent concurrent writes. */
  List<JournalRecord.OfUser> records() {
    long last = nextSequence - 1;
    return table
        .after(0)
        .map(
            user -> new JournalRecord.OfUser(last, user.number(), Optional.of(user), Instant.EPOCH))
        .toList();
  }

  /** Returns whether compaction must keep this record: a deletion or a user's current revision. */
  boolean isNeeded(JournalRecord.OfUser record) {
    return record.user().isEmpty() || record.user().equals(table.packed(record.number()));
  }
}
