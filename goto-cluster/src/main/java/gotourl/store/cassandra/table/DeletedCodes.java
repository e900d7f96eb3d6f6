package gotourl.store.cassandra.table;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.Link;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a link needs of its {@linkplain gotourl.link.Lineage#deletedCodes deleted previous
 * codes}: the way from their numbers to the link, and the versions that it had under them. Those
 * are copied to a partition that no code can name, because the code's own partition is free for
 * another link. All methods make blocking queries.
 */
public final class DeletedCodes {

  private final CassandraSession session;
  private final LinkPartition links;
  private final PreparedQuery insert;
  private final PreparedQuery read;
  private final PreparedQuery delete;

  public DeletedCodes(CassandraSession session, LinkPartition links) {
    this.session = session;
    this.links = links;
    insert =
        session.prepare(
            "INSERT INTO deleted_codes (number, heir, domain, code) VALUES (:number, :heir, :domain, :code)");
    read = session.prepare("SELECT heir, domain, code FROM deleted_codes WHERE number = :number");
    delete = session.prepare("DELETE FROM deleted_codes WHERE number = :number");
  }

  /** Prepares the deletion of a previous code. Nothing reads these rows unless it follows. */
  public void keep(Link code, Link heir) {
    links.copyHistory(code, partition(code.number()));
    register(code, heir);
  }

  /** Keeps a version that a link had under a deleted code in another store. */
  public void keepVersion(Link version, Link heir, int ttl) {
    register(version, heir);
    links.insertCopy(version, partition(version.number()), ttl);
  }

  private void register(Link code, Link heir) {
    session.run(
        entry(code.number(), heir)
            .setInt("domain", code.key().domain())
            .setString("code", code.key().code()));
  }

  /** Registers the deleted codes of a link that is copied from another store. */
  public void keepAllOf(Link link) {
    link.lineage().deletedCodes().forEach(number -> session.run(entry(number, link)));
  }

  /** Registers those deleted codes of a restored link that its snapshot lacks. */
  public void keepMissingOf(Link link) {
    link.lineage().deletedCodes().stream()
        .filter(number -> link.isCurrentCode() && heir(number).isEmpty())
        .forEach(number -> session.run(entry(number, link)));
  }

  /** Returns whether this is not a link, but a version that {@link #keep} has copied. */
  public static boolean isCopy(Link version) {
    return version.key().equals(partition(version.number()));
  }

  private BoundStatement entry(long number, Link heir) {
    return insert.bind().setLong("number", number).setLong("heir", heir.number());
  }

  public OptionalLong heir(long number) {
    Row row = row(number);
    return row == null ? OptionalLong.empty() : OptionalLong.of(row.getLong("heir"));
  }

  public List<Link> versions(long number) {
    Row row = row(number);
    String code = row == null ? null : row.getString("code");
    if (row == null || code == null) {
      return List.of();
    }
    LinkKey key = LinkKey.ofStored(new DomainKey(row.getInt("domain"), false), code);
    return links.versions(partition(number), number).stream()
        .map(version -> version.withKey(key))
        .toList();
  }

  /** Deletes everything that is kept for this number. This is idempotent. */
  public void erase(long number) {
    links.eraseCopy(partition(number), number);
    session.run(delete.bind().setLong("number", number));
  }

  private @Nullable Row row(long number) {
    return session.run(read.bind().setLong("number", number)).one();
  }

  private static LinkKey partition(long number) {
    return LinkKey.ofStored(DomainKey.ofDefault(false), ":" + number);
  }
}
