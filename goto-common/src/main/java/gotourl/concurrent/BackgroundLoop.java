package gotourl.concurrent;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Manages the background thread of a component. If the thread is not started, the caller must run
 * the component's steps itself. The thread is never interrupted, because it may be doing file I/O.
 */
public final class BackgroundLoop {

  private volatile @Nullable Thread thread;

  /**
   * Starts the thread and marks it as {@linkplain CriticalThread critical}, so that its failure is
   * fatal.
   */
  public void start(Thread loop) {
    thread = loop;
    CriticalThread.mark(loop).start();
  }

  public boolean isStarted() {
    return thread != null;
  }

  /** Unparks the thread if it was started. Thread-safe. */
  public void wake() {
    LockSupport.unpark(thread);
  }

  /** Wakes the thread and waits for it to exit. The caller must first signal the loop to stop. */
  public void close() {
    wake();
    Thread loop = thread;
    if (loop != null) {
      join(loop);
    }
  }

  /** Waits uninterruptibly for a thread to exit, and restores the interrupt flag afterwards. */
  public static void join(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
