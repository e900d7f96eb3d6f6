package gotourl.store.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import gotourl.concurrent.Blocking;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.field.LinkField;
import gotourl.link.rule.Rule;
import gotourl.link.url.UrlTemplate;
import gotourl.owner.Owner;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.table.CleanUp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Indexes link numbers by a hash of domain and content in the table {@code reusable_links}, so that
 * an add can find an identical link. A row is written before its link and deleted afterwards. It is
 * only a hint, which readers verify against the link.
 *
 * <p>The link number determines a row's partition and slot. Any number of identical links therefore
 * spreads over {@link #SHARDS} partitions of at most {@link #SLOTS} rows. Write timestamps are
 * derived from number and version, so writes may arrive in any order, and if two links share a
 * slot, the newer one keeps it.
 */
public final class ReuseTable {

  private static final int SHARDS = 16;
  private static final int SLOTS = 256;

  /**
   * How many of the oldest and of the newest links are compared. Links with the same hash can
   * differ in their metadata.
   */
  private static final int MAX_CANDIDATES = 16;

  /** The bits of a write timestamp that are below the link number. */
  private static final int VERSION_BITS = 22;

  private static final long LAST_STEP = (1L << VERSION_BITS) - 1;

  /** The fields that {@link #hash} does not list. A setting among them counts only if it is set. */
  private static final List<LinkField> LATER_FIELDS = LinkField.PRIVATE.laterFields();

  private final CassandraSession session;
  private final LongSupplier epoch;
  private final ReuseAnswers answers;
  private final PreparedQuery insert;
  private final PreparedQuery delete;
  private final PreparedQuery read;

  /** Creates the table, whose write timestamps include the {@code CassandraSequences.epoch}. */
  public ReuseTable(CassandraSession session, LongSupplier epoch) {
    this.epoch = epoch;
    this.session = session;
    answers = new ReuseAnswers(session);
    String row = " WHERE hash = :hash AND shard = :shard AND slot = :slot";
    insert =
        session.prepare("UPDATE reusable_links USING TIMESTAMP :time SET number = :number" + row);
    delete = session.prepare("DELETE FROM reusable_links USING TIMESTAMP :time" + row);
    String shards =
        IntStream.range(0, SHARDS).mapToObj(String::valueOf).collect(Collectors.joining(", "));
    read =
        session.prepare(
            "SELECT number FROM reusable_links WHERE hash = :hash AND shard IN (%s) PER PARTITION LIMIT %d"
                .formatted(shards, MAX_CANDIDATES));
  }

  ReuseAnswers answers() {
    return answers;
  }

  static UUID hash(Link link) {
    return hash(link.key().domain(), link.content());
  }

  /**
   * Returns a hash that is equal for identical links. Hashes are stored, so these fields must not
   * change. Tags are left out, because deleting a tag changes links without writing them. The
   * title, the note and the imported visits are left out, so that a link can be found without
   * knowing them.
   */
  public static UUID hash(int domain, LinkContent content) {
    LinkSettings settings = content.settings();
    String fields =
        Stream.of(
                domain,
                content.target(),
                settings.enabled(),
                settings.trashed(),
                settings.validSince().map(Instant::toEpochMilli).orElse(-1L),
                settings.validUntil().map(Instant::toEpochMilli).orElse(-1L),
                settings.forwardsQuery(),
                settings.redirectStatus(),
                settings.cacheSeconds(),
                settings.crawlable(),
                settings.maxVisits(),
                settings.password().map(password -> password.text()).orElse(""),
                settings.rules().rules().stream().map(Rule::id).collect(Collectors.joining()),
                settings.preview().title(),
                settings.preview().description(),
                settings.preview().image(),
                settings.extraPath(),
                settings.template().map(UrlTemplate::text).orElse(""),
                settings.movedTo().orElse(""))
            .map(String::valueOf)
            .collect(Collectors.joining("\0"));
    Owner owner = content.metadata().owner();
    if (!owner.isNone() || settings.isPrivate()) {
      // All other links keep the hash that they had before these fields existed.
      fields += "\0" + owner.text() + "\0" + settings.isPrivate();
    }
    for (LinkField field : LATER_FIELDS) {
      Object value = field.getUnlessDefault(settings, LinkMetadata.EMPTY);
      fields += value == null ? "" : "\0" + field.label() + "=" + value;
    }
    return UUID.nameUUIDFromBytes(fields.getBytes(UTF_8));
  }

  /**
   * Returns the numbers of the oldest and the newest links that may have this hash, oldest first.
   * The newest ones include the link that an earlier repetition of a request has created.
   */
  List<Long> candidates(UUID hash) {
    List<Long> all =
        CassandraSession.awaitRows(session.start(read.bind().setUuid("hash", hash))).stream()
            .map(row -> row.getLong("number"))
            .sorted()
            .toList();
    return IntStream.range(0, all.size())
        .filter(i -> i < MAX_CANDIDATES || i >= all.size() - MAX_CANDIDATES)
        .mapToObj(all::get)
        .toList();
  }

  public CompletionStage<AsyncResultSet> insertAsync(Link link) {
    return session.start(
        bind(insert, hash(link), link.number(), 2L * link.version())
            .setLong("number", link.number()));
  }

  /** Indexes an existing link. It is safe to repeat this, and to change the link meanwhile. */
  List<CompletionStage<AsyncResultSet>> reindex(Link link) {
    return List.of(insertAsync(link));
  }

  /** Adds the row of the next version, before that is saved. */
  void prepare(Link before, Link next) {
    if (!hash(before).equals(hash(next))) {
      var _ = CassandraSession.await(insertAsync(next));
    }
  }

  /** Deletes the row of the previous version, after the next one has been saved. */
  void settle(Link before, Link next) {
    if (!hash(before).equals(hash(next))) {
      deleteRowAsync(before);
    }
  }

  /** Deletes the rows of a link that is gone, or that could not be added. */
  void deleteAsync(Link link) {
    deleteRowAsync(link);
    CleanUp.start(() ->
        Blocking.start(() -> {
          answers.forget(link.number());
          return link;
        }));
  }

  private void deleteRowAsync(Link link) {
    CleanUp.start(session, () -> bind(delete, hash(link), link.number(), 2L * link.version() + 1));
  }

  /** Deletes the rows of a purged link, whichever version wrote them. */
  void erase(UUID hash, long number) {
    session.run(bind(delete, hash, number, LAST_STEP));
    answers.forget(number);
  }

  /** Binds the row of a link. {@code step} orders the writes for that link. */
  private BoundStatement bind(PreparedQuery statement, UUID hash, long number, long step) {
    return statement
        .bind()
        .setUuid("hash", hash)
        .setByte("shard", (byte) (number % SHARDS))
        .setShort("slot", (short) (number / SHARDS % SLOTS))
        .setLong(
            "time", ((epoch.getAsLong() + number) << VERSION_BITS) + Math.min(step, LAST_STEP));
  }
}
