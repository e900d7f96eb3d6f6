package gotourl.store.embedded.save;

import gotourl.access.PackedUser;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.journal.Batch;
import gotourl.store.embedded.record.LinkRecord;
import gotourl.store.embedded.record.UserRecords;
import gotourl.store.embedded.save.AuxiliarySave.AuxiliaryFrames;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes changes to users to the journal. Only the save loop may use this class. */
public final class UserDecisions {

  /** Each record is written twice, so that damage to one cannot restore access that it ended. */
  public static final int COPIES = 2;

  private final UserRecords saved;
  private final Supplier<Instant> now;
  private final AuxiliaryFrames frames = new AuxiliaryFrames();

  /** A copy of the users with the current batch's changes, or {@code null} if there are none. */
  private @Nullable UserRecords unsaved;

  UserDecisions(UserRecords saved, Supplier<Instant> now) {
    this.saved = saved;
    this.now = now;
  }

  void forget() {
    unsaved = null;
  }

  public AuxiliaryFrames frames() {
    return frames;
  }

  public UserStore.Outcome put(Batch batch, PackedUser user) {
    Optional<UserStore.Refused> refusal = table().refusal(user);
    return refusal.isPresent() ? refusal.get() : append(batch, user.number(), Optional.of(user));
  }

  public UserStore.Outcome delete(Batch batch, int number) {
    return table().packed(number).isEmpty()
        ? UserStore.Refused.MISSING
        : append(batch, number, Optional.empty());
  }

  private UserTable table() {
    return (unsaved == null ? saved : unsaved).table();
  }

  private UserStore.Outcome append(Batch batch, int number, Optional<PackedUser> user) {
    if (unsaved == null) {
      unsaved = saved.copy();
    }
    var record = new LinkRecord.OfUser(unsaved.nextSequence(), number, user, now.get());
    batch.mustSync();
    for (int copy = 0; copy < COPIES; copy++) {
      frames.append(batch, record);
    }
    unsaved.apply(record);
    return new UserStore.Done();
  }
}
