package gotourl.http;

import static gotourl.http.CLibrary.call;
import static gotourl.http.CLibrary.function;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Sends a datagram to a Unix socket on 64-bit Linux. This class calls the C library, because Java
 * does not support Unix datagram sockets and Netty supports them only if its native library can be
 * loaded.
 */
final class UnixDatagram {

  // These Linux constants have the same values on x86-64 and 64-bit ARM.
  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int MSG_DONTWAIT = 0x40;

  private static final MethodHandle SOCKET =
      function("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
  private static final MethodHandle SEND_TO =
      function(
          "sendto",
          FunctionDescriptor.of(
              JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
  private static final MethodHandle CLOSE =
      function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

  private UnixDatagram() {}

  /**
   * Sends a message without blocking.
   *
   * @param path a file name, or an abstract name after a NUL byte
   */
  static void send(byte[] message, byte[] path) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      // struct sockaddr_un: the address family, then the path.
      int addressBytes = Short.BYTES + path.length;
      MemorySegment address = arena.allocate(addressBytes, Short.BYTES);
      address.set(JAVA_SHORT, 0, AF_UNIX);
      address.asSlice(Short.BYTES).copyFrom(MemorySegment.ofArray(path));
      MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, message);
      int socket =
          (int) call(errno -> (int) SOCKET.invokeExact(errno, (int) AF_UNIX, SOCK_DGRAM, 0));
      try {
        call(errno ->
            (long)
                SEND_TO.invokeExact(
                    errno, socket, bytes, bytes.byteSize(), MSG_DONTWAIT, address, addressBytes));
      } finally {
        call(errno -> (int) CLOSE.invokeExact(errno, socket));
      }
    }
  }
}
