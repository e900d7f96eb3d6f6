package gotourl.concurrent;

import java.lang.System.Logger.Level;

/**
 * Marks the threads that the server cannot run without. Such a thread is never restarted, so its
 * failure is passed to the default uncaught exception handler as a {@link Failure}. The server
 * installs a handler that exits the process. Without a handler, the failure is only logged.
 */
public final class CriticalThread {

  /** The failure of a critical thread. The cause is the exception that the thread threw. */
  public static final class Failure extends RuntimeException {

    private Failure(Thread thread, Throwable cause) {
      super(message(thread), cause, false, false);
    }
  }

  private CriticalThread() {}

  /** Marks a thread as critical before it is started, and returns it. */
  public static Thread mark(Thread thread) {
    thread.setUncaughtExceptionHandler(CriticalThread::report);
    return thread;
  }

  /** Reports a fatal failure. Call this directly if an executor has caught the exception. */
  public static void report(Thread thread, Throwable cause) {
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    if (handler == null) {
      System.getLogger(CriticalThread.class.getName()).log(Level.ERROR, message(thread), cause);
    } else {
      // Do not wrap an OutOfMemoryError: wrapping would need memory, and the handler treats that
      // error as fatal anyway.
      handler.uncaughtException(
          thread, cause instanceof OutOfMemoryError ? cause : new Failure(thread, cause));
    }
  }

  private static String message(Thread thread) {
    return "the thread " + thread.getName() + " failed";
  }
}
