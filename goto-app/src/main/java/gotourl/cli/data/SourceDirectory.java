package gotourl.cli.data;

import gotourl.console.CommandException;
import gotourl.journal.DirectoryLock;
import gotourl.store.clicks.EmbeddedClicks;
import gotourl.store.embedded.BackupReader;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.StoreBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A data directory that an import reads repeatedly. While its server is running, the import reads
 * an incremental backup instead.
 */
final class SourceDirectory implements AutoCloseable {

  private final Path directory;
  private final Path copy;
  private final Path workDirectory;

  /** The directory lock, acquired as soon as no server is running. */
  private @Nullable DirectoryLock lock;

  /** Creates a source that keeps its working copy in the empty directory {@code temporary}. */
  SourceDirectory(Path directory, Path temporary) {
    this.directory = directory;
    this.copy = temporary.resolve("copy");
    this.workDirectory = temporary.resolve("aside");
  }

  record State(EmbeddedStore store, EmbeddedClicks clicks) implements AutoCloseable {

    @Override
    public void close() {
      try (store) {
        clicks.close();
      }
    }
  }

  /**
   * Locks the directory so that no server can start on it. Returns false if a server is running.
   */
  boolean lock() throws CommandException {
    if (lock != null) {
      return true;
    }
    try {
      lock = DirectoryLock.acquire(directory);
      return true;
    } catch (DirectoryLock.HeldException running) {
      return false;
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** Refreshes the data for the next {@link #read}. Returns false if nothing has changed. */
  boolean update() throws CommandException {
    if (lock != null) {
      return true;
    }
    try {
      StoreBackup more = StoreBackup.create(directory, copy, _ -> true);
      return more.bytes() > 0 || more.segments() > 0;
    } catch (OpenException e) {
      throw unreadable(e);
    }
  }

  /** Opens the snapshot from the last {@link #update}. It must be closed before the next one. */
  State read() throws CommandException {
    try {
      Path current = lock == null ? copy : directory;
      if (Files.exists(workDirectory)) {
        TemporaryDirectory.delete(workDirectory);
      }
      EmbeddedStore store = BackupReader.open(current, Files.createDirectory(workDirectory));
      try {
        return new State(store, OfflineClicks.openForReading(current));
      } catch (CommandException | RuntimeException e) {
        store.close();
        throw e;
      }
    } catch (OpenException | IOException e) {
      throw unreadable(e);
    }
  }

  private CommandException unreadable(Exception e) {
    return new CommandException(directory + " cannot be read: " + e.getMessage(), e);
  }

  @Override
  public void close() throws IOException {
    Optional<DirectoryLock> held = Optional.ofNullable(lock);
    if (held.isPresent()) {
      held.get().close();
    }
  }
}
