package gotourl.link.service;

import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.Retry.Pause;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Overdue;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkWrites;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.domain.NamedDomain;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Permanently deletes links that have been in the trash for long enough, which frees their codes,
 * and moves long-expired links to the trash. Each round pages through the whole store, oldest link
 * first, and an interrupted round simply starts over. Concurrent changes by users take precedence.
 *
 * <p>{@link #round} blocks and must be called by one thread at a time. {@link #stop} may be called
 * on any thread.
 */
public final class TrashCleanup {

  /**
   * The retention periods. Zero turns the corresponding step off.
   *
   * @param trashed how long a link stays in the trash
   * @param expired how long after its expiry and its last change a link is moved to the trash,
   *     unless its domain has a period of its own
   */
  public record Options(Duration trashed, Duration expired) {

    public Options {
      if (trashed.isNegative() || expired.isNegative()) {
        throw new IllegalArgumentException(
            "retention periods must not be negative: " + trashed + ", " + expired);
      }
    }
  }

  /**
   * The result of one round.
   *
   * @param purged the number of links permanently deleted
   * @param trashed the number of links moved to the trash
   * @param complete false if the round was stopped or the store did not respond
   */
  public record Round(long purged, long trashed, boolean complete) {}

  /** The page size. It is small because a page is saved as one batch and targets can be long. */
  static final int PAGE_LINKS = 256;

  /**
   * The pause between pages of links. Searching for a page takes up to a second, so the pause
   * leaves half of the time free for users' searches.
   */
  static final Duration PAGE_PAUSE = Duration.ofSeconds(1);

  /**
   * How many times a page is requested while the search queue is full, before the cleanup gives up.
   */
  static final int MAX_TRIES = 60;

  private final LinkStore store;
  private final LinkWriter writer;
  private final Options options;
  private final InstantSource clock;
  private final Pause pause;
  private volatile boolean stopped;
  private volatile @Nullable PendingPage pending;

  public TrashCleanup(
      LinkStore store, LinkWrites writes, Options options, InstantSource clock, Pause pause) {
    this.store = store;
    this.writer = new LinkWriter(store, writes);
    this.options = options;
    this.clock = clock;
    this.pause = pause;
  }

  /** Makes one cleanup pass over all links, and blocks until the pass has finished. */
  public Round round() throws InterruptedException {
    Instant now = clock.instant();
    Overdue overdue = overdue(now);
    if (overdue.trashedBefore().equals(Instant.MIN)
        && overdue.latestExpiredBefore().equals(Instant.MIN)) {
      return new Round(0, 0, true);
    }
    LinkFilter due = LinkFilter.of(overdue);
    Optional<Cursor> next = Optional.of(Cursor.start(Order.OLDEST));
    long purged = 0;
    long trashed = 0;
    while (next.isPresent()) {
      Optional<Page> page = page(new ListRequest(next.get(), PAGE_LINKS, due));
      if (page.isEmpty()) {
        return new Round(purged, trashed, false);
      }
      // A round can take long, and a domain's period may have been extended since it began.
      List<Link> links = page.get().links().stream().filter(overdue(now)::isMetBy).toList();
      List<Object> outcomes = BatchRunner.map(links, this::cleanUp);
      purged += outcomes.stream().filter(LinkStore.Deleted.class::isInstance).count();
      trashed += outcomes.stream().filter(LinkStore.Saved.class::isInstance).count();
      next = page.get().next();
      if (next.isPresent()) {
        pause.of(PAGE_PAUSE);
      }
    }
    return new Round(purged, trashed, true);
  }

  /** Asks the current cleanup pass to stop, and makes later passes return immediately. */
  public void stop() {
    stopped = true;
    PendingPage page = pending;
    if (page != null) {
      page.cancel(false);
    }
  }

  private Overdue overdue(Instant now) {
    Instant trashedBefore = before(now, options.trashed());
    if (!store.domains().isKnown()) {
      return new Overdue(trashedBefore, Instant.MIN); // Any domain may keep its expired links.
    }
    Map<Integer, Instant> byDomain = new HashMap<>();
    for (NamedDomain domain : store.domains().current().all()) {
      domain
          .options()
          .expiredRetention()
          .ifPresent(time -> byDomain.put(domain.number(), before(now, time)));
    }
    return new Overdue(trashedBefore, before(now, options.expired()), byDomain);
  }

  private static Instant before(Instant now, Duration time) {
    return time.isZero() ? Instant.MIN : now.minus(time);
  }

  private Optional<Page> page(ListRequest request) throws InterruptedException {
    for (int tries = 1; !stopped && tries <= MAX_TRIES; tries++) {
      PendingPage page = store.list(request);
      pending = page;
      if (stopped) {
        page.cancel(false);
      }
      switch (page.join()) {
        case Page found -> {
          return Optional.of(found);
        }
        case Unlisted(Unlisted.Reason reason, _) when reason == Unlisted.Reason.BUSY ->
            pause.of(PAGE_PAUSE);
        case Unlisted _ -> {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }

  /** Deletes the link or moves it to the trash, unless it has changed since it was listed. */
  private Object cleanUp(Link link) {
    return link.settings().trashed()
        ? writer.remove(link, link.version())
        : writer.replace(link, LinkEdit.ofTrashed(true, LinkContent.NO_AUTHOR).of(link.content()));
  }
}
