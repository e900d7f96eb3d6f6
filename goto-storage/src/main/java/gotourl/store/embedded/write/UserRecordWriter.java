package gotourl.store.embedded.write;

import gotourl.access.PackedUser;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.journal.Batch;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.table.UserRecords;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Writes changes to users to the journal. Only the save loop may use this class. */
public final class UserRecordWriter extends TableRecordWriter<UserRecords, JournalRecord.OfUser> {

  /** Each record is written twice, so that damage to one cannot restore access that it ended. */
  public static final int COPIES = 2;

  UserRecordWriter(UserRecords saved, Supplier<Instant> now) {
    super(saved, now);
  }

  public UserStore.Outcome put(Batch batch, PackedUser user, Predicate<UserTable> keepsAdmin) {
    Optional<UserStore.Refused> refusal = table().table().refusal(user, keepsAdmin);
    return refusal.isPresent() ? refusal.get() : append(batch, user.number(), Optional.of(user));
  }

  public UserStore.Outcome delete(Batch batch, int number, Predicate<UserTable> keepsAdmin) {
    Optional<UserStore.Refused> refusal = table().table().deletionRefusal(number, keepsAdmin);
    return refusal.isPresent() ? refusal.get() : append(batch, number, Optional.empty());
  }

  private UserStore.Outcome append(Batch batch, int number, Optional<PackedUser> user) {
    var record = new JournalRecord.OfUser(table().nextSequence(), number, user, now.get());
    batch.mustSync();
    for (int copy = 0; copy < COPIES; copy++) {
      append(batch, record);
    }
    return new UserStore.Done();
  }
}
