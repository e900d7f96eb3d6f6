package gotourl.outbound;

import gotourl.concurrent.Causes;
import gotourl.outbound.OutboundException.Kind;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.core5.concurrent.Cancellable;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.io.Closer;
import org.apache.hc.core5.io.IOCallback;
import org.jspecify.annotations.Nullable;

/**
 * The lifetime of one request, including its redirects. A timer or another thread can abort it,
 * which closes its connection. Unlike a read timeout, that also stops a site that sends one byte at
 * a time, or that stops reading an upload.
 */
final class OutboundCall implements AutoCloseable {

  private static final Future<?> NO_TIMER = CompletableFuture.completedFuture(null);

  /** Completes when the call ends, with the exception for any operation that is still running. */
  private final CompletableFuture<OutboundException> ended = new CompletableFuture<>();

  private final ScheduledExecutorService timers;
  private final Duration responseTimeout;
  private Future<?> responseTimer = NO_TIMER;

  // Guarded by this.
  private @Nullable Socket connecting;
  private @Nullable Cancellable exchange;

  private OutboundCall(ScheduledExecutorService timers, Duration responseTimeout) {
    this.timers = timers;
    this.responseTimeout = responseTimeout;
  }

  /** Begins a call. It has already ended if the timers are shut down. */
  static OutboundCall begin(OutboundRequest request, ScheduledExecutorService timers) {
    OutboundCall call = new OutboundCall(timers, request.responseTimeout());
    Future<?> deadline = call.abortAfter(request.timeout());
    call.onEnd(() -> deadline.cancel(false));
    return call;
  }

  void startResponseTimer() {
    responseTimer = abortAfter(responseTimeout);
  }

  void stopResponseTimer() {
    responseTimer.cancel(false);
  }

  private Future<?> abortAfter(Duration timeout) {
    try {
      return timers.schedule(
          () -> abort(new OutboundException(Kind.TIMEOUT, "the request timed out")),
          timeout.toMillis(),
          TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      close();
      return NO_TIMER;
    }
  }

  /** Runs an action when the call ends. */
  void onEnd(Runnable action) {
    var _ = ended.thenRun(action);
  }

  /** Takes a socket that is about to connect, and closes the one of the previous attempt. */
  synchronized Socket own(Socket socket) throws OutboundException {
    Closer.closeQuietly(hasEnded() ? socket : connecting);
    requireRunning();
    connecting = socket;
    return socket;
  }

  /** Passes the connected socket to a connection, which may outlive the call in the pool. */
  synchronized void handOver(IOCallback<Socket> receiver) throws IOException {
    requireRunning();
    receiver.execute(Objects.requireNonNull(connecting));
    connecting = null;
  }

  /** Takes the next request, and cancels the previous one if it still has a connection. */
  synchronized void hold(Cancellable next) {
    if (exchange != null) {
      exchange.cancel();
    }
    exchange = next;
    if (hasEnded()) {
      next.cancel();
    }
  }

  /** Waits for a task that cannot be interrupted, but only until the call ends. */
  <T> T await(CompletableFuture<T> task) throws OutboundException {
    try {
      CompletableFuture.anyOf(task, ended).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      close();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw explain(failure);
      }
      throw new CompletionException(e.getCause());
    }
    requireRunning();
    return task.join();
  }

  private boolean hasEnded() {
    return ended.isDone();
  }

  void requireRunning() throws OutboundException {
    if (hasEnded()) {
      throw ended.join();
    }
  }

  /**
   * Classifies a failure. After an abort or an interrupt, the failure is only a symptom of the
   * closed socket.
   */
  OutboundException explain(IOException failure) {
    if (Thread.currentThread().isInterrupted()) {
      close();
    }
    if (hasEnded()) {
      return ended.join();
    }
    if (failure instanceof OutboundException known) {
      return known;
    }
    Kind kind =
        switch (failure) {
          case UnknownHostException _ -> Kind.DNS;
          case SSLException _ -> Kind.TLS;
          case SocketTimeoutException _ -> Kind.TIMEOUT;
          case MessageConstraintException _ -> Kind.TOO_LARGE;
          default -> Kind.CONNECTION;
        };
    return new OutboundException(kind, describe(failure), failure);
  }

  private static String describe(IOException failure) {
    if (failure instanceof ClientProtocolException) {
      // The parser's message quotes the response, which may echo the URL.
      return "the response is not valid HTTP";
    }
    return Causes.find(failure, CertPathBuilderException.class).isPresent()
        ? "the certificate is not from a trusted authority; add a private one with SSL_CERT_FILE"
        : Objects.requireNonNullElse(failure.getMessage(), "the connection failed");
  }

  synchronized void abort(OutboundException reason) {
    ended.complete(reason);
    Closer.closeQuietly(connecting);
    if (exchange != null) {
      exchange.cancel();
    }
  }

  @Override
  public void close() {
    abort(new OutboundException(Kind.CANCELLED, "the request was cancelled"));
  }
}
