package gotourl.store.cassandra;

import gotourl.link.Link;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.LinkCache.AgedLink;
import gotourl.store.cassandra.RedirectSnapshot.SavedLink;
import gotourl.store.cassandra.access.CassandraAccess;
import gotourl.store.cassandra.table.CassandraDomains;
import gotourl.store.cassandra.table.CassandraTags;
import gotourl.store.cassandra.table.NumberedTagSet;
import gotourl.visitor.ShareSalt;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * Saves the most requested links in the data directory, together with everything else that
 * redirects depend on, so that a server can redirect them after it restarts during an outage.
 */
public final class RedirectFallback {

  private static final Logger LOG = System.getLogger(CassandraStore.class.getName());

  /** The limit on saved links. That many typical links take 2 MB. */
  private static final int MAX_LINKS = 10_000;

  private static final int MAX_LINK_BYTES = 8 << 20;

  /**
   * How many saved links are read again before each save. Otherwise a link that was deleted on
   * another server would stay in the file for as long as nobody requested it here.
   */
  private static final int MAX_RECHECKS = 500;

  private static final Duration RECHECK_TIMEOUT = Duration.ofSeconds(1);

  private final Path directory;
  private final RedirectSnapshotFile file;
  private final KeyspaceIdentity identity;
  private final CassandraDomains domains;
  private final CassandraTags tags;
  private final CassandraAccess access;
  private final LinkCache cache;
  private final LinkReader reader;
  private boolean isFailing;

  RedirectFallback(
      Path directory,
      KeyspaceIdentity identity,
      CassandraDomains domains,
      CassandraTags tags,
      CassandraAccess access,
      LinkCache cache,
      LinkReader reader) {
    this.directory = directory;
    this.file = new RedirectSnapshotFile(directory);
    this.identity = identity;
    this.domains = domains;
    this.tags = tags;
    this.access = access;
    this.cache = cache;
    this.reader = reader;
  }

  /** Loads the snapshot, if there is one. An unusable file is logged and ignored. */
  public synchronized void restore() {
    try {
      file.read().ifPresent(this::restore);
    } catch (IOException e) {
      LOG.log(Level.WARNING, "ignoring " + path() + ": " + e.getMessage());
    }
  }

  private void restore(RedirectSnapshot snapshot) {
    identity.assume(
        snapshot.domains().getFirst().domain().foldsCase(),
        ShareSalt.of(HexFormat.of().parseHex(snapshot.shareSalt())));
    domains.assume(snapshot.domainsRevision(), snapshot.domains());
    access.assumeCertificates(snapshot.certificates());
    for (SavedLink saved : snapshot.links()) {
      Link link = saved.link();
      var metadata = link.metadata().withTags(NumberedTagSet.of(saved.tags(), tags::now));
      cache.restore(link.withContent(link.content().withMetadata(metadata)));
    }
  }

  /** Replaces the snapshot. A failure is only logged, because redirects go on without the file. */
  public synchronized void save() {
    if (!domains.isKnown()) {
      return;
    }
    recheck();
    try {
      file.write(
          new RedirectSnapshot(
              HexFormat.of().formatHex(identity.shareSalt().bytes()),
              domains.revision(),
              domains.current().all(),
              access.certificates(),
              links()));
      isFailing = false;
    } catch (IOException e) {
      LOG.log(isFailing ? Level.DEBUG : Level.WARNING, "cannot write " + path() + ": " + e);
      isFailing = true;
    }
  }

  private void recheck() {
    List<LinkKey> oldest =
        cache.hottest(MAX_LINKS).stream()
            .filter(each -> each.expiredNanos() >= 0)
            .sorted(Comparator.comparingLong(AgedLink::expiredNanos).reversed())
            .limit(MAX_RECHECKS)
            .map(each -> each.link().key())
            .toList();
    try {
      reader.recheck(oldest, RECHECK_TIMEOUT);
    } catch (UnreachableException e) {
      LOG.log(Level.DEBUG, () -> "saving cached links without checking them: " + e.getMessage());
    }
  }

  private List<SavedLink> links() {
    List<SavedLink> saved = new ArrayList<>();
    long bytes = 0;
    for (AgedLink each : cache.hottest(MAX_LINKS)) {
      Link link = each.link();
      bytes += link.footprint();
      if (bytes > MAX_LINK_BYTES) {
        break;
      }
      // Only the cluster knows whether a link with a visit limit is used up.
      if (!link.settings().hasVisitLimit()) {
        saved.add(new SavedLink(link, NumberedTagSet.numbers(link.metadata().tags())));
      }
    }
    // With a fixed order, the file is rewritten only if the links have changed.
    saved.sort(Comparator.comparingLong(each -> each.link().number()));
    return saved;
  }

  private Path path() {
    return directory.resolve(RedirectSnapshotFile.NAME);
  }
}
