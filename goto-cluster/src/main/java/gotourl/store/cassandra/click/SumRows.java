package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.click.LinkGroup;
import gotourl.store.cassandra.click.SumStore.Sum;
import gotourl.store.cassandra.click.SumStore.SumKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import gotourl.store.cassandra.session.StatementWindow;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * The table of click aggregates, with one partition per link group and month.
 *
 * <p>A journal's write timestamp is derived from its position, so the most complete aggregate wins
 * regardless of clock skew. The timestamps between two positions are left for {@link #rewrite}.
 *
 * <p>A partition takes about 3 MB, plus 85 KB per server for each day that is not folded yet. An
 * upload writes two rows per clicked domain and tag, and one per campaign.
 */
final class SumRows {

  /** The journal ID of the row that combines finished journals. It is the first row of its day. */
  static final UUID FOLDED = new UUID(0, 0);

  private static final long TIMESTAMPS_PER_POSITION = 1 << 16;

  private static final int MONTHS_PER_QUERY = 12;

  private static final String MONTH = " WHERE label = :label AND month = :month";
  private static final String KEY = MONTH + " AND day = :day AND journal = :journal";

  /**
   * A row of the table.
   *
   * @param written the write timestamp
   * @param ttl the remaining TTL of the details, or {@link ClickRetention#EXPIRED}
   * @param folded the journals that this row includes although their own rows may still exist
   */
  record Stored(Sum sum, long written, int ttl, Set<UUID> folded) {

    UUID journal() {
      return sum.key().journal();
    }

    DaySum decode() {
      return DaySum.read(sum.values(), sum.details());
    }

    Stored with(DaySum content) {
      byte[] details = ttl == ClickRetention.EXPIRED ? new byte[0] : content.details();
      return new Stored(
          new Sum(sum.key(), sum.end(), content.values(), details), written, ttl, folded);
    }
  }

  private final CassandraSession session;
  private final ReplicaBatches batches;
  private final ClickRetention retention;
  private final PreparedQuery insert;
  private final PreparedQuery setDetails;
  private final PreparedQuery setFolded;
  private final PreparedQuery deleteVisitors;
  private final PreparedQuery delete;
  private final PreparedQuery readOne;
  private final PreparedQuery readDays;
  private final PreparedQuery readAll;
  private final PreparedQuery readWriters;
  private final PreparedQuery readMonths;

  SumRows(CassandraSession session, ClickRetention retention) {
    this.session = session;
    this.batches = new ReplicaBatches(session);
    this.retention = retention;
    insert =
        session.prepare(
            "INSERT INTO click_sums (label, month, day, journal, end, sums)"
                + " VALUES (:label, :month, :day, :journal, :end, :sums)"
                + " USING TIMESTAMP :written");
    String table = " click_sums USING TIMESTAMP :written";
    setDetails = session.prepare("UPDATE" + table + " AND TTL :life SET details = :details" + KEY);
    setFolded = session.prepare("UPDATE" + table + " SET folded = :folded" + KEY);
    deleteVisitors = session.prepare("DELETE visitors FROM" + table + KEY);
    delete = session.prepare("DELETE FROM" + table + KEY);
    String read =
        "SELECT label, day, journal, end, sums, details, visitors, folded,"
            + " writetime(sums) AS written, ttl(details) AS details_ttl,"
            + " ttl(visitors) AS visitors_ttl FROM click_sums";
    readOne = session.prepare(read + KEY);
    readDays = session.prepare(read + MONTH + " AND day >= :first AND day < :until");
    readAll = session.prepare(read);
    readWriters = session.prepare("SELECT journal FROM click_sums" + MONTH + " AND day = :day");
    readMonths =
        session.prepare(
            "SELECT DISTINCT label, month FROM click_sums WHERE label = ? AND month IN ?");
  }

  /** Returns whether an aggregate has the encoding of schema version 1. */
  static boolean isOfFirstSchema(byte[] values) {
    return values.length > 0 && values[0] == 0;
  }

  private static BoundStatement bind(PreparedQuery statement, SumKey key) {
    return statement
        .bind()
        .setString("label", key.group())
        .setInt("month", ClickTimes.month(key.day()))
        .setInt("day", Math.toIntExact(key.day()))
        .setUuid("journal", key.journal());
  }

  /** Writes the aggregates of this server's journals. */
  void write(Collection<Sum> sums) {
    batches.run(
        sums,
        sum ->
            insertions(
                sum, Math.multiplyExact(sum.end(), TIMESTAMPS_PER_POSITION), ttl(sum.key().day())));
  }

  private int ttl(long day) {
    return day == SumStore.ALL_TIME
        ? ClickRetention.EXPIRED
        : retention.remainingTtl(ClickTimes.start(ClickTimes.firstQuarter(day)));
  }

  private List<BoundStatement> insertions(Sum sum, long written, int ttl) {
    BoundStatement values =
        bind(insert, sum.key())
            .setLong("written", written)
            .setLong("end", sum.end())
            .setByteBuffer("sums", ByteBuffer.wrap(sum.values()));
    if (ttl == ClickRetention.EXPIRED) {
      return List.of(values);
    }
    return List.of(
        values,
        bind(setDetails, sum.key())
            .setLong("written", written)
            .setInt("life", ttl)
            .setByteBuffer("details", ByteBuffer.wrap(sum.details())));
  }

  /**
   * Atomically replaces the row that was read with the given timestamp. If its journal adds clicks
   * to it, before or after this call, that write wins.
   */
  void rewrite(Stored row, Instant now) {
    long next = row.written + 2;
    replace(row, row.journal().equals(FOLDED) ? Math.max(ClickTimes.micros(now), next) : next);
  }

  /** Replaces a row like {@link #rewrite}, but also loses against any concurrent rewrite. */
  void rewriteUnlessChanged(Stored row) {
    replace(row, row.written + 1);
  }

  private void replace(Stored row, long written) {
    SumKey key = row.sum.key();
    List<BoundStatement> writes = new ArrayList<>(insertions(row.sum, written, row.ttl));
    writes.add(
        row.journal().equals(FOLDED)
            ? bind(setFolded, key)
                .setLong("written", written)
                .setSet("folded", row.folded, UUID.class)
            : bind(deleteVisitors, key).setLong("written", written));
    batches.run(List.of(writes), Function.identity());
  }

  /** Deletes the row of a finished journal, along with any rewrite that is still on its way. */
  void delete(Stored row) {
    session.run(
        bind(delete, row.sum.key()).setLong("written", row.written + TIMESTAMPS_PER_POSITION));
  }

  List<Stored> read(Collection<SumKey> keys) {
    List<Stored> found = new ArrayList<>();
    new StatementWindow(session)
        .run(
            keys,
            key -> bind(readOne, key),
            (_, rows) -> rows.forEach(row -> found.add(stored(row))));
    return found;
  }

  /** Lazily reads a group's rows, ordered by day. {@code until} is exclusive. */
  Iterable<Stored> read(String group, long from, long until) {
    return paged(
        from < until
            ? months(group, ClickTimes.month(from), ClickTimes.month(until - 1)).stream()
                .map(month ->
                    readDays
                        .bind()
                        .setString("label", group)
                        .setInt("month", month)
                        .setInt("first", Math.toIntExact(from))
                        .setInt("until", Math.toIntExact(until)))
                .toList()
            : List.of());
  }

  /**
   * Counts the journals that have uploaded a day's clicks and are not folded. There is usually one
   * per server, but a server that has just restarted counts twice.
   */
  long writers(LinkGroup group, long day) {
    BoundStatement read = readWriters.bind(group.label(), ClickTimes.month(day), (int) day);
    return session.readPages(read, ResultSet::all).stream()
        .filter(row -> !FOLDED.equals(row.getUuid("journal")))
        .count();
  }

  /**
   * Returns the months that may have rows. A report for all time asks for hundreds of empty ones.
   */
  private Collection<Integer> months(String group, int first, int last) {
    List<Integer> all = IntStream.rangeClosed(first, last).boxed().toList();
    if (all.size() <= MONTHS_PER_QUERY) {
      return all;
    }
    Set<Integer> found = new TreeSet<>();
    new StatementWindow(session)
        .run(
            all.stream().gather(Gatherers.windowFixed(MONTHS_PER_QUERY)).toList(),
            some -> readMonths.bind(group, some),
            (_, rows) -> rows.forEach(row -> found.add(row.getInt("month"))));
    return List.copyOf(found);
  }

  /** Lazily reads the whole table, which involves every node. */
  Iterable<Stored> scan() {
    return paged(List.of(readAll.bind()));
  }

  private Iterable<Stored> paged(List<BoundStatement> reads) {
    return new PartitionRows<>(
        session, reads, SumRows::stored, row -> row.sum.values().length + row.sum.details().length);
  }

  private static Stored stored(Row row) {
    byte[] values = Rows.bytes(row, "sums");
    String details = isOfFirstSchema(values) ? "visitors" : "details";
    SumKey key =
        new SumKey(
            Objects.requireNonNull(row.getString("label")),
            row.getInt("day"),
            Objects.requireNonNull(row.getUuid("journal")));
    return new Stored(
        new Sum(key, row.getLong("end"), values, Rows.bytes(row, details)),
        row.getLong("written"),
        row.isNull(details) ? ClickRetention.EXPIRED : row.getInt(details + "_ttl"),
        Set.copyOf(Objects.requireNonNull(row.getSet("folded", UUID.class))));
  }
}
