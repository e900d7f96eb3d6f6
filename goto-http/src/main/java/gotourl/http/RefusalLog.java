package gotourl.http;

import gotourl.concurrent.StopSignal;
import gotourl.http.message.Status;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;

/**
 * Logs once a minute how many requests were rate limited or unauthorized, if there were any. The
 * log contains only counts and never identifies a client.
 */
final class RefusalLog implements AutoCloseable {

  private static final Logger LOG = System.getLogger(RefusalLog.class.getName());

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final List<RequestStats> loops;
  private final StopSignal closing = new StopSignal();
  private long limitedBefore;
  private long unauthorizedBefore;

  RefusalLog(List<RequestStats> loops) {
    this.loops = List.copyOf(loops);
  }

  static RefusalLog start(List<RequestStats> loops) {
    RefusalLog log = new RefusalLog(loops);
    Thread.ofVirtual().name("goto-refusals").start(log::run);
    return log;
  }

  private void run() {
    while (closing.sleep(INTERVAL)) {
      check();
    }
  }

  /** Logs the requests rejected since the last call. */
  void check() {
    long limited = replied(Status.TOO_MANY_REQUESTS);
    long unauthorized = replied(Status.UNAUTHORIZED);
    if (limited != limitedBefore || unauthorized != unauthorizedBefore) {
      LOG.log(
          Level.INFO,
          ("requests rejected in the last minute: %d rate limited (429), %d without a "
                  + "valid API key (401)")
              .formatted(limited - limitedBefore, unauthorized - unauthorizedBefore));
    }
    limitedBefore = limited;
    unauthorizedBefore = unauthorized;
  }

  private long replied(Status status) {
    return loops.stream().mapToLong(loop -> loop.replied(status)).sum();
  }

  @Override
  public void close() {
    closing.stop();
  }
}
