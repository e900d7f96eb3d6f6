package gotourl.http.tls;

import gotourl.http.tls.Certificate.InvalidCertificateException;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Holds the certificates that are issued while the server runs, one for each host name. A
 * connection gets the certificate for the name that its client requests. If the client requests no
 * name, or there is no certificate for that name, the connection gets the certificate for the
 * server's own name. Thread-safe.
 */
public final class IssuedCertificates implements ServerCertificates {

  private static final Logger LOG = System.getLogger(IssuedCertificates.class.getName());

  static {
    NettyDefaults.set();
  }

  /**
   * The TLS session cache size for each additional host name. With the normal cache size, a
   * thousand host names would use 1 GiB.
   */
  private static final int MAX_SESSIONS = 32;

  private record Issued(SslContext context, CertificateValidity validity) {}

  private final String ownName;
  private final Tls tls;

  // The certificates by host name. The map's monitor guards the map and the next three fields.
  private final Map<String, Issued> byName = new HashMap<>();
  private final SessionTicketKeys tickets = new SessionTicketKeys();
  private boolean closed;

  /** This field is volatile because it is read for each new connection without holding the lock. */
  private volatile boolean selectingByName = true;

  /**
   * Creates an empty set of certificates. All names, including {@code ownName}, must be lowercase.
   */
  public IssuedCertificates(String ownName) {
    this(ownName, Tls.best());
  }

  IssuedCertificates(String ownName, Tls tls) {
    this.ownName = ownName;
    this.tls = tls;
    LOG.log(Level.INFO, "using " + tls.displayName() + " for TLS, with certificates from ACME");
  }

  /**
   * Installs a certificate for new connections. Open connections keep their current certificate.
   *
   * @param pem the private key, the certificate, and the intermediate certificates
   * @throws IOException if the PEM text is unusable; the message is for the operator
   */
  public void install(String name, String pem) throws IOException {
    TlsIdentity identity = TlsIdentity.parse(pem, "the file");
    CertificateValidity validity =
        new CertificateValidity(
            name, identity.certificate().getNotBefore().toInstant(), identity.validUntil());
    SslContext context;
    try {
      context = tls.context(identity, name.equals(ownName) ? Tls.MAX_SESSIONS : MAX_SESSIONS);
    } catch (SSLException | IllegalArgumentException e) {
      throw new InvalidCertificateException(
          tls.displayName() + " cannot use the certificate: " + e.getMessage(), e);
    }
    synchronized (byName) {
      if (closed) {
        ReferenceCountUtil.release(context);
        return;
      }
      tickets.applyTo(context);
      release(byName.put(name, new Issued(context, validity)));
      updateSelection();
    }
  }

  public void remove(String name) {
    synchronized (byName) {
      release(byName.remove(name));
      updateSelection();
    }
  }

  private void updateSelection() {
    selectingByName = byName.size() > 1 || !byName.containsKey(ownName);
  }

  private static void release(@Nullable Issued old) {
    if (old != null) {
      ReferenceCountUtil.release(old.context());
    }
  }

  @Override
  public boolean selectByName() {
    return selectingByName;
  }

  @Override
  public @Nullable SslHandler handler(ByteBufAllocator alloc, @Nullable String name) {
    synchronized (byName) {
      Issued issued = name == null ? null : byName.get(name);
      if (issued == null) {
        issued = byName.get(ownName);
      }
      return issued == null ? null : issued.context().newHandler(alloc);
    }
  }

  @Override
  public boolean hasFor(String name) {
    synchronized (byName) {
      Issued issued = byName.get(name);
      return issued != null && !issued.validity().hasExpired(Instant.now());
    }
  }

  @Override
  public void refresh(Instant now) {
    synchronized (byName) {
      if (tickets.rotateIfDue(now)) {
        byName.values().forEach(issued -> tickets.applyTo(issued.context()));
      }
    }
  }

  @Override
  public List<CertificateValidity> validities() {
    synchronized (byName) {
      return byName.values().stream().map(Issued::validity).toList();
    }
  }

  @Override
  public void close() {
    synchronized (byName) {
      closed = true;
      byName.values().forEach(IssuedCertificates::release);
      byName.clear();
    }
  }
}
