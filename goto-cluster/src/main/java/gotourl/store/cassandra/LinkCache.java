package gotourl.store.cassandra;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Peek;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.table.LinkKeyState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches lookups so that most redirects do not query the cluster. An entry's age is measured from
 * the start of the query that loaded it, which limits staleness. Entries in use are refreshed
 * before they expire. Expired entries remain until evicted, as a fallback when the cluster is
 * unavailable.
 */
final class LinkCache {

  /** The maximum TTL of a cache miss. It is short because another server may create the code. */
  private static final Duration MAX_ABSENT_TTL = Duration.ofSeconds(1);

  /** The fraction of the TTL after which a hit triggers a refresh. */
  private static final double RENEWED_FROM = 0.9;

  /** The measured size of an entry and its link, excluding strings, rounded up. */
  private static final int ENTRY_BYTES = 400;

  /** The part of a link's footprint that {@link #ENTRY_BYTES} already covers. */
  private static final int EMPTY_LINK_BYTES = LinkContent.to("").footprint();

  /** The head of entries from a snapshot. No partition has it, so no write can build on them. */
  private static final UUID RESTORED = UUID.randomUUID();

  private final Cache<LinkKey, Entry> entries;
  private final long ttl;
  private final long absentTtl;
  private final long renewedFrom;
  private final LongSupplier nanos;
  private final Consumer<LinkKey> renewer;

  private static final class Entry {

    private final Peek peeked;
    private final LinkKeyState state;
    private final long at;
    private volatile boolean isRenewing;

    Entry(LinkKeyState state, long at) {
      this.peeked = state.link() == null ? Peek.Absent.ABSENT : new Peek.Found(state.link());
      this.state = state;
      this.at = at;
    }
  }

  /**
   * Creates a cache. {@code nanos} is a monotonic clock. {@code renewer} starts reloading an entry
   * and must not block.
   */
  LinkCache(Duration ttl, long maxBytes, LongSupplier nanos, Consumer<LinkKey> renewer) {
    this.ttl = ttl.toNanos();
    this.absentTtl = Math.min(this.ttl, MAX_ABSENT_TTL.toNanos());
    this.renewedFrom = (long) (this.ttl * RENEWED_FROM);
    this.nanos = nanos;
    this.renewer = renewer;
    this.entries = Caffeine.newBuilder().maximumWeight(maxBytes).weigher(LinkCache::weight).build();
  }

  private static int weight(LinkKey key, Entry entry) {
    Link link = entry.state.link();
    return ENTRY_BYTES
        + key.code().length()
        + (link == null ? 0 : link.footprint() - EMPTY_LINK_BYTES);
  }

  /** Returns the cached result, and starts a refresh if the entry is about to expire. */
  Peek peek(LinkKey key) {
    Entry entry = entries.getIfPresent(key);
    if (entry == null) {
      return Peek.Elsewhere.ELSEWHERE;
    }
    long age = nanos.getAsLong() - entry.at;
    boolean isFound = entry.state.link() != null;
    if (age >= (isFound ? ttl : absentTtl)) {
      return Peek.Elsewhere.ELSEWHERE;
    }
    if (isFound && age >= renewedFrom && !entry.isRenewing) {
      entry.isRenewing = true;
      renewer.accept(key);
    }
    return entry.peeked;
  }

  /** Returns the cached state, or {@code null} if it is missing or expired. */
  @Nullable LinkKeyState state(LinkKey key) {
    Entry entry = entries.getIfPresent(key);
    return entry == null || nanos.getAsLong() - entry.at >= ttl ? null : entry.state;
  }

  /** Returns the last known link for a key, even if the entry has expired. */
  Optional<Link> lastKnown(LinkKey key) {
    Entry entry = entries.getIfPresent(key);
    return entry == null ? Optional.empty() : entry.state.found();
  }

  /** Returns the timestamp to pass to {@link #put} for a read that starts now. */
  long now() {
    return nanos.getAsLong();
  }

  /**
   * Caches the state of a short code, unless the cache already has a newer state.
   *
   * @param at the time when the read started or the write finished
   */
  void put(LinkKey key, LinkKeyState state, long at) {
    entries
        .asMap()
        .merge(key, new Entry(state, at), (old, next) -> next.at - old.at >= 0 ? next : old);
  }

  /** Returns a timestamp for {@link #put} that makes the entry expire within this duration. */
  long timeFor(Duration longer) {
    return nanos.getAsLong() - ttl + Math.min(ttl, longer.toNanos());
  }

  /** Extends the life of an expired entry while the cluster is unavailable. */
  void extend(LinkKey key, Duration longer) {
    long at = timeFor(longer);
    entries
        .asMap()
        .computeIfPresent(key, (_, old) -> at - old.at > 0 ? new Entry(old.state, at) : old);
  }

  /** Adds a link from a snapshot. The entry is already expired, so it serves only as a fallback. */
  void restore(Link link) {
    put(link.key(), new LinkKeyState(link, null, RESTORED, 0), nanos.getAsLong() - ttl);
  }

  boolean isRestored(LinkKey key) {
    Entry entry = entries.getIfPresent(key);
    return entry != null && RESTORED.equals(entry.state.head());
  }

  void forget(LinkKey key) {
    entries.invalidate(key);
  }

  /** A cached link, and how long ago it expired. That time is negative if it has not expired. */
  record AgedLink(Link link, long expiredNanos) {}

  /** Returns the links that are most likely to be requested again, most likely first. */
  List<AgedLink> hottest(int limit) {
    long now = nanos.getAsLong();
    return entries
        .policy()
        .eviction()
        .orElseThrow()
        .hottest(all ->
            all.map(Map.Entry::getValue)
                .flatMap(entry ->
                    entry.state.found().stream()
                        .map(link -> new AgedLink(link, now - entry.at - ttl)))
                .limit(limit)
                .toList());
  }

  long size() {
    return entries.estimatedSize();
  }
}
