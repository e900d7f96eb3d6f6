package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.handler.Router;
import gotourl.http.handler.TestRouter;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Status;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import gotourl.http.proxy.TrustedProxiesTest;
import gotourl.http.proxy.UntrustedProxyWarning;
import gotourl.link.service.Shortener;
import gotourl.link.url.BasePath;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.EveryByte;
import gotourl.support.Keys;
import gotourl.support.MemoryStore;
import gotourl.support.RecordedClicks;
import gotourl.support.Seed;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the fast path, which serves simple redirects straight from the received bytes, without the
 * HTTP decoder. Any input must get the same responses and record the same clicks with and without
 * the fast path.
 */
class FastPathHandlerTest {

  private static final String PLAIN = "GET /go HTTP/1.1\r\nHost: a.b:80\r\nX-y: z\r\n\r\n";

  private static final String HEAD = "HEAD /go HTTP/1.1\r\nHost: a\r\n\r\n";

  private static final String QUERY =
      "GET /go?utm_source=a&qr=1 HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 192.0.2.1\r\n\r\n";
  private static final String BROWSER =
      String.join(
          "\r\n",
          "GET /a/b HTTP/1.1",
          "Host: localhost:3000",
          "Connection: keep-alive",
          "Upgrade-Insecure-Requests: 1",
          "User-Agent: Mozilla/5.0 (X11; Linux x86_64)",
          "Accept: text/html,application/xml;q=0.9,*/*;q=0.8",
          "Sec-Fetch-Site: none",
          "Referer: https://a.example/b",
          "Accept-Encoding: gzip, deflate",
          "Accept-Language: de,en;q=0.5",
          "Cookie: a=b; c=d",
          "",
          "");

  private static final List<String> PLAINS =
      List.of(
          PLAIN,
          BROWSER,
          HEAD,
          QUERY,
          "GET /go? HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /go?a=%zz?#{}|\\ HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a:80 \r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX_1.y: z\r\nContent-Type: a/b\r\nTrailer: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nAccept-Languagx: de\r\nSec-CH-UA-Platforx: a\r\nRefere: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 192.0.2.1\r\nx-forwarded-for: 10.0.0.2\r\n\r\n",
          "HEAD /a/b HTTP/1.1\r\nHost: localhost:3000\r\nAccept: */*\r\n\r\n",
          "GET /x HTTP/1.1\r\nhOST:a\r\n\r\n",
          "GET /-._~!$&'()*,;= HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nX:\r\nHOST:   127.0.0.1:\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nCONNECTION: Keep-Alive\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nREFERER:  a b  \r\nuser-agent:\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nDNT: 1\r\nUser-Agent: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nSec-GPC: 1\r\nReferer: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nDnt: 0\r\nReferer: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nSec-CH-UA: \"Brave\";v=\"143\" \r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nPurpose: other\r\nReferer: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 192.0.2.1\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\n" + "X: y\r\n".repeat(99) + "\r\n");

  /** Requests that each differ from a plain request in one way. */
  private static final List<String> UNUSUAL =
      List.of(
          "GET /old HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nSec-Purpose: prefetch;prerender\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX-Purpose: preview\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nSec-CH-UA: a\r\nSec-CH-UA: b\r\n\r\n",
          "GET /none HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /none HTTP/1.1\r\nHost: a\r\nAccept: text/html\r\n\r\n",
          "GET /go+ HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /go?x y HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /go?\u00c3\u00bc HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /none?utm_source=a HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /%67o HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /g\u00c3\u00bc HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET http://a/go HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET / HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /add HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /-/goto.css HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /robots.txt HTTP/1.1\r\nHost: a\r\n\r\n",
          "HEAD /none HTTP/1.1\r\nHost: a\r\n\r\n",
          "HEAD /go+ HTTP/1.1\r\nHost: a\r\n\r\n",
          "HEAD /add HTTP/1.1\r\nHost: a\r\n\r\n",
          "HEAD  /go HTTP/1.1\r\nHost: a\r\n\r\n",
          "HEAD /go HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n\r\nabc",
          "HEAD /go HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n",
          "HEAD /go HTTP/1.0\r\nHost: a\r\n\r\n",
          "head /go HTTP/1.1\r\nHost: a\r\n\r\n",
          "HEA /go HTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost:\ta\r\n\r\n",
          "GET /go\tHTTP/1.1\r\nHost: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX: y\r\r\n\r\n",
          "POST /go HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n\r\nabc",
          "POST /add HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nContent-Length: 43\r\n\r\n" + PLAIN,
          "GET /go HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n\r\nabc",
          "GET /go HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: gzip\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nSec-WebSocket-Key1: 1\r\nSec-WebSocket-Key2: 2\r\n\r\n12345678",
          "GET /go HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nExpect: 200-ok\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nConnection: keep-alive, close\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nConnection: keep-alive\r\nConnection: close\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nHost: a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nhost: b\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nReferer: a\r\nReferer: b\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nUser-Agent: a\r\nuser-agent: \r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nAccept-Language: a\r\nAccept-Language: b\r\n\r\n",
          "GET /go HTTP/1.1\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost:\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a, b\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: [::1]:80\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX: y\r\n z\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\n X: y\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost : a\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\n: y\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX: \ty\u00ff\r\n\r\n",
          "GET /go HTTP/1.1\nHost: a\n\n",
          "GET /go HTTP/1.0\r\nHost: a\r\n\r\n",
          "GET /go HTTP/1.0\r\nHost: a\r\nConnection: keep-alive\r\n\r\n",
          "GET /go HTTP/1.2\r\nHost: a\r\n\r\n",
          "GET  /go HTTP/1.1\r\nHost: a\r\n\r\n",
          "get /go HTTP/1.1\r\nHost: a\r\n\r\n",
          "\r\n" + PLAIN,
          "GET /go HTTP/1.1\r\nHost: a\r\n" + "X: y\r\n".repeat(100) + "\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX: " + "y".repeat(3_000) + "\r\n\r\n",
          "GET /go HTTP/1.1\r\nHost: a\r\nX: " + "y".repeat(17_000) + "\r\n\r\n",
          "GET /" + "x".repeat(300) + " HTTP/1.1\r\nHost: a\r\n\r\n");

  private static final Peer PROXY =
      Peer.of(address("10.0.0.1"), false, TrustedProxies.parse("10.0.0.0/8"));

  private final MemoryStore store = new MemoryStore();
  private final Shortener shortener;
  private final Router router;
  private final Http1Encoder encoder = new Http1Encoder(Status.FOUND);
  private final RecordedClicks clicks = new RecordedClicks();
  private final RequestStats stats = new RequestStats();
  private final ClickRecorder recorder =
      new ClickRecorder(
          clicks.rings().newRing(), stats, List.of(), new UntrustedProxyWarning(System::nanoTime));
  private final EventLoopContext loop = NoRecording.loop(stats, recorder, BasePath.NONE);

  FastPathHandlerTest() {
    BaseUrl base = BaseUrl.parse("goto.example");
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(base, Set.of()));
    shortener = new Shortener(store, policy, new Shortener.Options(7, true));
    router = router(base, policy, Optional.empty());
    for (String code : List.of("go", "x", "a/b", "g\u00fc", "-._~!$&'()*,;=")) {
      var _ = store.add(Keys.key(code), "https://example.org/" + code.length());
    }
    var _ = store.add(Keys.key("old"), "javascript:alert(1)");
  }

  private Router router(BaseUrl base, UrlPolicy policy, Optional<Rate> limit) {
    return TestRouter.of(store, shortener, base, policy, limit);
  }

  @AfterEach
  void close() {
    shortener.close();
    loop.release();
  }

  @Test
  void aPlainRequestNeverReachesTheDecoder() {
    for (String plain : PLAINS) {
      try (InMemoryConnection conversation = conversation(true)) {
        conversation.receive(PLAIN + plain);
        assertThat(conversation.decodedBytes()).as(plain).isZero();
        assertThat(clicks.take()).as(plain).isNotEmpty();
        assertThat(conversation.output())
            .as(plain)
            .matches("(?s)(HTTP/1.1 302 Found\\r\\n.*){2}<open>");
      }
    }
  }

  @Test
  void onlyRequestsBelowTheBasePathTakeTheFastPath() {
    BaseUrl base = BaseUrl.parse("goto.example/s");
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(base, Set.of()));
    EventLoopContext context = NoRecording.loop(stats, recorder, base.path());
    try (InMemoryConnection conversation =
        new InMemoryConnection(router(base, policy, Optional.empty()), encoder, context, true)) {
      conversation.receive((PLAIN + HEAD).replace("/go", "/s/go") + PLAIN);
      assertThat(conversation.decodedBytes()).isEqualTo(PLAIN.length());
      assertThat(conversation.output())
          .containsSubsequence("302 Found", "302 Found", "404 Not Found");
    } finally {
      context.release();
    }
  }

  @Test
  void anyOtherRequestReachesTheDecoderIntact() {
    for (String unusual : UNUSUAL) {
      try (InMemoryConnection conversation = conversation(true)) {
        conversation.receive(PLAIN + unusual);
        assertThat(conversation.decodedBytes()).as(unusual).isEqualTo(unusual.length());
      }
    }
  }

  @Test
  void aRateLimitedClientIsNotRedirectedByTheFastPath() {
    BaseUrl base = BaseUrl.parse("goto.example");
    Router strict =
        router(
            base,
            new UrlPolicy(new UrlPolicy.Options(base, Set.of())),
            Optional.of(new Rate(1, Duration.ofHours(1))));
    Peer out = Peer.of(address("203.0.113.7"), false, TrustedProxies.NONE);
    Peer other = Peer.of(address("203.0.113.8"), false, TrustedProxies.NONE);
    try (InMemoryConnection first = new InMemoryConnection(strict, encoder, loop, true, out);
        InMemoryConnection second = new InMemoryConnection(strict, encoder, loop, true, out);
        InMemoryConnection third = new InMemoryConnection(strict, encoder, loop, true, other)) {
      String unknown = "GET /none HTTP/1.1\r\nHost: a\r\n\r\n";
      first.receive(PLAIN + unknown + PLAIN);
      assertThat(first.output()).matches("(?s)HTTP/1.1 302 .*HTTP/1.1 404 .*HTTP/1.1 429 .*<open>");
      second.receive(PLAIN);
      second.receive(HEAD);
      assertThat(second.output()).matches("(?s)HTTP/1.1 429 .*HTTP/1.1 429 .*<open>");
      third.receive(PLAIN);
      assertThat(third.output()).startsWith("HTTP/1.1 302 ");
      assertThat(third.decodedBytes()).isZero();
    }
  }

  @Test
  void aRateLimitedClientDoesNotSlowDownOthersBehindTheSameProxy() {
    BaseUrl base = BaseUrl.parse("goto.example");
    Router strict =
        router(
            base,
            new UrlPolicy(new UrlPolicy.Options(base, Set.of())),
            Optional.of(new Rate(1, Duration.ofHours(1))));
    String request = "GET /%s HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 203.0.113.%d\r\n\r\n";
    try (InMemoryConnection limited = new InMemoryConnection(strict, encoder, loop, true, PROXY);
        InMemoryConnection other = new InMemoryConnection(strict, encoder, loop, true, PROXY)) {
      limited.receive(request.formatted("none", 7));
      limited.receive(request.formatted("go", 7));
      other.receive(request.formatted("go", 8));

      assertThat(limited.output()).matches("(?s)HTTP/1.1 404 .*HTTP/1.1 429 .*<open>");
      assertThat(other.output()).startsWith("HTTP/1.1 302 ");
      assertThat(other.decodedBytes()).isZero();
    }
  }

  private static InetSocketAddress address(String text) {
    return new InetSocketAddress(TrustedProxiesTest.ip(text), 4711);
  }

  @Test
  void aStrayByteAfterADecodedRequestIsRefusedOnBothPaths() {
    for (String stray : List.of("\r", "\n", " ", "\0")) {
      assertSameOnBothPaths(PLAIN.replace("/go", "/none") + stray, PLAIN);
    }
  }

  @Test
  void aHeaderWithTheHashCodeOfContentLengthMayBeRepeated() {
    assertSameOnBothPaths(PLAIN.replace("X-y: z\r\n", "content-lengv*: 1\r\n".repeat(2)));
  }

  @Test
  void everyRequestGetsTheSameResponseOnBothPaths() {
    for (String other : all()) {
      assertSameOnBothPaths(other);
      assertSameOnBothPaths(PLAIN + other);
      assertSameOnBothPaths(other + PLAIN);
      assertSameOnBothPaths(PLAIN, other, BROWSER);
    }
  }

  @Test
  @Tag("slow")
  void everySingleByteMutationGetsTheSameResponseOnBothPaths() {
    for (String request : List.of(PLAIN, BROWSER, HEAD, QUERY)) {
      for (int at : EveryByte.offsets(0, request.length()).toArray()) {
        String before = request.substring(0, at);
        assertSameOnBothPaths(before + request.substring(at + 1) + PLAIN);
        for (char c = 0; c < 0x100; c++) {
          // To save time, the longer requests are mutated only with characters that are significant
          // to a parser.
          if (request.length() <= PLAIN.length()
              || "\0\t\n\r :;,/?%+\u007f\u0080\u00ffAh".indexOf(c) >= 0) {
            assertSameOnBothPaths(before + c + request.substring(at + 1) + PLAIN);
            assertSameOnBothPaths(before + c + request.substring(at) + PLAIN);
          }
        }
      }
    }
  }

  @Test
  void aRequestSplitAnywhereGetsTheSameResponseOnBothPaths() {
    for (String other : all().stream().filter(text -> text.length() < 500).toList()) {
      String three = PLAIN + other + PLAIN;
      for (int at : EveryByte.offsets(1, three.length()).toArray()) {
        assertSameOnBothPaths(three.substring(0, at), three.substring(at));
      }
    }
  }

  @Test
  @Tag("slow")
  void mixedRequestsGetTheSameResponsesOnBothPaths() {
    Random random =
        new Random(Seed.next("ShortcutTest.mixedRequestsGetTheSameResponsesOnBothPaths"));
    for (int round = Seed.rounds(3_000, 1_000_000); round > 0; round--) {
      StringBuilder mixture = new StringBuilder();
      for (int i = 1 + random.nextInt(5); i > 0; i--) {
        List<String> from = random.nextBoolean() ? PLAINS : UNUSUAL;
        mixture.append(from.get(random.nextInt(from.size())));
      }
      for (int i = random.nextInt(3); i > 0; i--) {
        mixture.setCharAt(random.nextInt(mixture.length()), (char) random.nextInt(0x100));
      }
      assertSameOnBothPaths(pieces(mixture.toString(), random));
    }
  }

  static List<String> all() {
    return Stream.concat(PLAINS.stream(), UNUSUAL.stream()).toList();
  }

  private static String[] pieces(String text, Random random) {
    List<Integer> cuts = new ArrayList<>(List.of(0, text.length()));
    for (int i = random.nextInt(4); i > 0; i--) {
      cuts.add(random.nextInt(text.length()));
    }
    cuts.sort(null);
    String[] pieces = new String[cuts.size() - 1];
    for (int i = 0; i < pieces.length; i++) {
      pieces[i] = text.substring(cuts.get(i), cuts.get(i + 1));
    }
    return pieces;
  }

  /**
   * Asserts that the server responds identically with and without the fast path. The pieces are
   * delivered one at a time, and then all together. The output is also compared after the header
   * timeout and the idle timeout have passed.
   */
  private void assertSameOnBothPaths(String... pieces) {
    assertThat(output(true, false, pieces))
        .as(() -> Arrays.toString(pieces))
        .isEqualTo(output(false, false, pieces));
    if (pieces.length > 1) {
      assertThat(output(true, true, pieces))
          .as(() -> Arrays.toString(pieces))
          .isEqualTo(output(false, true, pieces));
    }
  }

  private List<String> output(boolean fastPath, boolean together, String... pieces) {
    List<String> output = new ArrayList<>();
    var _ = clicks.take();
    try (InMemoryConnection conversation = conversation(fastPath)) {
      if (together) {
        conversation.receive(pieces);
      } else {
        for (String piece : pieces) {
          conversation.receive(piece);
          output.add(conversation.output());
        }
      }
      output.add(conversation.output());
      for (Duration time :
          List.of(ConnectionLimits.STANDARD.header(), ConnectionLimits.STANDARD.idle())) {
        conversation.advance(time.plusMillis(1));
        output.add(conversation.output());
      }
    }
    for (var click : clicks.take()) {
      output.add(click + " " + new TreeMap<>(clicks.lastOptional()));
    }
    return output;
  }

  private InMemoryConnection conversation(boolean fastPath) {
    return new InMemoryConnection(router, encoder, loop, fastPath, PROXY);
  }
}
