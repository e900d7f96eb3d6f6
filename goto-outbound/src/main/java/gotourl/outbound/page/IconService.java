package gotourl.outbound.page;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.concurrent.Blocking;
import gotourl.link.service.SiteIcons;
import gotourl.link.url.RequestUrl;
import gotourl.link.url.TargetHost;
import gotourl.outbound.OutboundException;
import gotourl.outbound.SiteClient;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Serves site icons from a cache, and fetches missing ones on a few threads of its own. */
public final class IconService implements SiteIcons, AutoCloseable {

  private static final Logger LOG = System.getLogger(IconService.class.getName());

  private static final int THREADS = 4;

  /** The number of cached hosts, which usually take about 20 MB and at most 200 MB. */
  private static final int MAX_HOSTS = 2_000;

  /** The limit on waiting fetches, and on new fetches per minute. It covers two pages of links. */
  static final int MAX_FETCHES = 200;

  /** How long a caller waits for a fetch. A browser has only six connections to spend on this. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  private final SiteClient sites;
  private final IconFinder finder;
  private final IconFiles files;
  private final InstantSource clock;
  private final Duration maxWait;
  private final Function<String, List<RequestUrl>> homePages;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(MAX_FETCHES),
          Thread.ofPlatform().daemon().name("goto-icons").factory());

  /** The running and waiting fetches by host, oldest first. */
  private final Map<String, CompletableFuture<Result>> fetches = new LinkedHashMap<>();

  private long minute;
  private int fetchesThisMinute;
  private boolean isClosed;

  public IconService(SiteClient sites, Path directory, InstantSource clock) {
    this(sites, directory, clock, MAX_WAIT, IconService::homePages);
  }

  IconService(
      SiteClient sites,
      Path directory,
      InstantSource clock,
      Duration maxWait,
      Function<String, List<RequestUrl>> homePages) {
    this.sites = sites;
    this.finder = new IconFinder(sites);
    this.files = new IconFiles(directory, MAX_HOSTS, clock);
    this.clock = clock;
    this.maxWait = maxWait;
    this.homePages = homePages;
    threads.allowCoreThreadTimeOut(true);
  }

  private static List<RequestUrl> homePages(String host) {
    return Stream.of("https://", "http://")
        .flatMap(scheme -> RequestUrl.parse(scheme + host).stream())
        .toList();
  }

  @Override
  public boolean isEnabled() {
    return true;
  }

  @Override
  public CompletionStage<Result> get(TargetHost host) {
    // Reading the cache blocks, and must not queue behind slow sites.
    return completedFuture(host.name())
        .thenComposeAsync(name -> lookUp(name, homePages.apply(name)), Blocking.THREADS)
        .completeOnTimeout(NoIcon.PENDING, maxWait.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Starts fetching the icon of a target's site, unless it is cached. Blocks to read the cache. */
  public void prefetch(RequestUrl target) {
    var _ = lookUp(target.host(), List.of(target.root()));
  }

  private CompletableFuture<Result> lookUp(String host, List<RequestUrl> homes) {
    IconFiles.Entry cached = read(host);
    if (cached.isFresh()) {
      return completedFuture(result(cached.icon()));
    }
    CompletableFuture<Result> fetched = startFetch(host, homes);
    return cached.icon().isPresent() ? completedFuture(cached.icon().get()) : fetched;
  }

  /** Returns the result of the host's fetch, or {@code PENDING} if that has not started yet. */
  private synchronized CompletableFuture<Result> startFetch(String host, List<RequestUrl> homes) {
    if (!isClosed && !fetches.containsKey(host) && !sites.isPaused(host) && tryAdmit()) {
      fetches.put(host, CompletableFuture.supplyAsync(() -> fetch(host, homes), threads));
    }
    return fetches.entrySet().stream()
        .limit(THREADS)
        .filter(running -> running.getKey().equals(host))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(completedFuture(NoIcon.PENDING));
  }

  private boolean tryAdmit() {
    long now = TimeUnit.MILLISECONDS.toMinutes(clock.millis());
    if (now != minute) {
      minute = now;
      fetchesThisMinute = 0;
    }
    if (fetches.size() >= MAX_FETCHES || fetchesThisMinute >= MAX_FETCHES) {
      return false;
    }
    fetchesThisMinute++;
    return true;
  }

  private Result fetch(String host, List<RequestUrl> homes) {
    try {
      IconFiles.Entry cached = read(host);
      if (cached.isFresh()) {
        return result(cached.icon()); // Another fetch ended after the caller had read the cache.
      }
      // A site that is down keeps its old icon.
      Optional<Icon> icon = finder.find(homes).or(cached::icon);
      write(host, icon);
      return result(icon);
    } catch (OutboundException cancelled) {
      return NoIcon.PENDING;
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "cannot fetch the icon of " + host, e);
      return NoIcon.MISSING;
    } finally {
      synchronized (this) {
        fetches.remove(host);
      }
    }
  }

  private IconFiles.Entry read(String host) {
    try {
      return files.read(host);
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot read a cached site icon: " + e);
      return IconFiles.Entry.UNKNOWN;
    }
  }

  private void write(String host, Optional<Icon> icon) {
    try {
      files.write(host, icon);
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot cache a site icon: " + e);
    }
  }

  private static Result result(Optional<Icon> icon) {
    return icon.isPresent() ? icon.get() : NoIcon.MISSING;
  }

  /** Waits for the remaining fetches. Close the client first to cancel them. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    threads.close();
  }
}
