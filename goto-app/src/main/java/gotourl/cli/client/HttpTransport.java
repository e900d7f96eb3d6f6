package gotourl.cli.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;

interface HttpTransport extends AutoCloseable {

  /** A response whose headers have been read. The caller must close the body. */
  record Response(int status, HttpHeaders headers, InputStream body) {}

  /** Sends a request. Does not follow redirects. */
  Response send(HttpRequest request) throws IOException, InterruptedException;

  @Override
  void close();
}
