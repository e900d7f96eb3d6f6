package gotourl.store.cassandra.table;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Adopted;
import gotourl.link.LinkStore.AlreadyInUse;
import gotourl.link.LinkStore.Continued;
import gotourl.link.LinkStore.Range;
import gotourl.link.UnreachableException;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.SequenceFork;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.CassandraSession.Refusal;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the code generator's secret and the sequences of codes and link numbers. Servers claim
 * blocks of numbers by compare-and-set. If the response to a claim is lost, the server skips that
 * block, so that no number is ever assigned twice.
 */
public final class CassandraSequences {

  private static final long UNUSED = -1;

  /** The value of {@link #shardedFrom} until the keyspace has been upgraded to schema version 4. */
  private static final long NOT_SHARDED = Long.MAX_VALUE;

  /** How long a change is retried while other servers keep coming first. */
  private static final Duration CONTENTION_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

  /** The longest pause after a lost round, as a multiple of the time that the round took. */
  private static final int PAUSE_ROUNDS = 16;

  /**
   * A pseudo-sequence that holds the end of the link numbers reserved for a {@code LinkReplica}.
   */
  private static final int REPLICATED = LinkStore.MAX_SEQUENCE + 1;

  private final CassandraSession session;
  private final PreparedQuery read;
  private final PreparedQuery advance;
  private final PreparedQuery identify;
  private final RandomGenerator random = new SecureRandom();
  private volatile State now;
  private volatile long shardedFrom = NOT_SHARDED;
  private volatile boolean isCurrent;
  private volatile boolean hasNoResets;
  private volatile boolean hasDeletedPrivateLinks;
  private final AtomicLong epoch = new AtomicLong();

  /**
   * A snapshot of the sequences table.
   *
   * @param forkFlag true if the next claim must first {@link #fork} the code sequences. Otherwise
   *     it is null or false, which a compare-and-set has to tell apart.
   * @param next the first unclaimed number of each sequence, or {@link #UNUSED}
   * @param begun the {@link System#nanoTime} at which the read started
   */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  private record State(
      byte[] secret, boolean foldsCase, @Nullable Boolean forkFlag, long[] next, long begun) {

    /** Returns a state in which no number is known to be claimed. */
    static State of(byte[] secret, boolean foldsCase) {
      return new State(secret.clone(), foldsCase, null, unused(), System.nanoTime());
    }

    boolean forks() {
      return Boolean.TRUE.equals(forkFlag);
    }

    long next(int sequence) {
      return Math.max(0, next[sequence]);
    }

    /** Returns this state after a compare-and-set has been applied. */
    State moved(int sequence, long number) {
      return with(secret, forkFlag, sequence, number);
    }

    /** Returns this state with the current values that a rejected compare-and-set has returned. */
    State rejected(int sequence, Row row) {
      return with(
          Rows.bytes(row, "secret"),
          row.get("forks", Boolean.class),
          sequence,
          number(row, "next", UNUSED));
    }

    private State with(byte[] secret, @Nullable Boolean forks, int sequence, long number) {
      long[] changed = next.clone();
      changed[sequence] = number;
      return new State(secret, foldsCase, forks, changed, System.nanoTime());
    }
  }

  /** Creates the sequences and loads their state from the keyspace. */
  public CassandraSequences(CassandraSession session) throws ClusterException {
    this(session, new byte[0], false);
    now = read(session::run);
    if (now.secret.length == 0) {
      throw new ClusterException("the keyspace is not initialised: run \"goto cluster init\" once");
    }
  }

  /**
   * Creates the sequences from saved values, without a query. Until the first {@link #refresh}, no
   * number counts as claimed, and {@link #shardedFrom} is unknown.
   */
  public CassandraSequences(CassandraSession session, byte[] secret, boolean foldsCase) {
    this.session = session;
    now = State.of(secret, foldsCase);
    read =
        session.prepare(
            "SELECT secret, folds_case, forks, sharded_from, z_current, z_epoch, keeps_examples,"
                + " deleted_private, sequence, next FROM sequences WHERE scope = 0");
    advance =
        session.prepare(
            "UPDATE sequences SET next = :next WHERE scope = 0 AND sequence = :sequence"
                + " IF next = :seen AND secret = :secret AND forks = :forks");
    identify =
        session.prepare(
            "UPDATE sequences SET secret = :next_secret, forks = :next_forks WHERE scope = 0"
                + " IF secret = :secret AND forks = :forks");
  }

  /** Reloads the sequences to see which numbers other servers have claimed. */
  public void refresh() {
    var _ = reload();
  }

  private State reload() {
    State state = read(session::run);
    publish(state);
    return state;
  }

  private void refreshSerial() {
    publish(read(session::readSerial));
  }

  /** Caches a query result, unless the query started before the last known change. */
  private synchronized void publish(State read) {
    if (read.begun - now.begun > 0) {
      now = read;
    }
  }

  private State read(Function<BoundStatement, ResultSet> reader) {
    long begun = System.nanoTime();
    byte[] secret = {};
    boolean foldsCase = false;
    Boolean forks = null;
    long[] next = unused();
    for (Row row : reader.apply(read.bind())) {
      secret = Rows.bytes(row, "secret");
      foldsCase = row.getBoolean("folds_case");
      forks = row.get("forks", Boolean.class);
      if (!row.isNull("sharded_from")) {
        shardedFrom = row.getLong("sharded_from");
      }
      if (row.getBoolean("z_current")) {
        isCurrent = true;
      }
      if (row.getBoolean("keeps_examples")) {
        hasNoResets = true;
      }
      if (row.getBoolean("deleted_private")) {
        hasDeletedPrivateLinks = true;
      }
      epoch.accumulateAndGet(row.getLong("z_epoch"), Math::max);
      if (!row.isNull("sequence")) {
        next[row.getByte("sequence")] = row.getLong("next");
      }
    }
    return new State(secret, foldsCase, forks, next, begun);
  }

  private static long[] unused() {
    long[] next = new long[REPLICATED + 1];
    Arrays.fill(next, UNUSED);
    return next;
  }

  private static long number(Row row, String column, long ifNull) {
    return row.isNull(column) ? ifNull : row.getLong(column);
  }

  public boolean foldsCase() {
    return now.foldsCase;
  }

  /** Returns whether the upgrade to schema version 4 is complete. */
  public boolean isUpgraded() {
    return shardedFrom != NOT_SHARDED;
  }

  /** Returns whether the {@code DataUpgrade} to schema version 8 is complete. */
  public boolean isCurrent() {
    return isCurrent;
  }

  /**
   * Completes the upgrade to schema version 8, which shards all link numbers that are still
   * unclaimed. Neither mark is ever written twice, because the time of the second one is {@code
   * DataUpgrade.completedAt}.
   */
  public void markCurrent() {
    setOnce("sharded_from", read(session::readSerial).next(LinkStore.NUMBERS));
    setOnce("z_current", true);
  }

  /** Returns whether the {@code DataUpgrade} to schema version 9 is complete. */
  public boolean hasNoResets() {
    return hasNoResets;
  }

  public void markNoResets() {
    setOnce("keeps_examples", true);
  }

  /** Queries whether any server has called {@link #notePrivateDeletion}. */
  public boolean readHasDeletedPrivateLinks() {
    if (!hasDeletedPrivateLinks) {
      refresh();
    }
    return hasDeletedPrivateLinks;
  }

  public void notePrivateDeletion() {
    if (!hasDeletedPrivateLinks) {
      setOnce("deleted_private", true);
    }
  }

  private void setOnce(String column, Object value) {
    String update =
        "UPDATE sequences SET %1$s = ? WHERE scope = 0 IF %1$s = null".formatted(column);
    var _ = session.compareAndSet(SimpleStatement.newInstance(update, value));
    refreshSerial();
  }

  /** Returns a number that each {@code IndexRebuild} raises. It is 0 before the first one. */
  public long epoch() {
    return epoch.get();
  }

  /** Raises the epoch to the current minute, because a restored index can have a later epoch. */
  public void beginEpoch(Instant time) {
    long next = Math.max(epoch() + 1, Duration.between(Instant.EPOCH, time).toMinutes());
    session.run(
        SimpleStatement.newInstance("UPDATE sequences SET z_epoch = ? WHERE scope = 0", next)
            .setQueryTimestamp(next));
    refresh();
  }

  /**
   * Returns the Cassandra write timestamp for the index rows of a link version. Writes made after
   * the version is saved ({@code isFinal}) get a higher timestamp than those made before.
   */
  public long timestamp(int version, boolean isFinal) {
    return (epoch() << Integer.SIZE) + 2L * version + (isFinal ? 1 : 0);
  }

  /** Returns the first link number whose index entry is in a sharded partition. */
  public long shardedFrom() {
    return shardedFrom;
  }

  /**
   * Repeats a round until it has a result. Only one server can win at a time, so the losers spread
   * out over the length of many rounds. A fixed pause would be too short for a slow cluster.
   */
  private <T> T contend(Supplier<Optional<T>> round) {
    long begin = System.nanoTime();
    while (true) {
      long roundBegin = System.nanoTime();
      Optional<T> result = round.get();
      if (result.isPresent()) {
        return result.get();
      }
      long end = System.nanoTime();
      if (end - begin > CONTENTION_TIMEOUT.toNanos()) {
        throw new UnreachableException(
            "too many servers are reserving numbers at the same time",
            CassandraSession.RETRY_AFTER);
      }
      long longest = Math.min(PAUSE_ROUNDS * (end - roundBegin), MAX_PAUSE.toNanos());
      LockSupport.parkNanos(random.nextLong(longest + 1));
    }
  }

  public byte[] secret() {
    return now.secret.clone();
  }

  /** Returns the first unclaimed number, according to the cached state. */
  public long next(int sequence) {
    return now.next(sequence);
  }

  /** Queries the first unclaimed number. */
  public long readNext(int sequence) {
    return reload().next(sequence);
  }

  public Generator generator() {
    State state = now;
    return new Generator(
        state.secret.clone(), IntStream.range(0, LinkStore.NUMBERS).mapToObj(state::next).toList());
  }

  /**
   * Claims numbers. Each round starts with a plain read, which costs far less than a rejected
   * compare-and-set. A rejection returns the current values, so the second attempt follows at once.
   */
  public Range claim(int sequence, long floor, int count) {
    return contend(() -> {
      refresh();
      return tryClaim(sequence, floor, count).or(() -> tryClaim(sequence, floor, count));
    });
  }

  private Optional<Range> tryClaim(int sequence, long floor, int count) {
    State seen = now;
    if (seen.forks() && isCodeSequence(sequence)) {
      fork(seen);
      return Optional.empty();
    }
    long first = Math.max(floor, seen.next(sequence));
    Refusal refusal = session.compareAndSet(advance(seen, sequence).setLong("next", first + count));
    if (refusal == null) {
      moved(sequence, first + count);
      return Optional.of(new Range(first, first + count));
    }
    Row current = refusal.now();
    if (current != null && current.getColumnDefinitions().contains("next")) {
      rejected(sequence, current);
    }
    return Optional.empty();
  }

  private static boolean isCodeSequence(int sequence) {
    return sequence <= CodeGenerator.MAX_LENGTH;
  }

  /**
   * Makes all code sequences jump to a new position when numbers are next claimed, because another
   * store may be using the upcoming numbers. See {@link SequenceFork}.
   */
  public void forkAtNextClaim() {
    while (true) {
      State seen = read(session::readSerial);
      if (seen.forks() || session.compareAndSet(identify(seen, seen.secret, true)) == null) {
        refreshSerial();
        return;
      }
    }
  }

  private void fork(State seen) {
    BatchStatementBuilder batch = BatchStatement.builder(DefaultBatchType.UNLOGGED);
    batch.addStatement(identify(seen, seen.secret, false));
    for (int sequence = 0; isCodeSequence(sequence); sequence++) {
      long next = SequenceFork.next(sequence, seen.foldsCase, seen.next(sequence), random);
      batch.addStatement(advance(seen, sequence).setLong("next", next));
    }
    var _ = session.compareAndSet(batch.build());
    refreshSerial();
  }

  private BoundStatement identify(State seen, byte[] secret, boolean forks) {
    return bind(identify, seen)
        .setBoolean("next_forks", forks)
        .setByteBuffer("next_secret", ByteBuffer.wrap(secret));
  }

  private static BoundStatement bind(PreparedQuery statement, State seen) {
    return statement
        .bind()
        .set("forks", seen.forkFlag, Boolean.class)
        .setByteBuffer("secret", ByteBuffer.wrap(seen.secret));
  }

  /**
   * Releases the unused end of a claimed range, unless a later range was claimed. This is never
   * retried, because a retry after a lost response could release another server's numbers.
   */
  public Range release(int sequence, long next, long claimedEnd) {
    State seen = now;
    if (seen.next(sequence) == claimedEnd && next < claimedEnd) {
      BoundStatement back = advance(seen, sequence).setLong("next", next).setIdempotent(false);
      if (session.run(back).wasApplied()) {
        moved(sequence, next);
        return new Range(next, next);
      }
    }
    return new Range(seen.next(sequence), seen.next(sequence));
  }

  private BoundStatement advance(State seen, int sequence) {
    BoundStatement advancing = bind(advance, seen).setByte("sequence", (byte) sequence);
    long next = seen.next[sequence];
    return next == UNUSED ? advancing.setToNull("seen") : advancing.setLong("seen", next);
  }

  private synchronized void moved(int sequence, long next) {
    now = now.moved(sequence, next);
  }

  private synchronized void rejected(int sequence, Row current) {
    now = now.rejected(sequence, current);
  }

  /**
   * Continues generating short codes from the generator state of another store. See {@link
   * LinkStore#adopt}.
   *
   * @param forks whether the other store may still generate codes, which this store must then avoid
   */
  public Adopted adopt(Generator generator, boolean forks) {
    while (true) {
      State seen = read(session::readSerial);
      boolean isSame = Arrays.equals(seen.secret, generator.secret());
      if (!isSame && IntStream.range(0, LinkStore.NUMBERS).anyMatch(each -> seen.next(each) > 0)) {
        return new AlreadyInUse();
      }
      if (session.compareAndSet(adopting(seen, generator, forks)) == null) {
        refreshSerial();
        return new Continued();
      }
    }
  }

  /** Returns the exclusive upper limit of the link numbers reserved for a {@code LinkReplica}. */
  public long replicatedEnd() {
    return now.next(REPLICATED);
  }

  /**
   * Reserves the link numbers below {@code end} for replicated links. Returns false if any of them
   * is already claimed for other links.
   */
  public boolean tryReserveForReplica(long end) {
    while (true) {
      State seen = read(session::readSerial);
      long kept = seen.next(REPLICATED);
      if (end <= kept || seen.next(LinkStore.NUMBERS) > kept) {
        publish(seen);
        return end <= kept;
      }
      if (moveReplicatedEnd(seen, end)) {
        return true;
      }
    }
  }

  /** Releases reserved link numbers at or above {@code end}, unless higher ones were claimed. */
  public void releaseFromReplica(long end) {
    State seen = read(session::readSerial);
    long kept = seen.next(REPLICATED);
    boolean _ = end < kept && seen.next(LinkStore.NUMBERS) == kept && moveReplicatedEnd(seen, end);
  }

  private boolean moveReplicatedEnd(State seen, long end) {
    BatchStatement moving =
        BatchStatement.builder(DefaultBatchType.UNLOGGED)
            .addStatement(advance(seen, LinkStore.NUMBERS).setLong("next", end))
            .addStatement(advance(seen, REPLICATED).setLong("next", end))
            .build();
    boolean isMoved = session.compareAndSet(moving) == null;
    refreshSerial();
    return isMoved;
  }

  private BatchStatement adopting(State seen, Generator generator, boolean forks) {
    boolean isSame = Arrays.equals(seen.secret, generator.secret());
    BatchStatementBuilder batch = BatchStatement.builder(DefaultBatchType.UNLOGGED);
    boolean isMoved = false;
    List<Long> theirs = generator.next();
    for (int sequence = 0; sequence < theirs.size(); sequence++) {
      long here = seen.next(sequence);
      long there = theirs.get(sequence);
      boolean isAhead =
          (isSame && forks && isCodeSequence(sequence))
              ? SequenceFork.follows(sequence, seen.foldsCase, here, there)
              : there > here;
      if (isAhead) {
        isMoved = true;
        batch.addStatement(advance(seen, sequence).setLong("next", there));
      }
    }
    return batch
        .addStatement(identify(seen, generator.secret(), seen.forks() || (forks && isMoved)))
        .build();
  }
}
