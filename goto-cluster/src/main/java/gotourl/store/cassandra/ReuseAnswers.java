package gotourl.store.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.ReuseRule;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the link that a request for reuse has got, because the {@link ReuseTable} compares only
 * a few of the links that differ in their metadata. All methods make blocking queries.
 *
 * <p>It keeps two kinds of rows in {@code reusable_links}, whose keys cannot collide with
 * name-based UUIDs. One leads from a request's hash to a link number, and readers verify it. The
 * other leads back, so that both can be deleted with the link.
 */
final class ReuseAnswers {

  private static final long BY_REQUEST = 1;
  private static final long BY_LINK = 2;

  private final CassandraSession session;
  private final PreparedQuery write;
  private final PreparedQuery read;
  private final PreparedQuery delete;

  ReuseAnswers(CassandraSession session) {
    this.session = session;
    String partition = " WHERE hash = :hash AND shard = 0";
    write =
        session.prepare(
            "UPDATE reusable_links SET number = :number" + partition + " AND slot = :slot");
    read =
        session.prepare("SELECT number, WRITETIME(number) AS time FROM reusable_links" + partition);
    delete = session.prepare("DELETE FROM reusable_links USING TIMESTAMP :time" + partition);
  }

  /**
   * Returns a hash that a repetition of the request shares. It is stored, so it must not change.
   */
  static long hash(int domain, LinkContent requested, ReuseRule rule) {
    LinkContent compared = rule.equality().compared(requested);
    LinkMetadata metadata = compared.metadata();
    String fields =
        Stream.of(
                rule.equality(),
                rule.acceptsUnowned(),
                rule.prefix(),
                rule.filter().isEmpty() ? LinkContent.NO_AUTHOR : requested.author(),
                ReuseTable.hash(domain, compared),
                String.valueOf(metadata.tags().ids()),
                metadata.title(),
                metadata.note(),
                metadata.importedVisits(),
                metadata.aliases())
            .map(String::valueOf)
            .collect(Collectors.joining("\0"));
    return UUID.nameUUIDFromBytes(fields.getBytes(UTF_8)).getLeastSignificantBits();
  }

  Optional<Long> find(long request) {
    return rows(BY_REQUEST, request).stream().map(row -> row.getLong("number")).findFirst();
  }

  void remember(long request, long link) {
    session.run(
        bind(write, BY_LINK, link).setShort("slot", (short) request).setLong("number", request));
    session.run(
        bind(write, BY_REQUEST, request).setShort("slot", (short) 0).setLong("number", link));
  }

  /** Deletes the rows of a link that is gone. Their own timestamps spare any newer answer. */
  void forget(long link) {
    List<Row> requests = rows(BY_LINK, link);
    for (Row request : requests) {
      long hash = request.getLong("number");
      for (Row answer : rows(BY_REQUEST, hash)) {
        if (answer.getLong("number") == link) {
          session.run(bind(delete, BY_REQUEST, hash).setLong("time", answer.getLong("time")));
        }
      }
    }
    requests.stream()
        .mapToLong(row -> row.getLong("time"))
        .max()
        .ifPresent(time -> session.run(bind(delete, BY_LINK, link).setLong("time", time)));
  }

  private List<Row> rows(long kind, long value) {
    return CassandraSession.awaitRows(session.start(bind(read, kind, value)));
  }

  private static BoundStatement bind(PreparedQuery statement, long kind, long value) {
    return statement.bind().setUuid("hash", new UUID(kind, value));
  }
}
