package gotourl.server;

import gotourl.console.CommandException;
import gotourl.console.JsonInput;
import gotourl.io.AtomicFile;
import gotourl.json.JsonTree;
import gotourl.link.url.BaseUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code server.json} in a data directory, which tells local commands the address of the
 * running server.
 *
 * <p>The server locks the file while it runs, and the operating system releases the lock when the
 * process exits. A file left by a killed server is therefore detectable, even if its process ID or
 * port has been reused. POSIX releases a process's locks on a file when it closes <em>any</em>
 * descriptor for it, so a server must never read its own file.
 */
public final class ServerFile implements AutoCloseable {

  public static final String NAME = "server.json";

  /** The maximum file size, which is enough for a path and two host names in JSON. */
  private static final int MAX_BYTES = 8 * 1024;

  /**
   * The path that identifies the process's network namespace on Linux. Each container has its own
   * network namespace.
   */
  private static final Path NETWORK = Path.of("/proc/self/ns/net");

  private final Path file;
  private final FileChannel channel;

  private ServerFile(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /**
   * The content of the server file.
   *
   * @param host the server's {@code -host} setting, as a {@link BaseUrl#url}
   * @param isReachable whether this process can reach the address; it may be in another container
   */
  public record Content(
      Path directory, ServerEndpoint endpoint, String host, boolean isReachable) {}

  /** Writes the server's address to the file, which stays locked until it is closed. */
  public static ServerFile write(Path directory, ServerEndpoint endpoint, BaseUrl host)
      throws IOException {
    Path file = directory.resolve(NAME);
    AtomicFile pending = new AtomicFile(file, ".tmp");
    try {
      // Lock the file before renaming it into place, so that it is never visible without a lock.
      if (pending.channel().tryLock() == null) {
        throw new IOException(file + " is locked by another process");
      }
      pending.write(
          (JsonTree.write(members(endpoint, host)) + "\n").getBytes(StandardCharsets.UTF_8));
      pending.commit();
      return new ServerFile(file, pending.channel());
    } catch (IOException | RuntimeException e) {
      pending.close();
      throw e;
    }
  }

  private static Map<String, String> members(ServerEndpoint endpoint, BaseUrl host)
      throws IOException {
    Map<String, String> members = new LinkedHashMap<>();
    switch (endpoint) {
      case ServerEndpoint.Local(BaseUrl url, String tlsName) -> {
        members.put("url", url.url());
        members.put("tlsName", tlsName);
      }
      case ServerEndpoint.Socket(Path path) -> members.put("socket", path.toString());
      case ServerEndpoint.Named named ->
          throw new IllegalArgumentException(named + " is not a local endpoint");
    }
    members.put("host", host.url());
    members.put("network", network());
    return members;
  }

  /** Returns the ID of this process's network namespace, or an empty string if there is none. */
  private static String network() throws IOException {
    return Files.isSymbolicLink(NETWORK) ? Files.readSymbolicLink(NETWORK).toString() : "";
  }

  /** Reads the server file in a directory. Returns empty if no server is running there. */
  public static Optional<Content> read(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    if (!Files.isDirectory(directory)) {
      return Optional.empty();
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return isLocked(channel) ? Optional.of(content(directory, channel)) : Optional.empty();
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  private static boolean isLocked(FileChannel channel) throws IOException {
    try (FileLock free = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return free == null;
    } catch (OverlappingFileLockException e) {
      return true; // This process already holds the lock on the file.
    }
  }

  private static Content content(Path directory, FileChannel channel) throws IOException {
    Path file = directory.resolve(NAME);
    byte[] bytes = Channels.newInputStream(channel).readNBytes(MAX_BYTES);
    try {
      if (JsonInput.parse(new String(bytes, StandardCharsets.UTF_8)) instanceof Map<?, ?> object) {
        return content(directory, JsonTree.members(object));
      }
    } catch (CommandException | IllegalArgumentException e) {
      throw new IOException(file + " does not contain a valid address: " + e.getMessage(), e);
    }
    throw new IOException(file + " does not contain a valid address");
  }

  private static Content content(Path directory, Map<String, @Nullable Object> members)
      throws IOException {
    String host = JsonTree.text(members, "host");
    boolean isSameNetwork = network().equals(JsonTree.text(members, "network"));
    String socket = JsonTree.text(members, "socket");
    if (!socket.isEmpty()) {
      Path path = Path.of(socket);
      return new Content(
          directory,
          new ServerEndpoint.Socket(path),
          host,
          isOfSameOwner(path, directory.resolve(NAME)));
    }
    BaseUrl url = BaseUrl.parse(JsonTree.text(members, "url"));
    String tlsName = JsonTree.text(members, "tlsName");
    return new Content(
        directory,
        new ServerEndpoint.Local(url, tlsName),
        host,
        isSameNetwork && isOfThisMachine(url));
  }

  /**
   * Returns whether the socket and the file have the same owner. In a container, the same path may
   * refer to a different socket.
   */
  private static boolean isOfSameOwner(Path socket, Path file) throws IOException {
    return Files.exists(socket) && Files.getOwner(socket).equals(Files.getOwner(file));
  }

  /**
   * Returns whether the URL's IP address still belongs to this host. An address can be reassigned
   * while the server is running.
   */
  private static boolean isOfThisMachine(BaseUrl url) throws IOException {
    InetAddress address = InetAddress.ofLiteral(URI.create(url.origin()).getHost());
    return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
  }

  /** Deletes the file, so that commands no longer find the server. */
  @Override
  public void close() throws IOException {
    try (channel) {
      Files.deleteIfExists(file);
    }
  }
}
