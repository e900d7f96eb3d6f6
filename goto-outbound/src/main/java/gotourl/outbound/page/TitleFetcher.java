package gotourl.outbound.page;

import gotourl.concurrent.BackgroundLoop;
import gotourl.link.AutoTitles;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkWrites;
import gotourl.link.url.RequestUrl;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.outbound.SiteClient;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** Fetches titles in the background, and saves each as a new version of its link. */
public final class TitleFetcher implements AutoTitles, AutoCloseable {

  private static final Logger LOG = System.getLogger(TitleFetcher.class.getName());

  /** The number of threads. With two, one slow site does not delay all other titles. */
  private static final int THREADS = 2;

  private static final int MAX_SAVE_ATTEMPTS = 3;

  /** How many saved titles {@link #hasSaved} remembers, which covers any open editor. */
  private static final int MAX_REMEMBERED = 2_048;

  private record SavedTitle(int version, String title) {}

  private final LinkStore links;
  private final LinkWrites writes;
  private final SiteClient sites;
  private final Consumer<RequestUrl> prefetchIcon;
  private final TitleQueue queue;
  private final List<Thread> threads = new ArrayList<>();

  /** The most recently saved titles by link number. Guarded by its own lock. */
  private final SequencedMap<Long, SavedTitle> saved = new LinkedHashMap<>();

  /** Creates a fetcher that also passes each target that it may request to {@code prefetchIcon}. */
  public TitleFetcher(
      LinkStore links, LinkWrites writes, SiteClient sites, Consumer<RequestUrl> prefetchIcon) {
    this.links = links;
    this.writes = writes;
    this.sites = sites;
    this.prefetchIcon = prefetchIcon;
    this.queue = new TitleQueue(sites);
  }

  public void start() {
    for (int i = 0; i < THREADS; i++) {
      threads.add(Thread.ofPlatform().daemon().name("goto-titles").start(this::run));
    }
  }

  @Override
  public boolean isEnabled() {
    return true;
  }

  @Override
  public void request(Link link) {
    sites.target(link).ifPresent(url -> queue.add(link.number(), url.host()));
  }

  @Override
  public boolean hasSaved(Link link) {
    synchronized (saved) {
      return new SavedTitle(link.version(), link.metadata().title())
          .equals(saved.get(link.number()));
    }
  }

  private void run() {
    try {
      for (Optional<Long> next = queue.take(); next.isPresent(); next = queue.take()) {
        fetch(next.get());
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("fetching titles was interrupted", e);
    }
  }

  /** Fetches the next title on the calling thread. Returns false if no link is ready. */
  boolean fetchNext() {
    Optional<Long> next = queue.poll();
    next.ifPresent(this::fetch);
    return next.isPresent();
  }

  private void fetch(long number) {
    try {
      // The link may have been given a password or another target while it was waiting.
      Link link = find(number).orElse(null);
      RequestUrl url = link == null ? null : sites.target(link).orElse(null);
      if (link == null || url == null) {
        return;
      }
      if (link.metadata().title().isEmpty()) {
        save(link, PageHead.fetch(sites, url).title());
      }
      prefetchIcon.accept(url);
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "cannot fetch the title of link " + number + ": " + e.getMessage());
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "cannot give link " + number + " a title", e);
    }
  }

  private void save(Link fetched, String title) {
    for (int attempt = 0; attempt < MAX_SAVE_ATTEMPTS && !title.isEmpty(); attempt++) {
      // Reading by number notices if the code now belongs to another link with the same version.
      Link link = find(fetched.number()).filter(now -> stillNeedsTitle(now, fetched)).orElse(null);
      if (link == null) {
        return;
      }
      // The new version is visible before the save returns, so it must be remembered first.
      remember(link.number(), new SavedTitle(link.version() + 1, title));
      LinkContent titled = link.content().withMetadata(link.metadata().withTitle(title));
      if (writes.replace(link.key(), link.version(), titled).toCompletableFuture().join()
          instanceof LinkStore.Saved) {
        return;
      }
      forget(link.number());
    }
  }

  private Optional<Link> find(long number) {
    return links.find(number).toCompletableFuture().join();
  }

  private static boolean stillNeedsTitle(Link now, Link fetched) {
    return now.target().equals(fetched.target())
        && now.metadata().title().isEmpty()
        && SiteClient.mayRequest(now);
  }

  private void remember(long number, SavedTitle title) {
    synchronized (saved) {
      saved.putLast(number, title);
      if (saved.size() > MAX_REMEMBERED) {
        saved.pollFirstEntry();
      }
    }
  }

  private void forget(long number) {
    synchronized (saved) {
      saved.remove(number);
    }
  }

  public void measure(Metrics metrics) {
    metrics.read(Metric.OUTBOUND_TITLES_DROPPED, queue::dropped);
  }

  /** Discards the queue and waits for the threads. Close the client first to cancel requests. */
  @Override
  public void close() {
    queue.close();
    threads.forEach(BackgroundLoop::join);
  }
}
