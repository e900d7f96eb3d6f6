package gotourl.store.cassandra.migration;

import gotourl.access.CredentialStore;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.access.PackedUser;
import gotourl.access.StoredCredential;
import gotourl.access.UserTable;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.concurrent.BatchRunner;
import gotourl.link.DeletedRow;
import gotourl.link.DocumentStore;
import gotourl.link.Domains;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.NamedDomain;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.transfer.model.TransferException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Mirrors a data directory's code generator state, domains, tags, documents, API keys and users
 * into a cluster. Unlike an import from a file, it also applies renames, deletions and revocations.
 */
public final class ServerStateCopy {

  /**
   * The number of short codes reserved for the source server while it is still running. The cluster
   * generates its codes after this range.
   */
  public static final int AHEAD = 1 << 20;

  private static final int DELETED_ROWS_AT_ONCE = 128;

  private final CassandraStore store;
  private final CredentialStore credentials;
  private final UserCopy users;

  /** The cluster's domains, keyed by their number in the source. */
  private final Map<Integer, DomainKey> domains = new HashMap<>();

  /** Maps the numbers of API keys and users in the source to those in the cluster. */
  private final Map<Integer, Integer> authors = new HashMap<>();

  /** The numbers of API keys and users in the cluster that did not come from the source. */
  private final Set<Integer> others = new HashSet<>();

  private final Set<TagName> tags = new HashSet<>();

  /** The documents as they were last copied. */
  private final Map<String, String> documents = new HashMap<>();

  private boolean hasDeletedRows;

  public ServerStateCopy(CassandraStore store, CredentialStore credentials) {
    this.store = store;
    this.credentials = credentials;
    this.users = new UserCopy(credentials);
  }

  /**
   * Copies the current state. {@code isRunning} is true while the source server may still generate
   * codes.
   */
  public void update(EmbeddedStore source, boolean isRunning) {
    if (source.domain().foldsCase() != store.domain().foldsCase()) {
      throw new TransferException(
          source.domain().foldsCase()
              ? "the source has case-insensitive short codes; create the keyspace with "
                  + "\"goto cluster init -case-insensitive\""
              : "the source has case-sensitive short codes; create the keyspace without "
                  + "-case-insensitive");
    }
    continueCodes(source.generator(), isRunning);
    source.domains().current().all().forEach(this::takeDomain);
    takeCredentials(source.credentials());
    source.tags().all().forEach(tag -> takeTag(tag.name()));
    source.documents().all().forEach(this::takeDocument);
    // There can be millions, so a copy that follows its source takes them only first and last.
    if (!hasDeletedRows || !isRunning) {
      source
          .deletedRows()
          .all()
          .gather(Gatherers.windowFixed(DELETED_ROWS_AT_ONCE))
          .forEach(rows -> BatchRunner.forEach(rows, this::takeDeletedRow));
      hasDeletedRows = true;
    }
  }

  private void takeDeletedRow(DeletedRow row) {
    var _ =
        ClusterRetry.save(() ->
            store
                .deletedRows()
                .add(row)
                .thenApply(failure -> failure.isPresent() ? failure.get() : row));
  }

  /**
   * Copies a document if it has changed in the source. A webhook arrives paused, because it names
   * the source's installation. An admin can enable it in the cluster while the copy is still
   * following.
   */
  private void takeDocument(String name, String body) {
    if (DocumentStore.isLocal(name)) {
      return;
    }
    if (!body.equals(documents.get(name))
        && !body.equals(store.documents().all().get(name))
        && ClusterRetry.save(() -> store.documents().put(name, body))
            instanceof DocumentStore.NoRoom) {
      throw new TransferException(
          "the cluster has no room for more shares, UTM templates and webhooks");
    }
    documents.put(name, body);
  }

  private void takeTag(TagName inSource) {
    switch (ClusterRetry.save(() -> store.tags().create(inSource))) {
      case TagStore.Known(TagStore.Tag inCluster) -> {
        if (!inCluster.name().text().equals(inSource.text())) {
          var _ = ClusterRetry.save(() -> store.tags().rename(inCluster.name(), inSource));
        }
        tags.add(inSource);
      }
      case TagStore.LimitReached _ ->
          throw new TransferException("the cluster has reached the maximum number of tags");
      case LinkStore.Unsaved unsaved -> throw new IllegalStateException(unsaved.cause().message());
    }
  }

  /**
   * Deletes the cluster's documents, tags and domains that no longer exist in the source. Call this
   * method only after the links in the cluster have stopped using them.
   */
  public void removeOthers(EmbeddedStore source) {
    for (String gone : List.copyOf(documents.keySet())) {
      if (!source.documents().all().containsKey(gone)) {
        var _ = ClusterRetry.save(() -> store.documents().delete(gone));
        documents.remove(gone);
      }
    }
    Set<TagName> tagsThere = new HashSet<>();
    source.tags().all().forEach(tag -> tagsThere.add(tag.name()));
    for (TagName gone : List.copyOf(tags)) {
      if (!tagsThere.contains(gone)) {
        var _ = ClusterRetry.save(() -> store.tags().delete(gone));
        tags.remove(gone);
      }
    }
    for (int gone : List.copyOf(domains.keySet())) {
      if (source.domains().current().of(gone).isEmpty()) {
        var _ = ClusterRetry.save(() -> store.domains().remove(domain(gone).number()));
        domains.remove(gone);
      }
    }
  }

  private void continueCodes(Generator generator, boolean isRunning) {
    List<Long> next =
        generator.next().stream().map(each -> each > 0 && isRunning ? each + AHEAD : each).toList();
    Generator continued = new Generator(generator.secret(), next);
    if (ClusterRetry.save(() -> store.replica().continueCodes(continued))
        instanceof LinkStore.AlreadyInUse) {
      throw new TransferException(
          "the keyspace already has short codes from another server; use a new keyspace, "
              + "or import an export file instead");
    }
  }

  /** Releases the reserved short codes after the source server has stopped. */
  public void endCodes(Generator generator) {
    for (int sequence = 0; sequence < generator.next().size(); sequence++) {
      int each = sequence;
      long next = generator.next().get(sequence);
      if (next > 0) {
        var _ = ClusterRetry.save(() -> store.release(each, next, next + AHEAD));
      }
    }
  }

  private void takeDomain(NamedDomain inSource) {
    NamedDomain inCluster =
        store.domains().current().named(inSource.name()).orElseGet(() -> makeDomain(inSource));
    if (inCluster.domain().foldsCase() != inSource.domain().foldsCase()) {
      throw new TransferException(
          "the case sensitivity of the domain " + inSource.name() + " is different in the cluster");
    }
    NamedDomain wanted =
        inCluster.withFallbacks(inSource.fallbacks()).withOptions(inSource.options());
    if (!wanted.equals(inCluster)
        && !(ClusterRetry.save(() -> store.domains().update(inCluster.number(), _ -> wanted))
            instanceof Domains.Saved)) {
      throw new TransferException("the cluster did not accept the domain " + inSource.name());
    }
    domains.put(inSource.number(), inCluster.domain());
  }

  private NamedDomain makeDomain(NamedDomain inSource) {
    return switch (ClusterRetry.save(
        () ->
            store
                .domains()
                .create(
                    inSource.name(),
                    inSource.domain().foldsCase(),
                    inSource.fallbacks(),
                    inSource.options()))) {
      case Domains.Saved(NamedDomain made) -> made;
      case Domains.Exists(NamedDomain made) -> made;
      case Domains.NoRoom _ ->
          throw new TransferException("the cluster has no room for more app link files");
      case Domains.Full _ ->
          throw new TransferException("the cluster has reached the maximum number of domains");
      case LinkStore.Unsaved unsaved -> throw new IllegalStateException(unsaved.cause().message());
    };
  }

  private void takeCredentials(CredentialStore source) {
    for (StoredCredential inCluster : credentials.all()) {
      if (source.revoked().stream().anyMatch(inSource -> isSame(inCluster, inSource))) {
        var _ = ClusterRetry.save(() -> credentials.revoke(inCluster.credential().number()));
      }
    }
    Map<Integer, Instant> uses = new HashMap<>();
    RetiredKeyCopy retired = new RetiredKeyCopy(source, credentials, authors);
    for (StoredCredential inSource : source.all()) {
      if (!inSource.isAdminSecret()) {
        retired.copyBelow(inSource.credential().number());
        int inCluster = take(inSource).credential().number();
        authors.put(inSource.credential().number(), inCluster);
        if (inSource.lastUsed() != null) {
          uses.put(inCluster, inSource.lastUsed());
        }
      }
    }
    retired.copyBelow(Integer.MAX_VALUE);
    if (!uses.isEmpty()) {
      var _ = ClusterRetry.save(() -> credentials.recordUses(uses));
    }
    UserTable usersInSource = source.users().table();
    // Make sure that new API keys in the cluster do not reuse the author numbers of the source.
    var _ = ClusterRetry.save(() -> credentials.skipNumbers(source.nextNumber()));
    users.update(usersInSource);
    authors.putAll(users.numbers());
    others.clear();
    credentials.all().stream()
        .filter(each -> !each.isAdminSecret())
        .map(each -> each.credential().number())
        .forEach(others::add);
    credentials.users().table().after(0).map(PackedUser::number).forEach(others::add);
    authors.values().forEach(others::remove);
  }

  private static boolean isSame(StoredCredential inCluster, RevokedCredential inSource) {
    return inCluster.credential().name().equals(inSource.name())
        && inCluster.created().equals(inSource.created());
  }

  private StoredCredential take(StoredCredential inSource) {
    Optional<StoredCredential> inCluster = credentials.find(inSource.hash());
    return inCluster.isPresent()
        ? inCluster.get()
        : switch (ClusterRetry.save(() -> credentials.adopt(inSource))) {
          case CredentialStore.New(StoredCredential made) -> made;
          case CredentialStore.Full _ ->
              throw new TransferException("the cluster has reached the maximum number of API keys");
          case CredentialStore.Unsaved unsaved -> throw new IllegalStateException(unsaved.reason());
        };
  }

  /** Returns the cluster's domain for a domain number in the source. */
  Optional<DomainKey> findDomain(int inSource) {
    return Optional.ofNullable(domains.get(inSource));
  }

  private DomainKey domain(int inSource) {
    return findDomain(inSource).orElseThrow();
  }

  /** Returns the source's placeholder link numbers for visits that matched no link. */
  public LinkNumbers orphans() {
    return Orphan.ofDomains(domains.keySet().stream().mapToInt(Integer::intValue).toArray());
  }

  /**
   * Converts a click's link number in the source to its link number in the cluster. Real links keep
   * their numbers. Only the per-domain placeholder numbers for visits that matched no link change.
   */
  public long clicked(long inSource) {
    return Orphan.of(inSource)
        .map(kind -> kind.number(domain(Orphan.domain(inSource)).number()))
        .orElse(inSource);
  }

  /**
   * Converts the API key number of a link's author in the source to its number in the cluster. A
   * revoked key keeps its number, unless another key in the cluster already uses that number.
   */
  int author(int inSource) {
    Integer inCluster = authors.get(inSource);
    return inCluster != null
        ? inCluster
        : others.contains(inSource) ? LinkContent.NO_AUTHOR : inSource;
  }
}
