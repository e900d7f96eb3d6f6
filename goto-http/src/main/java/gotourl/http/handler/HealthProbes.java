package gotourl.http.handler;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import java.util.function.BooleanSupplier;

/**
 * Responds to liveness and readiness probes on every listener, without details. The server is ready
 * as long as it accepts requests, even while saves fail, because taking it out of service would
 * stop redirects too. The exceptions are a server that cannot redirect any link yet, and one that
 * is misconfigured and so cannot join its cluster.
 */
public final class HealthProbes {

  static final String LIVE = "-/health/live";
  static final String READY = "-/health/ready";

  private static final Response OK = probe(Status.OK, "ok");
  private static final Response NOT_READY = probe(Status.SERVICE_UNAVAILABLE, "not ready");

  private final BooleanSupplier isReady;
  private volatile boolean stopping;

  public HealthProbes(BooleanSupplier isReady) {
    this.isReady = isReady;
  }

  private static Response probe(Status status, String text) {
    return Response.plain(status, text).with("Cache-Control", "no-store");
  }

  /** Makes the readiness probe fail from now on. */
  public void stop() {
    stopping = true;
  }

  HandlerResult.Now answer(Request request, String path) {
    if (!request.isGetOrHead()) {
      return StandardResponses.READ_ONLY;
    }
    return path.equals(READY) && (stopping || !isReady.getAsBoolean()) ? NOT_READY : OK;
  }
}
