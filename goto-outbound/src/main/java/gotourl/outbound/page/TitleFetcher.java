package gotourl.outbound.page;

import static gotourl.concurrent.Blocking.await;

import gotourl.concurrent.BackgroundLoop;
import gotourl.link.FetchedTitle;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkWrites;
import gotourl.link.service.AutoTitles;
import gotourl.link.service.LinkWriter;
import gotourl.link.url.RequestUrl;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.outbound.OutboundException;
import gotourl.outbound.OutboundException.Kind;
import gotourl.outbound.SiteClient;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Fetches titles in the background, and saves each as a new version of its link. */
public final class TitleFetcher implements AutoTitles, AutoCloseable {

  private static final Logger LOG = System.getLogger(TitleFetcher.class.getName());

  /** The number of threads. With two, one slow site does not delay all other titles. */
  private static final int THREADS = 2;

  private static final int MAX_SAVE_ATTEMPTS = 3;

  private final LinkStore links;
  private final LinkWrites writes;
  private final SiteClient sites;
  private final Consumer<RequestUrl> prefetchIcon;
  private final TitleQueue queue;
  private final List<Thread> threads = new ArrayList<>();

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
    Optional<RequestUrl> url = sites.target(link);
    // An outdated title is removed if the new target must not be requested.
    if (url.isPresent() || link.hasOutdatedTitle()) {
      queue.add(link.number(), url.map(RequestUrl::host).orElse(""));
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

  /** Fetches a link's title on the calling thread, which must have taken the host's turn. */
  public void fetch(long number) {
    try {
      // The link may have been given a password or another target while it was waiting.
      Link link = find(number).orElse(null);
      if (link == null) {
        return;
      }
      Optional<RequestUrl> url = sites.target(link);
      if (needsTitle(link)) {
        save(link, url.isPresent() ? download(link, url.get()) : PageHead.EMPTY);
      }
      url.ifPresent(prefetchIcon);
    } catch (IOException cancelled) {
      LOG.log(Level.DEBUG, "fetching the title of link " + number + " was cancelled");
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "cannot give link " + number + " a title", e);
    }
  }

  /** Throws only if the request was cancelled, which says nothing about the page. */
  private PageHead download(Link link, RequestUrl url) throws IOException {
    try {
      return PageHead.fetch(sites, url);
    } catch (IOException e) {
      if (e instanceof OutboundException failure && failure.kind() == Kind.CANCELLED) {
        throw e;
      }
      LOG.log(
          Level.DEBUG, "cannot fetch the title of link " + link.number() + ": " + e.getMessage());
      return PageHead.UNAVAILABLE;
    }
  }

  private void save(Link fetched, PageHead page) {
    // After a temporary failure, the title stays outdated, so that the link checks fetch it again.
    String source = page.isTemporary() ? FetchedTitle.NO_TARGET : fetched.target();
    for (int attempt = 0; attempt < MAX_SAVE_ATTEMPTS; attempt++) {
      // Reading by number notices if the code now belongs to another link with the same version.
      Link link = find(fetched.number()).filter(now -> stillNeedsTitle(now, fetched)).orElse(null);
      if (link == null || !isWorthSaving(link, page)) {
        return;
      }
      LinkContent titled =
          link.content()
              .withMetadata(
                  link.metadata().withTitleFrom(source, page.title(), link.version() + 1));
      if (new LinkWriter(links, writes).replace(link, titled) instanceof LinkStore.Saved) {
        return;
      }
    }
  }

  private static boolean isWorthSaving(Link link, PageHead page) {
    return !page.title().equals(link.metadata().title())
        || (link.hasOutdatedTitle() && !page.isTemporary());
  }

  private Optional<Link> find(long number) {
    return await(links.find(number));
  }

  private static boolean needsTitle(Link link) {
    return (link.metadata().title().isEmpty() || link.hasOutdatedTitle())
        && !link.settings().trashed()
        && link.isCurrentCode();
  }

  private boolean stillNeedsTitle(Link now, Link fetched) {
    return now.target().equals(fetched.target())
        && needsTitle(now)
        && sites.mayRequest(now) == sites.mayRequest(fetched);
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
