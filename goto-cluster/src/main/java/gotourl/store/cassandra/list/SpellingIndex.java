package gotourl.store.cassandra.list;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gotourl.link.Link;
import gotourl.link.LinkStore.Peek;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.GeneratedCodes;
import gotourl.link.code.LinkKey;
import gotourl.link.service.SeparatorRules;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.store.cassandra.table.CleanUp;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.NumberBlocks;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Finds custom codes that differ from a given code only in case or emoji variation selectors.
 * Generated codes are excluded, since they would become easier to guess. A row is written before
 * its link and deleted afterwards, so each row is verified against its link.
 *
 * <p>A code can be taken again while the row of its last link is still being deleted. A link that
 * follows another one therefore also adds its number to the row, with a timestamp far in the
 * future. That keeps the row alive until the number is removed, whatever the servers' clocks say.
 *
 * <p>On a domain that {@linkplain SeparatorRules ignores separators}, a code that has any gets a
 * second row, in the partition of its canonical key.
 */
public final class SpellingIndex {

  /** The limit on rows read per lookup, which leaves space for rows of deleted links. */
  private static final int MAX_CANDIDATES = 16;

  /** How long a result is cached, so that a popular mistyped link causes few queries. */
  private static final Duration RESULT_TTL = Duration.ofSeconds(1);

  private static final int MAX_ANSWERS = 10_000;

  /** The start of the timestamps for link numbers, which is later than any clock. */
  private static final long FAR_FUTURE = 1L << 62;

  /** More than the difference between two servers' clocks plus the duration of an add. */
  private static final Duration CLOCK_MARGIN = Duration.ofMinutes(1);

  /** Starts the partition of a second row. No code starts like this, so other lookups miss it. */
  private static final String CANONICAL = "/";

  private final Cache<LinkKey, Peek> results =
      Caffeine.newBuilder().expireAfterWrite(RESULT_TTL).maximumSize(MAX_ANSWERS).build();

  private final CassandraSession session;
  private final LinkPartition links;
  private final CassandraSequences sequences;
  private final NumberBlocks numbers;
  private final IntPredicate ignoresSeparators;
  private final PreparedQuery insert;
  private final PreparedQuery delete;
  private final PreparedQuery addNumber;
  private final PreparedQuery removeNumber;
  private final PreparedQuery read;
  private final PreparedQuery readAll;

  public SpellingIndex(
      CassandraSession session,
      LinkPartition links,
      CassandraSequences sequences,
      NumberBlocks numbers,
      IntPredicate ignoresSeparators) {
    this.session = session;
    this.links = links;
    this.sequences = sequences;
    this.numbers = numbers;
    this.ignoresSeparators = ignoresSeparators;
    insert =
        session.prepare(
            "INSERT INTO similar_codes (domain, folded, code) VALUES (:domain, :folded, :code)");
    String row = " WHERE domain = :domain AND folded = :folded AND code = :code";
    delete = session.prepare("DELETE FROM similar_codes USING TIMESTAMP :time" + row);
    String update = "UPDATE similar_codes USING TIMESTAMP :time SET numbers = numbers ";
    addNumber = session.prepare(update + "+ :numbers" + row);
    removeNumber = session.prepare(update + "- :numbers" + row);
    readAll = session.prepare("SELECT domain, folded, code, numbers FROM similar_codes");
    read =
        session.prepare(
            "SELECT code FROM similar_codes WHERE domain = :domain AND folded = :folded LIMIT "
                + MAX_CANDIDATES);
  }

  /** The primary key of a row. */
  private record Entry(String folded, LinkKey key) {

    static Entry first(LinkKey key) {
      return new Entry(key.similar().code(), key);
    }

    static Entry second(LinkKey key) {
      return new Entry(CANONICAL + SeparatorRules.canonical(key).code(), key);
    }

    /** Returns every row that a code can have, whatever its domain's setting has been. */
    static List<Entry> all(LinkKey key) {
      return SeparatorRules.hasSeparators(key)
          ? List.of(first(key), second(key))
          : List.of(first(key));
    }

    static Entry of(Row row) {
      DomainKey domain = new DomainKey(row.getInt("domain"), false);
      return new Entry(
          String.valueOf(row.getString("folded")),
          LinkKey.ofStored(domain, String.valueOf(row.getString("code"))));
    }
  }

  private List<Entry> entries(LinkKey key) {
    return ignoresSeparators.test(key.domain()) ? Entry.all(key) : List.of(Entry.first(key));
  }

  private static BoundStatement bind(PreparedQuery statement, Entry entry) {
    return statement
        .bind()
        .setInt("domain", entry.key.domain())
        .setString("folded", entry.folded)
        .setString("code", entry.key.code());
  }

  /** Binds a change of the numbers in a row. {@code step} orders the writes for one link. */
  private static BoundStatement bind(PreparedQuery statement, Entry entry, long number, long step) {
    return bind(statement, entry)
        .setSet("numbers", Set.of(number), Long.class)
        .setLong("time", FAR_FUTURE + step);
  }

  /** Deletes a row that was written before now plus {@code offset}, unless it has link numbers. */
  private BoundStatement deletion(Entry entry, Duration offset) {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now().plus(offset));
    return bind(delete, entry).setLong("time", micros);
  }

  /** Adds the rows for a link that is about to be added where {@code seen} was found. */
  public CompletionStage<AsyncResultSet> insertAsync(Link link, LinkKeyState seen) {
    return entries(link.key()).stream()
        .map(entry ->
            seen.head() == null
                ? bind(insert, entry)
                : bind(addNumber, entry, link.number(), sequences.timestamp(link.version(), false)))
        .map(session::start)
        .reduce((first, second) -> first.thenCompose(_ -> second))
        .orElseThrow();
  }

  /** Undoes {@link #insertAsync} after another link got the code. The rows now belong to that. */
  public void withdrawAsync(Link link, LinkKeyState seen) {
    if (seen.head() != null) {
      entries(link.key()).forEach(entry -> CleanUp.start(session, () -> withdrawal(entry, link)));
    }
  }

  private BoundStatement withdrawal(Entry entry, Link link) {
    return bind(removeNumber, entry, link.number(), sequences.timestamp(link.version(), true));
  }

  /** Deletes the rows of a link that was just deleted, or whose add was just prevented. */
  public void deleteAsync(Link link) {
    for (Entry entry : entries(link.key())) {
      CleanUp.start(session, () -> withdrawal(entry, link));
      CleanUp.start(session, () -> deletion(entry, CLOCK_MARGIN));
    }
  }

  /** Deletes the rows of a purged link, however long ago it was deleted. */
  public void erase(LinkKey key, long number) {
    List<Entry> entries = Entry.all(key);
    entries.forEach(entry ->
        session.run(
            bind(removeNumber, entry, number, sequences.timestamp(Integer.MAX_VALUE, true))));
    LinkKeyState now = links.readSerial(key);
    if (now.link() == null) {
      Duration offset = now.head() == null ? CLOCK_MARGIN.negated() : CLOCK_MARGIN;
      entries.forEach(entry -> session.run(deletion(entry, offset)));
    }
  }

  /** Adds the second rows for the existing codes of these domains. This reads the whole table. */
  public void indexSpellings(IntPredicate ofDomain) {
    forEachBatch(
        entry ->
            ofDomain.test(entry.key.domain())
                && SeparatorRules.hasSeparators(entry.key)
                && !entry.folded.startsWith(CANONICAL),
        batch ->
            batch.stream()
                .flatMap(this::secondRow)
                .map(session::start)
                .toList()
                .forEach(CassandraSession::await));
  }

  /**
   * Copies a first row. The copy needs the link numbers too, because the deletion of an earlier
   * link with this code hides a plain insert for {@link #CLOCK_MARGIN}.
   */
  private Stream<BoundStatement> secondRow(Row first) {
    Entry second = Entry.second(Entry.of(first).key);
    return Stream.concat(
        Stream.of(bind(insert, second)),
        // Uses the timestamp of version 1, so that the link's removal is always later.
        Objects.requireNonNull(first.getSet("numbers", Long.class)).stream()
            .map(number -> bind(addNumber, second, number, sequences.timestamp(1, false))));
  }

  private void forEachBatch(Predicate<Entry> filter, Consumer<List<Row>> action) {
    session.readPages(
        readAll.bind(),
        rows -> {
          StreamSupport.stream(rows.spliterator(), false)
              .filter(row -> filter.test(Entry.of(row)))
              .gather(Gatherers.windowFixed(LinkLists.MAX_READS))
              .forEach(action);
          return true;
        });
  }

  /**
   * Deletes the rows that older servers left behind for deleted links. This reads the whole table,
   * and must not run before the last of those servers has stopped.
   */
  public void deleteOrphans() {
    forEachBatch(_ -> true, rows -> deleteOrphans(rows.stream().map(Entry::of).toList()));
  }

  private void deleteOrphans(List<Entry> entries) {
    List<CompletionStage<AsyncResultSet>> reads =
        entries.stream().map(Entry::key).map(links::start).toList();
    for (int i = 0; i < entries.size(); i++) {
      if (links.await(reads.get(i)).link() == null) {
        // A newer row may belong to a link that is being added.
        session.run(deletion(entries.get(i), CLOCK_MARGIN.negated()));
      }
    }
  }

  public Peek peek(LinkKey key) {
    Peek result = results.getIfPresent(key);
    return result == null ? Peek.Elsewhere.ELSEWHERE : result;
  }

  /** Returns the link with a similar custom code, if there is exactly one. */
  public Optional<Link> find(LinkKey key) {
    Optional<Link> match =
        SeparatorRules.choose(key, spellings(key), other -> links.read(other).found());
    results.put(key, Peek.of(match.orElse(null)));
    return match;
  }

  /** Returns the links whose codes are similar to this one, by the rules of its domain. */
  public List<Link> spellings(LinkKey key) {
    if (!ignoresSeparators.test(key.domain())) {
      return links(customCodes(key, Stream.of(key.similar().code())));
    }
    // The key's own partition has its similar codes even before the domain is indexed.
    String canonical = SeparatorRules.canonical(key).code();
    return links(
        customCodes(key, Stream.of(canonical, CANONICAL + canonical, key.similar().code())));
  }

  /** Returns the custom codes that are similar to this one. Their links may no longer exist. */
  List<LinkKey> otherSpellings(LinkKey key) {
    return customCodes(key, Stream.of(key.similar().code()))
        .filter(other -> !other.equals(key))
        .toList();
  }

  private List<Link> links(Stream<LinkKey> keys) {
    return keys.flatMap(key -> links.read(key).found().stream()).toList();
  }

  /** Returns the custom codes in these partitions of the key's domain. */
  private Stream<LinkKey> customCodes(LinkKey key, Stream<String> partitions) {
    GeneratedCodes generated = generatedCodes();
    return partitions
        .distinct()
        .map(folded -> read.bind().setInt("domain", key.domain()).setString("folded", folded))
        .flatMap(statement -> StreamSupport.stream(session.run(statement).spliterator(), false))
        .map(row -> String.valueOf(row.getString("code")))
        .distinct()
        .filter(code -> !generated.isGenerated(code))
        .map(key::withCode);
  }

  public boolean isGenerated(String code) {
    return generatedCodes().isGenerated(code);
  }

  private GeneratedCodes generatedCodes() {
    return new GeneratedCodes(
        new CodeGenerator(sequences.secret(), sequences.foldsCase()),
        sequences::next,
        numbers::first);
  }
}
