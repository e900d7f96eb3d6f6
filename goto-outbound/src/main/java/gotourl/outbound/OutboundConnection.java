package gotourl.outbound;

import gotourl.outbound.OutboundException.Kind;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.io.ManagedHttpClientConnection;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.ProtocolException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.ChunkedOutputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthOutputStream;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.SessionOutputBufferImpl;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.apache.hc.core5.http.io.HttpMessageParser;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.http.message.LazyLaxLineParser;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.io.Closer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 connection with limits on the response headers. Unlike the library's own, it never
 * logs what it transfers, which includes API keys.
 */
final class OutboundConnection extends DefaultBHttpClientConnection
    implements ManagedHttpClientConnection {

  /** The maximum number of informational responses, such as 103 Early Hints. */
  private static final int MAX_INTERIM_RESPONSES = 5;

  /** Why the body could not be sent. The server may still have responded without reading it. */
  private @Nullable IOException unsent;

  private boolean isFramed = true;

  OutboundConnection(PeerKind peer) {
    this(
        peer,
        Http1Config.custom()
            .setMaxLineLength(peer.maxHeaderBytes)
            .setMaxHeaderCount(peer.maxHeaders)
            .build());
  }

  private OutboundConnection(PeerKind peer, Http1Config limits) {
    super(limits, null, null, null, null, null, _ -> parser(peer, limits));
  }

  /** The library takes the end of the stream for the end of the headers, as browsers do. */
  private static HttpMessageParser<ClassicHttpResponse> parser(PeerKind peer, Http1Config limits) {
    // The default line parser rejects a whole response for a space before the colon of a header.
    var parser = new DefaultHttpResponseParser(limits, LazyLaxLineParser.INSTANCE, null);
    return peer == PeerKind.SITE ? parser : (buffer, in) -> parser.parse(buffer, failingAtEnd(in));
  }

  private static InputStream failingAtEnd(InputStream in) {
    return new FilterInputStream(in) {
      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        if (count < 0) {
          throw new NoHttpResponseException("the connection was lost");
        }
        return count;
      }
    };
  }

  /** The library would close the connection after a failed write, and lose an early response. */
  @Override
  public void sendRequestEntity(ClassicHttpRequest request) {
    HttpEntity entity = request.getEntity();
    try {
      flush();
      OutputStream socket = ensureOpen().getOutputStream();
      var buffer = new SessionOutputBufferImpl(Http1Config.DEFAULT.getBufferSize());
      long length = entity.getContentLength();
      OutputStream body =
          length < 0
              ? new ChunkedOutputStream(buffer, socket, 0)
              : new ContentLengthOutputStream(buffer, socket, length);
      entity.writeTo(body);
      body.close(); // This marks the body as complete, so it must not follow a failure.
    } catch (IOException e) {
      unsent = e;
    }
  }

  @Override
  public void flush() throws IOException {
    if (unsent == null) {
      super.flush();
    }
  }

  @Override
  public boolean isConsistent() {
    return unsent == null && isFramed;
  }

  @Override
  public ClassicHttpResponse receiveResponseHeader() throws HttpException, IOException {
    try {
      for (int i = 0; i <= MAX_INTERIM_RESPONSES; i++) {
        ClassicHttpResponse response = super.receiveResponseHeader();
        if (response.getCode() >= 200) {
          return response;
        }
      }
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("the status is 000", e);
    } catch (IOException e) {
      throw unsent == null ? e : unsent;
    }
    throw new OutboundException(Kind.CONNECTION, "the site sent only informational responses");
  }

  /** Reports an invalid length only when the body is read, because the status is often enough. */
  @Override
  public void receiveResponseEntity(ClassicHttpResponse response) throws IOException {
    dropRedundant(response, "Content-Length", List.of());
    dropRedundant(response, "Transfer-Encoding", List.of("", "identity"));
    try {
      super.receiveResponseEntity(response);
    } catch (HttpException e) {
      isFramed = false;
      response.setEntity(
          new EntityTemplate(
              -1,
              null,
              null,
              _ -> {
                throw new ClientProtocolException(e);
              }));
    }
  }

  /** Drops the repeated and meaningless values that some proxies add, and the library rejects. */
  private static void dropRedundant(
      ClassicHttpResponse response, String name, List<String> meaningless) {
    Header[] headers = response.getHeaders(name);
    response.removeHeaders(name);
    Stream.of(headers)
        .map(Header::getValue)
        .distinct()
        .filter(value -> meaningless.stream().noneMatch(value::equalsIgnoreCase))
        .forEach(value -> response.addHeader(name, value));
  }

  @Override
  public @Nullable Socket getSocket() {
    SocketHolder holder = getSocketHolder();
    return holder == null ? null : holder.getSocket();
  }

  /** Closes the socket below TLS, which never blocks. The library would reset the connection. */
  @Override
  public void close(CloseMode mode) {
    SocketHolder holder = getSocketHolder();
    if (holder != null) {
      Closer.closeQuietly(holder.getBaseSocket());
    }
    super.close(CloseMode.IMMEDIATE);
  }

  // The pool calls these two to restore a read timeout, and this connection has none.

  @Override
  public void passivate() {}

  @Override
  public void activate() {}
}
