package gotourl.store.cassandra.migration;

import static gotourl.concurrent.Blocking.await;

import gotourl.access.CredentialStore;
import gotourl.concurrent.Retry;
import gotourl.link.Link;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.UnreachableException;
import gotourl.transfer.SaveRetry;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Retries calls for about a minute while the cluster is unreachable. */
public final class ClusterRetry {

  private static final Retry RETRY = SaveRetry.with(Thread::sleep);

  private ClusterRetry() {}

  /** An idempotent call without a result. */
  interface Action {
    void run() throws IOException;
  }

  static void run(Action action) throws IOException {
    call(() -> {
      action.run();
      return true;
    });
  }

  /** Runs an idempotent call. */
  public static <T> T call(Retry.Call<T, IOException> call) throws IOException {
    return RETRY.call(
        call, (e, _) -> e instanceof UnreachableException failure ? failure.retryAfter() : null);
  }

  /**
   * Runs an idempotent write, and retries it while the cluster is unreachable or busy.
   *
   * @throws TransferException if the write fails permanently
   */
  static <O> O save(Supplier<CompletionStage<O>> save) {
    return retry(save, _ -> save.get());
  }

  /**
   * Runs a write to a link like {@link #save}, but recognises an earlier attempt that succeeded.
   *
   * @param applied creates the outcome from the link that such an attempt saved or deleted
   */
  static <O> O saveLink(
      Supplier<CompletionStage<O>> save, Function<Link, O> applied, Function<Unsaved, O> failed) {
    return retry(
        save,
        last ->
            last instanceof Unsaved unsaved && unsaved.write().isPresent()
                ? unsaved.settle(applied, failed)
                : save.get());
  }

  /** Makes attempts until one succeeds. Each retry gets the outcome of the one before. */
  private static <O> O retry(
      Supplier<CompletionStage<O>> save, Function<O, CompletionStage<O>> again) {
    O outcome =
        RETRY.repeat(
            await(save.get()),
            previous -> await(again.apply(previous)),
            (last, _) -> SaveRetry.delay(last));
    return switch (outcome) {
      case Unsaved unsaved when !unsaved.cause().isTemporary() ->
          throw new TransferException("the cluster rejected the write: " + unsaved.message());
      case Unsaved unsaved ->
          throw new UnreachableException(unsaved.message(), unsaved.retryAfter());
      case CredentialStore.Unsaved unsaved ->
          throw new UnreachableException(unsaved.reason(), unsaved.retryAfter());
      default -> outcome;
    };
  }
}
