package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.store.cassandra.session.CachedTable;
import gotourl.store.cassandra.session.CachedTable.Change;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.table.CassandraDomains;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.store.cassandra.table.NumberedTagSet;
import java.util.List;

/**
 * Keeps a restored keyspace from assigning the number of a link, tag, domain or author again. The
 * table that has assigned it can be older than the links that use it.
 */
final class NumberRepair {

  /** The least count of link numbers to skip. Lists cross such a gap with a few queries. */
  private static final int LINK_GAP = 1 << 16;

  /** A large cluster adds links faster, so it skips one number for this many that it has used. */
  private static final int LINKS_PER_SKIPPED = 1_000;

  private static final int TAG_GAP = 1_000;

  private final CassandraSession session;
  private final CassandraSequences sequences;
  private final CassandraDomains domains;
  private final CachedTable<Boolean> tags;
  private final CachedTable<Boolean> credentials;

  NumberRepair(CassandraSession session, CassandraSequences sequences, CassandraDomains domains) {
    this.session = session;
    this.sequences = sequences;
    this.domains = domains;
    tags = new CachedTable<>(session, "tags", "name", _ -> true);
    credentials = new CachedTable<>(session, "credentials", "name", _ -> true);
  }

  /** Reserves the numbers that a link uses. This makes queries only if one is not reserved yet. */
  void reserve(Link link) {
    if (link.number() >= sequences.next(LinkStore.NUMBERS)) {
      var _ = sequences.claim(LinkStore.NUMBERS, link.number(), 1);
    }
    NumberedTagSet.numbers(link.metadata().tags()).forEach(tag -> reserve(tags, tag));
    reserve(credentials, link.author());
    domains.addIfMissing(link.key().domain());
  }

  private static void reserve(CachedTable<Boolean> table, int id) {
    if (id >= table.nextId()) {
      boolean _ =
          table.change(
              seen -> new Change<>(true, true, List.of(), Math.max(0, id + 1 - seen.nextId())));
    }
  }

  /** Reserves the numbers of users, and of lost links and tags that clicks or shares may name. */
  void reserveOthers() {
    String query = "SELECT id FROM users WHERE scope = 0 ORDER BY id DESC LIMIT 1";
    session
        .run(SimpleStatement.newInstance(query))
        .forEach(user -> reserve(credentials, user.getInt("id")));
    long used = sequences.readNext(LinkStore.NUMBERS);
    // A migration can continue only if it has claimed the last numbers.
    if (used > sequences.replicatedEnd()) {
      var _ =
          sequences.claim(
              LinkStore.NUMBERS, used + Math.max(LINK_GAP, used / LINKS_PER_SKIPPED), 1);
    }
    tags.refresh();
    reserve(tags, tags.nextId() + TAG_GAP);
  }
}
