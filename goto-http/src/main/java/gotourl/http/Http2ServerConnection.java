package gotourl.http;

import static io.netty.handler.codec.http2.Http2Error.ENHANCE_YOUR_CALM;
import static io.netty.handler.codec.http2.Http2Error.INTERNAL_ERROR;
import static io.netty.handler.codec.http2.Http2Error.NO_ERROR;

import gotourl.http.EventLoopContext.TimedConnection;
import gotourl.http.IdleConnections.Use;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.ConnectionMemory;
import gotourl.http.message.Request;
import gotourl.http.message.StandardResponses;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Exception.HeaderListSizeException;
import io.netty.handler.codec.http2.Http2Exception.StreamException;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/2 connection: extends Netty's codec with timeouts, a limit on control frames, and a
 * graceful close. {@link Http2RequestListener} handles the requests on its streams. Confined to its
 * event loop.
 *
 * <pre>
 *   OPEN ── GOAWAY: idle, drained, client shut its side ──▶ ENDING ── last answer ──▶ CLOSED
 *     └──── GOAWAY: connection error; or close_notify while it is idle ────────────────▲
 * </pre>
 */
final class Http2ServerConnection extends Http2ConnectionHandler implements TimedConnection {

  private static final Logger LOG = System.getLogger(Http2ServerConnection.class.getName());

  /**
   * If flow control blocks more responses than this, the shorter flood timeout replaces the write
   * stall timeout. Browsers open large flow-control windows in advance, so a client that blocks
   * this many responses is probably abusive rather than slow.
   */
  static final int MAX_HELD = 16;

  /** The heap bytes that HTTP/2 adds to a new connection. */
  private static final int CODEC_FOOTPRINT = 4_608;

  /**
   * The maximum number of fields in HPACK's 4 KiB table. Any received field may have been added to
   * it.
   */
  private static final int MAX_TABLE_FIELDS = 120;

  /** The interval between checks of whether a half-closed client is still connected. */
  private static final long PROBE_NANOS = Duration.ofSeconds(1).toNanos();

  private enum Phase {
    OPEN,
    ENDING,
    CLOSED
  }

  private final Http2Output output;
  private final Http2ResponseWriter writer;
  private final Http2RequestListener requests;
  private final StreamResetLimiter resetLimiter;
  private final EventLoopContext loop;
  private final ConnectionLimits limits;
  private final FrameFloodGuard floodGuard;
  private final StallDetector stall = new StallDetector();
  private final ConnectionMemory.Account codecAccount;
  private final IdleConnections.Entry idle;

  private Phase phase = Phase.OPEN;
  private long probedNanos;

  /** When the client was told of the shutdown. */
  private long drainedNanos;

  /** The number of closed streams when the connection last became idle. */
  private long streamsWhenIdle;

  private @Nullable ChannelHandlerContext channel;

  Http2ServerConnection(
      Http2ConnectionDecoder decoder,
      Http2ConnectionEncoder encoder,
      Http2Settings settings,
      Http2Output output,
      Http2ResponseWriter writer,
      Http2RequestListener requests,
      StreamResetLimiter resetLimiter,
      FrameFloodGuard floodGuard,
      EventLoopContext loop,
      ConnectionLimits limits) {
    super(decoder, encoder, settings);
    this.output = output;
    this.writer = writer;
    this.requests = requests;
    this.resetLimiter = resetLimiter;
    this.loop = loop;
    this.limits = limits;
    this.probedNanos = loop.nowNanos();
    this.floodGuard = floodGuard;
    this.codecAccount = loop.memory().open();
    this.idle = loop.idle().track(this::tryCloseNow);
    decoder.frameListener(requests);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
    channel = ctx;
    writer.begin(ctx);
    super.handlerAdded(ctx);
    loop.opened(this);
    updateIdle();
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext ctx) throws Exception {
    super.handlerRemoved0(ctx);
    loop.closed(this);
    idle.close();
    requests.account().close();
    codecAccount.close();
  }

  // The following methods read from the connection.

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
    ByteBuf bytes = (ByteBuf) message;
    loop.stats().beginRead();
    if (phase == Phase.CLOSED) {
      bytes.release();
    } else if (floodGuard.check(bytes, loop.nowNanos())) {
      requests.countUndecoded(bytes.readableBytes());
      super.channelRead(ctx, bytes);
    } else {
      bytes.release();
      fail(ctx, "too many control frames");
    }
  }

  /** Decodes frames, but discards any bytes that remain after a connection error. */
  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf bytes, List<Object> out)
      throws Exception {
    if (phase == Phase.CLOSED) {
      bytes.skipBytes(bytes.readableBytes());
    } else {
      super.decode(ctx, bytes, out);
    }
  }

  /** Unlike Netty's method, this one does not resume reading while responses are unread. */
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    discardSomeReadBytes();
    flush(ctx);
    loop.stats().endRead();
    if (loop.draining()) {
      drain();
    }
    closeIfDone();
    updateIdle();
    limitMemory(ctx);
  }

  /** Reports whether the connection is idle. Control frames, such as pings, do not count as use. */
  private void updateIdle() {
    if (isBusy()) {
      idle.busy();
    } else if (!idle.isIdle() || requests.closedStreams() != streamsWhenIdle) {
      streamsWhenIdle = requests.closedStreams();
      idle.idle(
          Use.after(streamsWhenIdle, writer.hasSentBody(), requests.peer()), true, loop.nowNanos());
    }
  }

  private boolean isBusy() {
    return phase != Phase.CLOSED
        && (connection().numActiveStreams() > 0 || floodGuard.isWithinHeader());
  }

  /** Whether a handler is working on a request, or reading its body. */
  boolean isAnswering() {
    return requests.isAnswering();
  }

  /**
   * Updates the connection's memory accounts, and closes the connection if the limit is exceeded.
   */
  private void limitMemory(ChannelHandlerContext ctx) {
    long bytes = requests.heldBytes(ctx);
    long codecBytes =
        CODEC_FOOTPRINT + Request.FIELD_FOOTPRINT * Math.min(requests.fields(), MAX_TABLE_FIELDS);
    if (requests.isAnswering()) {
      codecAccount.hold(codecBytes);
      requests.account().hold(bytes);
    } else if (!codecAccount.tryHold(codecBytes) || !requests.account().tryHold(bytes)) {
      abort();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) throws Exception {
    boolean writable = ctx.channel().isWritable();
    if (writable) {
      requests.processWaiting(ctx);
    }
    super.channelWritabilityChanged(ctx);
    // Do not resume after the client's half-close, because epoll may have deregistered the paused
    // socket.
    if (!output.inputEnded()) {
      ctx.channel().config().setAutoRead(ctx.channel().isWritable());
    }
    if (writable) {
      flush(ctx);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    super.userEventTriggered(ctx, event);
    if (event == SslCloseCompletionEvent.SUCCESS && !isBusy()) {
      // After the client's close_notify, writing GOAWAY would only fail with an exception.
      phase = Phase.CLOSED;
      output.close();
    } else if (output.inputEnded()) {
      end();
    }
  }

  /** Responds to oversized headers as HTTP/1 does, because Netty's own response has no body. */
  @Override
  protected void onStreamError(
      ChannelHandlerContext ctx, boolean outbound, Throwable cause, StreamException error) {
    boolean tooLarge = error instanceof HeaderListSizeException size && size.duringDecode();
    if (!tooLarge || !refuse(error.streamId())) {
      super.onStreamError(ctx, outbound, cause, error);
    }
  }

  /** Responds with 431 to oversized headers. Returns false if the stream is not new. */
  private boolean refuse(int id) {
    if (connection().streamMayHaveExisted(id)) {
      return false;
    }
    try {
      Http2Stream stream = connection().remote().createStream(id, false);
      writer.send(stream, StandardResponses.HEADERS_TOO_LARGE, false, false);
      return true;
    } catch (Http2Exception noStream) {
      LOG.log(Level.DEBUG, "cannot create a stream for an error response", noStream);
      return false;
    }
  }

  // The following methods close the connection.

  /**
   * Sends GOAWAY to announce which requests will still be answered, and closes the connection after
   * the last of those responses.
   */
  private void end() {
    if (phase == Phase.OPEN) {
      phase = Phase.ENDING;
      goAway(connection().remote().lastStreamCreated());
      closeIfDone();
    }
  }

  private void goAway(int lastStream) {
    writeGoAway(lastStream);
    flush(context());
  }

  private void writeGoAway(int lastStream) {
    ChannelHandlerContext ctx = context();
    var _ = goAway(ctx, lastStream, NO_ERROR.code(), Unpooled.EMPTY_BUFFER, ctx.newPromise());
  }

  private void closeIfDone() {
    // A half-closed client can neither complete requests nor open the flow-control window.
    if (phase == Phase.ENDING
        && (connection().numActiveStreams() == 0
            || (output.inputEnded() && !requests.hasPendingRequests()))) {
      phase = Phase.CLOSED;
      writer.resetUnfinished();
      output.close();
    }
  }

  @Override
  public ChannelFuture resetStream(
      ChannelHandlerContext ctx, int stream, long errorCode, ChannelPromise promise) {
    if (connection().stream(stream) == null && resetLimiter.isRecent(stream)) {
      // The client sent this frame before it learned of the reset.
      return promise.setSuccess();
    }
    ChannelFuture reset = super.resetStream(ctx, stream, errorCode, promise);
    if (!resetLimiter.note(stream, errorCode, loop.nowNanos()) && phase != Phase.CLOSED) {
      fail(ctx, "too many streams had to be reset");
    }
    return reset;
  }

  private void fail(ChannelHandlerContext ctx, String why) {
    onError(ctx, false, Http2Exception.connectionError(ENHANCE_YOUR_CALM, "%s", why));
  }

  @Override
  protected void onConnectionError(
      ChannelHandlerContext ctx,
      boolean outbound,
      Throwable cause,
      @Nullable Http2Exception known) {
    if (ClientFaults.isClientFault(cause)) {
      abort();
      return;
    }
    Http2Exception reported = known;
    if (reported == null) {
      // The client gets no details of internal errors.
      LOG.log(Level.ERROR, "a connection failed", cause);
      reported = new Http2Exception(INTERNAL_ERROR, "internal server error");
    }
    phase =
        reported.shutdownHint() == Http2Exception.ShutdownHint.GRACEFUL_SHUTDOWN
            ? Phase.ENDING
            : Phase.CLOSED;
    if (phase == Phase.CLOSED) {
      writer.resetUnfinished();
    }
    super.onConnectionError(ctx, outbound, cause, reported);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    // Lost connections are not worth logging. Any other error is a server bug.
    if (!ClientFaults.isClientFault(cause)) {
      LOG.log(Level.ERROR, "a connection failed", cause);
    }
    abort();
  }

  @Override
  public boolean awaitsFirstRequest() {
    return phase == Phase.OPEN && connection().remote().lastStreamCreated() == 0;
  }

  /** Announces the shutdown, but not before the first request, which the client would give up. */
  @Override
  public void drain() {
    if (phase == Phase.OPEN && !awaitsFirstRequest() && !connection().goAwaySent()) {
      drainedNanos = loop.nowNanos();
      // Requests in transit are still served. closeIdle sends the final GOAWAY later.
      goAway(Integer.MAX_VALUE);
      try {
        requests.drain();
      } catch (Http2Exception e) {
        onError(context(), true, e);
      }
    }
  }

  @Override
  public void closeIdle() {
    if (!awaitsFirstRequest()) {
      end();
    }
  }

  @Override
  public void abort() {
    if (phase != Phase.CLOSED) {
      phase = Phase.CLOSED;
      writer.resetUnfinished();
      flush(context());
    }
    output.abort();
  }

  /** Closes an idle connection to make room for another, unless a response is still being sent. */
  private boolean tryCloseNow() {
    if (isBusy() || output.hasUnsent()) {
      return false;
    }
    if (phase == Phase.OPEN) {
      if (context().channel().isOpen()) {
        loop.stats().closed(RequestStats.CloseReason.DISPLACED);
      }
      // This tells the client that it may repeat a request that is already in transit.
      writeGoAway(connection().remote().lastStreamCreated());
    }
    phase = Phase.CLOSED;
    requests.account().close();
    codecAccount.close();
    output.closeNow();
    return true;
  }

  // The following methods enforce timeouts.

  @Override
  public void tick(long nowNanos) {
    output.tick(nowNanos);
    updateIdle();
    if (phase == Phase.CLOSED) {
      return;
    }
    ChannelHandlerContext ctx = context();
    requests.account().hold(requests.heldBytes(ctx));
    if (ctx.channel().isWritable()) {
      refuseSlowBodies(ctx, nowNanos);
    } else {
      // The server has paused its reading because the client is not reading its responses.
      // Http2Output enforces the timeout for that case.
      floodGuard.restartTimeout(nowNanos);
    }
    Duration timeout = writer.waiting() > MAX_HELD ? limits.flood() : limits.writeStall();
    if (stall.isStalled(writer.waitingBytes(), nowNanos, timeout)) {
      loop.stats().closed(RequestStats.CloseReason.STALLED);
      fail(ctx, "the flow-control window stayed closed for too long");
    } else if (floodGuard.isTimedOut(nowNanos, limits.header())) {
      fail(ctx, "a frame or header took too long to arrive");
    } else if (isIdle(nowNanos)) {
      if (phase == Phase.OPEN) {
        loop.stats().closed(RequestStats.CloseReason.IDLE);
      }
      end();
    } else if (isOverdue(nowNanos)) {
      end();
    }
    probeClient(ctx, nowNanos);
    flush(ctx);
    closeIfDone();
  }

  /**
   * Pings a half-closed client to see whether it is still waiting for responses. A closed socket
   * looks half-closed until a write to it fails. That failure closes the connection and cancels its
   * API calls.
   */
  private void probeClient(ChannelHandlerContext ctx, long nowNanos) {
    if (phase != Phase.ENDING || !output.inputEnded()) {
      probedNanos = nowNanos;
    } else if (nowNanos - probedNanos >= PROBE_NANOS && ctx.channel().isWritable()) {
      probedNanos = nowNanos;
      var _ = encoder().writePing(ctx, false, 0, ctx.newPromise());
    }
  }

  private void refuseSlowBodies(ChannelHandlerContext ctx, long nowNanos) {
    try {
      requests.tick(nowNanos, floodGuard);
    } catch (Http2Exception e) {
      onError(ctx, true, e);
    }
  }

  private boolean isIdle(long nowNanos) {
    Duration usual = awaitsFirstRequest() ? limits.firstRequest(loop.draining()) : limits.idle();
    Duration timeout = codecAccount.shouldReleaseIfIdle() ? limits.tick() : usual;
    return connection().numActiveStreams() == 0
        && nowNanos - requests.lastNanos() > timeout.toNanos();
  }

  /** Returns whether the grace period for requests in transit has ended during a shutdown. */
  private boolean isOverdue(long nowNanos) {
    return loop.draining()
        && connection().goAwaySent()
        && nowNanos - drainedNanos > limits.drainGrace().toNanos();
  }

  private ChannelHandlerContext context() {
    return Objects.requireNonNull(channel, "not yet in a pipeline");
  }
}
