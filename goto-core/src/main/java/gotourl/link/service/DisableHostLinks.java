package gotourl.link.service;

import gotourl.concurrent.BatchRunner;
import gotourl.link.Cursor;
import gotourl.link.HostDisabling;
import gotourl.link.HostDisabling.Disabled;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWrites;
import gotourl.link.TargetHostFilter;
import gotourl.link.url.TargetHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Disables every link whose target is on a host or one of its subdomains. It works in batches from
 * the oldest link to the newest, up to a time limit, and returns a cursor to continue from.
 * Disabled links are left unchanged, so the operation is safe to repeat.
 */
public final class DisableHostLinks {

  /** How long one call runs before returning a cursor. Clients time out after 30 seconds. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

  /**
   * The number of links per batch, small enough to leave room in the save queue for other saves.
   */
  private static final int BATCH_SIZE = 250;

  private final LinkStore store;
  private final LinkWrites writes;
  private final LongSupplier nanos;

  public DisableHostLinks(LinkStore store, LinkWrites writes, LongSupplier nanos) {
    this.store = store;
    this.writes = writes;
    this.nanos = nanos;
  }

  /**
   * Disables the next batches of links. Blocks, so it must not be called on an event loop.
   *
   * @param from where to start, in oldest-first order
   * @param author the number of the credential making the change
   * @param isWanted whether the caller is still waiting
   */
  public HostDisabling disable(TargetHost host, Cursor from, int author, BooleanSupplier isWanted) {
    long begin = nanos.getAsLong();
    // Aliases and previous codes redirect through their link, so they stop with it.
    LinkFilter hostFilter = LinkFilter.of(new TargetHostFilter(host)).and(LinkFilter.PRIMARY_CODES);
    LinkWalk walk = new LinkWalk(store::list, hostFilter).from(from).pageSize(BATCH_SIZE);
    LinkEdit change = LinkEdit.ofEnabled(false, author);

    long count = 0;
    do {
      Optional<Cursor> at = walk.position();
      Listed listed = walk.next();
      if (listed instanceof Unlisted unlisted) {
        return count == 0 ? unlisted : new Disabled(count, at);
      }
      Page page = (Page) listed;
      List<Replaced> outcomes =
          BatchRunner.map(
              page.links().stream().filter(link -> link.settings().enabled()).toList(),
              link -> disable(link, hostFilter, change));
      count += outcomes.stream().filter(Saved.class::isInstance).count();
      for (Replaced outcome : outcomes) {
        // A damaged link does not redirect, and a retry would not help.
        if (outcome instanceof Unsaved failure && failure.cause() != Unsaved.Cause.DAMAGE) {
          return count == 0 ? failure : new Disabled(count, at);
        }
      }
    } while (walk.hasNext()
        && isWanted.getAsBoolean()
        && nanos.getAsLong() - begin < TIME_LIMIT.toNanos());
    return new Disabled(count, walk.position());
  }

  /** Saves the link again after a concurrent change, as long as it still needs to be disabled. */
  private Replaced disable(Link link, LinkFilter hostFilter, LinkEdit change) {
    LinkWriter writer = new LinkWriter(store, writes);
    Replaced outcome = writer.replace(link, change.of(link.content()));
    for (int attempt = 1;
        attempt < LinkChangeService.MAX_ATTEMPTS
            && outcome instanceof Stale(Link now)
            && now.settings().enabled()
            && hostFilter.passes(now);
        attempt++) {
      outcome = writer.replace(now, change.of(now.content()));
    }
    return outcome;
  }
}
