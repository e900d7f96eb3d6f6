package gotourl.http;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/** Calls the functions of Linux's C library that report errors in {@code errno}. */
final class CLibrary {

  interface Call {
    long invoke(MemorySegment errno) throws Throwable;
  }

  private CLibrary() {}

  /** Returns a handle whose additional first argument receives {@code errno}. */
  @SuppressWarnings("restricted") // the jar's manifest and the launch script enable native access
  static MethodHandle function(
      String name, FunctionDescriptor descriptor, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    Linker.Option[] all = Arrays.copyOf(options, options.length + 1);
    all[options.length] = Linker.Option.captureCallState("errno");
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor, all);
  }

  /** Returns the result of a call, or throws an exception if it is negative. */
  static long call(Call call) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
      long result = call.invoke(errno);
      if (result < 0) {
        // On Linux the captured state consists of errno alone.
        throw new IOException("errno " + errno.get(JAVA_INT, 0));
      }
      return result;
    } catch (IOException | RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new AssertionError("a C function cannot throw", e);
    }
  }
}
