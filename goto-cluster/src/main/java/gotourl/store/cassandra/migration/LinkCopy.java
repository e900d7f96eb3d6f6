package gotourl.store.cassandra.migration;

import static gotourl.concurrent.Blocking.await;

import gotourl.concurrent.BatchRunner;
import gotourl.link.Link;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Added;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.LinkReplica;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.transfer.model.TransferException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Copies links from a data directory into a cluster concurrently. */
public final class LinkCopy {

  /**
   * The maximum number of links that are copied concurrently. At 15 ms per link, this allows a few
   * thousand links per second without slowing down the cluster's servers.
   */
  static final int MAX_COPIES = 64;

  /** The limit on attempts to free a code. The second attempt normally finds it free. */
  private static final int MAX_ATTEMPTS = 10;

  private static final DomainKey NO_DOMAIN = new DomainKey(Integer.MAX_VALUE, false);

  private final LinkReplica replica;
  private final ServerStateCopy state;
  private final Consumer<String> conflicts;
  private final AtomicLong copied = new AtomicLong();
  private final AtomicLong removed = new AtomicLong();

  /** Link numbers that were skipped because the short code is already taken in the cluster. */
  private final Set<Long> leftOut = ConcurrentHashMap.newKeySet();

  /** Creates a copier that sends a line to {@code conflicts} for each link that it cannot copy. */
  public LinkCopy(LinkReplica replica, ServerStateCopy state, Consumer<String> conflicts) {
    this.replica = replica;
    this.state = state;
    this.conflicts = conflicts;
  }

  public long copied() {
    return copied.get();
  }

  public long removed() {
    return removed.get();
  }

  public int leftOut() {
    return leftOut.size();
  }

  public boolean isLeftOut(long number) {
    return leftOut.contains(number);
  }

  public Batch begin(EmbeddedStore source) {
    return new Batch(source);
  }

  /** A group of links that are copied in the background. Closing it waits for the copies. */
  public final class Batch implements AutoCloseable {

    private final EmbeddedStore source;
    private final BatchRunner copies = new BatchRunner(MAX_COPIES);

    Batch(EmbeddedStore source) {
      this.source = source;
    }

    public void copy(Link link) {
      copies.run(() -> LinkCopy.this.copy(source, link));
    }

    public void remove(long number) {
      copies.run(() -> LinkCopy.this.remove(source, number));
    }

    @Override
    public void close() {
      copies.finishAll();
    }
  }

  private void copy(EmbeddedStore source, Link sourceLink) {
    Link next = toTarget(sourceLink);
    int visits = source.visits(sourceLink.number());
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Link link = next;
      switch (ClusterRetry.<Added>saveLink(
          () -> replica.copy(link, visits), LinkStore.Saved::new, unsaved -> unsaved)) {
        case LinkStore.Saved _ -> {
          copied.incrementAndGet();
          leftOut.remove(link.number());
          return;
        }
        case LinkStore.Existing _ -> {
          return;
        }
        case LinkStore.Taken(Link holder) -> {
          if (!isGone(source, holder)) {
            refuse(link, holder);
            return;
          }
          remove(source, holder.number());
        }
        case LinkStore.ExternalIdTaken(Link holder) ->
            next = resolveExternalId(source, link, holder);
        case LinkStore.Reserved _, LinkStore.Unsaved _ ->
            throw new TransferException(link.key().code() + " cannot be saved");
      }
    }
    throw new TransferException(next.key().code() + " is still in use by a deleted link");
  }

  /**
   * Frees an external ID that has moved on in the source, whose earlier link is copied again for
   * that change. Otherwise the holder keeps it.
   *
   * @return the link to copy next
   */
  private Link resolveExternalId(EmbeddedStore source, Link link, Link holder) {
    if (holder.number() >= replica.end()) {
      conflicts.accept(
          "%s is copied without its external ID, which %s has in the cluster"
              .formatted(link.key().code(), holder.key().code()));
      return withoutExternalId(link);
    }
    String id = holder.metadata().externalId();
    if (await(source.find(holder.number()))
        .filter(now -> now.metadata().externalId().equals(id))
        .isPresent()) {
      return withoutExternalId(link);
    }
    var _ =
        ClusterRetry.<Added>saveLink(
            () -> replica.copy(withoutExternalId(holder), 0),
            LinkStore.Saved::new,
            failed -> failed);
    return link;
  }

  private static Link withoutExternalId(Link link) {
    return link.withContent(link.content().withMetadata(link.metadata().withExternalId("")));
  }

  /** Maps a link's domains and author to their numbers in the cluster. */
  Link toTarget(Link sourceLink) {
    LinkKey key = toTarget(sourceLink.key());
    UnaryOperator<String> mapped =
        stored -> key.referenceTo(toTarget(sourceLink.key().resolve(stored)));
    LinkSettings settings = sourceLink.settings();
    LinkMetadata metadata = sourceLink.metadata();
    return new Link(
        sourceLink.number(),
        sourceLink.version(),
        key,
        sourceLink.target(),
        settings.isCurrentCode() ? settings : settings.withMovedTo(settings.movedTo().map(mapped)),
        metadata.withPreviousCodes(metadata.previousCodes().stream().map(mapped).toList()),
        state.author(sourceLink.author()),
        sourceLink.created(),
        sourceLink.changed(),
        sourceLink.lineage());
  }

  /** Maps a code. The number of a deleted domain may be in use in the cluster. */
  private LinkKey toTarget(LinkKey key) {
    return LinkKey.ofStored(state.findDomain(key.domain()).orElse(NO_DOMAIN), key.code());
  }

  /** Returns whether a link was copied to the cluster and then deleted from the source. */
  private boolean isGone(EmbeddedStore source, Link holder) {
    return holder.number() < replica.end() && await(source.find(holder.number())).isEmpty();
  }

  private void refuse(Link link, Link holder) {
    if (holder.number() != link.number() && leftOut.add(link.number())) {
      conflicts.accept(
          "%s redirects to %s in the cluster, not to %s"
              .formatted(link.key().code(), holder.target(), link.target()));
    }
  }

  private void remove(EmbeddedStore source, long number) {
    LinkStore.Removed outcome =
        ClusterRetry.saveLink(
            () -> replica.remove(number), LinkStore.Deleted::new, unsaved -> unsaved);
    if (outcome instanceof LinkStore.Deleted deleted) {
      removed.incrementAndGet();
      for (long code : deleted.link().lineage().deletedCodes()) {
        if (await(source.findClicked(code)).isEmpty()) {
          var _ = ClusterRetry.save(() -> replica.removeDeletedCode(code));
        }
      }
    }
  }
}
