package gotourl.http.message;

import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * A request whose response begins before its body is complete. A separate thread reads the body and
 * writes the response, so the event loop of the connection is not blocked.
 *
 * <pre>
 *   socket ─▶ connection ─▶ RequestBodyStream ──▶ thread
 *   socket ◀─ connection ◀─ ResponseBodyStream ◀─ thread
 * </pre>
 *
 * Both queues are bounded. If a client does not read its response, the server stops reading the
 * request; so clients must read while they write.
 */
public final class StreamingExchange {

  /**
   * The upload rate is measured over windows of this length, so that a fast start cannot make up
   * for a long pause.
   */
  private static final Duration RATE_WINDOW = Duration.ofSeconds(15);

  /** The operations of an HTTP/1.1 or HTTP/2 connection, called on its event loop. */
  public interface ConnectionSide {
    /** Reports that the reader has consumed this many bytes, so the connection may read more. */
    void consumed(int bytes);

    void answer(HandlerResult.Now whole);

    /** Sends the status and headers of a streamed response. */
    void begin(Response head);

    void part(byte[] bytes);

    void end();

    /** Aborts a partly sent response after an error. */
    void abort();
  }

  private final ConnectionSide connection;
  private final Executor loop;
  private final RequestBodyStream requestBody;
  private final ResponseBodyStream responseBody;

  // Confined to the event loop.
  private boolean isBodyComplete;
  private Runnable onEnd = () -> {};
  private long bytes;
  private long sinceNanos;

  public StreamingExchange(ConnectionSide connection, Executor loop, long nowNanos) {
    this.connection = connection;
    this.loop = loop;
    this.sinceNanos = nowNanos;
    this.requestBody = new RequestBodyStream(count -> onLoop(() -> connection.consumed(count)));
    this.responseBody =
        new ResponseBodyStream(
            new ResponseBodyStream.Sink() {
              @Override
              public void part(byte[] part) {
                onLoop(() -> connection.part(part));
              }

              @Override
              public void end() {
                onLoop(connection::end);
              }
            });
  }

  private void onLoop(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException ended) {
      disconnected();
      // The server has stopped, so the connection is already closed.
    }
  }

  // The following methods are called on the event loop.

  /**
   * Sets an action to run when the client disconnects or the server stops waiting for the client.
   * The action must not block.
   */
  public void onEnd(Runnable action) {
    onEnd = action;
  }

  public void receive(byte[] part) {
    bytes += part.length;
    requestBody.receive(part);
  }

  public void endBody() {
    isBodyComplete = true;
    requestBody.end();
  }

  public boolean isBodyComplete() {
    return isBodyComplete;
  }

  /** Whether the connection should stop reading from the socket for now. */
  public boolean isFull() {
    return requestBody.isFull();
  }

  /**
   * Ends the request body early. The handler receives the reason and reports it at the end of its
   * response.
   */
  public void endBodyEarly(Response why) {
    requestBody.fail(new CallAbortedException(why.status().code(), why.text()));
    onEnd.run();
  }

  public void sent(int count) {
    responseBody.sent(count);
  }

  public void disconnected() {
    requestBody.disconnected();
    responseBody.disconnected();
    onEnd.run();
  }

  /**
   * Returns whether the request body is arriving too slowly. Called on each timer tick.
   *
   * @param isWaiting whether the server is currently waiting for the client to send more data
   */
  public boolean isSlow(long nowNanos, boolean isWaiting, ConnectionLimits limits) {
    Duration taken = Duration.ofNanos(nowNanos - sinceNanos);
    if (isBodyComplete || !isWaiting || isFull()) {
      restartWindow(nowNanos);
      return false;
    }
    Duration counted = taken.minus(limits.bodyGrace());
    if (counted.isPositive() && bytes * 1000 < counted.toMillis() * limits.bodyBytesPerSecond()) {
      return true;
    }
    if (taken.compareTo(RATE_WINDOW) > 0) {
      restartWindow(nowNanos);
    }
    return false;
  }

  private void restartWindow(long nowNanos) {
    bytes = 0;
    sinceNanos = nowNanos;
  }

  // The following methods are called on the thread that writes the response.

  public InputStream in() {
    return requestBody;
  }

  public OutputStream begin(Response head) {
    onLoop(() -> connection.begin(head));
    return responseBody;
  }

  /** Sends a complete response at once, instead of streaming it with {@link #begin}. */
  public void answer(HandlerResult.Now whole) {
    onLoop(() -> connection.answer(whole));
  }

  // The following methods may be called on any thread.

  public boolean isDisconnected() {
    return responseBody.isDisconnected();
  }

  /** Makes reads of the request body fail once the bytes already received are used up. */
  public void failBody(CallAbortedException why) {
    requestBody.fail(why);
  }

  /** Aborts the response in a way that shows the client that it is incomplete. */
  public void abort() {
    onLoop(connection::abort);
  }
}
