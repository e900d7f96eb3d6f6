package gotourl.store.cassandra.click;

import gotourl.store.cassandra.click.SumStore.SumKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Records which aggregates exist and which journals are finished, so that {@link SumCleanup} needs
 * no scan. Each list is one partition. Thread-safe.
 */
final class SumDirectory {

  /** The finished journals that have rows of their own. */
  private static final String UNFOLDED = "unfolded journals";

  private static final String FINISHED = "finished";

  /** The number of remembered entries (about 3 MB). Forgetting one only causes another write. */
  private static final int MAX_REMEMBERED = 20_000;

  private record Entry(String list, String item) {}

  private final CassandraSession session;
  private final ReplicaBatches batches;
  private final PreparedQuery add;
  private final PreparedQuery remove;
  private final PreparedQuery read;
  private final Set<Entry> written = ConcurrentHashMap.newKeySet();

  SumDirectory(CassandraSession session) {
    this.session = session;
    this.batches = new ReplicaBatches(session);
    add = session.prepare("INSERT INTO click_sum_lists (name, item) VALUES (?, ?)");
    remove = session.prepare("DELETE FROM click_sum_lists WHERE name = ? AND item = ?");
    read = session.prepare("SELECT item FROM click_sum_lists WHERE name = ?");
  }

  private static String groupsOf(long day) {
    return "groups of " + day;
  }

  private static String daysOf(UUID journal) {
    return "days of " + journal;
  }

  private static String stateOf(UUID journal) {
    return "state of " + journal;
  }

  private <T> List<T> read(String list, Function<String, T> parser) {
    return CassandraSession.awaitRows(session.start(read.bind(list))).stream()
        .map(row -> parser.apply(Objects.requireNonNull(row.getString("item"))))
        .toList();
  }

  /** Records aggregates before they are written. */
  void add(Collection<SumKey> keys) {
    Set<Entry> entries = new HashSet<>();
    for (SumKey key : keys) {
      entries.add(new Entry(groupsOf(key.day()), key.group()));
      entries.add(new Entry(daysOf(key.journal()), Long.toString(key.day())));
    }
    entries.removeIf(written::contains);
    batches.run(entries, entry -> List.of(add.bind(entry.list, entry.item)));
    if (written.size() > MAX_REMEMBERED) {
      written.clear();
    }
    written.addAll(entries);
  }

  /** Returns the labels of the groups that have aggregates for a day. */
  List<String> groups(long day) {
    return read(groupsOf(day), Function.identity());
  }

  /** Returns the days for which a journal may have rows of its own. */
  List<Long> days(UUID journal) {
    return read(daysOf(journal), Long::valueOf);
  }

  /** Marks a journal as permanently finished, and only then offers it for folding. */
  void finish(UUID journal) {
    session.run(add.bind(stateOf(journal), FINISHED));
    session.run(add.bind(UNFOLDED, journal.toString()));
  }

  boolean isFinished(UUID journal) {
    return read(stateOf(journal), Function.identity()).contains(FINISHED);
  }

  List<UUID> unfolded() {
    return read(UNFOLDED, UUID::fromString);
  }

  void markFolded(UUID journal, long day) {
    session.run(remove.bind(daysOf(journal), Long.toString(day)));
  }

  void markFolded(UUID journal) {
    session.run(remove.bind(UNFOLDED, journal.toString()));
  }
}
