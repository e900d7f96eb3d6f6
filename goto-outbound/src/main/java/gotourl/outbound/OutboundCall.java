package gotourl.outbound;

import gotourl.outbound.OutboundException.Kind;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.io.Closer;
import org.jspecify.annotations.Nullable;

/**
 * The lifetime of one request, including its redirects. Another thread can abort it, which closes
 * its socket. Unlike a read timeout, that also stops a site that sends one byte at a time.
 */
final class OutboundCall implements AutoCloseable {

  /** Completes when the call ends, with the exception for any operation that is still running. */
  private final CompletableFuture<OutboundException> ended = new CompletableFuture<>();

  private @Nullable Socket socket;

  /** Runs an action when the call ends. */
  void onEnd(Runnable action) {
    var _ = ended.thenRun(action);
  }

  /** Creates an unconnected socket that ignores the JVM's proxies, and closes the previous one. */
  synchronized Socket newSocket() throws OutboundException {
    requireRunning();
    Closer.closeQuietly(socket);
    socket = new Socket(Proxy.NO_PROXY);
    return socket;
  }

  /** Waits for a task that cannot be interrupted, but only until the call ends. */
  <T> T await(CompletableFuture<T> task) throws OutboundException {
    CompletableFuture.anyOf(task, ended).exceptionally(failure -> failure).join();
    requireRunning();
    try {
      return task.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw explain(failure);
      }
      throw e;
    }
  }

  void requireRunning() throws OutboundException {
    if (ended.isDone()) {
      throw ended.join();
    }
  }

  /** Classifies a failure. After an abort, the failure is only a symptom of the closed socket. */
  OutboundException explain(IOException failure) {
    if (ended.isDone()) {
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
    String message =
        hasUnknownAuthority(failure)
            ? "the certificate is not from a trusted authority; add a private one with SSL_CERT_FILE"
            : Objects.requireNonNullElse(failure.getMessage(), "the connection failed");
    return new OutboundException(kind, message, failure);
  }

  private static boolean hasUnknownAuthority(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof CertPathBuilderException || hasUnknownAuthority(failure.getCause()));
  }

  synchronized void abort(Kind kind, String message) {
    ended.complete(new OutboundException(kind, message));
    Closer.closeQuietly(socket);
  }

  @Override
  public void close() {
    abort(Kind.CANCELLED, "the request was cancelled");
  }
}
