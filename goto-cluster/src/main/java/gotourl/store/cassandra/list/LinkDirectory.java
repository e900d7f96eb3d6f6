package gotourl.store.cassandra.list;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gotourl.link.Link;
import gotourl.link.ListRequest.Order;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.list.LinkHints.Hint;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.store.cassandra.table.CleanUp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Indexes short codes by link number and label in the table {@code numbers}. Rows are only hints,
 * which readers verify against the links. Labels are added before a link is written and removed
 * afterwards, so a failure can leave extra labels but never missing ones. {@link
 * Labels#confirmations} are written in the opposite order, by the same statements.
 *
 * <p>Write timestamps are derived from the link's version, so writes may arrive in any order. The
 * same steps also maintain the {@link LinkHints} and the {@link CreationIndex}.
 */
public final class LinkDirectory {

  private final CassandraSession session;
  private final CassandraSequences sequences;
  private final LinkHints hints;
  private final CreationIndex creations;
  private final PreparedQuery insert;
  private final PreparedQuery setCreated;
  private final PreparedQuery changeLabels;
  private final PreparedQuery delete;
  private final PreparedQuery find;
  private final PreparedQuery below;
  private final PreparedQuery from;
  private final PreparedQuery withLabel;
  private final PreparedQuery belowWithLabel;
  private final PreparedQuery anywhereWithLabel;

  /** Saves one of two reads for the top links, which every report looks up by number. */
  private final Cache<Long, LinkKey> keys =
      Caffeine.newBuilder().maximumSize(8_192).expireAfterAccess(Duration.ofMinutes(10)).build();

  /** An index row. The code in {@code key} is empty if only a deleted link's labels remain. */
  public record Entry(long number, LinkKey key, Set<String> labels, long createdMillis) {

    static final long UNKNOWN_TIME = Long.MAX_VALUE;

    Entry(long number, LinkKey key, Set<String> labels) {
      this(number, key, labels, UNKNOWN_TIME);
    }

    boolean hasKey() {
      return !key.code().isEmpty();
    }

    boolean hasAnyOf(Set<String> some) {
      return !Collections.disjoint(labels, some);
    }
  }

  public LinkDirectory(CassandraSession session, CassandraSequences sequences, LinkHints hints) {
    this.session = session;
    this.sequences = sequences;
    this.hints = hints;
    creations = new CreationIndex(session);
    String row = " WHERE bucket = :bucket AND number = :number";
    insert =
        session.prepare(
            "INSERT INTO numbers (bucket, number, domain, code, labels, y_created)"
                + " VALUES (:bucket, :number, :domain, :code, :labels, :created)"
                + " USING TIMESTAMP :time");
    setCreated =
        session.prepare("UPDATE numbers USING TIMESTAMP :time SET y_created = :created" + row);
    changeLabels =
        session.prepare(
            "UPDATE numbers USING TIMESTAMP :time"
                + " SET labels = labels + :added, labels = labels - :removed"
                + row);
    delete = session.prepare("DELETE FROM numbers USING TIMESTAMP :time" + row);
    String select = "SELECT number, domain, code, labels, y_created FROM numbers WHERE ";
    find = session.prepare(select + "bucket = :bucket AND number = :number");
    String between = "bucket = :bucket AND number >= :first AND number < :end";
    below = session.prepare(select + between + " LIMIT :most");
    from = session.prepare(select + between + " ORDER BY number ASC LIMIT :most");
    withLabel = session.prepare(select + between + " AND labels CONTAINS :label");
    belowWithLabel = session.prepare(select + between + " AND labels CONTAINS :label LIMIT :most");
    anywhereWithLabel = session.prepare(select + "labels CONTAINS :label LIMIT :most");
  }

  public Buckets buckets() {
    return new Buckets(sequences.shardedFrom());
  }

  public CreationIndex creations() {
    return creations;
  }

  private BoundStatement bind(PreparedQuery statement, long number) {
    return statement.bind().setLong("bucket", buckets().of(number)).setLong("number", number);
  }

  /** Starts indexing a new link. The stage completes when all writes have. */
  public CompletionStage<AsyncResultSet> insertAsync(Link link) {
    CompletionStage<AsyncResultSet> all = session.start(entry(link));
    for (CompletionStage<AsyncResultSet> write : hints.add(link.number(), LinkHints.of(link))) {
      all = all.thenCombine(write, (entry, _) -> entry);
    }
    return all.thenCombine(
        creations.insertAsync(link, sequences.timestamp(link.version(), false)),
        (entry, _) -> entry);
  }

  public BoundStatement entry(Link link) {
    Set<String> labels = new HashSet<>(Labels.of(link));
    labels.addAll(Labels.confirmations(link));
    return bind(insert, link.number())
        .setInt("domain", link.key().domain())
        .setString("code", link.key().code())
        .setLong("created", link.created().toEpochMilli())
        .setSet("labels", labels, String.class)
        .setLong("time", sequences.timestamp(link.version(), false));
  }

  /**
   * Starts adding all labels and hints of an existing link. This is idempotent. Labels that a later
   * version or a deletion has removed stay removed, because those writes have higher timestamps.
   */
  public List<CompletionStage<AsyncResultSet>> reindex(Link link) {
    List<CompletionStage<AsyncResultSet>> writes =
        start(link, Labels.of(link), Set.of(), LinkHints.of(link));
    writes.addAll(addCreation(link, link.created().toEpochMilli()));
    return writes;
  }

  private List<CompletionStage<AsyncResultSet>> addCreation(Link link, @Nullable Long millis) {
    long time = sequences.timestamp(link.version(), false);
    BoundStatement entry = bind(setCreated, link.number()).set("created", millis, Long.class);
    return List.of(session.start(entry.setLong("time", time)), creations.insertAsync(link, time));
  }

  /**
   * Adds the labels that {@link #reindex} could not, because an earlier release removed them when
   * it saved this version. Only these get the timestamp of the next version, which outlasts a
   * deletion. Also corrects the confirmations, which earlier releases ignore.
   */
  public void restoreLabels(Link link) {
    for (Entry entry : findAll(List.of(link.number()))) {
      Link next = link.next(link.content(), link.changed());
      start(next, difference(Labels.of(link), entry.labels), Set.of(), Set.of())
          .forEach(CassandraSession::await);
      Set<String> right = Labels.confirmations(link);
      Set<String> found =
          entry.labels.stream().filter(Labels::isConfirmation).collect(Collectors.toSet());
      if (!found.equals(right)) {
        session.run(relabel(link, true, right, difference(found, right)));
      }
    }
  }

  /** Adds the labels and hints that are new in the next version. */
  public void prepare(Link before, Link next) {
    if (!before.created().equals(next.created())) {
      // The write may still fail, so the entry can have neither time.
      addCreation(next, null).forEach(CassandraSession::await);
    }
    start(
            next,
            difference(Labels.of(next), Labels.of(before)),
            difference(Labels.confirmations(before), Labels.confirmations(next)),
            difference(LinkHints.of(next), LinkHints.of(before)))
        .forEach(CassandraSession::await);
  }

  private List<CompletionStage<AsyncResultSet>> start(
      Link link, Set<String> added, Set<String> removed, Set<Hint> more) {
    List<CompletionStage<AsyncResultSet>> writes = new ArrayList<>(hints.add(link.number(), more));
    if (!added.isEmpty() || !removed.isEmpty()) {
      writes.add(session.start(relabel(link, false, added, removed)));
    }
    return writes;
  }

  private BoundStatement relabel(
      Link link, boolean isFinal, Set<String> added, Set<String> removed) {
    return bind(changeLabels, link.number())
        .setSet("added", added, String.class)
        .setSet("removed", removed, String.class)
        .setLong("time", sequences.timestamp(link.version(), isFinal));
  }

  /** Removes obsolete labels and hints after the next version has been saved. */
  public void settle(Link before, Link next) {
    Set<String> less = difference(Labels.of(before), Labels.of(next));
    Set<String> more = difference(Labels.confirmations(next), Labels.confirmations(before));
    if (!less.isEmpty() || !more.isEmpty()) {
      CleanUp.start(session, () -> relabel(next, true, more, less));
    }
    for (Hint hint : LinkHints.of(before)) {
      if (!LinkHints.belongsTo(next, hint.day())) {
        CleanUp.start(() -> hints.removeStale(next.number(), hint.day()));
      }
    }
  }

  private static <T> Set<T> difference(Set<T> one, Set<T> other) {
    Set<T> rest = new HashSet<>(one);
    rest.removeAll(other);
    return rest;
  }

  /** Deletes the entry and hints of a link that was deleted or could not be added. */
  public void deleteAsync(Link last) {
    creations.deleteAsync(last, sequences.timestamp(last.version(), true));
    CleanUp.start(
        session,
        () ->
            bind(delete, last.number()).setLong("time", sequences.timestamp(last.version(), true)));
    for (Hint hint : LinkHints.of(last)) {
      CleanUp.start(() -> hints.removeDeleted(last.number(), hint.day()));
    }
  }

  /** Deletes the entry of a purged link, including labels that a concurrent edit has added. */
  public void erase(long number) {
    session.run(bind(delete, number).setLong("time", sequences.timestamp(Integer.MAX_VALUE, true)));
  }

  public Optional<LinkKey> find(long number) {
    return number < 0
        ? Optional.empty()
        : findAll(List.of(number)).stream().findAny().map(Entry::key);
  }

  /** Finds the link with this number. {@code read} returns the link that now has a code. */
  Optional<Link> find(long number, Function<LinkKey, Optional<Link>> read) {
    Function<LinkKey, Optional<Link>> verified =
        key -> read.apply(key).filter(link -> link.number() == number);
    Optional<Link> found =
        Optional.ofNullable(keys.getIfPresent(number))
            .flatMap(verified)
            .or(() -> find(number).flatMap(verified));
    found.ifPresentOrElse(link -> keys.put(number, link.key()), () -> keys.invalidate(number));
    return found;
  }

  /** Reads the entries with these numbers concurrently. Skips deleted links. */
  List<Entry> findAll(List<Long> numbers) {
    List<CompletionStage<AsyncResultSet>> reads =
        numbers.stream().map(number -> session.start(bind(find, number))).toList();
    return withKeys(reads.stream().flatMap(read -> entries(read).stream()).toList());
  }

  /** Starts reading a bucket's entries from {@code first} to {@code end - 1}. */
  CompletionStage<AsyncResultSet> start(long bucket, long first, long end, Order order, int limit) {
    return session.start(
        between(order == Order.NEWEST ? below : from, bucket, first, end).setInt("most", limit));
  }

  /** Starts reading the newest entries with this label in one bucket. */
  CompletionStage<AsyncResultSet> startNewest(
      long bucket, long first, long end, String label, int limit) {
    return session.start(
        between(belowWithLabel, bucket, first, end)
            .setString("label", label)
            .setInt("most", limit));
  }

  /** Starts reading all entries with this label in one bucket, newest first. */
  CompletionStage<AsyncResultSet> start(long bucket, long first, long end, String label) {
    return session.start(between(withLabel, bucket, first, end).setString("label", label));
  }

  private static BoundStatement between(PreparedQuery query, long bucket, long first, long end) {
    return query.bind().setLong("bucket", bucket).setLong("first", first).setLong("end", end);
  }

  /**
   * Starts reading entries with this label from all buckets, in no particular order. This asks
   * every node, so it is not for recurring work.
   */
  CompletionStage<AsyncResultSet> startAnywhere(String label, int limit) {
    return session.start(
        anywhereWithLabel
            .bind()
            .setString("label", label)
            .setInt("most", limit)
            .setIdempotent(false));
  }

  /** Drops the entries that have no short code, which are left over from deleted links. */
  public static List<Entry> withKeys(List<Entry> entries) {
    return entries.stream().filter(Entry::hasKey).toList();
  }

  /** Waits for a read and returns all its entries, including leftovers of deleted links. */
  static List<Entry> entries(CompletionStage<AsyncResultSet> started) {
    return CassandraSession.awaitRows(started).stream().map(LinkDirectory::entry).toList();
  }

  private static Entry entry(Row row) {
    String code = row.getString("code");
    DomainKey domain = new DomainKey(row.getInt("domain"), false);
    Set<String> labels = row.getSet("labels", String.class);
    return new Entry(
        row.getLong("number"),
        LinkKey.ofStored(domain, code == null ? "" : code),
        labels == null ? Set.of() : labels,
        row.isNull("y_created") ? Entry.UNKNOWN_TIME : row.getLong("y_created"));
  }
}
