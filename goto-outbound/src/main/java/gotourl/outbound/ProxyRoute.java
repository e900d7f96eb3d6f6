package gotourl.outbound;

import gotourl.link.url.RequestUrl;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A route that uses a proxy for the URLs that have one, and may bypass it if it fails. */
final class ProxyRoute implements OutboundRoute {

  private final Connector connector;
  private final Optional<HttpProxy> httpsProxy;
  private final ProxySelector others;
  private final boolean checksNames;

  /** The services for which the proxy has failed. Their requests do not wait for it again. */
  private final Set<String> bypassed = ConcurrentHashMap.newKeySet();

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
    if (proxy == null || bypassed.contains(url.authority())) {
      return connector.connect(url, call);
    }
    if (!url.isSecure()) {
      return connector.connect(proxy.url(), call);
    }
    try {
      return connector.tunnel(url, proxy, checksNames, call);
    } catch (OutboundException.ProxyFailure failure) {
      if (connector.peer() == PeerKind.SITE) {
        return connector.bypass(url, failure, /* forAnyHost= */ false, call);
      }
      // HTTPS_PROXY may be meant for other programs, whereas the JVM's properties are for Goto.
      Socket socket = connector.bypass(url, failure, proxy.isFromEnvironment(), call);
      bypassed.add(url.authority());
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
