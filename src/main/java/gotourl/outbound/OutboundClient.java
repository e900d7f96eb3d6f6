package gotourl.outbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.url.RequestUrl;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.outbound.OutboundException.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLContext;

/**
 * Sends HTTP requests to URLs that users have chosen. It is thread-safe, and its requests block.
 *
 * <p>Every request uses a new connection, and sends only the headers that it is given. The JDK's
 * client is not used because it resolves names itself, so the address that it connects to cannot be
 * checked.
 */
public final class OutboundClient implements AutoCloseable {

  static final int MAX_REDIRECTS = 10;

  private static final Set<Integer> REDIRECT_STATUSES = Set.of(301, 302, 303, 307, 308);

  /** Finds the IP addresses of a host name. */
  public interface Resolver {
    Resolver SYSTEM = host -> List.of(InetAddress.getAllByName(host));

    List<InetAddress> resolve(String host) throws UnknownHostException;
  }

  private final Connector connector;
  private final String userAgent;
  private final ScheduledThreadPoolExecutor deadlines =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("goto-outbound-timer").factory());

  /** The calls in progress, of which each calling thread has at most one. */
  private final Set<OutboundCall> calls = ConcurrentHashMap.newKeySet();

  private final LongAdder answered = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder failed = new LongAdder();

  public OutboundClient(AddressPolicy policy, Resolver resolver, SSLContext tls, String userAgent) {
    this.connector = new Connector(policy, resolver, tls);
    this.userAgent = userAgent;
    deadlines.setRemoveOnCancelPolicy(true);
  }

  /** Sends a GET request and follows its redirects. The caller must close the response. */
  public OutboundResponse get(OutboundRequest request) throws OutboundException {
    return run(request, call -> follow(request, call));
  }

  /**
   * Sends a request with any method. Redirects are returned rather than followed, so the headers
   * and the body may contain secrets. The caller must close the response.
   *
   * @param body must be empty for a GET request. Its type belongs in the request's headers.
   */
  public OutboundResponse send(String method, OutboundRequest request, byte[] body)
      throws OutboundException {
    RequestUrl url = request.url();
    return run(
        request,
        call ->
            new OutboundResponse(
                url, exchange(method, url, request, body, call), call, request.maxBytes()));
  }

  private interface Sender {
    OutboundResponse send(OutboundCall call) throws IOException;
  }

  private OutboundResponse run(OutboundRequest request, Sender sender) throws OutboundException {
    OutboundCall call = begin(request.timeout());
    try {
      OutboundResponse response = sender.send(call);
      answered.increment();
      return response;
    } catch (IOException e) {
      OutboundException failure = call.explain(e);
      call.close();
      (failure.kind() == Kind.REFUSED ? refused : failed).increment();
      throw failure;
    } catch (RuntimeException e) {
      call.close();
      throw e;
    }
  }

  private OutboundCall begin(Duration timeout) {
    OutboundCall call = new OutboundCall();
    calls.add(call);
    call.onEnd(() -> calls.remove(call));
    try {
      Future<?> deadline =
          deadlines.schedule(
              () -> call.abort(Kind.TIMEOUT, "the request timed out"),
              timeout.toMillis(),
              TimeUnit.MILLISECONDS);
      call.onEnd(() -> deadline.cancel(false));
    } catch (RejectedExecutionException closed) {
      call.close();
    }
    return call;
  }

  private OutboundResponse follow(OutboundRequest request, OutboundCall call) throws IOException {
    RequestUrl url = request.url();
    for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      Http1Exchange exchange = exchange("GET", url, request, new byte[0], call);
      Optional<String> location = exchange.header("Location");
      if (location.isEmpty() || !REDIRECT_STATUSES.contains(exchange.status())) {
        return new OutboundResponse(url, exchange, call, request.maxBytes());
      }
      url = redirect(url, location.get());
    }
    throw new OutboundException(Kind.REDIRECTS, "there are too many redirects");
  }

  private Http1Exchange exchange(
      String method, RequestUrl url, OutboundRequest request, byte[] body, OutboundCall call)
      throws IOException {
    if (!request.permits().test(url)) {
      throw new OutboundException(Kind.REFUSED, "requests to " + url + " are not allowed");
    }
    Map<String, String> headers = new HashMap<>(request.headers());
    headers.put("User-Agent", userAgent);
    return Http1Exchange.send(connector.connect(url, call), method, url, headers, body);
  }

  private static RequestUrl redirect(RequestUrl from, String location) throws OutboundException {
    // Browsers read this header as UTF-8, and some sites rely on that.
    return from.resolve(new String(location.getBytes(ISO_8859_1), UTF_8))
        .orElseThrow(() ->
            new OutboundException(Kind.REFUSED, from + " redirects to an invalid or non-HTTP URL"));
  }

  public void measure(Metrics metrics) {
    metrics.read(Metric.OUTBOUND_REQUESTS, "answered", answered::sum);
    metrics.read(Metric.OUTBOUND_REQUESTS, "refused", refused::sum);
    metrics.read(Metric.OUTBOUND_REQUESTS, "failed", failed::sum);
  }

  /** Cancels the requests in progress, and makes all later ones fail. */
  @Override
  public void close() {
    deadlines.shutdownNow();
    calls.forEach(OutboundCall::close);
    connector.close();
  }
}
