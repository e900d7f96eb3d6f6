package gotourl.server;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A marker file that lets a script wait until a reload has finished, which is not possible with a
 * signal alone. {@code packaging/goto-reload} creates the file and sends SIGHUP. The server deletes
 * the file after the first reload that started while the file existed.
 *
 * @param file the marker file, or {@code null} if the service manager provides no runtime directory
 */
record ReloadRequest(@Nullable Path file) {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private static final String NAME = "reload";

  /**
   * Locates the marker in the first of the colon-separated paths of systemd's {@code
   * RUNTIME_DIRECTORY}.
   */
  static ReloadRequest in(@Nullable String runtimeDirectory) {
    if (runtimeDirectory == null || runtimeDirectory.isEmpty()) {
      return new ReloadRequest(null);
    }
    return new ReloadRequest(Path.of(runtimeDirectory.split(":", 2)[0], NAME));
  }

  boolean isPending() {
    return file != null && Files.exists(file);
  }

  /** Deletes the marker file, which lets the waiting script continue. */
  void complete() {
    if (file == null) {
      return;
    }
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.log(Level.WARNING, "the reload finished, but " + file + " cannot be deleted: " + e);
    }
  }
}
