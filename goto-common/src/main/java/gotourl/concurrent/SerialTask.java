package gotourl.concurrent;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs a step once for each call to {@link #ask}, but never concurrently or recursively. If the
 * step is already running, the running thread repeats the step after it finishes. Futures that
 * complete immediately therefore cannot overflow the stack, and the step's state needs no lock.
 */
public final class SerialTask {

  private final AtomicInteger asked = new AtomicInteger();
  private final Runnable step;

  public SerialTask(Runnable step) {
    this.step = step;
  }

  public void ask() {
    if (asked.getAndIncrement() != 0) {
      return;
    }
    do {
      step.run();
    } while (asked.decrementAndGet() != 0);
  }
}
