package gotourl.http;

import gotourl.http.EventLoopContext.TimedConnection;
import gotourl.http.Http1Encoder.After;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.ConnectionMemory;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.RequestHandler;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.StreamingExchange;
import gotourl.http.proxy.Peer;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1 connection: handles its requests one after the other, writes their responses in the
 * same order, and enforces a timeout for each step. Confined to its event loop.
 *
 * <pre>
 *   FRESH ── bytes ──▶ HEADER ── header ──▶ BODY ── its end ──▶ ANSWERING ── answer ──▶ IDLE
 *                        ▲                                          │                    │
 *                        └──────────────────── bytes ───────────────┼────────────────────┘
 *   any ── refusal, last answer, too slow ──▶ CLOSING ◀─────────────┘
 * </pre>
 *
 * While a response is pending, messages that are already decoded wait in a queue, which is no
 * longer than one read, and the socket is not read. In CLOSING the {@link ConnectionOutput} closes
 * the connection, and what the client still sends is dropped.
 *
 * <p>This class is the state machine. {@link Http1Input} reads requests, {@link Http1Output} writes
 * responses, and {@link Http1StreamingExchange} writes the body of a streamed one.
 */
public final class Http1Connection extends ChannelInboundHandlerAdapter implements TimedConnection {

  private static final Logger LOG = System.getLogger(Http1Connection.class.getName());

  /** The interval between checks of whether a half-closed client is still connected. */
  private static final long PROBE_NANOS = Duration.ofSeconds(1).toNanos();

  /** The heap bytes used by a decoded message that is queued after a pipelined request. */
  private static final int WAITING_FOOTPRINT = 512;

  private enum Phase {
    FRESH,
    IDLE,
    HEADER,
    BODY,
    ANSWERING,
    CLOSING
  }

  private final RequestHandler handler;
  private final EventLoopContext loop;
  private final ConnectionLimits limits;
  private final ConnectionCloser closer;
  private final Http1Input input;
  private final Http1Output output;
  private final RequestStats stats;
  private final RequestDecoder decoder;
  private final ConnectionMemory.Account account;
  private final IdleConnections.Entry idle;
  private Peer peer;
  private final Queue<HttpObject> waiting = new ArrayDeque<>(0);

  private Phase phase = Phase.FRESH;
  private long sinceNanos;

  private @Nullable ChannelHandlerContext channel;

  private HandlerResult.@Nullable Later<?> pendingResult;
  private @Nullable StreamingExchange streaming;

  private boolean reading;
  private boolean processing;

  Http1Connection(
      RequestHandler handler,
      Http1Encoder encoder,
      EventLoopContext loop,
      ConnectionLimits limits,
      ConnectionCloser closer,
      Peer peer,
      RequestStats stats,
      IdleConnections idleConnections) {
    this.peer = peer;
    this.handler = handler;
    this.loop = loop;
    this.limits = limits;
    this.closer = closer;
    this.input = new Http1Input(handler);
    this.output = new Http1Output(encoder, loop, limits, closer, stats);
    this.stats = stats;
    this.account = loop.memory().open();
    this.idle = idleConnections.track(this::tryCloseNow);
    this.decoder = new RequestDecoder(this::onBytes);
  }

  public RequestDecoder decoder() {
    return decoder;
  }

  public Peer peer() {
    return peer;
  }

  /** Updates the peer with the real client address from a PROXY protocol header. */
  public void peer(Peer source) {
    peer = source;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    channel = ctx;
    enter(Phase.FRESH);
    loop.opened(this);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    phase = Phase.CLOSING;
    idle.close();
    dropWaiting();
    input.release();
    if (pendingResult != null) {
      pendingResult.cancel().run();
    }
    if (streaming != null) {
      streaming.disconnected();
    }
    output.release();
  }

  /** Called when the connection is closed or continues as HTTP/2. */
  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    loop.closed(this);
    idle.close();
    account.close();
  }

  private void onBytes() {
    if (phase == Phase.IDLE || phase == Phase.FRESH) {
      enter(Phase.HEADER);
    }
  }

  // The following methods read requests.

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    reading = true;
    HttpObject part = (HttpObject) message;
    if (part instanceof LastHttpContent) {
      decoder.requestEnded();
    }
    if (phase == Phase.CLOSING) {
      ReferenceCountUtil.release(part);
    } else if (isReady() && waiting.isEmpty()) {
      process(ctx, part);
    } else {
      waiting.add(part);
      ctx.channel().config().setAutoRead(false);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    reading = false;
    output.flush(ctx);
    stats.endRead();
    startHeaderTimeout();
    limitMemory(ctx);
  }

  /** Whether a handler is working on a request, or reading its body. */
  boolean isAnswering() {
    return streaming != null || (phase == Phase.ANSWERING && waiting.isEmpty());
  }

  /**
   * Updates the connection's memory account, and closes the connection if the limit is exceeded.
   */
  private void limitMemory(ChannelHandlerContext ctx) {
    if (ctx.isRemoved() || account.tryHold(heldBytes(ctx))) {
      return;
    }
    if (isAnswering()) {
      account.hold(heldBytes(ctx));
      return;
    }
    if (phase == Phase.HEADER) {
      send(ctx, StandardResponses.BUSY.closing());
    } else if (phase == Phase.BODY) {
      refuse(ctx, StandardResponses.BUSY.closing());
    }
    if (!account.tryHold(heldBytes(ctx))) {
      abort();
    }
  }

  private long heldBytes(ChannelHandlerContext ctx) {
    return decoder.heldBytes()
        + input.heldBytes()
        + (long) WAITING_FOOTPRINT * waiting.size()
        + ConnectionOutput.heldBytes(ctx.channel());
  }

  /**
   * Starts the timeout of a request at its first byte, even if that arrived together with the end
   * of the previous request.
   */
  private void startHeaderTimeout() {
    if (phase == Phase.IDLE && waiting.isEmpty() && !decoder.isBetweenRequests()) {
      enter(Phase.HEADER);
    }
  }

  /** Returns whether the connection is idle and writable, and so can answer a request at once. */
  boolean isBetweenRequests() {
    return (phase == Phase.IDLE || phase == Phase.FRESH)
        && waiting.isEmpty()
        && decoder.isBetweenRequests()
        && context().channel().isWritable();
  }

  /** Answers a {@link FastPathRequest}. Requires {@link #isBetweenRequests}. */
  void answerFastPath(HandlerResult.Now answer, boolean headOnly) {
    output.after(After.KEEP_OPEN);
    write(context(), answer, headOnly);
  }

  /** Ends a read that had only fast path requests. */
  void sendFastPath() throws IOException {
    ChannelHandlerContext ctx = context();
    if (!peer.secure()) {
      output.sendDirectly(ctx.channel());
    }
    output.flush(ctx);
    limitMemory(ctx);
  }

  /**
   * Returns whether the next message may be processed. It must wait while a response is pending or
   * a buffer is full.
   */
  private boolean isReady() {
    return phase != Phase.ANSWERING
        && context().channel().isWritable()
        && (streaming == null || !streaming.isFull());
  }

  /** Processes the queued messages until one of them has to wait again. */
  private void processWaiting(ChannelHandlerContext ctx) {
    if (processing) {
      return;
    }
    processing = true;
    while (!waiting.isEmpty() && phase != Phase.CLOSING && isReady()) {
      process(ctx, waiting.remove());
    }
    processing = false;
    if (phase == Phase.CLOSING) {
      dropWaiting();
    } else if (waiting.isEmpty() && !output.inputEnded()) {
      // Do not resume after the client's half-close, because epoll may have deregistered the paused
      // socket.
      ctx.channel().config().setAutoRead(true);
    }
    if (!reading) {
      output.flush(ctx);
    }
    if (output.inputEnded() && !hasPendingRequests()) {
      closeGracefully(ctx);
    }
    startHeaderTimeout();
    if (!hasPendingRequests()) {
      closer.allAnswered();
    }
  }

  /** Whether a received request is waiting for its response. */
  public boolean hasPendingRequests() {
    return phase == Phase.ANSWERING || !waiting.isEmpty();
  }

  private void process(ChannelHandlerContext ctx, HttpObject part) {
    try {
      if (part instanceof HttpRequest head) {
        beginRequest(ctx, head);
      }
      if (part instanceof HttpContent content && input.request() != null) {
        if (streaming != null) {
          streamBody(streaming, content);
        } else {
          receiveBody(ctx, content);
        }
      }
    } finally {
      ReferenceCountUtil.release(part);
    }
  }

  private void beginRequest(ChannelHandlerContext ctx, HttpRequest head) {
    enter(Phase.BODY);
    Response refusal = RequestCheck.refusal(head);
    if (refusal != null) {
      send(ctx, refusal);
      return;
    }
    refusal = input.begin(ctx, head, peer, output);
    if (refusal != null) {
      refuse(ctx, refusal);
    } else if (input.isStreamed()) {
      streaming =
          new Http1StreamingExchange(this, ctx, input.isHttp11(), loop.nowNanos()).exchange();
      handler.stream(request(), streaming);
    }
  }

  private void receiveBody(ChannelHandlerContext ctx, HttpContent content) {
    Response refusal = input.receive(ctx, content);
    if (refusal != null) {
      refuse(ctx, refusal);
    } else if (content instanceof LastHttpContent) {
      answer(ctx, request());
    }
  }

  private void streamBody(StreamingExchange current, HttpContent content) {
    if (content.decoderResult().isFailure()) {
      decoder.discard();
      current.endBodyEarly(RequestCheck.malformedBody(content.decoderResult().cause()));
      return;
    }
    current.receive(ByteBufUtil.getBytes(content.content()));
    if (content instanceof LastHttpContent) {
      current.endBody();
      SharedReceiveAllocator.setUploading(context().channel(), false);
      enter(Phase.ANSWERING);
    }
  }

  // The following methods write responses.

  private void answer(ChannelHandlerContext ctx, Request current) {
    enter(Phase.ANSWERING);
    switch (handler.answer(current, account)) {
      case HandlerResult.Now now -> send(ctx, now);
      case HandlerResult.Later<?> later -> {
        pendingResult = later;
        handler.whenDone(later, ctx.executor(), now -> completed(ctx, now));
      }
    }
  }

  private void completed(ChannelHandlerContext ctx, HandlerResult.Now answer) {
    pendingResult = null;
    if (phase == Phase.ANSWERING) {
      send(ctx, answer);
      processWaiting(ctx);
      if (!reading) {
        limitMemory(ctx);
      }
    }
  }

  private void refuse(ChannelHandlerContext ctx, Response refusal) {
    send(ctx, handler.refusal(request(), refusal));
  }

  private void send(ChannelHandlerContext ctx, HandlerResult.Now result) {
    Request request = input.request();
    HandlerResult.Now answer = request == null ? result : handler.charge(request, result, account);
    loop.log().log(request, answer);
    loop.clicks().record(request, answer);
    write(ctx, answer, request != null && request.isHead());
  }

  private void write(ChannelHandlerContext ctx, HandlerResult.Now answer, boolean headOnly) {
    boolean last = output.write(ctx, answer, headOnly);
    input.end();
    if (last) {
      closeGracefully(ctx);
      return;
    }
    enter(Phase.IDLE);
    if (output.isFull()) {
      output.flush(ctx);
    }
  }

  // The following methods handle streamed responses, which start before the request is complete.

  /** Resumes reading the request body after the handler has consumed some of it. */
  void resumeReading() {
    // Only a handler that has accepted the request reads its body, so strangers get no large
    // buffer.
    SharedReceiveAllocator.setUploading(
        context().channel(), streaming != null && phase == Phase.BODY);
    if (phase != Phase.CLOSING && !waiting.isEmpty()) {
      processWaiting(context());
    }
  }

  /** Answers a streamed request with a complete response, if no output has been sent yet. */
  void answerUnstreamed(HandlerResult.Now answer) {
    if (phase != Phase.CLOSING) {
      endExchange();
      send(context(), answer);
      processWaiting(context());
    }
  }

  void beginStreaming(Response head, boolean chunked) {
    if (phase != Phase.CLOSING) {
      loop.log().log(input.request(), head);
      output.sendHead(context(), head, chunked);
    }
  }

  /** Called when the whole streamed response is written. */
  void endStreaming() {
    if (phase != Phase.CLOSING) {
      ChannelHandlerContext ctx = context();
      endExchange();
      input.end();
      if (output.closesAfterResponse()) {
        closeGracefully(ctx);
      } else {
        enter(Phase.IDLE);
        ctx.flush();
        processWaiting(ctx);
      }
    }
  }

  /**
   * Ends the streamed exchange. If the request body is incomplete, the connection must close after
   * the response, because the rest of the body will never be read.
   */
  private void endExchange() {
    if (streaming != null && !streaming.isBodyComplete()) {
      output.after(After.CLOSE);
    }
    streaming = null;
    SharedReceiveAllocator.setUploading(context().channel(), false);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (ctx.channel().isWritable() && !waiting.isEmpty()) {
      processWaiting(ctx);
    }
  }

  // The following methods close the connection.

  /** Sends the responses written so far, then closes the connection gracefully. */
  private void closeGracefully(ChannelHandlerContext ctx) {
    enter(Phase.CLOSING);
    decoder.discard();
    output.close(ctx);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    // After the server has closed its side, SslHandler reports any further input as if the client
    // had closed the connection. Ignore the event in that case.
    boolean endsTls = event == SslCloseCompletionEvent.SUCCESS && phase != Phase.CLOSING;
    if (event == ChannelInputShutdownEvent.INSTANCE || endsTls) {
      output.endInput(ctx);
      if (!hasPendingRequests()) {
        closeGracefully(ctx);
      }
    }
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
  public void abort() {
    ChannelHandlerContext ctx = context();
    output.resetIfIncomplete(ctx, streaming != null);
    closer.closeNow(ctx);
  }

  @Override
  public void drain() {
    if (streaming != null) {
      streaming.endBodyEarly(StandardResponses.STOPPING);
    }
  }

  @Override
  public boolean awaitsFirstRequest() {
    return phase == Phase.FRESH;
  }

  @Override
  public void closeIdle() {
    if (phase == Phase.IDLE) {
      closeGracefully(context());
    }
  }

  /** Closes an idle connection to make room for another, unless a response is still being sent. */
  private boolean tryCloseNow() {
    if (output.hasUnsent(context()) || !waiting.isEmpty()) {
      return false;
    }
    if (phase != Phase.CLOSING && context().channel().isOpen()) {
      stats.closed(RequestStats.CloseReason.DISPLACED);
    }
    account.close();
    enter(Phase.CLOSING);
    output.closeNow(context());
    return true;
  }

  // The following methods enforce timeouts.

  @Override
  public void tick(long nowNanos) {
    ChannelHandlerContext ctx = context();
    long nanos = nowNanos - sinceNanos;
    if (output.isStalled(ctx, nowNanos)) {
      stats.closed(RequestStats.CloseReason.STALLED);
      abort();
      return;
    }
    account.hold(heldBytes(ctx));
    switch (phase) {
      case FRESH -> {
        if (nanos > limits.firstRequest(loop.draining()).toNanos()) {
          stats.closed(RequestStats.CloseReason.SILENT);
          if (loop.draining()) {
            abort(); // There is no response to linger for.
          } else {
            closeGracefully(ctx);
          }
        }
      }
      case IDLE -> {
        if (nanos > limits.idle().toNanos()
            || (nanos > limits.tick().toNanos() && account.shouldReleaseIfIdle())) {
          stats.closed(RequestStats.CloseReason.IDLE);
          closeGracefully(ctx);
        }
      }
      case HEADER -> {
        if (nanos > limits.header().toNanos()) {
          send(ctx, StandardResponses.TOO_SLOW);
        }
      }
      case BODY -> {
        if (streaming != null) {
          boolean isWaiting = waiting.isEmpty() && ctx.channel().isWritable();
          if (streaming.isSlow(nowNanos, isWaiting, limits)) {
            streaming.endBodyEarly(StandardResponses.TOO_SLOW);
          }
          return;
        }
        // If the client has not yet read earlier responses, the write stall timeout applies instead
        // of the minimum body rate.
        if (waiting.isEmpty() && input.isSlow(nanos, limits)) {
          refuse(ctx, StandardResponses.TOO_SLOW);
        }
      }
      // No timeout is needed, because every queue involved is bounded and rejects work when it is
      // full.
      case ANSWERING -> probeClient(ctx, nowNanos);
      case CLOSING -> {
        if (output.hasLingered(ctx, nowNanos)) {
          stats.closed(RequestStats.CloseReason.LINGERING);
          abort();
        }
      }
    }
  }

  /**
   * Checks whether a half-closed client is still waiting for the response to a long-running GET
   * request. A closed socket looks like a half-closed one until data is sent, so this method sends
   * an interim (1xx) response, which HTTP/1.1 clients ignore. A closed socket replies with a TCP
   * reset, which ends the connection no later than the next probe.
   */
  private void probeClient(ChannelHandlerContext ctx, long nowNanos) {
    boolean isDue = nowNanos - sinceNanos >= PROBE_NANOS;
    if (input.mayProbe() && isDue && pendingResult != null && output.inputEnded()) {
      sinceNanos = nowNanos;
      output.writeContinue(ctx);
      output.flush(ctx);
    }
  }

  private void enter(Phase next) {
    phase = next;
    sinceNanos = loop.nowNanos();
    switch (next) {
      case FRESH, IDLE, CLOSING ->
          idle.idle(output.use(peer), peer.secure() || decoder.heldBytes() > 0, sinceNanos);
      case HEADER, BODY, ANSWERING -> idle.busy();
    }
  }

  private Request request() {
    return Objects.requireNonNull(input.request(), "no request is in progress");
  }

  private ChannelHandlerContext context() {
    return Objects.requireNonNull(channel, "not yet in a pipeline");
  }

  private void dropWaiting() {
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
  }
}
