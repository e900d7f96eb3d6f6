package gotourl.transfer.row;

import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.PendingPage;
import gotourl.link.UnreachableException;
import gotourl.link.code.Key;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Blocking reads from a store, for threads that may wait. */
public final class BlockingReads {

  /** The attempt limit. With one-second pauses, it gives a cluster node time to restart. */
  private static final int MAX_UNREACHABLE_ATTEMPTS = 60;

  /** The attempt limit while other searches keep the store busy, which is about an hour. */
  private static final int MAX_BUSY_ATTEMPTS = 3_600;

  private BlockingReads() {}

  public static Optional<Link> find(LinkStore store, Key key) {
    return start(store, key).join();
  }

  /** Starts a lookup, which is complete at once if the store has the answer in memory. */
  public static CompletableFuture<Optional<Link>> start(LinkStore store, Key key) {
    return switch (store.peek(key)) {
      case Peek.Absent _ -> CompletableFuture.completedFuture(Optional.empty());
      case Peek.Found(Link link) -> CompletableFuture.completedFuture(Optional.of(link));
      case Peek.Elsewhere _ -> store.find(key).toCompletableFuture();
    };
  }

  /**
   * Finds the latest version of a link. Retries for about a minute while the cluster is
   * unreachable.
   *
   * @param throwIfCancelled runs before each attempt
   */
  public static Optional<Link> findLatest(LinkStore store, Key key, Runnable throwIfCancelled)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      throwIfCancelled.run();
      try {
        return store.findLatest(key).toCompletableFuture().join();
      } catch (CompletionException e) {
        UnreachableException failure = UnreachableException.in(e).orElseThrow(() -> e);
        if (attempt == MAX_UNREACHABLE_ATTEMPTS) {
          throw new IOException(Unlisted.Reason.UNREACHABLE.message(), failure);
        }
        pause(failure.retryAfter());
      }
    }
  }

  /**
   * Returns a page of links. Retries while the store is busy with other searches, and for about a
   * minute while the cluster is unreachable.
   *
   * @throws IOException if the store cannot return the page
   */
  public static Page page(Supplier<PendingPage> search) throws IOException {
    for (int unreachableAttempts = 0, busyAttempts = 0; ; ) {
      switch (search.get().join()) {
        case Page page -> {
          return page;
        }
        case Unlisted(Unlisted.Reason reason, Duration retryAfter) -> {
          boolean shouldRetry =
              reason == Unlisted.Reason.UNREACHABLE
                  && ++unreachableAttempts < MAX_UNREACHABLE_ATTEMPTS;
          boolean shouldWait = reason == Unlisted.Reason.BUSY && ++busyAttempts < MAX_BUSY_ATTEMPTS;
          if (!shouldWait && !shouldRetry) {
            throw new IOException(reason.message());
          }
          pause(retryAfter);
        }
      }
    }
  }

  private static void pause(Duration time) throws IOException {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
