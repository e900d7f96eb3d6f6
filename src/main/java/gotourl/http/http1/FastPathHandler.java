package gotourl.http.http1;

import gotourl.http.connection.ClickRecorder;
import gotourl.http.connection.EventLoopContext;
import gotourl.http.connection.FastPathRequest;
import gotourl.http.connection.LastHostCache;
import gotourl.http.connection.RequestLog;
import gotourl.http.connection.RequestStats;
import gotourl.http.handler.ClientRateLimiter;
import gotourl.http.handler.Router;
import gotourl.http.message.HandlerResult;
import gotourl.link.domain.DomainList;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Serves simple redirects directly from the received bytes, before the HTTP decoder creates any
 * objects. This fast path covers nearly all traffic at a fraction of the decoder's cost.
 *
 * <p>The response is the same as on the normal path. The fast path applies if the connection is
 * between requests, the bytes form a {@link FastPathRequest} other than a prefetch, the link is in
 * memory, and the client is not rate limited. Otherwise the request and the bytes after it go to
 * the decoder unchanged. {@link Http1Connection} writes fast path responses like all others, which
 * preserves ordering, limits and timeouts.
 */
public final class FastPathHandler extends ChannelInboundHandlerAdapter {

  private final Http1Connection connection;
  private final Router router;
  private final FastPathRequest request;
  private final ClientRateLimiter rateLimiter;
  private final RequestStats stats;
  private final RequestLog log;
  private final ClickRecorder clicks;
  private final LastHostCache host = new LastHostCache();

  public FastPathHandler(Http1Connection connection, Router router, EventLoopContext loop) {
    this.connection = connection;
    this.router = router;
    this.request = loop.fastPathRequest();
    this.rateLimiter = router.rateLimiter();
    this.stats = loop.stats();
    this.log = loop.log();
    this.clicks = loop.clicks();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    stats.beginRead();
    if (connection.isBetweenRequests()) {
      bytes.skipBytes(answer(bytes));
    }
    if (bytes.isReadable()) {
      ctx.fireChannelRead(bytes);
    } else {
      bytes.release();
    }
  }

  /** Serves as many requests as possible, and returns the number of bytes consumed. */
  private int answer(ByteBuf bytes) {
    int answered = 0;
    request.load(bytes);
    while (connection.isBetweenRequests()
        && request.next()
        && !request.isPrefetch()
        && !rateLimiter.isRefused(connection.peer(), request)) {
      DomainList domains = router.domains();
      HandlerResult.@Nullable Now answer =
          domains.hasOnlyDefault()
              ? router.redirect(request.path(), request.query(), request, connection.peer())
              : router.redirect(
                  request.domain(domains, host),
                  request.path(),
                  request.query(),
                  request,
                  connection.peer());
      if (answer == null) {
        return answered;
      }
      log.logFastPath(request, answer);
      clicks.recordFastPath(request, connection.peer(), answer);
      connection.answerFastPath(answer, request.isHead());
      answered = request.end();
    }
    return answered;
  }
}
