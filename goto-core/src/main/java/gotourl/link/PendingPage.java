package gotourl.link;

import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Unlisted;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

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
   * Completes the page with {@link Unlisted.Reason#CANCELLED}; the storage engine stops the search
   * soon after.
   */
  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    return complete(new Unlisted(Unlisted.Reason.CANCELLED, Duration.ZERO));
  }
}
