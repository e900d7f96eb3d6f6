package gotourl.api.click;

import gotourl.api.endpoint.QueryMemory.Reservation;
import gotourl.api.message.ApiException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The links whose totals a stream shows. They are selected again every few seconds, so that a link
 * which has just been created or tagged counts too. Its methods block. Not thread-safe.
 */
final class LiveSelection implements AutoCloseable {
  private static final Logger LOG = System.getLogger(LiveSelection.class.getName());

  private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

  /**
   * The pause is this multiple of a selection's duration for each open stream, to limit their total
   * cost.
   */
  private static final int PAUSE_FACTOR = 20;

  interface Chooser {
    ReportSource choose(Reservation memory) throws ApiException;
  }

  private final Chooser chooser;
  private final Supplier<Reservation> reservations;
  private final AtomicInteger open;
  private @Nullable Reservation memory;
  private ReportSource source;
  private long dueNanos;

  LiveSelection(Chooser chooser, Supplier<Reservation> reservations, AtomicInteger open)
      throws ApiException {
    this.chooser = chooser;
    this.reservations = reservations;
    this.open = open;
    this.source = select();
    open.incrementAndGet();
  }

  /**
   * Returns the links. If they cannot be selected again, as on a busy server, the last ones stay.
   */
  ReportSource current() {
    if (System.nanoTime() - dueNanos >= 0) {
      try {
        source = select();
      } catch (ApiException e) {
        LOG.log(Level.DEBUG, "a live total keeps its links", e);
      }
    }
    return source;
  }

  private ReportSource select() throws ApiException {
    long start = System.nanoTime();
    Reservation unused = reservations.get();
    try {
      ReportSource chosen = chooser.choose(unused);
      Reservation old = memory;
      memory = unused;
      unused = old;
      return chosen;
    } finally {
      release(unused);
      long end = System.nanoTime();
      dueNanos =
          end + Math.max(MIN_PAUSE_NANOS, (end - start) * PAUSE_FACTOR * Math.max(1, open.get()));
    }
  }

  @Override
  public void close() {
    open.decrementAndGet();
    release(memory);
  }

  private static void release(@Nullable Reservation reservation) {
    if (reservation != null) {
      reservation.close();
    }
  }
}
