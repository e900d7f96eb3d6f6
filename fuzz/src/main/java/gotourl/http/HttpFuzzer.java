package gotourl.http;

import static gotourl.http.fixture.FrameClient.CONTINUATION;
import static gotourl.http.fixture.FrameClient.DATA;
import static gotourl.http.fixture.FrameClient.END_HEADERS;
import static gotourl.http.fixture.FrameClient.END_STREAM;
import static gotourl.http.fixture.FrameClient.HEADERS;
import static gotourl.http.fixture.FrameClient.WHOLE;
import static gotourl.http.fixture.FrameClient.block;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.accesslog.AccessLog;
import gotourl.accesslog.AccessLogFormat;
import gotourl.accesslog.RequestRing;
import gotourl.fuzz.FuzzTarget;
import gotourl.http.fixture.FrameClient;
import gotourl.http.handler.InMemoryServer;
import gotourl.http.handler.Router;
import gotourl.http.message.BrowserSignals;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.ConnectionMemory;
import gotourl.http.message.Request;
import gotourl.http.message.Status;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import gotourl.http.proxy.UntrustedProxyWarning;
import gotourl.link.url.BasePath;
import gotourl.support.RecordedClicks;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Compares the fast paths with Netty's decoders. The first byte of an input selects its format:
 * {@code 2} for HTTP/2 frames, {@code h} for the names and values of HTTP/2 headers separated by
 * vertical bars, and anything else for HTTP/1. The byte 0xFE starts a new read, except after the
 * selector {@code b}, where it is a wildcard.
 */
final class HttpFuzzer implements FuzzTarget {
  private static final String NEXT_READ = "\u00fe";
  private static final Peer PROXY =
      Peer.of(
          new InetSocketAddress(InetAddress.ofLiteral("10.0.0.1"), 1),
          false,
          TrustedProxies.parse("10.0.0.0/8"));

  private final Router router = new InMemoryServer().newRouter();
  private final Http1Encoder encoder = new Http1Encoder(Status.FOUND);
  private final RecordedClicks clicks = new RecordedClicks();
  private final RequestStats stats = new RequestStats();
  private final ClickRecorder recorder =
      new ClickRecorder(
          clicks.rings().newRing(), stats, List.of(), new UntrustedProxyWarning(System::nanoTime));
  private final EventLoopContext loop = newLoop(null);

  /** An access log turns off the fast path of HTTP/2. This one is never written. */
  private final EventLoopContext loggingLoop =
      newLoop(
          new AccessLog(
                  () -> {
                    throw new AssertionError("the log is not started");
                  },
                  AccessLogFormat.JSON)
              .newRing());

  private final List<LogRecord> errors = new ArrayList<>();

  /** The responses on a connection, and the clicks that it recorded. */
  private record Outcome(String responses, List<Object> clicks) {}

  HttpFuzzer() throws IOException {
    Logger.getLogger("")
        .addHandler(
            new Handler() {
              @Override
              public void publish(LogRecord entry) {
                if (entry.getLevel().equals(Level.SEVERE)) {
                  errors.add(entry);
                }
              }

              @Override
              public void flush() {}

              @Override
              public void close() {}
            });
  }

  private EventLoopContext newLoop(@Nullable RequestRing log) {
    return new EventLoopContext(
        stats,
        new RequestLog(log, Status.FOUND, Request::uri),
        recorder,
        new ConnectionMemory(),
        new ConnectionLimiter(Integer.MAX_VALUE),
        new EmbeddedChannel().eventLoop(),
        BasePath.NONE,
        router::prefetch);
  }

  @Override
  public List<byte[]> seeds() {
    List<String> seeds = new ArrayList<>();
    for (String request : FastPathHandlerTest.all()) {
      seeds.add(
          "1"
              + request.replace("/go", "/docs").replace("/a/b", "/menu/b?a=1")
              + NEXT_READ
              + "GET /food HTTP/1.1\r\nHost: a\r\n\r\n");
    }
    seeds.add(
        "1POST /add HTTP/1.1\r\nHost: go.example\r\nTransfer-Encoding: chunked\r\n\r\n1;a=b\r\nc\r\n0\r\nA: b\r\n"
            + NEXT_READ
            + "C: d\r\n\r\n");
    seeds.add(
        "1GET /none HTTP/1.1\r\nHost: a\r\n\r\n\r\n"
            + NEXT_READ
            + "GET /docs HTTP/1.1\r\nHost: a\r\n\r\n");
    for (String field :
        List.of(
            "referer|https://a.example/",
            "user-agent|a|user-agent|b",
            "accept-language|de-CH",
            "x-forwarded-for|192.0.2.1",
            "host|h",
            "expect|100-continue",
            "content-length|0",
            "dnt|1",
            "sec-purpose|prefetch",
            "origin|https://app.example",
            "te|trailers")) {
      seeds.add("h:method|GET|:scheme|http|:path|/menu|:authority|h|" + field);
    }
    for (String part : List.of("docs", "q=1", "example", "80", "Name", "value")) {
      seeds.add(
          "bGET /docs?q=1 HTTP/1.1\r\nHost: go.example:80\r\nName: value\r\n\r\n"
              .replace(part, part + NEXT_READ));
    }
    String get = frame(HEADERS, WHOLE, 3, block("GET", "/docs"));
    String post =
        frame(HEADERS, END_HEADERS, 1, block("POST", "/add", "content-length", "1"))
            + frame(DATA, 0, 1, new byte[1]);
    for (String frames :
        List.of(
            get,
            frame(DATA, END_STREAM, 1),
            frame(HEADERS, WHOLE, 1, block(List.of("a", "b"))),
            frame(FrameClient.RST_STREAM, 0, 1, FrameClient.number(8)),
            frame(FrameClient.WINDOW_UPDATE, 0, 1, FrameClient.number(8)),
            frame(FrameClient.SETTINGS, 0, 0, new byte[] {0, 4, 0, 0, 0, 1})
                + frame(DATA, END_STREAM, 1),
            frame(FrameClient.PRIORITY, 0, 1, new byte[5]),
            frame(FrameClient.PING, 0, 0, new byte[8]),
            frame(FrameClient.GOAWAY, 0, 0, new byte[8]),
            frame(HEADERS, END_STREAM, 5)
                + frame(CONTINUATION, END_HEADERS, 5, block("OPTIONS", "*")))) {
      seeds.add("2" + post + frames + NEXT_READ + get);
    }
    return seeds.stream().map(seed -> seed.getBytes(ISO_8859_1)).toList();
  }

  private static String frame(int type, int flags, int stream, byte... payload) {
    return new String(FrameClient.frame(type, flags, stream, payload), ISO_8859_1);
  }

  @Override
  public void check(byte[] input) throws Http2Exception {
    String text = new String(input, ISO_8859_1);
    // Another thread builds robots.txt, and an embedded channel is not thread-safe.
    if (text.isEmpty() || text.replace(NEXT_READ, "").contains("robots")) {
      return;
    }
    errors.clear();
    var _ = clicks.take();
    String[] reads = text.substring(1).split(NEXT_READ, 64);
    switch (input[0]) {
      case '2' -> assertThat(http2(loop, reads)).isEqualTo(http2(loggingLoop, reads));
      case 'b' -> checkEveryByte(text.substring(1, Math.min(text.length(), 200)));
      case 'h' -> checkHeaders(List.of(text.substring(1).split("\\|", -1)));
      default -> {
        String whole = String.join("", reads);
        checkParser(whole);
        Outcome decoded = http1(false, reads);
        assertThat(http1(true, reads)).as("with the fast path").isEqualTo(decoded);
        assertThat(http1(true, whole).clicks).as("in one read").isEqualTo(decoded.clicks);
      }
    }
    if (!errors.isEmpty()) {
      throw new AssertionError(errors.getFirst().getMessage(), errors.getFirst().getThrown());
    }
  }

  /** The decoder reads each request that the fast path accepts in the same way, to the same end. */
  private void checkParser(String text) {
    FastPathRequest fast = loop.fastPathRequest();
    fast.load(buffer(text));
    for (int start = 0; fast.next(); start = fast.end()) {
      RequestDecoder decoder = new RequestDecoder(() -> {});
      EmbeddedChannel channel = new EmbeddedChannel(decoder);
      channel.writeInbound(buffer(text.substring(start, fast.end() - 1)));
      assertThat(channel.inboundMessages()).isEmpty();
      channel.writeInbound(buffer(text.substring(fast.end() - 1, fast.end())));
      HttpRequest head = channel.readInbound();
      assertThat(RequestCheck.refusal(head)).isNull();
      assertThat(channel.inboundMessages()).containsExactly(LastHttpContent.EMPTY_LAST_CONTENT);
      assertThat(HttpUtil.isKeepAlive(head)).isTrue();
      channel.finishAndReleaseAll();

      Request strict = Request.of(head, PROXY);
      assertThat(fast.isHead() ? "HEAD" : "GET").isEqualTo(strict.method().name());
      assertThat(fast.path()).isEqualTo(strict.path());
      assertThat(fast.query()).isEqualTo(strict.query());
      assertThat(fast.forwardedFor()).isEqualTo(strict.header(Peer.FORWARDED_FOR));
      assertThat(fast.isPrefetch()).isEqualTo(BrowserSignals.isPrefetch(strict));
      assertThat(fast.hasOptedOut()).isEqualTo(BrowserSignals.hasOptedOut(strict));
      assertThat(fast.domain(router.domains(), new LastHostCache()))
          .isEqualTo(router.domains().forHost(strict.host()).domain());
      for (String name : head.headers().names()) {
        assertThat(fast.header(name)).isEqualTo(strict.header(name));
      }
    }
  }

  /** The fast path classifies bytes without branches, so coverage cannot guide the fuzzer there. */
  private void checkEveryByte(String text) {
    for (int value = 0; value < 256 && text.contains(NEXT_READ); value++) {
      checkParser(text.replace(NEXT_READ, Character.toString(value)));
    }
  }

  /** No header with a line break or a NUL reaches a handler (RFC 9113, section 8.2.1). */
  private void checkHeaders(List<String> parts) throws Http2Exception {
    List<String> fields = parts.subList(0, parts.size() / 2 * 2);
    String request = frame(HEADERS, WHOLE, 1, block(fields));
    Outcome outcome = http2(loop, request);
    assertThat(outcome).isEqualTo(http2(loggingLoop, request));
    if (!outcome.clicks.isEmpty()) {
      assertThat(String.join("|", fields)).doesNotContain("\r", "\n", "\0");
    }
  }

  private Outcome http1(boolean fastPath, String... reads) {
    try (var connection = new InMemoryConnection(router, encoder, loop, fastPath, PROXY)) {
      for (String read : reads) {
        if (!read.isEmpty()) {
          connection.receive(read);
        }
      }
      return outcome(connection.output());
    }
  }

  private Outcome http2(EventLoopContext context, String... reads) throws Http2Exception {
    EmbeddedChannel channel = new InMemoryConnection.Channel();
    Http2ServerConnection connection =
        new Http2(router, Status.FOUND, ConnectionLimits.STANDARD)
            .install(channel.pipeline(), context, ConnectionCloser.PLAIN, PROXY);
    try {
      channel.writeInbound(buffer(FrameClient.PREFACE + frame(FrameClient.SETTINGS, 0, 0)));
      for (int i = 0; i < reads.length && channel.isOpen(); i++) {
        channel.writeInbound(buffer(reads[i]));
      }
      ByteBuf output = Unpooled.buffer();
      channel.outboundMessages().forEach(bytes -> output.writeBytes((ByteBuf) bytes));
      return outcome(describe(output));
    } finally {
      connection.abort();
      channel.finishAndReleaseAll();
    }
  }

  /** Lists the server's frames, and checks that no response continues after its end. */
  private static String describe(ByteBuf output) throws Http2Exception {
    StringBuilder frames = new StringBuilder();
    Set<Integer> ended = new HashSet<>();
    var hpack = new DefaultHttp2HeadersDecoder(true, 1 << 20);
    ByteBuf block = Unpooled.buffer();
    while (output.isReadable()) {
      int length = output.readUnsignedMedium();
      int type = output.readByte();
      int flags = output.readByte();
      int stream = output.readInt();
      ByteBuf payload = output.readSlice(length);
      if (type == HEADERS || type == DATA) {
        assertThat(ended).doesNotContain(stream);
        if ((flags & END_STREAM) != 0) {
          ended.add(stream);
        }
      }
      frames.append('\n').append(List.of(type, flags, stream));
      if (type == HEADERS || type == CONTINUATION) {
        block.writeBytes(payload);
        if ((flags & END_HEADERS) != 0) {
          frames.append(hpack.decodeHeaders(stream, block).set("date", ""));
        }
      } else {
        // The debug text of GOAWAY varies with Netty's choice of buffers.
        frames.append(payload.toString(0, type == FrameClient.GOAWAY ? 8 : length, ISO_8859_1));
      }
    }
    return frames.toString();
  }

  private Outcome outcome(String responses) {
    List<Object> recorded = new ArrayList<>(clicks.take());
    if (!recorded.isEmpty()) {
      recorded.add(clicks.lastOptional());
    }
    return new Outcome(responses, recorded);
  }

  private static ByteBuf buffer(String bytes) {
    return Unpooled.wrappedBuffer(bytes.getBytes(ISO_8859_1));
  }
}
