package gotourl.transfer.model;

import static gotourl.concurrent.Blocking.await;

import gotourl.concurrent.Retry;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.PendingPage;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Blocking reads from a store, for threads that may wait. */
public final class BlockingReads {

  /** The attempt limit. With one-second pauses, it gives a cluster node time to restart. */
  private static final int MAX_UNREACHABLE_ATTEMPTS = 60;

  /** The attempt limit while other searches keep the store busy, which is about an hour. */
  private static final int MAX_BUSY_ATTEMPTS = 3_600;

  private BlockingReads() {}

  public static Optional<Link> find(LinkStore store, LinkKey key) {
    return switch (store.peek(key)) {
      case Peek.Absent _ -> Optional.empty();
      case Peek.Found(Link link) -> Optional.of(link);
      case Peek.Elsewhere _ -> await(store.find(key));
    };
  }

  /**
   * Finds the latest version of a link. Retries for about a minute while the cluster is
   * unreachable.
   *
   * @param throwIfCancelled runs before each attempt
   */
  public static Optional<Link> findLatest(LinkStore store, LinkKey key, Runnable throwIfCancelled)
      throws IOException {
    try {
      return new Retry(MAX_UNREACHABLE_ATTEMPTS, Thread::sleep)
          .call(
              () -> {
                throwIfCancelled.run();
                return await(store.findLatest(key));
              },
              (e, _) -> e instanceof UnreachableException outage ? outage.retryAfter() : null);
    } catch (UnreachableException failure) {
      throw new IOException(message(Unlisted.Reason.UNREACHABLE), failure);
    }
  }

  /**
   * Returns a page of links. Retries while the store is busy with other searches, and for about a
   * minute while the cluster is unreachable.
   *
   * @throws IOException if the store cannot return the page
   */
  public static Page page(Supplier<PendingPage> search) throws IOException {
    Map<Unlisted.Reason, Integer> failures = new EnumMap<>(Unlisted.Reason.class);
    Retry retry = new Retry(MAX_UNREACHABLE_ATTEMPTS + MAX_BUSY_ATTEMPTS, Thread::sleep);
    var last =
        retry.run(
            () -> search.get().join(),
            (outcome, _) ->
                outcome instanceof Unlisted(Unlisted.Reason reason, Duration retryAfter)
                        && failures.merge(reason, 1, Integer::sum) < maxAttempts(reason)
                    ? retryAfter
                    : null);
    return switch (last) {
      case Page page -> page;
      case Unlisted unlisted -> throw new IOException(message(unlisted.reason()));
    };
  }

  private static int maxAttempts(Unlisted.Reason reason) {
    return switch (reason) {
      case UNREACHABLE -> MAX_UNREACHABLE_ATTEMPTS;
      case BUSY -> MAX_BUSY_ATTEMPTS;
      default -> 1;
    };
  }

  private static String message(Unlisted.Reason reason) {
    return maxAttempts(reason) > 1 && Thread.currentThread().isInterrupted()
        ? "interrupted"
        : reason.message();
  }
}
