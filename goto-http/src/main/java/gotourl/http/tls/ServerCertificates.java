package gotourl.http.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Provides the certificates for new TLS connections. Thread-safe. */
public interface ServerCertificates extends AutoCloseable {

  /**
   * Returns whether the certificate of a connection depends on the name that its client requests
   * (SNI). If this method returns false, a certificate is always available.
   */
  boolean selectByName();

  /**
   * Creates the TLS handler for a new connection, or returns {@code null} if there is no
   * certificate yet.
   *
   * @param name the requested server name, or {@code null} if none was sent or read
   */
  @Nullable SslHandler handler(ByteBufAllocator alloc, @Nullable String name);

  /**
   * Returns whether clients that request this host name get an unexpired certificate that is
   * intended for that name.
   */
  boolean hasFor(String name);

  /** Does periodic work, such as reloading files. Called every few seconds. */
  void refresh(Instant now);

  List<CertificateValidity> validities();

  @Override
  void close();
}
