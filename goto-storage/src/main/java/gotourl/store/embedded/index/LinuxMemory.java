package gotourl.store.embedded.index;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * Allocates memory with anonymous mappings. {@code Arena.allocate} would clear every slab, which
 * causes a pause and uses memory before it is needed.
 */
final class LinuxMemory implements SystemMemory {

  // Linux mmap constants, which are the same on x86-64 and 64-bit ARM.
  private static final int PROT_READ_WRITE = 0x1 | 0x2;
  private static final int MAP_PRIVATE_ANONYMOUS = 0x02 | 0x20;
  private static final int MADV_DONTNEED = 4;
  private static final long MAP_FAILED = -1;

  private final List<Mapping> mappings = new ArrayList<>();
  private long bytesTaken;

  private record Mapping(long address, long bytes) {}

  static boolean isSupported() {
    return System.getProperty("os.name", "").equals("Linux");
  }

  @Override
  public synchronized long allocate(long bytes) {
    long address = map(bytes);
    mappings.add(new Mapping(address, bytes));
    bytesTaken += bytes;
    return address;
  }

  private long map(long bytes) {
    long address = map(Calls.MMAP, bytes);
    if (address == MAP_FAILED) {
      throw new OutOfMemoryError(
          "out of memory for the index: " + bytes + " bytes requested, " + bytesTaken + " in use");
    }
    return address;
  }

  @Override
  public synchronized void release() {
    mappings.forEach(mapping -> call(Unmap.MUNMAP, mapping.address, mapping.bytes));
    mappings.clear();
  }

  /** Returns the whole pages of a zeroed range to the system. If that fails, they stay in RAM. */
  static void discard(long address, long bytes) {
    try {
      long page = (int) Discard.GETPAGESIZE.invokeExact();
      long from = Math.ceilDiv(address, page) * page;
      long until = (address + bytes) / page * page;
      if (from < until) {
        int _ = (int) Discard.MADVISE.invokeExact(from, until - from, MADV_DONTNEED);
      }
    } catch (Throwable e) {
      throw new AssertionError(e);
    }
  }

  private static long map(MethodHandle mmap, long bytes) {
    try {
      return (long) mmap.invokeExact(0L, bytes, PROT_READ_WRITE, MAP_PRIVATE_ANONYMOUS, -1, 0L);
    } catch (Throwable e) {
      throw new AssertionError(e);
    }
  }

  private static void call(MethodHandle munmap, long address, long bytes) {
    try {
      int _ = (int) munmap.invokeExact(address, bytes);
    } catch (Throwable e) {
      throw new AssertionError(e);
    }
  }

  /** Holds the mmap handle, so that it is linked on the first allocation and only on Linux. */
  private static final class Calls {
    private static final Linker LINKER = Linker.nativeLinker();

    static final MethodHandle MMAP =
        of(
            "mmap",
            FunctionDescriptor.of(
                JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG));

    @SuppressWarnings(
        "restricted") // The jar's manifest and the launch script enable native access.
    private static MethodHandle of(String name, FunctionDescriptor shape) {
      return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), shape);
    }
  }

  /** Holds the munmap handle, which is linked on first use to keep startup fast. */
  private static final class Unmap {
    static final MethodHandle MUNMAP =
        Calls.of("munmap", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG));
  }

  /** Holds the handles of {@link #discard}, which are also linked on first use. */
  private static final class Discard {
    static final MethodHandle GETPAGESIZE =
        Calls.of("getpagesize", FunctionDescriptor.of(JAVA_INT));
    static final MethodHandle MADVISE =
        Calls.of("madvise", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
  }
}
