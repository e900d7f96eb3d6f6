package gotourl.link;

import static gotourl.concurrent.Blocking.await;

import gotourl.concurrent.Blocking;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * A future that completes with a page of links. {@link #cancel} stops the search and completes the
 * future normally, with an {@link Unlisted} result, rather than with an exception.
 */
public final class PendingPage extends CompletableFuture<Listed> {

  public static PendingPage of(Listed listed) {
    PendingPage page = new PendingPage();
    page.complete(listed);
    return page;
  }

  /**
   * Returns a page that a blocking step derives from this one, on a thread of its own. Canceling it
   * stops this search. The step also gets the new page, to notice if that is canceled.
   */
  public PendingPage derive(BiFunction<Page, PendingPage, Listed> step) {
    PendingPage next = new PendingPage();
    next.alsoCancel(this);
    var _ =
        next.completeAsync(
            () -> {
              try {
                Listed listed = await(this);
                return listed instanceof Page page ? step.apply(page, next) : listed;
              } catch (UnreachableException e) {
                return Unlisted.unreachable(e);
              }
            },
            Blocking.THREADS);
    return next;
  }

  /** Stops another search when this one is canceled. */
  public void alsoCancel(PendingPage other) {
    var _ = whenComplete((_, _) -> other.cancel(true));
  }

  /**
   * Completes the page with {@link Unlisted.Reason#CANCELLED}; the storage engine stops the search
   * soon after.
   */
  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    return complete(new Unlisted(Unlisted.Reason.CANCELLED, Duration.ZERO));
  }
}
