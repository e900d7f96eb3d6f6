package gotourl.store.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.concurrent.Blocking;
import gotourl.crypto.Sha256;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkStore.ExternalIdTaken;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.table.CleanUp;
import gotourl.store.cassandra.table.LinkPartition;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds links by their {@link ExternalId} in the table {@code external_ids}, and keeps each ID
 * unique. All methods make blocking queries.
 *
 * <p>A write claims the ID's row by compare-and-set before it gives the ID to a link. The row lists
 * the codes that may have the ID, and readers verify them. The last is the code of the claiming
 * write, and any others are those that a link is being renamed from. A row is taken over or deleted
 * only once its write can no longer be applied, so a crash leaves no ID blocked. Rows have only a
 * hash of the ID, because they can outlive an erased link.
 */
final class ExternalIdTable {

  /** How long a write waits for another one before it assumes that the other's server is gone. */
  private static final Duration TAKEOVER_DELAY = Duration.ofSeconds(2);

  /** Ends a write whose ID belongs to another link. Nothing has been saved. */
  static final class TakenException extends RuntimeException {
    private final transient Link holder;

    TakenException(Link holder) {
      super(null, null, false, false);
      this.holder = holder;
    }

    ExternalIdTaken outcome() {
      return new ExternalIdTaken(holder);
    }
  }

  /**
   * A row.
   *
   * @param write the ID of the write that has claimed it
   * @param seen the value that the write expects in the column {@code head} of the last key
   */
  private record Claim(List<LinkKey> keys, UUID write, @Nullable UUID seen) {}

  private final CassandraSession session;
  private final LinkPartition links;
  private final PreparedQuery read;
  private final PreparedQuery replace;
  private final PreparedQuery delete;

  ExternalIdTable(CassandraSession session, LinkPartition links) {
    this.session = session;
    this.links = links;
    String row = " WHERE domain = :domain AND hash = :hash";
    String ifUnchanged = row + " IF claim = :theirs AND seen = :theirs_seen";
    read = session.prepare("SELECT codes, claim, seen FROM external_ids" + row);
    replace =
        session.prepare(
            "UPDATE external_ids SET codes = :codes, claim = :claim, seen = :seen" + ifUnchanged);
    delete = session.prepare("DELETE FROM external_ids" + ifUnchanged);
  }

  private static BoundStatement bind(PreparedQuery statement, ExternalId id) {
    return statement
        .bind()
        .setInt("domain", id.domain())
        .setByteBuffer("hash", ByteBuffer.wrap(Sha256.of(id.text().getBytes(UTF_8))));
  }

  private static BoundStatement bind(PreparedQuery statement, ExternalId id, @Nullable Claim was) {
    return bind(statement, id)
        .setUuid("theirs", was == null ? null : was.write)
        .setUuid("theirs_seen", was == null ? null : was.seen);
  }

  private static @Nullable Claim claim(ExternalId id, @Nullable Row row) {
    if (row == null) {
      return null;
    }
    DomainKey domain = new DomainKey(id.domain(), false);
    return new Claim(
        requireNonNull(row.getList("codes", String.class)).stream()
            .map(code -> LinkKey.ofStored(domain, code))
            .toList(),
        requireNonNull(row.getUuid("claim")),
        row.getUuid("seen"));
  }

  private @Nullable Claim readSerial(ExternalId id) {
    return claim(id, session.readSerial(bind(read, id)).one());
  }

  Optional<Link> find(ExternalId id) {
    Claim claim = claim(id, session.run(bind(read, id)).one());
    if (claim == null) {
      return Optional.empty();
    }
    // The link may have been renamed since the row was read.
    return find(id, claim).or(() -> find(id, readSerial(id)));
  }

  /**
   * Reads an earlier code first, because a new code gets the ID before the earlier one loses it.
   */
  private Optional<Link> find(ExternalId id, @Nullable Claim claim) {
    return (claim == null ? Stream.<LinkKey>empty() : claim.keys.stream())
        .flatMap(key -> links.read(key).found().stream())
        .filter(id::isOf)
        .findFirst();
  }

  /**
   * Claims an ID for the write {@code write} of a link, which expects the head {@code seen}.
   *
   * @throws TakenException if another link has the ID
   */
  void claim(ExternalId id, Link link, UUID write, @Nullable UUID seen) {
    long begin = System.nanoTime();
    Claim other = null;
    List<Link> holders = List.of();
    for (int attempt = 1; attempt <= VersionWriter.MAX_ATTEMPTS; attempt++) {
      List<String> codes =
          Stream.concat(
                  holders.stream().filter(it -> !it.key().equals(link.key())), Stream.of(link))
              .map(each -> each.key().code())
              .toList();
      BoundStatement claiming =
          bind(replace, id, other)
              .setList("codes", codes, String.class)
              .setUuid("claim", write)
              .setUuid("seen", seen);
      if (session.compareAndSet(claiming) == null) {
        return;
      }
      other = readSerial(id);
      if (other != null && other.write.equals(write) && Objects.equals(other.seen, seen)) {
        return; // The response to an earlier attempt was lost.
      }
      if (other != null) {
        awaitOutcome(other, begin);
      }
      holders = other == null ? List.of() : holders(id, other);
      for (Link holder : holders) {
        if (holder.id() != link.id()) {
          throw new TakenException(holder);
        }
      }
    }
    throw VersionWriter.tooManyConflicts();
  }

  /** Returns once the claim's write has been applied, or can never be. */
  private void awaitOutcome(Claim claim, long begin) {
    for (int attempt = 1; isPending(claim); attempt++) {
      if (System.nanoTime() - begin > TAKEOVER_DELAY.toNanos()) {
        boolean _ = links.settle(claim.keys.getLast(), claim.seen, claim.write);
        return;
      }
      CassandraSession.pause(attempt);
    }
  }

  private boolean isPending(Claim claim) {
    return Objects.equals(links.readSerial(claim.keys.getLast()).head(), claim.seen);
  }

  private List<Link> holders(ExternalId id, Claim claim) {
    return claim.keys.stream()
        .flatMap(key -> links.readSerial(key).found().stream())
        .filter(id::isOf)
        .toList();
  }

  /** Gives an existing link its row, after a restore. A link that has the row keeps it. */
  void restore(Link link) {
    try {
      // No write expects a random head, so the claim is never pending.
      ExternalId.of(link).ifPresent(id -> claim(id, link, UUID.randomUUID(), UUID.randomUUID()));
    } catch (TakenException e) {
      System.getLogger(CassandraStore.class.getName())
          .log(
              Level.WARNING,
              "links %d and %d have the same external ID, which finds only the second; change the ID of one of them"
                  .formatted(link.number(), e.holder.number()));
    }
  }

  /** Starts deleting the row of an ID that a record has lost, unless it is in use. */
  void releaseAsync(ExternalId id) {
    CleanUp.start(() ->
        Blocking.start(() -> {
          Claim claim = readSerial(id);
          return claim != null
              && !isPending(claim)
              && holders(id, claim).isEmpty()
              && session.compareAndSet(bind(delete, id, claim)) == null;
        }));
  }
}
