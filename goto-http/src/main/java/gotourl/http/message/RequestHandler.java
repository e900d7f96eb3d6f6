package gotourl.http.message;

import gotourl.link.UnreachableException;
import gotourl.link.url.BasePath;
import io.netty.util.concurrent.EventExecutor;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;

/**
 * The base class and error boundary of request handlers. An exception is logged here once, with its
 * stack trace, and the client gets a response without details.
 */
public abstract class RequestHandler {

  private static final Logger LOG = System.getLogger(RequestHandler.class.getName());

  /** Returns the base path, which connections remove from each request before passing it on. */
  public BasePath basePath() {
    return BasePath.NONE;
  }

  /** Whether this handler reads the body of the request. If not, the body is discarded. */
  public boolean readsBody(Request request) {
    return false;
  }

  /**
   * Returns whether the request goes to {@link #stream}, which may respond before the whole body
   * has arrived.
   */
  public boolean isStreamed(Request request) {
    return false;
  }

  /** Starts a streamed request on the event loop. Another thread writes the response. */
  public void stream(Request request, StreamingExchange exchange) {
    throw new IllegalStateException("this handler does not support streaming");
  }

  /**
   * Adapts the response to a request that was refused before it reached this handler, for example
   * to the error format of the API.
   */
  public Response refusal(Request request, Response refusal) {
    return refusal;
  }

  /**
   * Handles a request on the event loop. An exception indicates a bug and results in status 500.
   */
  public abstract HandlerResult route(Request request);

  /**
   * Handles a request, or rejects it with 503 if its connection does not have enough memory to hold
   * it. The memory check applies only to requests whose body the handler reads, because other
   * requests never stay in memory for long.
   */
  public final HandlerResult answer(Request request, ConnectionMemory.Account account) {
    return readsBody(request) && !account.hasRoom(request.footprint())
        ? refusal(request, StandardResponses.BUSY)
        : answer(request);
  }

  /**
   * Counts a large response toward its connection's memory usage. If memory is exhausted and the
   * request is a GET, returns a 503 response instead.
   */
  public final HandlerResult.Now charge(
      Request request, HandlerResult.Now answer, ConnectionMemory.Account account) {
    if (!(answer instanceof Response response)
        || response.body().length <= ConnectionLimits.MAX_OUT_BYTES
        || request.isHead()) {
      return answer;
    }
    // Also count the response headers and any earlier responses in the same output buffer.
    int bytes = response.body().length + 2 * ConnectionLimits.MAX_OUT_BYTES;
    if (request.isGetOrHead() && !account.hasRoom(bytes)) {
      return refusal(request, StandardResponses.BUSY);
    }
    account.add(bytes);
    return answer;
  }

  public final HandlerResult answer(Request request) {
    try {
      return route(request);
    } catch (RuntimeException | Error e) {
      return failed(e);
    }
  }

  /** Passes a deferred result to {@code then} on the connection's event loop, once it is ready. */
  public final <T> void whenDone(
      HandlerResult.Later<T> later, EventExecutor loop, Consumer<HandlerResult.Now> then) {
    var _ =
        later
            .stage()
            .whenComplete((outcome, failure) -> {
              Runnable handOver =
                  () -> {
                    HandlerResult answer =
                        failure == null ? finish(later, outcome) : failed(failure, later.failed());
                    switch (answer) {
                      case HandlerResult.Now now -> then.accept(now);
                      case HandlerResult.Later<?> next -> whenDone(next, loop, then);
                    }
                  };
              if (loop.inEventLoop()) {
                handOver.run();
              } else {
                // This is cheap even for many results, because Netty wakes the event loop once for
                // all pending tasks.
                loop.execute(handOver);
              }
            });
  }

  private <T> HandlerResult finish(HandlerResult.Later<T> later, T outcome) {
    try {
      return later.then().apply(outcome);
    } catch (RuntimeException | Error e) {
      return failed(e, later.failed());
    }
  }

  public final HandlerResult.Now failed(Throwable cause) {
    return failed(cause, StandardResponses.FAILED);
  }

  private static HandlerResult.Now failed(Throwable cause, Response response) {
    if (UnreachableException.in(cause).isPresent()) {
      LOG.log(Level.DEBUG, "a request failed because the database is unreachable", cause);
      return StandardResponses.UNREACHABLE;
    }
    LOG.log(Level.ERROR, "a request failed", cause);
    return response;
  }
}
