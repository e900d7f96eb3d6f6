package gotourl.store.cassandra.table;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.CassandraSession.Refusal;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.TimeToLive;
import gotourl.store.cassandra.session.UnconfirmedWriteException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes partitions of the table {@code links}. A partition holds one row per version,
 * and a {@code head} column. Each write has a unique ID, called its claim, and stores it in {@code
 * head} with a compare-and-set. Of several concurrent writes, exactly one succeeds.
 */
public final class LinkPartition {

  /**
   * How long a deleted link's write IDs (claims) are retained, so that a crashed server's writes
   * can be reconciled. One week is long enough even if the crash goes unnoticed over a holiday.
   */
  private static final int REMOVAL_SECONDS = (int) Duration.ofDays(7).toSeconds();

  /** The limit on write IDs retained per link, which exceeds the number of concurrent writes. */
  private static final int MAX_CLAIMS = 100;

  /**
   * The number of rows per page when reading a link's versions. A page of this size holds a typical
   * history and is at most a few megabytes.
   */
  private static final int VERSIONS_PAGE_ROWS = 64;

  private final CassandraSession session;
  private final LinkRowCodec rows;
  private final Duration history;
  private final int historyVersions;
  private final PreparedQuery read;
  private final PreparedQuery readVersions;
  private final PreparedQuery readTtls;
  private final PreparedQuery readWriteTimes;
  private final PreparedQuery readClaims;
  private final PreparedQuery readClaimsOf;
  private final PreparedQuery readClaimsFrom;
  private final PreparedQuery replaceHead;
  private final PreparedQuery replaceHeadAndVisits;
  private final PreparedQuery releaseHead;
  private final PreparedQuery dropUpTo;
  private final PreparedQuery dropFrom;
  private final PreparedQuery keepClaims;
  private final PreparedQuery markCounted;
  private final PreparedQuery insertRemoval;
  private final PreparedQuery countVisits;

  public LinkPartition(
      CassandraSession session, Duration history, int historyVersions, TagList.Source tags) {
    this.session = session;
    this.history = history;
    this.historyVersions = historyVersions;
    rows = new LinkRowCodec(session.prepare(LinkColumns.INSERT), tags);
    String key = " WHERE domain = :domain AND code = :code";
    String select = "SELECT head, visits, visit, removed, " + LinkColumns.ALL + " FROM links";
    read = session.prepare(select + key + " LIMIT 1");
    String ofNumber = key + " AND number = :number";
    readVersions = session.prepare(select + ofNumber);
    readTtls = session.prepare("SELECT version, TTL(target) FROM links" + ofNumber);
    readWriteTimes =
        session.prepare(
            "SELECT version, WRITETIME(target) FROM links"
                + ofNumber
                + " AND version IN (:version, :later)");
    readClaims = session.prepare("SELECT claim, claims FROM links" + key);
    readClaimsOf = session.prepare("SELECT claim, claims FROM links" + ofNumber);
    String fromNumber = key + " AND number >= :number";
    readClaimsFrom = session.prepare("SELECT claim, claims FROM links" + fromNumber);
    String ifSeen = key + " IF head = :seen";
    replaceHead = session.prepare("UPDATE links SET head = :head" + ifSeen);
    replaceHeadAndVisits =
        session.prepare("UPDATE links SET head = :head, visits = :visits" + ifSeen);
    releaseHead =
        session.prepare(
            "UPDATE links USING TTL "
                + REMOVAL_SECONDS
                + " SET head = :head, visits = null, visit = null"
                + ifSeen);
    dropUpTo = session.prepare("DELETE FROM links" + ofNumber + " AND version <= :version");
    dropFrom = session.prepare("DELETE FROM links" + fromNumber);
    String usingTtl = " USING TTL " + REMOVAL_SECONDS;
    keepClaims =
        session.prepare(
            "UPDATE links"
                + usingTtl
                + " SET claims = :claims"
                + ofNumber
                + " AND version = :version");
    markCounted =
        session.prepare("UPDATE links SET y_counted = true" + ofNumber + " AND version = :version");
    insertRemoval =
        session.prepare(
            "INSERT INTO links (domain, code, number, version, claim, claims, removed)"
                + " VALUES (:domain, :code, :number, :version, :claim, :claims, true)"
                + usingTtl);
    countVisits =
        session.prepare(
            "UPDATE links SET visits = :next, visit = :visit"
                + key
                + " IF head = :head AND visits = :visits");
  }

  private static BoundStatement bind(PreparedQuery statement, LinkKey key) {
    return statement.bind().setInt("domain", key.domain()).setString("code", key.code());
  }

  public CompletionStage<AsyncResultSet> start(LinkKey key) {
    return session.start(bind(read, key).setExecutionProfileName(CassandraSession.LOOKUP));
  }

  /** Like {@link #start}, but never waits for another datacenter. */
  public CompletionStage<AsyncResultSet> startLocal(LinkKey key) {
    return session.start(
        bind(read, key)
            .setExecutionProfileName(CassandraSession.LOOKUP)
            .setConsistencyLevel(DefaultConsistencyLevel.LOCAL_QUORUM));
  }

  public LinkKeyState await(CompletionStage<AsyncResultSet> started) {
    return state(CassandraSession.await(started).one());
  }

  /** Reads the latest version from a single node, which may be out of date. */
  public LinkKeyState readFromOneNode(LinkKey key) {
    return state(
        session.run(bind(read, key).setConsistencyLevel(DefaultConsistencyLevel.LOCAL_ONE)).one());
  }

  public LinkKeyState read(LinkKey key) {
    return await(start(key));
  }

  /** Reads the latest version at serial consistency, which includes writes in progress. */
  public LinkKeyState readSerial(LinkKey key) {
    return state(session.readSerial(bind(read, key)).one());
  }

  private LinkKeyState state(@Nullable Row row) {
    if (row == null) {
      return LinkKeyState.UNUSED;
    }
    UUID head = row.getUuid("head");
    return row.isNull("number") || row.getBoolean("removed")
        ? new LinkKeyState(null, null, head, 0)
        : new LinkKeyState(
            rows.read(row),
            row.getUuid("claim"),
            head,
            row.getInt("visits"),
            row.getBoolean("y_counted"));
  }

  /** Returns as many of a link's retained versions as fit on one page, newest first. */
  public List<Link> versions(LinkKey key, long number) {
    return session.readPages(versionsOf(key, number), this::firstVersions);
  }

  /** Copies a record's earlier versions to an unused partition. They expire at the same times. */
  void copyHistory(Link record, LinkKey to) {
    Map<Integer, Integer> ttls = new HashMap<>();
    session
        .readPages(bind(readTtls, record.key()).setLong("number", record.number()), ResultSet::all)
        .forEach(row -> ttls.put(row.getInt(0), row.getInt(1)));
    for (Link version : versions(record.key(), record.number())) {
      Integer ttl = ttls.get(version.version());
      if (version.isCurrentCode() && ttl != null) {
        insertCopy(version, to, ttl);
      }
    }
  }

  /** Writes a version to a partition that no code can name. */
  void insertCopy(Link version, LinkKey to, int ttl) {
    session.run(rows.insert(version.withKey(to), null, ttl));
  }

  /**
   * Adds an earlier version if it is missing and the version {@code later} exists. The row gets the
   * write time of that version, so that a concurrent deletion of the link covers it on any clock.
   */
  public void insertEarlier(Link earlier, int later, int ttl) {
    List<Row> found =
        session
            .run(version(readWriteTimes, earlier, earlier.version()).setInt("later", later))
            .all()
            .stream()
            .filter(row -> !row.isNull(1))
            .toList();
    if (found.size() == 1 && found.getFirst().getInt(0) == later) {
      session.run(rows.insert(earlier, null, ttl).setQueryTimestamp(found.getFirst().getLong(1)));
    }
  }

  /** Deletes the rows that {@link #insertCopy} has written. */
  void eraseCopy(LinkKey key, long number) {
    session.run(bind(dropFrom, key).setLong("number", number));
  }

  private List<Link> firstVersions(Iterable<Row> found) {
    List<Link> versions = new ArrayList<>();
    int bytes = 0;
    for (Row row : found) {
      if (bytes >= LinkStore.MAX_VERSIONS_BYTES) {
        break;
      }
      if (isVersion(row)) {
        versions.add(rows.read(row));
        bytes += versions.getLast().footprint();
      }
    }
    return versions;
  }

  /**
   * An older server lets only the columns expire that it knows, which leaves the rest of a row
   * behind.
   */
  private static boolean isVersion(Row row) {
    return !row.getBoolean("removed") && !row.isNull("target");
  }

  /** Returns one version of a link, or empty if it is no longer retained. */
  public Optional<Link> findVersion(Link link, int version) {
    return session.readPages(
        versionsOf(link.key(), link.number()),
        found -> {
          for (Row row : found) {
            if (row.getInt("version") == version && isVersion(row)) {
              return Optional.of(rows.read(row));
            }
          }
          return Optional.empty();
        });
  }

  private BoundStatement versionsOf(LinkKey key, long number) {
    return bind(readVersions, key).setLong("number", number).setPageSize(VERSIONS_PAGE_ROWS);
  }

  /** Adds a link under an unused short code. Returns false if {@code seen} is out of date. */
  public boolean add(LinkKeyState seen, Link link, int visits, UUID claim) {
    BatchStatementBuilder batch =
        batch(head(seen, link.key(), visits, claim)).addStatement(insert(seen, link, claim, 0));
    if (seen.head() != null) {
      deleteShadowingRows(link, batch);
    }
    return write(seen, link, claim, batch.build());
  }

  /**
   * Deletes the rows of deleted links that would hide the new link, but preserves their write IDs.
   * A read returns the row with the highest link number. That row can belong to an older, deleted
   * link, because servers assign numbers in blocks.
   */
  private void deleteShadowingRows(Link link, BatchStatementBuilder batch) {
    BoundStatement covering = bind(readClaimsFrom, link.key()).setLong("number", link.number());
    Set<UUID> claims = claims(covering);
    if (!claims.isEmpty()) {
      batch.addStatements(
          bind(dropFrom, link.key()).setLong("number", link.number()),
          version(keepClaims, link, link.version())
              .setList("claims", List.copyOf(claims), UUID.class));
    }
  }

  /**
   * Writes a new version of a link and moves the old one to the history. If the version number is
   * unchanged, the row is overwritten. Returns false if {@code seen} is out of date.
   *
   * @param visits the new visit count, or 0 to leave it unchanged
   */
  public boolean replace(LinkKeyState seen, Link before, Link next, int visits, UUID claim) {
    BoundStatement row = insert(seen, next, claim, 0);
    if (next.version() == before.version() && next.metadata().externalId().isEmpty()) {
      row = row.setToNull("external_id"); // An insert leaves the columns alone that it omits.
    }
    BatchStatementBuilder batch = batch(head(seen, next.key(), visits, claim)).addStatement(row);
    if (next.version() > before.version()) {
      batch.addStatement(
          historyVersions == 0 || history.isZero()
              ? trace(before, before.version(), seen.claim())
              : LinkRowCodec.overwritingWithheldCells(
                  insert(seen, before, seen.claim(), TimeToLive.seconds(history, Instant.now())),
                  before.settings()));
    }
    int dropped = next.version() - 1 - historyVersions;
    if (dropped > 0) {
      batch.addStatement(version(dropUpTo, next, dropped));
    }
    return write(seen, next, claim, batch.build());
  }

  private BoundStatement insert(LinkKeyState seen, Link link, @Nullable UUID claim, int ttl) {
    BoundStatement row = rows.insert(link, claim, ttl);
    return seen.isCounted() ? row.setBoolean("y_counted", true) : row;
  }

  /** Marks a link as counted without a new version. Returns false if {@code seen} is outdated. */
  public boolean markCounted(LinkKeyState seen, Link link, UUID claim) {
    List<UUID> claims = new ArrayList<>(List.of(claim));
    claims.addAll(claims(bind(readClaimsOf, link.key()).setLong("number", link.number())));
    BatchStatementBuilder batch =
        batch(head(seen, link.key(), 0, claim))
            .addStatements(
                version(markCounted, link, link.version()),
                version(keepClaims, link, link.version()).setList("claims", claims, UUID.class));
    return write(seen, link, claim, batch.build());
  }

  /** Deletes a link and all its versions. Returns false if {@code seen} is out of date. */
  public boolean remove(LinkKeyState seen, Link link, UUID claim) {
    BoundStatement head =
        bind(releaseHead, link.key()).setUuid("head", claim).setUuid("seen", seen.head());
    return write(
        seen,
        link,
        claim,
        batch(head)
            .addStatement(version(dropUpTo, link, link.version()))
            .addStatement(trace(link, link.version() + 1, claim))
            .build());
  }

  /** Builds a marker row that preserves the write IDs of a discarded version and earlier ones. */
  private BoundStatement trace(Link link, int version, @Nullable UUID claim) {
    Set<UUID> claims = claims(bind(readClaimsOf, link.key()).setLong("number", link.number()));
    return version(insertRemoval, link, version)
        .setUuid("claim", claim)
        .setList("claims", claims.stream().limit(MAX_CLAIMS).toList(), UUID.class);
  }

  private BoundStatement head(LinkKeyState seen, LinkKey key, int visits, UUID claim) {
    BoundStatement head =
        visits == 0
            ? bind(replaceHead, key)
            : bind(replaceHeadAndVisits, key).setInt("visits", visits);
    return head.setUuid("head", claim).setUuid("seen", seen.head());
  }

  private static BoundStatement version(PreparedQuery statement, Link link, int version) {
    return bind(statement, link.key()).setLong("number", link.number()).setInt("version", version);
  }

  private static BatchStatementBuilder batch(BoundStatement head) {
    return BatchStatement.builder(DefaultBatchType.UNLOGGED).addStatement(head);
  }

  private boolean write(LinkKeyState seen, Link link, UUID claim, BatchStatement batch) {
    try {
      Refusal refusal = session.compareAndSet(batch);
      return refusal == null || (refusal.isRepeated() && wasApplied(link.key(), claim));
    } catch (UnreachableException e) {
      throw new UnconfirmedWriteException(e, link, () -> settle(link.key(), seen.head(), claim));
    }
  }

  /** Returns whether the write with the ID {@code claim} was applied. */
  public boolean wasApplied(LinkKey key, UUID claim) {
    return claims(bind(readClaims, key)).contains(claim);
  }

  /** Returns whether the partition has this link, or still remembers its removal. */
  public boolean hasTrace(LinkKey key, long number) {
    return !claims(bind(readClaimsOf, key).setLong("number", number)).isEmpty();
  }

  private Set<UUID> claims(BoundStatement reading) {
    Set<UUID> claims = new LinkedHashSet<>();
    for (Row row : session.readSerial(reading)) {
      UUID claim = row.getUuid("claim");
      if (claim != null) {
        claims.add(claim);
      }
      List<UUID> removed = row.getList("claims", UUID.class);
      if (removed != null) {
        claims.addAll(removed);
      }
    }
    return claims;
  }

  /**
   * Returns whether a write with an unknown outcome was applied. If not, this method ensures that
   * the write can never be applied, because it may only be delayed. Any number of callers may
   * settle the same write, and all get the same result.
   *
   * @param seen the value that the write expected in the {@code head} column, or {@code null}
   */
  public boolean settle(LinkKey key, @Nullable UUID seen, UUID claim) {
    PreparedQuery fence = seen == null ? releaseHead : replaceHead;
    BoundStatement fencing =
        bind(fence, key).setUuid("head", UUID.randomUUID()).setUuid("seen", seen);
    return session.compareAndSet(fencing) != null && wasApplied(key, claim);
  }

  /**
   * Sets the visit count if neither the count nor the link has changed since {@code seen} was read.
   *
   * @param visit a unique ID for this write
   * @return {@code null} on success, or else the current state
   */
  @Nullable LinkKeyState countVisits(LinkKeyState seen, LinkKey key, int next, UUID visit) {
    if (session.compareAndSet(visits(seen, key, next, visit)) == null) {
      return null;
    }
    Row now = session.readSerial(bind(read, key)).one();
    return now != null && visit.equals(now.getUuid("visit")) ? null : state(now);
  }

  /**
   * Lowers the visit count if neither the count nor the link has changed since {@code seen} was
   * read. The write is never retried, because a retry after a lost response could undo other
   * servers' increments.
   */
  boolean tryLowerVisits(LinkKeyState seen, LinkKey key, int next) {
    return session
        .run(visits(seen, key, next, UUID.randomUUID()).setIdempotent(false))
        .wasApplied();
  }

  private BoundStatement visits(LinkKeyState seen, LinkKey key, int next, UUID visit) {
    BoundStatement count =
        bind(countVisits, key).setUuid("visit", visit).setUuid("head", seen.head());
    count = next == 0 ? count.setToNull("next") : count.setInt("next", next);
    return seen.visits() == 0 ? count.setToNull("visits") : count.setInt("visits", seen.visits());
  }
}
