package gotourl.http;

import gotourl.http.handler.Router;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.proxy.Peer;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionDecoder;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionEncoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2FrameReader;
import io.netty.handler.codec.http2.Http2PromisedRequestVerifier;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;

/**
 * Builds an {@link Http2ServerConnection} and sets the limits that Netty's codec enforces itself.
 */
final class Http2ConnectionBuilder
    extends AbstractHttp2ConnectionHandlerBuilder<Http2ServerConnection, Http2ConnectionBuilder> {

  /**
   * The maximum number of concurrent streams, which is more than the number of files that any page
   * loads. Additional streams are rejected with REFUSED_STREAM.
   */
  static final int MAX_STREAMS = 100;

  /**
   * Overhead that HTTP/2 counts for each field in addition to its name and value (RFC 9113, section
   * 10.5.1).
   */
  private static final int FIELD_OVERHEAD_BYTES = 32;

  /**
   * The maximum size of a request's headers. It is large enough for any request that is accepted
   * over HTTP/1. Requests with larger headers get a 431 response.
   */
  static final int MAX_HEADER_LIST_BYTES =
      ConnectionLimits.MAX_HEADER_BYTES + ConnectionLimits.MAX_HEADER_FIELDS * FIELD_OVERHEAD_BYTES;

  private static final int MAX_EMPTY_DATA = 2;

  /**
   * The maximum number of small CONTINUATION frames per header block. A legitimate client needs
   * only one, even for 16 KiB of headers.
   */
  private static final int MAX_SMALL_CONTINUATIONS = 16;

  private final Router router;
  private final Http2FrameEncoder frameEncoder;
  private final Http2Output output;
  private final EventLoopContext loop;
  private final ConnectionLimits limits;
  private final Peer peer;
  private final StreamResetLimiter resetLimiter;

  Http2ConnectionBuilder(
      Router router,
      Http2FrameEncoder frameEncoder,
      Http2Output output,
      EventLoopContext loop,
      ConnectionLimits limits,
      Peer peer) {
    this.peer = peer;
    this.router = router;
    this.frameEncoder = frameEncoder;
    this.output = output;
    this.loop = loop;
    this.limits = limits;
    this.resetLimiter = new StreamResetLimiter(loop.nowNanos());
    initialSettings(
        new Http2Settings()
            .maxConcurrentStreams(MAX_STREAMS)
            .maxHeaderListSize(MAX_HEADER_LIST_BYTES));
    decoderEnforceMaxRstFramesPerWindow(StreamResetLimiter.MAX, StreamResetLimiter.SECONDS);
    decoderEnforceMaxConsecutiveEmptyDataFrames(MAX_EMPTY_DATA);
    gracefulShutdownTimeoutMillis(limits.linger().toMillis());
    Http2Connection streams = streams();
    Http2ConnectionEncoder encoder =
        new DefaultHttp2ConnectionEncoder(streams, new DefaultHttp2FrameWriter());
    codec(decoder(streams, encoder), encoder);
  }

  /**
   * Creates the stream state with equal priority for all streams. Priorities are only advisory, and
   * Netty's priority tree is open to attack.
   */
  private static Http2Connection streams() {
    Http2Connection streams = new DefaultHttp2Connection(true, 0);
    UniformStreamByteDistributor alike = new UniformStreamByteDistributor(streams);
    streams.remote().flowController(new DefaultHttp2RemoteFlowController(streams, alike));
    return streams;
  }

  private Http2ConnectionDecoder decoder(Http2Connection streams, Http2ConnectionEncoder encoder) {
    boolean acknowledges = true;
    boolean validates = true;
    Http2FrameReader reader =
        new DefaultHttp2FrameReader(
            new DefaultHttp2HeadersDecoder(validates, MAX_HEADER_LIST_BYTES),
            MAX_SMALL_CONTINUATIONS);
    return new DefaultHttp2ConnectionDecoder(
        streams,
        encoder,
        new StrictFrameReader(reader, streams, resetLimiter),
        Http2PromisedRequestVerifier.ALWAYS_VERIFY,
        acknowledges,
        acknowledges,
        validates,
        validates);
  }

  @Override
  protected Http2ServerConnection build() {
    return super.build();
  }

  @Override
  protected Http2ServerConnection build(
      Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
    FrameFloodGuard floodGuard = new FrameFloodGuard(loop.nowNanos());
    Http2ResponseWriter writer =
        new Http2ResponseWriter(frameEncoder, output, loop, encoder, floodGuard);
    Http2RequestListener requests =
        new Http2RequestListener(router, loop, limits, decoder.connection(), writer, peer);
    return new Http2ServerConnection(
        decoder,
        encoder,
        settings,
        output,
        writer,
        requests,
        resetLimiter,
        floodGuard,
        loop,
        limits);
  }
}
