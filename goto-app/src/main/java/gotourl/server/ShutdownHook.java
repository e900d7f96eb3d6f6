package gotourl.server;

import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CountDownLatch;

/**
 * Shuts the process down cleanly. On SIGTERM or SIGINT, the JVM runs this hook and would then exit
 * with 128 plus the signal number, which looks like a failure. The hook therefore ends the process
 * itself with {@code halt}, after everything has been closed and logged. It cannot use {@code
 * exit}, which waits for all shutdown hooks and would deadlock.
 *
 * <p>Before the hook is installed, a signal simply ends the process. That is safe because no write
 * has been acknowledged yet.
 */
public final class ShutdownHook {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private final CountDownLatch never = new CountDownLatch(1);

  private final Thread hook;

  private ShutdownHook(AutoCloseable running) {
    this.hook = new Thread(() -> end(running), "stop");
  }

  public static ShutdownHook onSignal(AutoCloseable running) {
    ShutdownHook stop = new ShutdownHook(running);
    Runtime.getRuntime().addShutdownHook(stop.hook);
    return stop;
  }

  /**
   * Removes the hook after the command has finished normally. Returns false if shutdown has already
   * begun.
   */
  public boolean tryRemove() {
    try {
      return Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      return false;
    }
  }

  /** Blocks until the process ends. */
  public int await() throws CommandException {
    try {
      never.await();
      return ExitCode.DONE;
    } catch (InterruptedException e) {
      throw new CommandException("interrupted", e);
    }
  }

  private static void end(AutoCloseable running) {
    int code = ExitCode.DONE;
    try {
      LOG.log(Level.INFO, "stopping");
      running.close();
      LOG.log(Level.INFO, "stopped");
    } catch (CommandException e) {
      code = e.exitCode();
      LOG.log(Level.ERROR, e.getMessage());
    } catch (Throwable t) {
      code = ExitCode.FAILED;
      LOG.log(Level.ERROR, "the shutdown failed; the data will be recovered at the next start", t);
    } finally {
      System.out.flush();
      System.err.flush();
      Runtime.getRuntime().halt(code);
    }
  }
}
