package gotourl.http;

import static gotourl.http.fixture.FrameClient.HEADERS;
import static gotourl.http.fixture.FrameClient.WHOLE;
import static gotourl.http.fixture.FrameClient.block;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.FrameClient;
import gotourl.http.handler.Router;
import gotourl.http.handler.TestRouter;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Status;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import gotourl.link.service.Shortener;
import gotourl.link.url.BasePath;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Keys;
import gotourl.support.MemoryStore;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests when an HTTP/2 connection sends its output. */
class Http2OutputTest {

  private final MemoryStore store = new MemoryStore();
  private final EventLoopContext loop =
      NoRecording.loop(new RequestStats(), NoRecording.clicks(), BasePath.NONE);
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Shortener shortener;
  private final Http2ServerConnection connection;

  Http2OutputTest() {
    BaseUrl base = BaseUrl.parse("goto.example");
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(base, Set.of()));
    shortener = new Shortener(store, policy, new Shortener.Options(7, true));
    Router router = TestRouter.of(store, shortener, base, policy);
    var _ = store.add(Keys.key("go"), "https://example.org/");
    Peer peer = Peer.of(null, false, TrustedProxies.NONE);
    connection =
        new Http2(router, Status.FOUND, ConnectionLimits.STANDARD)
            .install(channel.pipeline(), loop, ConnectionCloser.PLAIN, peer);
  }

  private void exchangeSettings() {
    receive(FrameClient.PREFACE.getBytes(ISO_8859_1));
    receive(FrameClient.frame(FrameClient.SETTINGS, 0, 0));
    takeSentBytes();
  }

  @AfterEach
  void close() {
    connection.abort();
    channel.finishAndReleaseAll();
    shortener.close();
    loop.release();
  }

  private void receive(byte[] bytes) {
    channel.writeInbound(Unpooled.wrappedBuffer(bytes));
  }

  private int takeSentBytes() {
    int bytes = 0;
    channel.runPendingTasks();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      bytes += out.readableBytes();
      out.release();
    }
    return bytes;
  }

  private void setWritable(boolean isWritable) {
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, isWritable);
    channel.runPendingTasks();
  }

  @Test
  void theSettingsWaitForTheClientsPreface() {
    assertThat(takeSentBytes()).isZero();
    receive(FrameClient.PREFACE.getBytes(ISO_8859_1));
    assertThat(takeSentBytes()).isPositive();
  }

  @Test
  void aClientThatWaitsForTheSettingsGetsThemAtTheNextTick() {
    connection.tick(loop.nowNanos());
    assertThat(takeSentBytes()).isPositive();
  }

  @Test
  void noFrameIsWrittenAfterAnIdleClientHasEndedTls() {
    exchangeSettings();
    channel.pipeline().fireUserEventTriggered(SslCloseCompletionEvent.SUCCESS);
    assertThat(takeSentBytes()).isZero();
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void responsesWaitUntilTheChannelIsWritable() {
    exchangeSettings();
    setWritable(false);
    assertThat(channel.config().isAutoRead()).isFalse();
    receive(FrameClient.frame(HEADERS, WHOLE, 1, block("GET", "/go")));
    receive(FrameClient.frame(HEADERS, WHOLE, 3, block("GET", "/go?x")));
    receive(FrameClient.frame(HEADERS, WHOLE, 5, block("GET", "/none")));
    assertThat(takeSentBytes()).isZero();
    setWritable(true);
    assertThat(channel.config().isAutoRead()).isTrue();
    assertThat(takeSentBytes()).isGreaterThan(3 * 50);
  }

  @Test
  void aRequestResetWhileWaitingIsNotAnswered() {
    exchangeSettings();
    setWritable(false);
    receive(FrameClient.frame(HEADERS, WHOLE, 1, block("GET", "/go")));
    receive(FrameClient.frame(FrameClient.RST_STREAM, 0, 1, FrameClient.number(8)));
    setWritable(true);
    assertThat(takeSentBytes()).isZero();
  }
}
