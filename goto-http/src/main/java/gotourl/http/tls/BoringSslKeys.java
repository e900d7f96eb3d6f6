package gotourl.http.tls;

import gotourl.crypto.PemBlock;
import io.netty.handler.ssl.OpenSsl;
import io.netty.internal.tcnative.SSL;
import io.netty.internal.tcnative.SSLContext;
import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;

/**
 * Checks key pairs with BoringSSL, which Netty does only during a handshake. The JDK's check is
 * slow enough to delay the start, because the JIT has not compiled it yet.
 */
final class BoringSslKeys implements AutoCloseable {

  private final Deque<Runnable> cleanups = new ArrayDeque<>();

  private BoringSslKeys() {}

  /** Returns whether BoringSSL is available, and can serve the certificate with this key. */
  static boolean accepts(PrivateKey key, X509Certificate certificate) {
    if (!OpenSsl.isAvailable()) {
      return false;
    }
    try (BoringSslKeys keys = new BoringSslKeys()) {
      keys.load(key, certificate);
      return true;
    } catch (Exception e) {
      System.getLogger(TlsIdentity.class.getName()).log(Level.DEBUG, "BoringSSL rejects a key", e);
      return false;
    }
  }

  private void load(PrivateKey key, X509Certificate certificate) throws Exception {
    long context =
        own(SSLContext.make(SSL.SSL_PROTOCOL_ALL, SSL.SSL_MODE_SERVER), SSLContext::free);
    long certificateText = buffer(PemBlock.encode(PemBlock.CERTIFICATE, certificate.getEncoded()));
    long keyText = buffer(PemBlock.encode(PemBlock.PRIVATE_KEY, key.getEncoded()));
    SSL.setKeyMaterial(
        own(SSL.newSSL(context, true), SSL::freeSSL),
        own(SSL.parseX509Chain(certificateText), SSL::freeX509Chain),
        own(SSL.parsePrivateKey(keyText, null), SSL::freePrivateKey));
  }

  private long buffer(String ascii) throws Exception {
    long buffer = own(SSL.newMemBIO(), SSL::freeBIO);
    try (Arena arena = Arena.ofConfined()) {
      SSL.bioWrite(buffer, arena.allocateFrom(ascii).address(), ascii.length());
    }
    return buffer;
  }

  private long own(long pointer, LongConsumer free) {
    cleanups.push(() -> free.accept(pointer));
    return pointer;
  }

  @Override
  public void close() {
    cleanups.forEach(Runnable::run);
    SSL.clearError();
  }
}
