package gotourl.http.handler;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.RequestHandler;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.metrics.Metrics;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Serves metrics and health checks on the admin listener.
 *
 * <p>Both kinds of request access the file system and may block, so they are handled on a separate
 * thread. They are handled one at a time, so that a hung disk blocks only one thread.
 */
public final class AdminPages extends RequestHandler {

  private static final String METRICS = "-/metrics";
  private static final String HEALTH = "-/health";

  private static final Executor VIRTUAL_THREADS =
      task -> Thread.ofVirtual().name("goto-admin").start(task);

  private static final Response NOTHING =
      Response.plain(
              Status.NOT_FOUND,
              "Not found. This port serves /-/metrics, /-/health, /-/health/live and "
                  + "/-/health/ready.")
          .with("Cache-Control", "no-store");

  private final Metrics metrics;
  private final Health health;
  private final HealthProbes probes;

  public AdminPages(Metrics metrics, Health health, HealthProbes probes) {
    this.metrics = metrics;
    this.health = health;
    this.probes = probes;
  }

  @Override
  public HandlerResult route(Request request) {
    if (!request.isGetOrHead()) {
      return StandardResponses.READ_ONLY;
    }
    String path = Objects.requireNonNullElse(request.path(), "");
    return switch (path) {
      case HealthProbes.LIVE, HealthProbes.READY -> probes.answer(request, path);
      case METRICS -> async(this::metrics);
      case HEALTH -> async(this::health);
      default -> NOTHING;
    };
  }

  private static HandlerResult async(Supplier<Response> page) {
    return new HandlerResult.Later<>(
        CompletableFuture.supplyAsync(page, VIRTUAL_THREADS), reply -> reply);
  }

  private synchronized Response metrics() {
    return Response.of(Status.OK, Metrics.CONTENT_TYPE, metrics.text())
        .with("Cache-Control", "no-store");
  }

  private synchronized Response health() {
    return HealthReport.of(health);
  }
}
