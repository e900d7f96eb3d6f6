package gotourl.api.click;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.api.message.StreamingApiRequest;
import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore.Count;
import gotourl.click.LinkNumbers;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams click totals to a client as server-sent events. The totals are counted in memory. Each
 * client has a virtual thread, which sleeps between polls.
 */
final class LiveClicks {

  static final String TYPE = "text/event-stream";

  /** The polling interval, which is also the minimum time between two events. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The polling interval grows by a second per this many links, keeping CPU use near 0.1%. */
  private static final int LINKS_A_SECOND = 10_000;

  /** The heartbeat interval. Proxies close a response that is idle for 30 to 60 seconds. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(15);

  /** The maximum duration of a stream. Browsers reconnect automatically when it ends. */
  private static final Duration MAX_LENGTH = Duration.ofMinutes(10);

  private static final String BEGINNING = "retry: " + PAUSE.toMillis() + "\n\n";
  private static final String HEARTBEAT = ":\n\n";

  private final Supplier<ReportSource> selection;
  private final Function<Links, Supplier<Count>> counters;
  private final CountDownLatch over = new CountDownLatch(1);
  private ReportSource source;
  private Supplier<Count> totals;

  /** Creates a stream that polls a counter for the links that are currently selected. */
  LiveClicks(Supplier<ReportSource> selection, Function<Links, Supplier<Count>> counters) {
    this.selection = selection;
    this.counters = counters;
    this.source = selection.get();
    this.totals = counters.apply(source.links());
  }

  static ApiResponse head() {
    // Without this header, nginx buffers the response.
    return ApiResponse.streamed(200, TYPE).with("X-Accel-Buffering", "no");
  }

  /**
   * Sends events until the client disconnects, the server stops, or ten minutes have passed. If the
   * caller loses access, the last event has the type {@code problem}.
   */
  void run(StreamingApiRequest call, OutputStream out) throws IOException {
    long begin = System.nanoTime();
    long lastSent = begin;
    send(out, BEGINNING);
    @Nullable Count sent = null;
    Count now = Count.NONE;
    long nextPoll = begin;
    do {
      if (System.nanoTime() - nextPoll >= 0) {
        now = poll();
        nextPoll = System.nanoTime() + pauseNanos();
        call.whenGivenUp(over::countDown); // A search for links replaces this action.
      }
      if (!now.equals(sent)) {
        send(out, event(now));
        sent = now;
        lastSent = System.nanoTime();
      } else if (System.nanoTime() - lastSent > MAX_SILENCE.toNanos()) {
        send(out, HEARTBEAT);
        lastSent = System.nanoTime();
      }
    } while (!isOver() && System.nanoTime() - begin < MAX_LENGTH.toNanos());
    try {
      call.requireAccess();
    } catch (CallAbortedException cut) {
      ApiResponse problem = Problem.of(Problem.UNAUTHENTICATED, cut.message());
      send(out, "event: problem\ndata: " + new String(problem.body(), UTF_8) + "\n\n");
    }
  }

  private Count poll() {
    ReportSource current = selection.get();
    if (!current.equals(source)) {
      source = current;
      totals = counters.apply(current.links());
    }
    return totals.get();
  }

  private long pauseNanos() {
    int links = source.links() instanceof LinkNumbers numbers ? numbers.size() : 1;
    return PAUSE.toNanos() * (1 + links / LINKS_A_SECOND);
  }

  private boolean isOver() throws IOException {
    try {
      // Many links are polled rarely, but the heartbeat must go on.
      return over.await(Math.min(pauseNanos(), MAX_SILENCE.toNanos()), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw new IOException("interrupted", e);
    }
  }

  private String event(Count count) {
    Estimate estimate = source.estimate();
    String note = estimate == null ? "" : ",\"estimate\":\"" + estimate.apiName() + "\"";
    return "data: {\"total\":%d,\"bots\":%d%s}\n\n".formatted(count.total(), count.bots(), note);
  }

  private static void send(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(UTF_8));
    out.flush();
  }
}
