package gotourl.http;

import gotourl.http.message.Status;
import gotourl.metrics.Histogram;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** Registers the metrics of the HTTP server, which add up the counters of all event loops. */
final class HttpMetrics {

  /** Why a request was not served. */
  private enum Refusal {
    MALFORMED,
    TOO_LARGE,
    TOO_SLOW,
    METHOD,
    FORBIDDEN,
    UNSUPPORTED,
    TARGET,
    TAKEN,
    RATE,
    UNAVAILABLE,
    FAILED,
    NONE
  }

  private final List<RequestStats> loops;

  private HttpMetrics(List<RequestStats> loops) {
    this.loops = loops;
  }

  static void measure(
      Metrics metrics,
      List<RequestStats> loops,
      ConnectionLimiter limiter,
      Status redirect,
      Histogram adds) {
    HttpMetrics http = new HttpMetrics(List.copyOf(loops));
    http.measureRedirects(metrics);
    http.measureResponses(metrics, redirect);
    metrics.read(Metric.ADD_SECONDS, List.of(adds));
    metrics.read(Metric.CONNECTIONS, limiter::connections);
    metrics.read(Metric.CONNECTIONS_MAX, limiter::maxConnections);
    metrics.read(Metric.CONNECTIONS_ACCEPTED, limiter::accepted);
    metrics.read(Metric.CONNECTIONS_HELD_BACK, limiter::heldBack);
    for (RequestStats.CloseReason ending : RequestStats.CloseReason.values()) {
      metrics.read(
          Metric.CONNECTIONS_ENDED, word(ending), () -> http.sum(stats -> stats.closedFor(ending)));
    }
  }

  private void measureRedirects(Metrics metrics) {
    metrics.read(Metric.REDIRECTS, "redirected", () -> sum(RequestStats::redirected));
    metrics.read(Metric.REDIRECTS, "unknown", () -> replied(Status.NOT_FOUND));
    metrics.read(Metric.REDIRECTS, "prefetch", () -> sum(RequestStats::declinedPrefetches));
    metrics.read(Metric.REDIRECTS, "failed", () -> replied(Status.INTERNAL_SERVER_ERROR));
    metrics.read(Metric.REDIRECT_SECONDS, loops.stream().map(RequestStats::redirectNanos).toList());
  }

  private void measureResponses(Metrics metrics, Status redirect) {
    for (Status status : Status.values()) {
      String code = Integer.toString(status.code());
      if (status == redirect) {
        metrics.read(Metric.RESPONSES, code, () -> replied(status) + sum(RequestStats::redirected));
      } else {
        metrics.read(Metric.RESPONSES, code, () -> replied(status));
      }
    }
    for (Refusal refusal : Refusal.values()) {
      if (refusal != Refusal.NONE) {
        metrics.read(Metric.REQUESTS_REFUSED, word(refusal), () -> refused(refusal));
      }
    }
  }

  private long refused(Refusal refusal) {
    long refused = 0;
    for (Status status : Status.values()) {
      if (refusal(status) == refusal) {
        refused += replied(status);
      }
    }
    return refused;
  }

  private static Refusal refusal(Status status) {
    return switch (status) {
      case OK,
          CREATED,
          ACCEPTED,
          NO_CONTENT,
          MOVED_PERMANENTLY,
          FOUND,
          SEE_OTHER,
          NOT_MODIFIED,
          TEMPORARY_REDIRECT,
          PERMANENT_REDIRECT,
          NOT_FOUND,
          GONE ->
          Refusal.NONE;
      case BAD_REQUEST -> Refusal.MALFORMED;
      case UNAUTHORIZED, FORBIDDEN -> Refusal.FORBIDDEN;
      case METHOD_NOT_ALLOWED -> Refusal.METHOD;
      case REQUEST_TIMEOUT -> Refusal.TOO_SLOW;
      case CONFLICT, PRECONDITION_FAILED -> Refusal.TAKEN;
      case CONTENT_TOO_LARGE, URI_TOO_LONG, HEADERS_TOO_LARGE -> Refusal.TOO_LARGE;
      case UNSUPPORTED_MEDIA_TYPE, EXPECTATION_FAILED, NOT_IMPLEMENTED, VERSION_NOT_SUPPORTED ->
          Refusal.UNSUPPORTED;
      case TOO_MANY_REQUESTS -> Refusal.RATE;
      case UNPROCESSABLE_CONTENT -> Refusal.TARGET;
      case SERVICE_UNAVAILABLE -> Refusal.UNAVAILABLE;
      case INTERNAL_SERVER_ERROR -> Refusal.FAILED;
    };
  }

  private long replied(Status status) {
    return sum(stats -> stats.replied(status));
  }

  private long sum(ToLongFunction<RequestStats> count) {
    return loops.stream().mapToLong(count).sum();
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
