package gotourl.http;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/** Prepares the file of a Unix domain socket. The file is deleted when its listener is closed. */
final class SocketFile {

  /** Access for the server's own user and group, so that a proxy in that group can connect. */
  private static final String PERMISSIONS = "rw-rw----";

  private SocketFile() {}

  /** Removes the file that a killed server has left behind. */
  static void removeStale(UnixDomainSocketAddress address) throws IOException {
    Path path = address.getPath();
    if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    BasicFileAttributes file =
        Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!file.isOther()) {
      throw new IOException("a file with that name exists and is not a socket");
    }
    if (isServed(address)) {
      throw new BindException("Address already in use");
    }
    Files.deleteIfExists(path);
  }

  /**
   * Returns whether a server is listening on the socket, which can only be determined by trying to
   * connect. A server that is too busy to accept the connection counts as listening.
   */
  private static boolean isServed(UnixDomainSocketAddress address) throws IOException {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.configureBlocking(false);
      var _ = channel.connect(address);
      return true;
    } catch (ConnectException refused) {
      return false;
    }
  }

  static void restrict(UnixDomainSocketAddress address) throws IOException {
    PosixFileAttributeView file =
        Files.getFileAttributeView(address.getPath(), PosixFileAttributeView.class);
    if (file != null) {
      file.setPermissions(PosixFilePermissions.fromString(PERMISSIONS));
    }
  }
}
