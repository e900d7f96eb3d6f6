package gotourl.store.clicks.column;

import gotourl.concurrent.TimeSlices;
import java.io.InterruptedIOException;
import java.util.function.BooleanSupplier;

/** Aborts long file operations on shutdown or when the client disconnects. Thread-safe. */
public final class AbortCheck {

  private final BooleanSupplier isCancelled;
  private volatile boolean isStopped;

  public AbortCheck() {
    this(() -> false);
  }

  public AbortCheck(BooleanSupplier isCancelled) {
    this.isCancelled = isCancelled;
  }

  public void stop() {
    isStopped = true;
  }

  /**
   * Throws if the operation must stop. Incomplete files are then deleted. Operations call this
   * after each short step, so it also lets waiting threads run.
   */
  public void check() throws InterruptedIOException {
    TimeSlices.yieldIfDue();
    if (isStopped) {
      throw new InterruptedIOException("the server is shutting down");
    }
    if (isCancelled.getAsBoolean()) {
      throw new InterruptedIOException("the client has disconnected");
    }
  }
}
