package gotourl.http;

import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import io.netty.util.AsciiString;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Caches the domain of a connection's last Host header, since clients repeat it in every request.
 * Confined to one event loop.
 */
final class LastHostCache {

  private static final byte[] NOTHING = {};

  /** The domain list used for the cached lookup. Replacing the list invalidates the cache. */
  private @Nullable DomainList domains;

  private byte[] host = NOTHING;
  private DomainKey domain = DomainKey.ofDefault(false);

  /** Returns the domain for the host and port in the given byte range. */
  DomainKey of(DomainList now, byte[] bytes, int from, int to) {
    if (now != domains || !Arrays.equals(bytes, from, to, host, 0, host.length)) {
      update(now, Arrays.copyOfRange(bytes, from, to));
    }
    return domain;
  }

  /** Returns the domain of the last request, or the default domain. */
  DomainKey last() {
    return domain;
  }

  /** Returns the domain for an ASCII host and port. */
  DomainKey of(DomainList now, CharSequence authority) {
    AsciiString ascii = AsciiString.of(authority);
    int from = ascii.arrayOffset();
    return of(now, ascii.array(), from, from + ascii.length());
  }

  private void update(DomainList now, byte[] asked) {
    domains = now;
    host = asked;
    domain = now.forHost(new AsciiString(asked, false)).domain();
  }
}
