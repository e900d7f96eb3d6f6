package gotourl.store.cassandra.access;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.store.cassandra.access.CredentialList.Revocation;
import gotourl.store.cassandra.session.CachedTable;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.SessionGate.Stage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The cluster's {@link CredentialStore}. Every server caches all credentials in memory. */
final class CassandraCredentials implements CredentialStore {

  private static final Duration USES_EVERY = Duration.ofSeconds(5);

  private final CassandraSession session;
  private final ClusterExecutor calls;
  private final InstantSource clock;
  private final CachedTable<CredentialList> table;
  private final CassandraUsers users;
  private final PreparedQuery write;
  private final PreparedQuery forget;
  private final PreparedQuery readUses;
  private final PreparedQuery writeUses;
  private final PreparedQuery forgetUses;

  /** Last-used times by credential number. Writes are guarded by {@code this}. */
  private volatile Map<Integer, Instant> uses = Map.of();

  private long usesDue = System.nanoTime();

  CassandraCredentials(CassandraSession session, ClusterExecutor calls, InstantSource clock) {
    this.session = session;
    this.calls = calls;
    this.clock = clock;
    users = new CassandraUsers(session, calls);
    String columns =
        "name, hash, scopes, domains, tags, creations_per_hour, is_operators, created, expires, revoked";
    table =
        new CachedTable<>(
            session,
            "credentials",
            columns,
            CassandraCredentials::list,
            CassandraCredentials::patch);
    write =
        session.prepare(
            "INSERT INTO credentials (scope, id, "
                + columns
                + ") VALUES (0, :id, :name, :hash, :scopes, :domains, :tags,"
                + " :creations_per_hour, :is_operators, :created, :expires, :revoked)");
    forget = session.prepare("DELETE FROM credentials WHERE scope = 0 AND id = :id");
    readUses = session.prepare("SELECT last_used FROM credential_uses WHERE scope = 0");
    writeUses =
        session.prepare("UPDATE credential_uses SET last_used = last_used + :uses WHERE scope = 0");
    forgetUses =
        session.prepare(
            "UPDATE credential_uses SET last_used = last_used - :numbers WHERE scope = 0");
  }

  void refresh() {
    table.refresh();
  }

  synchronized void refreshUses() {
    if (System.nanoTime() - usesDue >= 0) {
      uses = readUses();
      usesDue = System.nanoTime() + USES_EVERY.toNanos();
    }
  }

  private Map<Integer, Instant> readUses() {
    Row row = session.run(readUses.bind()).one();
    Map<Integer, Instant> read =
        row == null ? null : row.getMap("last_used", Integer.class, Instant.class);
    return read == null ? Map.of() : Map.copyOf(read);
  }

  /** Throws until the server has joined, so that a valid API key is never reported as invalid. */
  private CredentialList current() {
    session.gate().require(Stage.JOINED);
    return table.now();
  }

  @Override
  public Optional<StoredCredential> find(SecretHash hash) {
    return current().find(hash).map(this::withUse);
  }

  private StoredCredential withUse(StoredCredential stored) {
    Instant used = uses.get(stored.credential().number());
    return used == null ? stored : stored.usedAt(used);
  }

  @Override
  public boolean isBarred(SecretHash hash) {
    return current().isBarred(hash);
  }

  @Override
  public List<StoredCredential> all() {
    return current().valid().values().stream().map(this::withUse).toList();
  }

  @Override
  public List<RevokedCredential> revoked() {
    return current().revoked();
  }

  @Override
  public int nextNumber() {
    return table.nextId();
  }

  @Override
  public CompletionStage<Added> add(NewCredential newCredential, SecretHash hash) {
    return save(
        () -> change(pending -> pending.rules().add(newCredential, hash)), refusal -> refusal);
  }

  @Override
  public CompletionStage<Added> replaceAdminSecret(NewCredential newCredential, SecretHash hash) {
    return save(
        () -> change(pending -> pending.rules().replaceAdminSecret(newCredential, hash)),
        refusal -> refusal);
  }

  @Override
  public CompletionStage<Added> adopt(StoredCredential stored) {
    return save(
        () -> {
          Added added = change(pending -> pending.rules().adopt(stored));
          if (added instanceof New(StoredCredential adopted) && adopted.lastUsed() != null) {
            write(Map.of(adopted.credential().number(), adopted.lastUsed()));
          }
          return added;
        },
        refusal -> refusal);
  }

  @Override
  public CompletionStage<Noted> skipNumbers(int next) {
    return save(
        () ->
            change(credentials -> {
              credentials.skipNumbers(next);
              return new Written();
            }),
        refusal -> refusal);
  }

  @Override
  public CompletionStage<Claim> claimNumber() {
    return save(() -> change(pending -> pending.rules().claimNumber()), refusal -> refusal);
  }

  @Override
  public CassandraUsers users() {
    return users;
  }

  @Override
  public CompletionStage<Removed> revoke(int number) {
    return save(
        () -> {
          if (!(change(pending -> pending.rules().revoke(number)) instanceof Gone(var stored))) {
            return new Missing();
          }
          Gone gone = new Gone(withUse(stored));
          session.run(forgetUses.bind().setSet("numbers", Set.of(number), Integer.class));
          return gone;
        },
        refusal -> refusal);
  }

  @Override
  public CompletionStage<Noted> recordUses(Map<Integer, Instant> noted) {
    return save(
        () -> {
          Map<Integer, Instant> known = new HashMap<>(noted);
          known.keySet().retainAll(current().valid().keySet());
          write(known);
          return new Written();
        },
        refusal -> refusal);
  }

  private synchronized void write(Map<Integer, Instant> noted) {
    if (!noted.isEmpty()) {
      session.run(writeUses.bind().setMap("uses", noted, Integer.class, Instant.class));
      Map<Integer, Instant> all = new HashMap<>(uses);
      noted.forEach((number, time) -> all.put(number, millis(time)));
      uses = Map.copyOf(all);
    }
  }

  private <O> CompletionStage<O> save(Supplier<O> work, Function<Unsaved, O> refused) {
    return calls.save(
        work,
        unsaved ->
            refused.apply(
                new Unsaved(
                    unsaved.cause().message(), unsaved.retryAfter(), unsaved.mayBeSaved())));
  }

  private <O> O change(Function<CredentialChange, O> decision) {
    return table.change(seen -> {
      CredentialChange change =
          new CredentialChange(seen.state(), seen.nextId(), millis(clock.instant()));
      O outcome = decision.apply(change);
      CredentialList after = change.after();
      List<BoundStatement> statements = new ArrayList<>();
      change.changed().forEach(number -> statements.add(statement(number, after)));
      return new CachedTable.Change<>(
          outcome, after, statements, change.nextNumber() - seen.nextId());
    });
  }

  private static Instant millis(Instant time) {
    return Instant.ofEpochMilli(time.toEpochMilli());
  }

  /** Returns the statement that updates or deletes a credential's row. */
  private BoundStatement statement(int number, CredentialList after) {
    StoredCredential stored = after.valid().get(number);
    if (stored != null) {
      return row(stored);
    }
    Revocation revocation = after.revocations().get(number);
    return revocation == null ? forget.bind().setInt("id", number) : row(revocation);
  }

  private BoundStatement row(StoredCredential stored) {
    Credential credential = stored.credential();
    CredentialLimits limits = credential.limits();
    Set<String> scopes = credential.scopes().stream().map(Scope::name).collect(Collectors.toSet());
    return write
        .bind()
        .setInt("id", credential.number())
        .setString("name", credential.name())
        .setByteBuffer("hash", ApiKeyHashes.bytes(stored.hash()))
        .setSet("scopes", scopes, String.class)
        .setSet("domains", limits.domains(), String.class)
        .setSet("tags", limits.tags(), String.class)
        .setInt("creations_per_hour", limits.creationsPerHour())
        .setBoolean("is_operators", stored.isAdminSecret())
        .setInstant("created", stored.created())
        .setInstant("expires", stored.expires())
        .setToNull("revoked");
  }

  private BoundStatement row(Revocation revocation) {
    RevokedCredential credential = revocation.credential();
    SecretHash barred = revocation.barred();
    return write
        .bind()
        .setInt("id", credential.number())
        .setString("name", credential.name())
        .setByteBuffer("hash", barred == null ? null : ApiKeyHashes.bytes(barred))
        .setToNull("scopes")
        .setToNull("domains")
        .setToNull("tags")
        .setToNull("creations_per_hour")
        .setToNull("is_operators")
        .setInstant("created", credential.created())
        .setToNull("expires")
        .setInstant("revoked", credential.revoked());
  }

  private static CredentialList list(List<Row> rows) {
    return patch(new CredentialList(Map.of(), Map.of()), Set.of(), rows);
  }

  private static CredentialList patch(CredentialList before, Set<Integer> numbers, List<Row> rows) {
    Map<Integer, StoredCredential> valid = new HashMap<>(before.valid());
    Map<Integer, Revocation> revoked = new HashMap<>(before.revocations());
    valid.keySet().removeAll(numbers);
    revoked.keySet().removeAll(numbers);
    for (Row row : rows) {
      int number = row.getInt("id");
      String name = Objects.requireNonNull(row.getString("name"));
      Instant created = Objects.requireNonNull(row.getInstant("created"));
      SecretHash hash = ApiKeyHashes.of(row.getByteBuffer("hash"));
      Instant revocation = row.getInstant("revoked");
      if (revocation == null) {
        valid.put(
            number,
            new StoredCredential(
                new Credential(number, name, scopes(row), limits(row)),
                Objects.requireNonNull(hash),
                row.getBoolean("is_operators"),
                created,
                row.getInstant("expires"),
                null));
      } else {
        revoked.put(
            number, new Revocation(new RevokedCredential(number, name, created, revocation), hash));
      }
    }
    return new CredentialList(valid, revoked);
  }

  private static Set<Scope> scopes(Row row) {
    return names(row, "scopes").stream().map(Scope::valueOf).collect(Collectors.toSet());
  }

  private static CredentialLimits limits(Row row) {
    return new CredentialLimits(
        names(row, "domains"), names(row, "tags"), row.getInt("creations_per_hour"));
  }

  private static Set<String> names(Row row, String column) {
    Set<String> names = row.getSet(column, String.class);
    return names == null ? Set.of() : names;
  }
}
