package gotourl.store.cassandra.list;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.StatementWindow;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/**
 * Indexes the links that recurring work has to find, so that it never asks every node. The table
 * {@code link_hints} has three levels, and a reader visits only the partitions that they name:
 *
 * <pre>
 * kind -&gt; days      kind and day -&gt; number ranges      kind, day and bucket -&gt; link numbers
 * </pre>
 *
 * <p>A hint is written before its link, so it can be stale but never missing. A hint that looks
 * stale may belong to a write in progress. Deletions are therefore backdated by {@link #GRACE}, and
 * have no effect on rows that are newer than that.
 */
public final class LinkHints {

  static final String TRASHED = "trashed";
  static final String EXPIRED = "expired";

  /** Far longer than {@link #LISTED_TTL}, a link write and any clock skew together. */
  static final Duration GRACE = Duration.ofHours(1);

  /** How long a server relies on a directory row that it wrote, instead of writing it again. */
  private static final Duration LISTED_TTL = Duration.ofMinutes(10);

  private static final int MAX_LISTED = 10_000;

  /** The bucket of the first two levels. Sharded buckets are negative. */
  private static final long DIRECTORY = 0;

  /** Limits the memory that the concurrent reads of a {@link StatementWindow} take. */
  private static final int PAGE_ROWS = 1_000;

  private final CassandraSession session;
  private final StatementWindow window;
  private final InstantSource clock;
  private final PreparedQuery insert;
  private final PreparedQuery delete;
  private final PreparedQuery read;

  /** The directory rows that this server has written recently or is writing. */
  private final Cache<RowKey, CompletableFuture<AsyncResultSet>> listed;

  /** Says that a link needs attention of some kind after the time {@code due}. */
  record Hint(String kind, Instant due) {

    Day day() {
      return new Day(kind, epochDay(due));
    }
  }

  /** The list of all hints of one kind that are due on one UTC day. */
  record Day(String kind, long epochDay) {

    private String name() {
      return kind + "@" + epochDay;
    }
  }

  private record RowKey(String list, long bucket, long id) {

    static RowKey ofDay(Day day) {
      return new RowKey(day.kind, DIRECTORY, day.epochDay);
    }

    static RowKey ofRange(Day day, long range) {
      return new RowKey(day.name(), DIRECTORY, range);
    }

    static RowKey ofLink(Day day, long number) {
      return new RowKey(day.name(), Buckets.SHARDED.of(number), number);
    }
  }

  public LinkHints(CassandraSession session, InstantSource clock) {
    this.session = session;
    this.window = new StatementWindow(session);
    this.clock = clock;
    listed =
        Caffeine.newBuilder()
            .ticker(() -> Duration.ofMillis(clock.millis()).toNanos())
            .expireAfterWrite(LISTED_TTL)
            .maximumSize(MAX_LISTED)
            .build();
    String partition = " WHERE list = :list AND bucket = :bucket";
    insert =
        session.prepare(
            "INSERT INTO link_hints (list, bucket, id, due) VALUES (:list, :bucket, :id, :due)"
                + " USING TIMESTAMP :time");
    delete =
        session.prepare(
            "DELETE FROM link_hints USING TIMESTAMP :time" + partition + " AND id = :id");
    read = session.prepare("SELECT id, due FROM link_hints" + partition + " AND id <= :last");
  }

  static String crawlable(int domain) {
    return "crawlable:" + domain;
  }

  /**
   * Returns a link's hints. The due times match {@link gotourl.link.LinkFilter.Overdue}. A link
   * that a file lists keeps its hint in the trash, because renaming or deleting the file's tag ends
   * that protection without saving the link.
   */
  static Set<Hint> of(Link link) {
    Set<Hint> hints = new HashSet<>();
    LinkSettings settings = link.settings();
    Instant changed = link.changed();
    if (settings.trashed()) {
      hints.add(new Hint(TRASHED, changed));
    } else if (settings.validUntil().isPresent() && settings.expiredUrl().isEmpty()) {
      Instant expiry = settings.validUntil().get();
      hints.add(new Hint(EXPIRED, expiry.isAfter(changed) ? expiry : changed));
    }
    if (settings.crawlable()) {
      hints.add(new Hint(crawlable(link.key().domain()), Instant.EPOCH));
    }
    return hints;
  }

  static boolean belongsTo(Link link, Day day) {
    return of(link).stream().anyMatch(hint -> hint.day().equals(day));
  }

  private static long epochDay(Instant time) {
    return Math.floorDiv(time.getEpochSecond(), Duration.ofDays(1).toSeconds());
  }

  /** Starts the writes that make these hints of a link visible. */
  List<CompletionStage<AsyncResultSet>> add(long number, Set<Hint> hints) {
    List<CompletionStage<AsyncResultSet>> writes = new ArrayList<>();
    for (Hint hint : hints) {
      BoundStatement row = bind(insert, RowKey.ofLink(hint.day(), number), Duration.ZERO);
      writes.add(session.start(row.setInstant("due", hint.due)));
      writes.add(list(RowKey.ofRange(hint.day(), number / Buckets.RANGE)));
      writes.add(list(RowKey.ofDay(hint.day())));
    }
    return writes;
  }

  private CompletionStage<AsyncResultSet> list(RowKey key) {
    var known = listed.getIfPresent(key);
    if (known != null && known.isCompletedExceptionally()) {
      listed.asMap().remove(key, known);
    }
    BoundStatement row = bind(insert, key, Duration.ZERO);
    return listed.get(key, _ -> session.start(row).toCompletableFuture());
  }

  /** Starts deleting a hint that the link's current version does not have. */
  CompletionStage<AsyncResultSet> removeStale(long number, Day day) {
    return session.start(staleDeletion(RowKey.ofLink(day, number)));
  }

  /** Starts deleting a hint of a deleted link, which no later edit can need. */
  CompletionStage<AsyncResultSet> removeDeleted(long number, Day day) {
    return session.start(bind(delete, RowKey.ofLink(day, number), Duration.ZERO));
  }

  /** Returns the days that may have hints of this kind that are due before a time. */
  List<Day> days(String kind, Instant before) {
    return CassandraSession.awaitRows(session.start(read(kind, DIRECTORY, epochDay(before))))
        .stream()
        .map(row -> new Day(kind, row.getLong("id")))
        .toList();
  }

  /** Groups days by the number ranges in which they have hints. Unlists days without any. */
  NavigableMap<Long, List<Day>> ranges(List<Day> days) {
    NavigableMap<Long, List<Day>> ranges = new TreeMap<>();
    List<RowKey> empty = new ArrayList<>();
    window.run(
        days,
        day -> read(day.name(), DIRECTORY, Long.MAX_VALUE),
        (day, rows) -> {
          for (Row row : rows) {
            ranges.computeIfAbsent(row.getLong("id"), _ -> new ArrayList<>()).add(day);
          }
          if (rows.isEmpty()) {
            empty.add(RowKey.ofDay(day));
          }
        });
    window.run(empty, this::staleDeletion);
    return ranges;
  }

  /**
   * Returns the sorted link numbers in one range that are due, by day. Unlists the range from the
   * days that have no hints in it.
   *
   * @param before the time before which a hint must be due, by kind
   */
  Map<Day, long[]> numbers(long range, List<Day> days, Map<String, Instant> before) {
    record Shard(Day day, long bucket) {}
    List<Long> buckets = Buckets.SHARDED.of(range * Buckets.RANGE, (range + 1) * Buckets.RANGE);
    Map<Day, LongStream.Builder> found = new HashMap<>();
    window.run(
        days.stream().flatMap(day -> buckets.stream().map(each -> new Shard(day, each))).toList(),
        shard -> read(shard.day.name(), shard.bucket, Long.MAX_VALUE),
        (shard, rows) -> {
          Instant limit = before.getOrDefault(shard.day.kind, Instant.MIN);
          for (Row row : rows) {
            LongStream.Builder due = found.computeIfAbsent(shard.day, _ -> LongStream.builder());
            if (limit.isAfter(row.getInstant("due"))) {
              due.add(row.getLong("id"));
            }
          }
        });
    window.run(
        days.stream().filter(day -> !found.containsKey(day)).toList(),
        day -> staleDeletion(RowKey.ofRange(day, range)));
    Map<Day, long[]> numbers = new HashMap<>();
    found.forEach((day, due) -> numbers.put(day, due.build().sorted().toArray()));
    return numbers;
  }

  private BoundStatement read(String list, long bucket, long last) {
    return read.bind()
        .setString("list", list)
        .setLong("bucket", bucket)
        .setLong("last", last)
        .setPageSize(PAGE_ROWS);
  }

  private BoundStatement staleDeletion(RowKey key) {
    return bind(delete, key, GRACE);
  }

  private BoundStatement bind(PreparedQuery write, RowKey key, Duration backdated) {
    return write
        .bind()
        .setString("list", key.list)
        .setLong("bucket", key.bucket)
        .setLong("id", key.id)
        .setLong(
            "time", ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant().minus(backdated)));
  }
}
