package gotourl.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads this machine's name from Linux, because the JDK could block on a DNS lookup. */
public final class HostName {

  private HostName() {}

  /** Returns the name, or an empty string on other systems. */
  public static String read() throws IOException {
    Path file = Path.of("/proc/sys/kernel/hostname");
    return Files.isReadable(file) ? Files.readString(file).strip() : "";
  }
}
