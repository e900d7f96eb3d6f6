package gotourl.support;

import gotourl.access.PackedUser;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.link.UnreachableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An in-memory user store. */
public final class MemoryUsers implements UserStore {

  private UserTable table = UserTable.EMPTY;
  private @Nullable Failure refusing;
  private @Nullable UserTable outdated;
  private boolean isDisconnected;

  /** Makes every later write return the given failure. Pass null to let writes succeed again. */
  public synchronized void refuseWith(@Nullable Failure failure) {
    refusing = failure;
  }

  /**
   * Simulates a cluster server that has lost its database connection and can only use its cache.
   */
  public synchronized void disconnect() {
    isDisconnected = true;
  }

  /** Simulates a cluster server whose cache has this table until it next loads the latest one. */
  public synchronized void cache(UserTable earlier) {
    outdated = earlier;
  }

  @Override
  public synchronized UserTable latest() {
    if (isDisconnected) {
      throw new UnreachableException("the database is not responding", Duration.ofSeconds(1));
    }
    outdated = null;
    return table;
  }

  @Override
  public synchronized UserTable table() {
    return outdated == null ? table : outdated;
  }

  @Override
  public synchronized CompletionStage<Outcome> put(
      PackedUser user, Predicate<UserTable> keepsAdmin) {
    return change(table.refusal(user, keepsAdmin).orElse(null), table.with(user));
  }

  @Override
  public synchronized CompletionStage<Outcome> delete(int number, Predicate<UserTable> keepsAdmin) {
    return change(table.deletionRefusal(number, keepsAdmin).orElse(null), table.without(number));
  }

  private CompletionStage<Outcome> change(@Nullable Failure refusal, UserTable changed) {
    Failure failure = refusing == null ? refusal : refusing;
    if (failure == null) {
      table = changed;
    }
    return CompletableFuture.completedFuture(failure == null ? new Done() : failure);
  }
}
