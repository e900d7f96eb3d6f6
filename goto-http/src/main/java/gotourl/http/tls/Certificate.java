package gotourl.http.tls;

import gotourl.concurrent.CriticalThread;
import gotourl.concurrent.StopSignal;
import gotourl.io.FileStamp;
import gotourl.io.ReloadStatus;
import gotourl.json.Timestamp;
import gotourl.link.SingleLabelHosts;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The server's certificate, loaded from files and reloaded when they change. Only new connections
 * use a new certificate. If the new files are unusable, the old certificate stays active, and
 * {@link #reloads} has the reason.
 *
 * <p>{@link #refresh} must be called every few seconds. It waits until the files are unchanged
 * between two calls, because the certificate and key are written one after the other.
 */
public final class Certificate implements ServerCertificates {

  private static final Logger LOG = System.getLogger(Certificate.class.getName());

  /** The type of a subject alternative name that is a host name (RFC 5280). */
  private static final Integer DNS_NAME = 2;

  private final CertificateFiles files;
  private final String name;
  private final Tls tls;
  private final ReloadStatus reloads = new ReloadStatus(LOG);
  private final SessionTicketKeys tickets = new SessionTicketKeys();

  /** Guards the fields used to create TLS handlers. This lock is never held during file I/O. */
  private final Object lock = new Object();

  private SslContext context;
  private CertificateValidity validity;
  private Set<String> hosts;
  private boolean closed;

  // Guarded by this.
  private Stamps loaded;
  private Stamps lastSeen;

  private record Stamps(Optional<FileStamp> chain, Optional<FileStamp> privateKey) {

    static Stamps of(CertificateFiles files) {
      return new Stamps(FileStamp.of(files.chain()), FileStamp.of(files.privateKey()));
    }
  }

  private Certificate(
      CertificateFiles files,
      String name,
      Tls tls,
      Stamps stamps,
      TlsIdentity identity,
      Instant now)
      throws InvalidCertificateException {
    this.files = files;
    this.name = name;
    this.tls = tls;
    this.loaded = stamps;
    this.lastSeen = stamps;
    var _ = tickets.rotateIfDue(now);
    this.hosts = hosts(identity);
    this.context = context(identity);
    this.validity = validity(identity);
  }

  /**
   * Loads the certificate and private key files. If a file is unusable, the exception names the
   * file and the problem.
   *
   * @param name the server's host name, which distinguishes this certificate from others
   */
  public static Certificate open(CertificateFiles files, String name, Tls tls, Instant now)
      throws InvalidCertificateException {
    Stamps stamps = Stamps.of(files);
    TlsIdentity identity = TlsIdentity.read(files);
    Certificate certificate = new Certificate(files, name, tls, stamps, identity, now);
    LOG.log(
        Level.INFO,
        "using "
            + tls.displayName()
            + " for TLS; the certificate is valid until "
            + Timestamp.of(identity.validUntil()));
    warn(identity, now);
    return certificate;
  }

  @Override
  public boolean selectByName() {
    return false;
  }

  @Override
  public SslHandler handler(ByteBufAllocator alloc, @Nullable String asked) {
    synchronized (lock) {
      return context.newHandler(alloc);
    }
  }

  /**
   * Assumes that a manually configured certificate covers every name, except for a single-label
   * domain that it does not list. Only a private authority can certify such a name.
   */
  @Override
  public boolean hasFor(String asked) {
    if (asked.equals(name) || !SingleLabelHosts.isSingleLabel(asked)) {
      return true;
    }
    synchronized (lock) {
      return hosts.contains(asked);
    }
  }

  @Override
  public List<CertificateValidity> validities() {
    synchronized (lock) {
      return List.of(validity);
    }
  }

  /** Returns the host names that the certificate lists, in lowercase. */
  private Set<String> hosts(TlsIdentity identity) throws InvalidCertificateException {
    try {
      return Stream.ofNullable(identity.certificate().getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(entry -> entry.getFirst().equals(DNS_NAME))
          .map(entry -> entry.get(1).toString().toLowerCase(Locale.ROOT))
          .collect(Collectors.toUnmodifiableSet());
    } catch (CertificateParsingException e) {
      throw new InvalidCertificateException(
          "the certificate in " + files.chain() + " has a malformed list of names", e);
    }
  }

  private CertificateValidity validity(TlsIdentity identity) {
    return new CertificateValidity(
        name, identity.certificate().getNotBefore().toInstant(), identity.validUntil());
  }

  /**
   * Reloads the files if they have changed and are complete, and rotates the session ticket keys.
   */
  @Override
  public synchronized void refresh(Instant now) {
    if (tickets.rotateIfDue(now)) {
      synchronized (lock) {
        if (!closed) {
          tickets.applyTo(context);
        }
      }
    }
    Stamps found = Stamps.of(files);
    boolean isStable = found.equals(lastSeen);
    lastSeen = found;
    if (isStable && !found.equals(loaded)) {
      load(now);
    }
  }

  public synchronized void reload(Instant now) {
    load(now);
  }

  public ReloadStatus reloads() {
    return reloads;
  }

  private void load(Instant now) {
    loaded = Stamps.of(files);
    try {
      TlsIdentity identity = TlsIdentity.read(files);
      Set<String> nextHosts = hosts(identity);
      replace(context(identity), validity(identity), nextHosts);
      reloads.succeeded(
          "loaded the new certificate, valid until " + Timestamp.of(identity.validUntil()));
      warn(identity, now);
    } catch (InvalidCertificateException mistake) {
      reloads.failed("keeping the previous certificate: " + mistake.getMessage());
    }
  }

  private static void warn(TlsIdentity identity, Instant now) {
    if (!identity.isValidAt(now)) {
      LOG.log(
          Level.WARNING,
          "the certificate has expired or is not valid yet, so clients will reject it");
    }
  }

  private SslContext context(TlsIdentity identity) throws InvalidCertificateException {
    try {
      SslContext created = tls.context(identity, Tls.MAX_SESSIONS);
      tickets.applyTo(created);
      return created;
    } catch (SSLException | IllegalArgumentException e) {
      throw new InvalidCertificateException(
          tls.displayName()
              + " cannot use the certificate in "
              + files.chain()
              + ": "
              + e.getMessage(),
          e);
    }
  }

  private void replace(SslContext next, CertificateValidity nextValidity, Set<String> nextHosts) {
    SslContext old;
    synchronized (lock) {
      old = closed ? next : context;
      context = next;
      validity = nextValidity;
      hosts = nextHosts;
    }
    ReferenceCountUtil.release(old);
  }

  @Override
  public void close() {
    synchronized (lock) {
      if (closed) {
        return;
      }
      closed = true;
      ReferenceCountUtil.release(context);
    }
  }

  /** The PEM files of the certificate chain (leaf first) and its unencrypted private key. */
  public record CertificateFiles(Path chain, Path privateKey) {}

  /** Thrown if a certificate or its private key is unusable; the message is for the operator. */
  public static final class InvalidCertificateException extends IOException {

    InvalidCertificateException(String message) {
      super(message);
    }

    InvalidCertificateException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /**
   * Reloads changed certificate files and warns about certificates that will expire soon. It checks
   * every few seconds until it is closed.
   */
  public static final class Renewal implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Renewal.class.getName());

    /** The polling interval. A new certificate takes effect after two polls. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final ServerCertificates certificates;
    private final CertificateExpiryLog expiry = new CertificateExpiryLog();
    private final InstantSource clock = InstantSource.system();
    private final StopSignal closing = new StopSignal();

    private Renewal(ServerCertificates certificates) {
      this.certificates = certificates;
    }

    public static Renewal of(ServerCertificates certificates) {
      Renewal renewal = new Renewal(certificates);
      CriticalThread.mark(Thread.ofVirtual().name("goto-certificate").unstarted(renewal::run))
          .start();
      return renewal;
    }

    private void run() {
      while (closing.sleep(PAUSE)) {
        check();
      }
    }

    /** Checks the certificates for changes and expiry. A failure does not stop later checks. */
    private void check() {
      try {
        certificates.refresh(clock.instant());
        expiry.check(certificates.validities(), clock.instant());
      } catch (RuntimeException e) {
        LOG.log(Level.ERROR, "checking the certificates failed", e);
      }
    }

    @Override
    public void close() {
      closing.stop();
    }
  }
}
