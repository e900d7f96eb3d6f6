package gotourl.http.handler;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.page.Assets;
import gotourl.link.redirect.RobotsTxt;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /robots.txt}. Generating the file is slow if some links are crawlable, so it is
 * generated for one domain at a time, on a thread that starts on demand, and is then cached
 * briefly.
 *
 * <p>This class is thread-safe and never blocks.
 */
final class RobotsPage {

  static final String PATH = "robots.txt";

  /**
   * How long a generated page is cached. Crawlers visit only about once a day, so the cache exists
   * only to protect against request floods.
   */
  static final Duration CACHE_TTL = Duration.ofSeconds(5);

  /**
   * The maximum number of cached pages (up to 500 kB each). The same limit applies to pages that
   * are waiting to be generated.
   */
  static final int MAX_PAGES = 16;

  private static final int IDLE_SECONDS = 10;

  /** Clients may cache the page for only five minutes, so that they soon see changed links. */
  private static final String CACHING = "public, max-age=300";

  private final RobotsTxt robots;
  private final LongSupplier nanoTime;
  private final ThreadPoolExecutor thread;

  /** The pages without links, by their text. There is one for each set of app link files. */
  private final Map<String, Assets.Asset> withoutLinks = new ConcurrentHashMap<>();

  /** The cached pages by domain, oldest first. Guarded by itself. */
  private final LinkedHashMap<Integer, CompletableFuture<CachedPage>> pages = new LinkedHashMap<>();

  private record CachedPage(Assets.Asset page, long nanos) {}

  RobotsPage(RobotsTxt robots, LongSupplier nanoTime) {
    this.robots = robots;
    this.nanoTime = nanoTime;
    this.thread =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_PAGES),
            Thread.ofPlatform().daemon().name("goto-robots").factory());
    thread.allowCoreThreadTimeOut(true);
  }

  HandlerResult answer(Request request, int domain) {
    if (!request.isGetOrHead() || !robots.hasCrawlableLinks(domain)) {
      return withoutLinks
          .computeIfAbsent(robots.withoutLinks(domain), RobotsPage::asset)
          .answer(request);
    }
    CompletableFuture<CachedPage> page = page(domain);
    return page == null
        ? StandardResponses.BUSY_FOR_ROBOTS
        : new HandlerResult.Later<>(page, cached -> cached.page().answer(request));
  }

  /** Returns the cached or pending page of a domain, or {@code null} if the queue is full. */
  private @Nullable CompletableFuture<CachedPage> page(int domain) {
    synchronized (pages) {
      CompletableFuture<CachedPage> known = pages.get(domain);
      if (known != null && isFresh(known)) {
        return known;
      }
      try {
        CompletableFuture<CachedPage> page =
            CompletableFuture.supplyAsync(
                () -> new CachedPage(asset(robots.text(domain)), nanoTime.getAsLong()), thread);
        pages.remove(domain);
        // Reinserting moves the entry to the end.
        pages.put(domain, page);
        if (pages.size() > MAX_PAGES) {
          pages.pollFirstEntry();
        }
        return page;
      } catch (RejectedExecutionException tooMany) {
        return null;
      }
    }
  }

  /** Whether a page can be reused, or is still being generated. */
  private boolean isFresh(CompletableFuture<CachedPage> page) {
    return switch (page.state()) {
      case RUNNING -> true;
      case SUCCESS -> nanoTime.getAsLong() - page.resultNow().nanos() < CACHE_TTL.toNanos();
      case FAILED, CANCELLED -> false;
    };
  }

  private static Assets.Asset asset(String text) {
    return Assets.Asset.of(text.getBytes(US_ASCII), Response.PLAIN, CACHING);
  }
}
