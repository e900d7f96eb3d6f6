package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.CassandraSession.Refusal;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the tables of the {@link LinkCounters}. Each slot is a partition of {@code
 * tallies}. The single partition of {@code tally_slots} lists all slots and may lag behind them.
 */
final class CounterTables {

  /** The end of the lease of a slot that was released in an orderly way. */
  static final Instant RELEASED = Instant.EPOCH;

  /** The run ID of each slot's placeholder row, which sorts before all other IDs. */
  static final UUID NO_RUN = new UUID(0, 0);

  /**
   * A change of the counts or the holder raises a slot's revision to the next multiple of this. A
   * renewal raises it by 1.
   */
  private static final long REVISION_STEP = 1 << 12;

  /** The first half of this version's run IDs. Releases before 0.6.0 use random UUIDs. */
  private static final long RUN_PREFIX = ((long) Schema.VERSION << 32) | 0x8000;

  private static final String HEAD = "slot, holder, held_until, revision";
  private static final String SCAN = "SELECT DISTINCT " + HEAD + " FROM tallies";

  /** Returns a unique run ID, which also tells whether this server is of an earlier version. */
  static UUID newRun() {
    return new UUID(RUN_PREFIX, UUID.randomUUID().getLeastSignificantBits());
  }

  /**
   * The lease on a slot.
   *
   * @param holder the run that has or last had the lease, or null if the slot was never used
   * @param revision increases with each change of the slot, and is 0 before the first change
   */
  record Head(int slot, @Nullable UUID holder, Instant heldUntil, long revision) {

    static Head unused(int slot) {
      return new Head(slot, null, RELEASED, 0);
    }

    boolean isOfThisVersion() {
      return holder != null && holder.getMostSignificantBits() == RUN_PREFIX;
    }

    /** Returns whether the slot's counts may have changed since it had the given state. */
    boolean hasNewerCountsThan(Head known) {
      return countsRevision() > known.countsRevision();
    }

    /** Returns the part of the revision that renewals rarely change. */
    long countsRevision() {
      return revision / REVISION_STEP;
    }

    boolean isHeld(Instant now) {
      return heldUntil.isAfter(now);
    }
  }

  /** A slot's lease and its link counts by label. */
  record Sums(Head head, Map<String, Long> counts) {

    /** Returns the next revision, with the given lease and with these changes added. */
    Sums next(UUID holder, Instant heldUntil, Map<String, Long> changes) {
      Map<String, Long> next = new HashMap<>(counts);
      changes.forEach((label, change) -> next.merge(label, change, Long::sum));
      long step = changes.isEmpty() && holder.equals(head.holder) ? 1 : REVISION_STEP;
      long revision = (head.revision / step + 1) * step;
      return new Sums(new Head(head.slot, holder, heldUntil, revision), next);
    }
  }

  /**
   * The record of a link write, which is stored before the write starts.
   *
   * @param run identifies the server process and its lease
   * @param claim the ID of the write
   * @param seen the value that the write expects in the link's {@code head} column
   * @param changes how the counts change if the write is applied
   */
  record Intent(
      UUID run,
      long entry,
      LinkKey key,
      UUID claim,
      @Nullable UUID seen,
      Map<String, Integer> changes) {}

  private final CassandraSession session;
  private final PreparedQuery readListed;
  private final PreparedQuery announce;
  private final PreparedQuery readSums;
  private final PreparedQuery save;
  private final PreparedQuery insertPlaceholder;
  private final PreparedQuery insertIntent;
  private final PreparedQuery readIntentsBefore;
  private final PreparedQuery readIntentsAfter;
  private final PreparedQuery deleteIntent;
  private final PreparedQuery deleteIntents;

  CounterTables(CassandraSession session) {
    this.session = session;
    readListed = session.prepare("SELECT " + HEAD + " FROM tally_slots WHERE scope = 0");
    announce =
        session.prepare(
            "INSERT INTO tally_slots (scope, "
                + HEAD
                + ")"
                + " VALUES (0, :slot, :holder, :held_until, :revision) USING TIMESTAMP :revision");
    readSums =
        session.prepare("SELECT DISTINCT " + HEAD + ", sums FROM tallies WHERE slot = :slot");
    save =
        session.prepare(
            "UPDATE tallies SET holder = :holder, held_until = :held_until, revision = :revision,"
                + " sums = sums + :changed, sums = sums - :dropped WHERE slot = :slot"
                + " IF holder = :seen_holder AND revision = :seen_revision");
    insertPlaceholder =
        session.prepare("INSERT INTO tallies (slot, run, entry) VALUES (:slot, " + NO_RUN + ", 0)");
    // Timestamp 1 ensures that the row's deletion always wins, regardless of clock skew.
    insertIntent =
        session.prepare(
            "INSERT INTO tallies (slot, run, entry, claim, seen, domain, code, changes)"
                + " VALUES (:slot, :run, :entry, :claim, :seen, :domain, :code, :changes)"
                + " USING TIMESTAMP 1");
    String intents =
        "SELECT run, entry, claim, seen, domain, code, changes FROM tallies WHERE slot = :slot";
    readIntentsBefore = session.prepare(intents + " AND run < :run");
    readIntentsAfter = session.prepare(intents + " AND run > :run");
    String delete = "DELETE FROM tallies WHERE slot = :slot AND run = :run AND entry ";
    deleteIntent = session.prepare(delete + "= :entry");
    deleteIntents = session.prepare(delete + "< :entry");
  }

  /** Returns the slots as their holders last announced them. */
  List<Head> listed() {
    return heads(session, readListed.bind());
  }

  /**
   * Returns the current state of all slots, even if their holders do not announce them. This
   * queries every token range, so it is used only for an upgrade or a restore.
   */
  List<Head> scan() {
    return heads(session, SimpleStatement.newInstance(SCAN));
  }

  /**
   * Counts the servers and commands of earlier versions that may be running, in a keyspace of any
   * schema version. Servers with {@code -redirect-only} hold no slot, and are not counted.
   */
  static int earlierServers(CassandraSession session) {
    // A server whose lease has only just lapsed may be about to renew it.
    Instant time = Instant.now().minus(LinkCounters.LEASE.multipliedBy(2));
    return (int)
        heads(session, SimpleStatement.newInstance(SCAN)).stream()
            .filter(head -> head.isHeld(time) && !head.isOfThisVersion())
            .count();
  }

  private static List<Head> heads(CassandraSession session, Statement<?> query) {
    return session.readPages(query, rows -> rows.map(CounterTables::head).all());
  }

  private static Head head(Row row) {
    return new Head(
        row.getInt("slot"),
        row.getUuid("holder"),
        Objects.requireNonNullElse(row.getInstant("held_until"), RELEASED),
        row.getLong("revision"));
  }

  /** Publishes the state of a slot. The highest revision wins, in whatever order they arrive. */
  void announce(Head head) {
    session.run(bind(announce, head));
  }

  private static BoundStatement bind(PreparedQuery statement, Head head) {
    return statement
        .bind()
        .setInt("slot", head.slot)
        .setUuid("holder", head.holder)
        .setInstant("held_until", head.heldUntil)
        .setLong("revision", head.revision);
  }

  Sums read(int slot) {
    return sums(slot, session.run(readSums.bind(slot)).one());
  }

  /** Reads a slot at serial consistency, which includes a save in progress. */
  Sums readSerial(int slot) {
    return sums(slot, session.readSerial(readSums.bind(slot)).one());
  }

  private static Sums sums(int slot, @Nullable Row row) {
    if (row == null) {
      return new Sums(Head.unused(slot), Map.of());
    }
    Map<String, Long> counts = row.getMap("sums", String.class, Long.class);
    return new Sums(head(row), counts == null ? Map.of() : counts);
  }

  /**
   * Gives a slot its permanent first row, at which a query for the sums can stop instead of
   * scanning the tombstones of intents.
   */
  void insertPlaceholder(int slot) {
    session.run(insertPlaceholder.bind(slot));
  }

  /**
   * Atomically replaces a slot's state and deletes intents. This is safe to repeat.
   *
   * @return false if another server has changed the slot since {@code seen}
   */
  boolean save(Sums seen, Sums next, List<BoundStatement> deletions) {
    Map<String, Long> changed = new HashMap<>(next.counts);
    changed.entrySet().removeAll(seen.counts.entrySet());
    Set<String> dropped = new HashSet<>(seen.counts.keySet());
    dropped.removeAll(next.counts.keySet());
    BoundStatement saving =
        bind(save, next.head)
            .setMap("changed", changed, String.class, Long.class)
            .setSet("dropped", dropped, String.class)
            .setUuid("seen_holder", seen.head.holder)
            .set("seen_revision", seen.head.revision == 0 ? null : seen.head.revision, Long.class);
    Refusal refusal =
        session.compareAndSet(
            BatchStatement.newInstance(DefaultBatchType.UNLOGGED, saving).addAll(deletions));
    return refusal == null || isAt(next.head, refusal.now());
  }

  /** Returns whether the row shows that an earlier attempt succeeded without a response. */
  private static boolean isAt(Head head, @Nullable Row now) {
    return now != null
        && now.getColumnDefinitions().contains("holder")
        && Objects.equals(head.holder, now.getUuid("holder"))
        && head.revision == now.getLong("revision");
  }

  CompletionStage<AsyncResultSet> insertAsync(int slot, Intent intent) {
    return session.start(
        bind(insertIntent, slot, intent.run, intent.entry)
            .setUuid("claim", intent.claim)
            .setUuid("seen", intent.seen)
            .setInt("domain", intent.key.domain())
            .setString("code", intent.key.code())
            .setMap("changes", intent.changes, String.class, Integer.class));
  }

  /** Returns the intents that other runs have left in a slot. */
  List<Intent> intentsExcept(int slot, UUID run) {
    List<Intent> intents = new ArrayList<>();
    for (PreparedQuery query : List.of(readIntentsBefore, readIntentsAfter)) {
      for (Row row : CassandraSession.awaitRows(session.start(query.bind(slot, run)))) {
        if (!row.isNull("claim")) { // The placeholder row has no claim.
          intents.add(intent(row));
        }
      }
    }
    return intents;
  }

  private static Intent intent(Row row) {
    return new Intent(
        Objects.requireNonNull(row.getUuid("run")),
        row.getLong("entry"),
        LinkKey.ofStored(
            new DomainKey(row.getInt("domain"), false), String.valueOf(row.getString("code"))),
        Objects.requireNonNull(row.getUuid("claim")),
        row.getUuid("seen"),
        Objects.requireNonNull(row.getMap("changes", String.class, Integer.class)));
  }

  void delete(int slot, Intent intent) {
    session.run(deletion(slot, intent));
  }

  /** Returns the statement that deletes one intent, for {@link #save}. */
  BoundStatement deletion(int slot, Intent intent) {
    return bind(deleteIntent, slot, intent.run, intent.entry);
  }

  /** Returns the statement that deletes a run's intents below {@code end}, for {@link #save}. */
  BoundStatement deletionBelow(int slot, UUID run, long end) {
    return bind(deleteIntents, slot, run, end);
  }

  private static BoundStatement bind(PreparedQuery statement, int slot, UUID run, long entry) {
    return statement.bind().setInt("slot", slot).setUuid("run", run).setLong("entry", entry);
  }
}
