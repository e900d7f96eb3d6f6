package gotourl.store.cassandra.table;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.uuid.Uuids;
import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.store.cassandra.session.CachedTable;
import gotourl.store.cassandra.session.CachedTable.Change;
import gotourl.store.cassandra.session.CachedTable.Snapshot;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's {@link Domains}. Before a domain is deleted, it is closed to new links, so that no
 * server adds a link while the domain is being checked for remaining links.
 */
public final class CassandraDomains implements Domains {

  /** How long to wait for all servers to see a change of a domain and finish their writes. */
  private static final Duration PROPAGATION = Duration.ofSeconds(3);

  /** A closed domain reopens after this time, in case the server deleting it has failed. */
  private static final Duration MAX_CLOSED = Duration.ofMinutes(1);

  /** The time limit for a deletion. It leaves a margin for clock skew before the domain reopens. */
  private static final Duration MAX_REMOVAL = MAX_CLOSED.dividedBy(2);

  private static final Unsaved DOUBLE_REMOVAL =
      new Unsaved(Unsaved.Cause.DOUBLE_REMOVAL, CassandraSession.RETRY_AFTER);

  private final ClusterExecutor calls;
  private final BooleanSupplier foldsCase;
  private final CachedTable<State> table;
  private final PreparedQuery set;
  private final PreparedQuery delete;

  private volatile Function<ListRequest, PendingPage> search =
      _ -> {
        throw new IllegalStateException("the store is not open yet");
      };

  private volatile IntConsumer indexer =
      _ -> {
        throw new IllegalStateException("the store is not open yet");
      };

  /** The domains, and the time-based ID of each deletion in progress, by domain number. */
  private record State(DomainList domains, Map<Integer, UUID> closed) {

    private boolean isClosed(int number) {
      UUID removal = closed.get(number);
      return removal != null && isYounger(removal, MAX_CLOSED);
    }

    private static boolean isYounger(UUID removal, Duration age) {
      return System.currentTimeMillis() - Uuids.unixTimestamp(removal) < age.toMillis();
    }

    State withClosed(int number, @Nullable UUID removal) {
      Map<Integer, UUID> next = new HashMap<>(closed);
      if (removal == null) {
        next.remove(number);
      } else {
        next.put(number, removal);
      }
      return new State(domains, Map.copyOf(next));
    }
  }

  public CassandraDomains(
      CassandraSession session, ClusterExecutor calls, BooleanSupplier foldsCase) {
    this.calls = calls;
    this.foldsCase = foldsCase;
    table = new CachedTable<>(session, "domains", DomainColumns.NAMES, this::read);
    set = session.prepare(DomainColumns.INSERT);
    delete = session.prepare("DELETE FROM domains WHERE scope = 0 AND id = :id");
  }

  public void searchBy(Function<ListRequest, PendingPage> other) {
    search = other;
  }

  /** Sets the blocking task that indexes the codes of a domain without their separators. */
  public void indexBy(IntConsumer other) {
    indexer = other;
  }

  private State read(List<Row> rows) {
    NavigableMap<Integer, NamedDomain> domains = new TreeMap<>();
    domains.put(
        DomainKey.DEFAULT_NUMBER,
        NamedDomain.ofDefault(DomainKey.ofDefault(foldsCase.getAsBoolean())));
    Map<Integer, UUID> closed = new HashMap<>();
    for (Row row : rows) {
      NamedDomain domain = domain(row);
      domains.put(domain.number(), domain);
      UUID removal = row.getUuid("closed");
      if (removal != null) {
        closed.put(domain.number(), removal);
      }
    }
    return state(domains, closed);
  }

  private static State state(
      NavigableMap<Integer, NamedDomain> domains, Map<Integer, UUID> closed) {
    NamedDomain ofDefault = domains.firstEntry().getValue();
    return new State(
        new DomainList(ofDefault, domains.tailMap(ofDefault.number(), false).values()),
        Map.copyOf(closed));
  }

  private static NamedDomain domain(Row row) {
    DomainKey key = new DomainKey(row.getInt("id"), row.getBoolean("folds_case"));
    return DomainColumns.read(
        row, new NamedDomain(key, String.valueOf(row.getString("name")), Fallbacks.NONE));
  }

  public void refresh() {
    table.refresh();
  }

  public long revision() {
    return table.revision();
  }

  /** Uses these domains, the default one first, until they are loaded from the cluster. */
  public void assume(long revision, List<NamedDomain> all) {
    table.assume(
        revision, new State(new DomainList(all.getFirst(), all.subList(1, all.size())), Map.of()));
  }

  public void assumeFromOneNode() {
    table.assumeFromOneNode();
  }

  @Override
  public boolean isKnown() {
    return table.isKnown();
  }

  @Override
  public DomainList current() {
    return table.now().domains;
  }

  /**
   * Adds a stand-in for a domain that a snapshot lacks, so that its links can be exported or moved.
   * It is private, because the lost domain may have been.
   */
  public void addIfMissing(int number) {
    if (current().of(number).isPresent()) {
      return;
    }
    NamedDomain standIn =
        new NamedDomain(
            new DomainKey(number, false),
            standInName(number),
            Fallbacks.NONE,
            DomainOptions.NONE.withPrivate(true));
    var _ =
        table.change(seen ->
            store(
                seen,
                new Saved(seen.state().domains.of(number).orElse(standIn)),
                Math.max(0, number + 1 - seen.nextId())));
  }

  public List<String> standIns() {
    return current().all().stream()
        .filter(domain -> domain.name().equals(standInName(domain.number())))
        .map(NamedDomain::name)
        .toList();
  }

  private static String standInName(int number) {
    return "lost-" + number + ".invalid";
  }

  public boolean acceptsLinks(int number) {
    State state = table.now();
    return state.domains.of(number).isPresent() && !state.isClosed(number);
  }

  @Override
  public CompletionStage<CreateOutcome> create(
      String name, boolean folds, Fallbacks fallbacks, DomainOptions options) {
    return calls.save(
        () ->
            table.change(seen -> {
              NamedDomain domain =
                  new NamedDomain(new DomainKey(seen.nextId(), folds), name, fallbacks, options);
              CreateOutcome outcome = DomainRules.create(seen.state().domains, domain);
              return store(seen, outcome, 1);
            }),
        unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Changed> update(int number, UnaryOperator<NamedDomain> change) {
    return calls.save(() -> updateNow(number, change), unsaved -> unsaved);
  }

  private Changed updateNow(int number, UnaryOperator<NamedDomain> change) {
    AtomicBoolean needsIndexing = new AtomicBoolean();
    UnaryOperator<NamedDomain> watched = DomainRules.watchIndexing(change, needsIndexing);
    boolean wasPrivate = current().isPrivate(number);
    Changed changed =
        table.change(seen -> {
          Changed outcome = DomainRules.change(seen.state().domains, number, watched);
          return store(seen, outcome, 0);
        });
    if (changed instanceof Saved(NamedDomain domain)
        && (needsIndexing.get() || domain.isPrivate() != wasPrivate)) {
      try {
        // After this pause, every server knows the domain's privacy and indexes its new links.
        Thread.sleep(PROPAGATION);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Unlisted(Unlisted.Reason.CLOSED, CassandraSession.RETRY_AFTER);
      }
      if (needsIndexing.get()) {
        indexer.accept(number);
      }
    }
    return changed;
  }

  private <O> Change<State, O> store(Snapshot<State> seen, O outcome, int ids) {
    if (!(outcome instanceof Saved(NamedDomain domain))
        || seen.state().domains.all().contains(domain)) {
      return unchanged(seen, outcome);
    }
    NavigableMap<Integer, NamedDomain> next = domains(seen);
    next.put(domain.number(), domain);
    Map<Integer, UUID> closed = seen.state().closed;
    return new Change<>(
        outcome, state(next, closed), List.of(row(domain, closed.get(domain.number()))), ids);
  }

  private static NavigableMap<Integer, NamedDomain> domains(Snapshot<State> seen) {
    NavigableMap<Integer, NamedDomain> domains = new TreeMap<>();
    seen.state().domains.all().forEach(each -> domains.put(each.number(), each));
    return domains;
  }

  private BoundStatement row(NamedDomain domain, @Nullable UUID closed) {
    return DomainColumns.bind(set.bind(), domain)
        .setInt("id", domain.number())
        .setString("name", domain.name())
        .setBoolean("folds_case", domain.domain().foldsCase())
        .setUuid("closed", closed);
  }

  @Override
  public CompletionStage<Removed> remove(int number) {
    return calls.save(() -> removeNow(number), unsaved -> unsaved);
  }

  /**
   * Returns a random time-based UUID. The driver's generator would try to load native libraries.
   */
  private static UUID newRemoval() {
    return new UUID(
        Uuids.startOf(System.currentTimeMillis()).getMostSignificantBits(),
        UUID.randomUUID().getLeastSignificantBits());
  }

  private Removed removeNow(int number) {
    UUID removal = newRemoval();
    Optional<Removed> refusal = table.change(seen -> close(seen, number, removal));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Optional<Removed> obstacle = Optional.of(new InUse());
    try {
      Thread.sleep(PROPAGATION);
      obstacle = DomainRules.findObstacle(search, number).toCompletableFuture().join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      if (obstacle.isPresent()) {
        boolean _ = table.change(seen -> reopen(seen, number, removal));
      }
    }
    return obstacle.orElseGet(() -> table.change(seen -> delete(seen, number, removal)));
  }

  /** Closes a domain to new links, or returns the reason why it cannot be deleted. */
  private Change<State, Optional<Removed>> close(Snapshot<State> seen, int number, UUID removal) {
    State state = seen.state();
    if (!DomainRules.isRemovable(state.domains, number)) {
      return unchanged(seen, Optional.of(new Missing()));
    }
    if (state.isClosed(number)) {
      return unchanged(seen, Optional.of(DOUBLE_REMOVAL));
    }
    return new Change<>(
        Optional.empty(),
        state.withClosed(number, removal),
        List.of(row(state.domains.of(number).orElseThrow(), removal)),
        0);
  }

  private Change<State, Boolean> reopen(Snapshot<State> seen, int number, UUID removal) {
    State state = seen.state();
    Optional<NamedDomain> domain = state.domains.of(number);
    return domain.isPresent() && removal.equals(state.closed.get(number))
        ? new Change<>(true, state.withClosed(number, null), List.of(row(domain.get(), null)), 0)
        : unchanged(seen, false);
  }

  private Change<State, Removed> delete(Snapshot<State> seen, int number, UUID removal) {
    State state = seen.state();
    Optional<NamedDomain> domain = state.domains.of(number);
    if (domain.isEmpty()) {
      return unchanged(seen, new Missing());
    }
    if (!removal.equals(state.closed.get(number))) {
      return unchanged(seen, DOUBLE_REMOVAL);
    }
    if (!State.isYounger(removal, MAX_REMOVAL)) {
      // The check for remaining links took so long that the domain may soon accept new links again.
      return new Change<>(
          new Unsaved(Unsaved.Cause.UNREACHABLE, CassandraSession.RETRY_AFTER),
          state.withClosed(number, null),
          List.of(row(domain.get(), null)),
          0);
    }
    NavigableMap<Integer, NamedDomain> next = domains(seen);
    next.remove(number);
    return new Change<>(
        new Gone(domain.get()),
        state(next, state.withClosed(number, null).closed),
        List.of(delete.bind().setInt("id", number)),
        0);
  }

  private static <O> Change<State, O> unchanged(Snapshot<State> seen, O outcome) {
    return new Change<>(outcome, seen.state(), List.of(), 0);
  }
}
