package gotourl.support;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A running nginx process that includes an exported configuration and listens on a Unix socket. It
 * uses the nginx that is installed on this system. Debian installs nginx in /usr/sbin, which is
 * normally not on an ordinary user's PATH.
 */
public final class NginxProcess implements AutoCloseable {

  private static final String LISTEN = "  listen 80;\n";

  /**
   * The time to wait for an nginx command. It is generous, because it expires only if the process
   * hangs.
   */
  private static final int TIMEOUT_SECONDS = 120;

  private final Path directory;

  private NginxProcess(Path directory) {
    this.directory = directory;
  }

  /**
   * Starts nginx, and returns when it accepts connections.
   *
   * @param included the content of the http block, with exactly one server that listens on port 80
   */
  public static NginxProcess serve(Path directory, String included) throws IOException {
    if (included.split(LISTEN, -1).length != 2) {
      throw new AssertionError("expected exactly one server that listens on port 80");
    }
    Path socket = directory.resolve("s");
    Files.writeString(
        directory.resolve("links.conf"),
        included.replace(LISTEN, "  listen unix:" + socket + ";\n"));
    Files.writeString(
        directory.resolve("nginx.conf"),
        """
        pid pid;
        error_log error.log warn;
        worker_processes 1;
        %s
        events { }
        http {
          access_log off;
          client_body_temp_path .;
          proxy_temp_path .;
          fastcgi_temp_path .;
          uwsgi_temp_path .;
          scgi_temp_path .;
          keepalive_requests 1000000;
          large_client_header_buffers 4 32k;
          include links.conf;
        }
        """
            // The workers of root would otherwise run as nobody, and could not write a cache.
            .formatted(System.getProperty("user.name").equals("root") ? "user root;" : ""));
    run(directory);
    // There is no need to wait, because run() returns only after nginx has opened its sockets and
    // become a daemon.
    return new NginxProcess(directory);
  }

  private static void run(Path directory, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of("nginx", "-p", directory.toString(), "-c", "nginx.conf", "-e", "stderr"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().merge("PATH", ":/usr/sbin", String::concat);
    Path output = directory.resolve("output");
    Process process = builder.redirectOutput(output.toFile()).start();
    if (!hasSucceeded(process)) {
      process.destroyForcibly();
      throw new AssertionError("nginx: " + Files.readString(output, StandardCharsets.UTF_8));
    }
  }

  private static boolean hasSucceeded(Process process) {
    try {
      return process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  public UnixDomainSocketAddress address() {
    return UnixDomainSocketAddress.of(directory.resolve("s"));
  }

  /** Returns the error log. */
  public String log() throws IOException {
    return Files.readString(directory.resolve("error.log"), StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    run(directory, "-s", "stop");
  }
}
