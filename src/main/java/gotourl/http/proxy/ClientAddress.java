package gotourl.http.proxy;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * The client of a request, as far as the server can tell.
 *
 * @param address the IP address, or {@code null} on a Unix domain socket
 * @param secure whether the client's own connection is encrypted
 * @param distinct whether the address identifies a single client. It is false for localhost and
 *     possible proxies, where a rate limit would affect every client behind them.
 */
public record ClientAddress(@Nullable InetAddress address, boolean secure, boolean distinct) {

  /** Returns the IP address as text, or an empty string if there is none. */
  public String text() {
    return address == null ? "" : NetUtil.toAddressString(address);
  }
}
