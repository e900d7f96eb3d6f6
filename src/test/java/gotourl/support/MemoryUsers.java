package gotourl.support;

import gotourl.access.PackedUser;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Users in memory. */
public final class MemoryUsers implements UserStore {

  private UserTable table = UserTable.EMPTY;
  private @Nullable Failure refusing;

  /** Makes every later write fail in this way, or succeed again if the failure is null. */
  public synchronized void refuseWith(@Nullable Failure failure) {
    refusing = failure;
  }

  @Override
  public synchronized UserTable table() {
    return table;
  }

  @Override
  public synchronized CompletionStage<Outcome> put(PackedUser user) {
    return change(table.refusal(user).orElse(null), table.with(user));
  }

  @Override
  public synchronized CompletionStage<Outcome> delete(int number) {
    return change(table.packed(number).isEmpty() ? Refused.MISSING : null, table.without(number));
  }

  private CompletionStage<Outcome> change(@Nullable Failure refusal, UserTable changed) {
    Failure failure = refusing == null ? refusal : refusing;
    if (failure == null) {
      table = changed;
    }
    return CompletableFuture.completedFuture(failure == null ? new Done() : failure);
  }
}
