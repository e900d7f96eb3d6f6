package gotourl.outbound;

import gotourl.link.url.RequestUrl;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A route that uses a proxy for the URLs that have one, and may bypass it if it fails. */
final class ProxyRoute implements OutboundRoute {

  private final Connector connector;
  private final Optional<HttpProxy> httpsProxy;
  private final ProxySelector others;
  private final boolean checksNames;

  /**
   * Whether the first connection to each service went through the proxy. Later ones take the same
   * route, so they neither wait for a broken proxy nor bypass one that has worked.
   */
  private final Map<String, Boolean> isProxied = new ConcurrentHashMap<>();

  /**
   * Creates a route.
   *
   * @param others chooses the proxy for plain HTTP, and for HTTPS if {@code httpsProxy} is empty
   * @param checksNames whether to resolve names here too, only to apply the address policy
   */
  ProxyRoute(
      Connector connector,
      Optional<HttpProxy> httpsProxy,
      ProxySelector others,
      boolean checksNames) {
    this.connector = connector;
    this.httpsProxy = httpsProxy;
    this.others = others;
    this.checksNames = checksNames;
  }

  @Override
  public Socket connect(RequestUrl url, OutboundCall call) throws IOException {
    HttpProxy proxy = proxyFor(url).orElse(null);
    if (proxy == null || !isProxied.getOrDefault(url.authority(), true)) {
      return connector.connect(url, call);
    }
    if (!url.isSecure()) {
      return connector.connect(proxy.url(), call);
    }
    try {
      Socket tunnel = connector.tunnel(url, proxy, checksNames, call);
      if (connector.peer() == PeerKind.SERVICE) {
        isProxied.put(url.authority(), true);
      }
      return tunnel;
    } catch (OutboundException.ProxyFailure failure) {
      if (connector.peer() == PeerKind.SITE) {
        return connector.bypass(url, failure, /* forAnyHost= */ false, call);
      }
      if (isProxied.containsKey(url.authority())) {
        throw failure;
      }
      // HTTPS_PROXY may be meant for other programs, whereas the JVM's properties are for Goto.
      Socket socket = connector.bypass(url, failure, proxy.isFromEnvironment(), call);
      isProxied.put(url.authority(), false);
      return socket;
    }
  }

  @Override
  public String requestTarget(RequestUrl url) {
    return !url.isSecure() && proxyFor(url).isPresent() ? url.text() : url.pathAndQuery();
  }

  private Optional<HttpProxy> proxyFor(RequestUrl url) {
    return url.isSecure() && httpsProxy.isPresent()
        ? httpsProxy.filter(proxy -> proxy.isUsedFor(url))
        : HttpProxy.selectedBy(others, url);
  }
}
