package gotourl.outbound;

import gotourl.link.url.RequestUrl;
import java.io.IOException;
import java.net.Socket;

/** The way to a URL's server, such as a direct connection, a proxy or a Unix domain socket. */
interface OutboundRoute {

  /** Opens a connection that is ready for a request. Its socket must belong to the call. */
  Socket connect(RequestUrl url, OutboundCall call) throws IOException;

  /** Returns the URL as it appears in the request line. */
  default String requestTarget(RequestUrl url) {
    return url.pathAndQuery();
  }
}
