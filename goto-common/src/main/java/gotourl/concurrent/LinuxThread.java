package gotourl.concurrent;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.function.Consumer;

/**
 * Changes how Linux schedules the calling thread, because the JVM ignores Java's thread priorities.
 * No privileges are needed. The methods do nothing on other systems, or on processors other than
 * x86-64 and ARM64.
 */
public final class LinuxThread {

  private static final Logger LOG = System.getLogger(LinuxThread.class.getName());

  /**
   * The nice value for background threads. It gives a thread a tenth of the usual CPU share when
   * the CPU is busy.
   */
  static final int NICE = 10;

  /** The shortest time slice that Linux allows. */
  static final long SHORT_SLICE_NANOS = 100_000;

  // The size of struct sched_attr, and the offsets of its fields. See sched_setattr(2).
  private static final long ATTRIBUTES_BYTES = 48;
  private static final long FLAGS_AT = 8;
  private static final long NICE_AT = 16;
  private static final long SLICE_AT = 24;

  private static final long RESET_ON_FORK = 1;
  private static final long CALLING_THREAD = 0;
  private static final long UNSUPPORTED = -1;

  /** The number of the system call sched_setattr. The next one is sched_getattr. */
  private static final long SET_ATTRIBUTES =
      switch (System.getProperty("os.name") + " " + System.getProperty("os.arch")) {
        case "Linux amd64" -> 314;
        case "Linux aarch64" -> 274;
        default -> UNSUPPORTED;
      };

  private LinuxThread() {}

  /** Gives the thread a low priority, for background work. */
  public static void beNice() {
    change(attributes -> attributes.set(JAVA_INT, NICE_AT, NICE));
  }

  /**
   * Lets the thread interrupt others when it wakes up, instead of waiting for their time slices to
   * end. Its share of the CPU stays the same. This has an effect from Linux 6.12 on.
   */
  public static void useShortSlices() {
    change(attributes -> {
      // New threads must not inherit the slice, but the flag would also take a raised priority from
      // them.
      if (attributes.get(JAVA_INT, NICE_AT) >= 0) {
        attributes.set(JAVA_LONG, SLICE_AT, SHORT_SLICE_NANOS);
        attributes.set(JAVA_LONG, FLAGS_AT, RESET_ON_FORK);
      }
    });
  }

  private static void change(Consumer<MemorySegment> edit) {
    if (SET_ATTRIBUTES == UNSUPPORTED) {
      return;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment attributes = arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
      call(SET_ATTRIBUTES + 1, attributes, ATTRIBUTES_BYTES);
      edit.accept(attributes);
      call(SET_ATTRIBUTES, attributes, 0);
    } catch (Throwable e) {
      LOG.log(Level.DEBUG, "cannot change the scheduling of this thread", e);
    }
  }

  private static void call(long number, MemorySegment attributes, long size) throws Throwable {
    long result =
        (long) Syscall.HANDLE.invokeExact(number, CALLING_THREAD, attributes.address(), size, 0L);
    if (result != 0) {
      throw new IllegalStateException("system call " + number + " has failed");
    }
  }

  /** Holds syscall(2), because glibc has no functions for these calls before version 2.41. */
  private static final class Syscall {
    @SuppressWarnings("restricted") // The JAR manifest and the launcher enable native access.
    static final MethodHandle HANDLE =
        Linker.nativeLinker()
            .downcallHandle(
                Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                FunctionDescriptor.of(
                    JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                Linker.Option.firstVariadicArg(1));
  }
}
