package gotourl.store.embedded;

import gotourl.access.CredentialStore;
import gotourl.access.PackedUser;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.journal.Batch;
import gotourl.journal.SaveLoop;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.record.UserCodec;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.write.AuxiliarySave;
import gotourl.store.embedded.write.UserRecordWriter;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/** The embedded {@link UserStore}, which saves to the link journal and reads from memory. */
record EmbeddedUsers(StoreTables tables, UserRecordWriter recordWriter, SaveLoop saveLoop)
    implements UserStore {

  @Override
  public UserTable table() {
    return tables.auxiliary().users().table();
  }

  @Override
  public CompletionStage<Outcome> put(PackedUser user, Predicate<UserTable> keepsAdmin) {
    return save(user.size(), batch -> recordWriter.put(batch, user, keepsAdmin));
  }

  @Override
  public CompletionStage<Outcome> delete(int number, Predicate<UserTable> keepsAdmin) {
    return save(0, batch -> recordWriter.delete(batch, number, keepsAdmin));
  }

  private CompletionStage<Outcome> save(int userBytes, Function<Batch, Outcome> decision) {
    int frameBytes = UserCodec.maxBytes(userBytes) + RecordCodec.FRAME_OVERHEAD_BYTES;
    return new AuxiliarySave<>(
            tables,
            UserRecordWriter.COPIES * frameBytes,
            recordWriter.frames(),
            decision,
            unsaved -> new CredentialStore.Unsaved(unsaved.cause().message(), unsaved.retryAfter()))
        .submitTo(saveLoop);
  }
}
