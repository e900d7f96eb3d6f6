package gotourl.store.cassandra.ranking;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;

import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkWithCodes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Finds the groups (domain and tags) of links whose clicks were recorded without them, such as
 * imported clicks. Results are cached briefly, because each lookup queries the database.
 * Thread-safe.
 */
public final class LinkGroups {

  /** The maximum number of cached links. A full cache takes about 10 MB. */
  private static final int MAX_CACHED = 50_000;

  /** How long groups are cached, and thus how long another server's edit can go unnoticed. */
  private static final Duration CACHE_TTL = Duration.ofMinutes(1);

  /** The maximum number of concurrent lookups. */
  private static final int MAX_STARTED = 128;

  private record CacheEntry(List<LinkGroup> groups, long nanos) {}

  private final LinkStore store;
  private final Function<Link, List<LinkGroup>> groupsOf;
  private final LongSupplier revision;
  private final LongSupplier nanos;

  /** The cache, oldest entry first. */
  private final Map<Long, CacheEntry> cache = new LinkedHashMap<>();

  private long cachedRevision;

  /** Creates the lookup. {@code revision} changes when this process changes any link's groups. */
  public LinkGroups(
      LinkStore store,
      Function<Link, List<LinkGroup>> groupsOf,
      LongSupplier revision,
      LongSupplier nanos) {
    this.revision = revision;
    this.groupsOf = groupsOf;
    this.store = store;
    this.nanos = nanos;
  }

  /** Returns each link's groups (none for a deleted link). Blocks while querying the store. */
  public Map<Long, List<LinkGroup>> of(LinkNumbers links) {
    // Live clicks rarely need a lookup, so they skip the lock that an import may hold.
    return links.size() == 0 ? Map.of() : lookUp(links);
  }

  private synchronized Map<Long, List<LinkGroup>> lookUp(LinkNumbers links) {
    evict();
    Map<Long, List<LinkGroup>> groups = new HashMap<>();
    Queue<Runnable> started = new ArrayDeque<>();
    links.stream()
        .forEach(number -> {
          CacheEntry known = cache.get(number);
          if (known != null) {
            groups.put(number, known.groups);
            return;
          }
          if (started.size() == MAX_STARTED) {
            started.remove().run();
          }
          CompletionStage<Optional<Link>> found = store.findClicked(number);
          started.add(() -> {
            List<LinkGroup> own = await(found).map(this::groups).orElse(List.of());
            cache.put(number, new CacheEntry(own, nanos.getAsLong()));
            groups.put(number, own);
          });
        });
    started.forEach(Runnable::run);
    return groups;
  }

  private void evict() {
    long latest = revision.getAsLong();
    if (latest != cachedRevision) {
      cache.clear();
      cachedRevision = latest;
    }
    long now = nanos.getAsLong();
    var oldest = cache.values().iterator();
    while (oldest.hasNext()) {
      boolean isOld = now - oldest.next().nanos > CACHE_TTL.toNanos();
      if (!isOld && cache.size() <= MAX_CACHED) {
        return;
      }
      oldest.remove();
    }
  }

  /** Returns a link's domain and tags as groups. A previous code takes its link's groups. */
  private List<LinkGroup> groups(Link link) {
    return groupsOf.apply(LinkWithCodes.linkOf(link, awaiting(store::find)));
  }
}
