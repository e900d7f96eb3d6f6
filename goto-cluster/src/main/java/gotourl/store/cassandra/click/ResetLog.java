package gotourl.store.cassandra.click;

import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.StatementWindow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Stores the {@link GroupCounts} of resets, in partitions of the {@link DeletionLog}'s table that
 * it neither lists nor cleans up. Links share these partitions, so that few reads cover many links.
 */
final class ResetLog {

  private static final int PARTITIONS = 64;
  private static final int LINKS_PER_QUERY = 20;

  private final StatementWindow window;
  private final PreparedQuery insert;
  private final PreparedQuery read;
  private final PreparedQuery delete;

  ResetLog(CassandraSession session) {
    window = new StatementWindow(session);
    // The column "time" holds the link number, because it comes first in the clustering key.
    insert =
        session.prepare(
            "INSERT INTO click_deletions (period, time, link, days, pages) VALUES (?, ?, ?, ?, ?)");
    read =
        session.prepare(
            "SELECT time, link, days, pages FROM click_deletions WHERE period = ? AND time IN ?");
    delete = session.prepare("DELETE FROM click_deletions WHERE period = ? AND time = ?");
  }

  /** Returns the key of a link's partition, which precedes all periods. */
  private static Instant partition(long link) {
    return Instant.ofEpochMilli(-1 - Math.floorMod(link, PARTITIONS));
  }

  void add(Collection<GroupCounts> resets) {
    window.run(
        resets,
        each ->
            insert.bind(
                partition(each.link()),
                Instant.ofEpochMilli(each.link()),
                each.time().toEpochMilli(),
                each.entries(),
                each.groups()));
  }

  void remove(Collection<Long> links) {
    window.run(links, link -> delete.bind(partition(link), Instant.ofEpochMilli(link)));
  }

  /** Reads the resets of some links. Orphan visits are never reset. */
  List<GroupCounts> read(LinkNumbers links) {
    List<List<Long>> queries =
        links.stream()
            .filter(link -> !Orphan.isOrphan(link))
            .boxed()
            .collect(Collectors.groupingBy(ResetLog::partition))
            .values()
            .stream()
            .flatMap(some -> some.stream().gather(Gatherers.windowFixed(LINKS_PER_QUERY)))
            .toList();
    List<GroupCounts> resets = new ArrayList<>();
    window.run(
        queries,
        some ->
            read.bind(
                partition(some.getFirst()), some.stream().map(Instant::ofEpochMilli).toList()),
        (_, rows) ->
            rows.forEach(row ->
                resets.add(
                    new GroupCounts(
                        Objects.requireNonNull(row.getInstant("time")).toEpochMilli(),
                        Instant.ofEpochMilli(row.getLong("link")),
                        Objects.requireNonNull(row.getSet("pages", Integer.class)),
                        Objects.requireNonNull(row.getSet("days", Long.class))))));
    return resets;
  }
}
