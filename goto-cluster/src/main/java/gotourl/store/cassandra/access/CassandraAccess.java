package gotourl.store.cassandra.access;

import gotourl.access.AccessServices;
import gotourl.access.CredentialStore;
import gotourl.acme.FileStore;
import gotourl.audit.AuditStore;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.session.Lease;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The API keys, sessions and certificates that servers share, so that a client can use any server.
 */
public final class CassandraAccess {

  /** The duration of the startup lease, which is ample for creating the admin API key. */
  private static final Duration START = Duration.ofSeconds(30);

  private final CassandraSession session;
  private final CassandraCredentials credentials;
  private final CassandraCertificateFiles certificateFiles;
  private final CassandraChallenges challenges;

  public CassandraAccess(CassandraSession session, ClusterExecutor calls) {
    this.session = session;
    credentials = new CassandraCredentials(session, calls, InstantSource.system());
    certificateFiles = new CassandraCertificateFiles(session);
    challenges = new CassandraChallenges(session);
  }

  /** Loads the API keys that other servers have created or revoked. */
  public void refreshCredentials() {
    credentials.refresh();
  }

  /** Loads the changes that other servers have made to users. */
  public void refreshUsers() {
    credentials.users().refresh();
  }

  /** Loads the last-used times of API keys, if they were not loaded in the last few seconds. */
  public void refreshUses() {
    credentials.refreshUses();
  }

  public void refreshCertificates() {
    certificateFiles.refresh();
  }

  public CredentialStore credentials() {
    return credentials;
  }

  public AccessServices services() {
    InstantSource clock = InstantSource.system();
    SecureRandom random = new SecureRandom();
    return new AccessServices(
        credentials,
        clock,
        random,
        new CassandraSignInTokens(session, random),
        authenticator -> new CassandraSessions(session, authenticator, clock, random));
  }

  /** Opens the audit log. A retention of zero keeps events forever. */
  public AuditStore auditEvents(Duration retention) {
    return new CassandraAuditEvents(session, retention);
  }

  /** Returns the shared files. If {@code mayOrder} is false, their lock is never granted. */
  public FileStore certificateFiles(boolean mayOrder) {
    certificateFiles.allowOrders(mayOrder);
    return certificateFiles;
  }

  /** Returns the files that a server needs for HTTPS, by name. */
  public Map<String, String> certificates() {
    return certificateFiles.certificates();
  }

  /** Uses saved {@link #certificates} until they are loaded from the cluster. */
  public void assumeCertificates(Map<String, String> saved) {
    certificateFiles.assume(saved);
  }

  public void assumeCertificatesFromOneNode() {
    certificateFiles.assumeFromOneNode();
  }

  public CassandraChallenges challenges() {
    return challenges;
  }

  /**
   * Reloads the shared credentials, and then runs a startup step.
   *
   * @param isExclusive whether the step will change something, and must run on one server at a
   *     time. After a timeout or a crash, the lease for that can block other servers for a while.
   */
  public void runAtStart(BooleanSupplier isExclusive, Runnable part) {
    credentials.refresh();
    if (!isExclusive.getAsBoolean()) {
      part.run();
      return;
    }
    Lease lease = new Lease(session, "start", START);
    long begin = System.nanoTime();
    for (int attempt = 1; !lease.tryAcquire(); attempt++) {
      if (System.nanoTime() - begin > START.multipliedBy(2).toNanos()) {
        throw new UnreachableException(
            "timed out waiting for other servers to start", CassandraSession.RETRY_AFTER);
      }
      CassandraSession.pause(attempt);
    }
    try {
      credentials.refresh();
      part.run();
    } finally {
      lease.release();
    }
  }
}
