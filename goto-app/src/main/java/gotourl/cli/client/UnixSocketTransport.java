package gotourl.cli.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.IdentityInputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.jspecify.annotations.Nullable;

/**
 * HTTP/1.1 over a Unix domain socket, which Java's HTTP client does not support. Opens a connection
 * for each request.
 */
final class UnixSocketTransport implements HttpTransport {

  /** Limits for the response header, far above what a Goto server sends. */
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(64 * 1024).setMaxHeaderCount(100).build();

  private final UnixDomainSocketAddress address;

  UnixSocketTransport(Path socket) {
    this.address = UnixDomainSocketAddress.of(socket);
  }

  @Override
  public Response send(HttpRequest request) throws IOException {
    SocketChannel channel = connect();
    CompletableFuture<Boolean> timeout = new CompletableFuture<>();
    request
        .timeout()
        .ifPresent(duration ->
            timeout.completeOnTimeout(true, duration.toMillis(), TimeUnit.MILLISECONDS));
    var _ = timeout.thenAccept(isOver -> closeIf(isOver, channel));
    try {
      @Nullable IOException unsent = write(request, channel);
      return read(channel, unsent);
    } catch (IOException e) {
      channel.close();
      throw timeout.isDone() ? new HttpTimeoutException("no response from " + address) : e;
    } finally {
      timeout.complete(false);
    }
  }

  private SocketChannel connect() throws IOException {
    try {
      return SocketChannel.open(address);
    } catch (IOException e) {
      ConnectException refused = new ConnectException(address + ": " + e.getMessage());
      refused.initCause(e);
      throw refused;
    }
  }

  /** Closes the channel after a timeout, which makes blocked reads and writes fail. */
  private static void closeIf(boolean isOver, SocketChannel channel) {
    if (isOver) {
      try {
        channel.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * Sends the request and returns {@code null} on success. A write error is returned rather than
   * thrown, because a server may respond without reading the whole request.
   */
  private static @Nullable IOException write(HttpRequest request, SocketChannel channel) {
    try {
      Flow.@Nullable Publisher<ByteBuffer> body = null;
      long length = 0;
      if (request.bodyPublisher().isPresent()) {
        body = request.bodyPublisher().get();
        length = request.bodyPublisher().get().contentLength();
      }
      writeAll(channel, ByteBuffer.wrap(header(request, length).getBytes(ISO_8859_1)));
      if (body != null && length != 0) {
        BodyWriter writer = new BodyWriter(channel, length < 0);
        body.subscribe(writer);
        writer.await();
      }
      return null;
    } catch (IOException e) {
      return e;
    }
  }

  private static String header(HttpRequest request, long length) {
    String query = request.uri().getRawQuery();
    StringBuilder header =
        new StringBuilder(request.method())
            .append(' ')
            .append(request.uri().getRawPath())
            .append(query == null ? "" : "?" + query)
            .append(" HTTP/1.1\r\nHost: ")
            .append(request.uri().getRawAuthority())
            .append("\r\nConnection: close\r\n");
    if (length < 0) {
      header.append("Transfer-Encoding: chunked\r\n");
    } else if (length > 0 || request.method().equals("POST")) {
      header.append("Content-Length: ").append(length).append("\r\n");
    }
    request
        .headers()
        .map()
        .forEach((name, values) ->
            values.forEach(value -> header.append(name).append(": ").append(value).append("\r\n")));
    return header.append("\r\n").toString();
  }

  private static void writeAll(SocketChannel channel, ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
  }

  private static Response read(SocketChannel channel, @Nullable IOException unsent)
      throws IOException {
    try {
      return new ResponseReader(channel).response();
    } catch (IOException e) {
      throw unsent == null ? e : unsent;
    }
  }

  @Override
  public void close() {}

  /** Feeds HttpCore's parsers, and throws if the connection ends in the middle of a response. */
  private static final class ResponseReader extends FilterInputStream {

    private final SessionInputBufferImpl buffer =
        new SessionInputBufferImpl(LIMITS.getBufferSize(), LIMITS.getMaxLineLength());
    private boolean endsWithConnection;

    ResponseReader(SocketChannel channel) {
      super(Channels.newInputStream(channel));
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      int count = super.read(into, from, length);
      if (count < 0 && !endsWithConnection) {
        throw new EOFException("the connection was lost");
      }
      return count;
    }

    Response response() throws IOException {
      try {
        HttpResponse response;
        do {
          response = new DefaultHttpResponseParser(LIMITS).parse(buffer, this);
        } while (response.getCode() < 200);
        Map<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Header header : response.getHeaders()) {
          fields.computeIfAbsent(header.getName(), _ -> new ArrayList<>()).add(header.getValue());
        }
        return new Response(
            response.getCode(), HttpHeaders.of(fields, (_, _) -> true), body(response));
      } catch (HttpException e) {
        throw new IOException("invalid HTTP header", e);
      }
    }

    private InputStream body(HttpResponse response) throws HttpException {
      long length =
          response.getCode() == 204
              ? 0
              : DefaultContentLengthStrategy.INSTANCE.determineLength(response);
      endsWithConnection = length == ContentLengthStrategy.UNDEFINED;
      InputStream framed;
      if (endsWithConnection) {
        framed = new IdentityInputStream(buffer, this);
      } else if (length == ContentLengthStrategy.CHUNKED) {
        framed = new ChunkedInputStream(buffer, this, LIMITS);
      } else {
        framed = new ContentLengthInputStream(buffer, this, length);
      }
      return new FilterInputStream(framed) {
        @Override
        public void close() throws IOException {
          ResponseReader.this.close(); // HttpCore would read the rest of the body first.
        }
      };
    }
  }

  private static final class BodyWriter implements Flow.Subscriber<ByteBuffer> {

    private final SocketChannel channel;
    private final boolean isChunked;
    private final CompletableFuture<@Nullable IOException> end = new CompletableFuture<>();
    private Flow.@Nullable Subscription subscription;

    BodyWriter(SocketChannel channel, boolean isChunked) {
      this.channel = channel;
      this.isChunked = isChunked;
    }

    @Override
    public void onSubscribe(Flow.Subscription begun) {
      subscription = begun;
      begun.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(ByteBuffer bytes) {
      if (end.isDone() || !bytes.hasRemaining()) {
        return;
      }
      try {
        if (isChunked) {
          writeAscii(Integer.toHexString(bytes.remaining()) + "\r\n");
        }
        writeAll(channel, bytes);
        if (isChunked) {
          writeAscii("\r\n");
        }
      } catch (IOException e) {
        end.complete(e);
        if (subscription != null) {
          subscription.cancel();
        }
      }
    }

    private void writeAscii(String text) throws IOException {
      writeAll(channel, ByteBuffer.wrap(text.getBytes(ISO_8859_1)));
    }

    @Override
    public void onError(Throwable cause) {
      end.complete(cause instanceof IOException e ? e : new IOException(cause));
    }

    @Override
    public void onComplete() {
      try {
        if (isChunked && !end.isDone()) {
          writeAscii("0\r\n\r\n");
        }
        end.complete(null);
      } catch (IOException e) {
        end.complete(e);
      }
    }

    void await() throws IOException {
      IOException fault = end.join();
      if (fault != null) {
        throw fault;
      }
    }
  }
}
