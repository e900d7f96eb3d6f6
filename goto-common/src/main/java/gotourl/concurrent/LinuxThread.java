package gotourl.concurrent;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/**
 * Sets a thread's scheduling priority with a Linux system call. On Linux, each thread has its own
 * nice value, but the JVM ignores Java thread priorities by default.
 */
public final class LinuxThread {

  private static final Logger LOG = System.getLogger(LinuxThread.class.getName());

  // Arguments of setpriority(2). Their values are the same on x86-64 and ARM64.
  private static final int PRIO_PROCESS = 0;
  private static final int CALLING_THREAD = 0;

  /**
   * The nice value for background threads. It gives a thread a tenth of the usual CPU share when
   * the CPU is busy.
   */
  static final int NICE = 10;

  private LinuxThread() {}

  /** Lowers the priority of the calling thread. Does nothing on systems other than Linux. */
  public static void beNice() {
    if (!System.getProperty("os.name", "").equals("Linux")) {
      return;
    }
    try {
      int failed = (int) setPriority().invokeExact(PRIO_PROCESS, CALLING_THREAD, NICE);
      if (failed != 0) {
        LOG.log(Level.DEBUG, "cannot lower the priority of this thread");
      }
    } catch (Throwable e) {
      LOG.log(Level.DEBUG, "cannot lower the priority of this thread", e);
    }
  }

  @SuppressWarnings("restricted") // The JAR manifest and the launcher enable native access.
  private static MethodHandle setPriority() {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow("setpriority"),
        FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
  }
}
