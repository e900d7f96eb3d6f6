package gotourl.store.cassandra;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ReuseRule;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.ReuseClaims.Holder;
import gotourl.store.cassandra.VersionWriter.Precondition;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.table.LinkPartition;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Adds a link unless the {@link ReuseTable} or the {@link ReuseAnswers} have a matching one. All
 * methods make blocking queries.
 *
 * <p>Of several identical requests, only the one that has claimed the content's hash may create a
 * link. If it holds the claim for too long, another request first ensures that its write can no
 * longer be applied, and then deletes the claim.
 */
final class LinkReuse {

  private static final Logger LOG = System.getLogger(CassandraStore.class.getName());

  /** How long a request waits for another one before it assumes that the other's server is gone. */
  private static final Duration TAKEOVER_DELAY = Duration.ofSeconds(5);

  /** How long a request tries to claim a hash. Clients time out after 30 seconds. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

  /** Creates the link with a write that has the ID {@code claim}. */
  interface Creation {
    Added create(Link link, UUID claim, Precondition precondition);
  }

  private final ReuseTable table;
  private final ReuseClaims claims;
  private final LinkPartition links;
  private final LongFunction<Optional<Link>> byNumber;
  private final LinkKeyLocks locks = new LinkKeyLocks();

  LinkReuse(
      CassandraSession session,
      ReuseTable table,
      LinkPartition links,
      LongFunction<Optional<Link>> byNumber) {
    this.table = table;
    this.claims = new ReuseClaims(session);
    this.links = links;
    this.byNumber = byNumber;
  }

  /**
   * Returns the link that this request has got before, or else a matching one, which it remembers.
   */
  Optional<Link> find(int domain, LinkContent content, ReuseRule rule) {
    long request = ReuseAnswers.hash(domain, content, rule);
    Optional<Long> before = table.answers().find(request);
    Optional<Link> found = rule.choose(read(domain, before.stream()), content);
    if (found.isPresent() && found.get().owner().equals(content.metadata().owner())) {
      return found;
    }
    // A link without an owner comes after the owner's links, even if it was returned before.
    Set<Long> numbers = new LinkedHashSet<>();
    for (LinkContent each : rule.byOwner(content)) {
      numbers.addAll(table.candidates(ReuseTable.hash(domain, each)));
      before.ifPresent(numbers::add);
    }
    found = rule.choose(read(domain, numbers.stream()), content);
    if (found.isPresent() && !found.map(Link::number).equals(before)) {
      table.answers().remember(request, found.get().number());
    }
    return found;
  }

  private Stream<Link> read(int domain, Stream<Long> numbers) {
    return numbers
        .flatMap(number -> byNumber.apply(number).stream())
        .filter(link -> link.key().domain() == domain);
  }

  /**
   * Returns a matching link in the key's domain, or else the outcome of creating {@code newLink}.
   */
  Added add(
      LinkKey key, LinkContent content, ReuseRule rule, Supplier<Link> newLink, Creation creation) {
    Request request = new Request(key, content, rule, newLink, creation);
    // Identical requests on this server queue here instead of contending for the claim.
    return request
        .existing()
        .orElseGet(() -> locks.withLock(key.withCode(request.hash.toString()), request::run));
  }

  private final class Request {

    private final LinkKey key;
    private final LinkContent content;
    private final ReuseRule rule;
    private final Supplier<Link> newLink;
    private final Creation creation;
    private final UUID hash;
    private final UUID id = UUID.randomUUID();
    private final long begin = System.nanoTime();

    Request(
        LinkKey key,
        LinkContent content,
        ReuseRule rule,
        Supplier<Link> newLink,
        Creation creation) {
      this.key = key;
      this.content = content;
      this.rule = rule;
      this.newLink = newLink;
      this.creation = creation;
      hash = ReuseTable.hash(key.domain(), content);
    }

    Optional<Added> existing() {
      return find(key.domain(), content, rule).map(Existing::new);
    }

    /** Remembers the link first, so that a repetition finds it even if this server dies. */
    private Added create() {
      Link link = newLink.get();
      table.answers().remember(ReuseAnswers.hash(key.domain(), content, rule), link.number());
      return creation.create(link, id, head -> claims.tryRenew(hash, id, head));
    }

    Added run() {
      Holder awaited = null;
      long awaitedSince = begin;
      for (int attempt = 1; System.nanoTime() - begin < TIME_LIMIT.toNanos(); attempt++) {
        Holder holder = claims.tryClaim(hash, id, key).orElse(null);
        if (holder == null) {
          return createIfMissing();
        }
        if (!holder.equals(awaited)) {
          awaited = holder;
          awaitedSince = System.nanoTime();
        } else if (System.nanoTime() - awaitedSince > TAKEOVER_DELAY.toNanos()) {
          evict(holder);
        }
        CassandraSession.pause(attempt);
        Optional<Added> existing = existing();
        if (existing.isPresent()) {
          return existing.get();
        }
      }
      return new Unsaved(Unsaved.Cause.QUEUE_FULL, CassandraSession.RETRY_AFTER);
    }

    private void evict(Holder holder) {
      UUID write = holder.id();
      if (write != null) {
        boolean _ = links.settle(holder.key(), holder.seen(), write);
      }
      claims.evict(hash, holder);
    }

    /** Uses the claim. An exception keeps it, because the write may still be applied. */
    private Added createIfMissing() {
      Added added = existing().orElseGet(this::create);
      try {
        claims.release(hash, id);
      } catch (UnreachableException e) {
        // The outcome of the add is known, and the next request that needs the claim evicts it.
        LOG.log(Level.DEBUG, "cannot release the claim for a reusable link: " + e);
      }
      return added;
    }
  }
}
