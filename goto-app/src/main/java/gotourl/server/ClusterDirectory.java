package gotourl.server;

import gotourl.console.CommandException;
import gotourl.journal.DirectoryLock;
import gotourl.journal.FileDisk;
import gotourl.journal.Journal;
import gotourl.store.cassandra.KeyspaceUsage.Note;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.StoreOpener;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The locked data directory of a server in a cluster. It holds the server's clicks, jobs and admin
 * secret, but no links. The marker file {@link #FILE} names the keyspace, so that no command reads
 * or creates links here.
 */
final class ClusterDirectory implements AutoCloseable {

  /**
   * The marker file. Its first line names the keyspace. Its second line has this server's ID and
   * the time it last used the keyspace.
   */
  static final String FILE = "cluster";

  private final Path directory;
  private final DirectoryLock lock;

  private ClusterDirectory(Path directory, DirectoryLock lock) {
    this.directory = directory;
    this.lock = lock;
  }

  /** Locks the directory, and creates it if it is missing. */
  static ClusterDirectory open(Path directory) throws CommandException {
    try (FileDisk disk = FileDisk.open(directory)) {
      StoreOpener.rejectUnrelatedDirectory(directory);
      if (disk.list().stream().anyMatch(Journal::isSegment)) {
        throw new CommandException(
            directory
                + " contains links, which a server with -store would not serve; use -file "
                + "to choose another directory");
      }
      return new ClusterDirectory(directory, DirectoryLock.acquire(directory));
    } catch (OpenException e) {
      throw DataDirectory.refusal(directory, e);
    } catch (IOException e) {
      throw DataDirectory.refusal(directory, OpenException.of(directory, e));
    }
  }

  /** Binds the directory to a keyspace. Fails if it is already bound to a different keyspace. */
  void bindTo(String keyspace) throws CommandException {
    rejectOtherKeyspace(keyspace);
    try {
      if (keyspace(directory).isEmpty()) {
        PrivateFile.write(directory, FILE, keyspace + "\n");
      }
    } catch (IOException e) {
      throw DataDirectory.refusal(directory, OpenException.of(directory, e));
    }
  }

  /** Fails if the directory is bound to a different keyspace. */
  void rejectOtherKeyspace(String keyspace) throws CommandException {
    try {
      Optional<String> owner = keyspace(directory);
      if (owner.isPresent() && !owner.get().equals(keyspace)) {
        throw new CommandException(
            ("%s contains click data for the keyspace %s, not %s; use -file to choose "
                    + "another directory")
                .formatted(directory, owner.get(), keyspace));
      }
    } catch (IOException e) {
      throw DataDirectory.refusal(directory, OpenException.of(directory, e));
    }
  }

  /** Returns when this server last used the keyspace, if known. */
  Optional<Note> lastUse() throws CommandException {
    Path file = directory.resolve(FILE);
    try {
      List<String> lines =
          Files.exists(file) ? Files.readAllLines(file, StandardCharsets.UTF_8) : List.of();
      if (lines.size() < 2) {
        return Optional.empty();
      }
      String[] fields = lines.get(1).split(" ", 2);
      return Optional.of(new Note(UUID.fromString(fields[0]), Instant.parse(fields[1])));
    } catch (IOException e) {
      throw DataDirectory.refusal(directory, OpenException.of(directory, e));
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeParseException e) {
      throw new CommandException(
          file + " is damaged: its second line must contain a UUID and a timestamp", e);
    }
  }

  void recordUse(String keyspace, Note use) throws IOException {
    PrivateFile.write(directory, FILE, keyspace + "\n" + use.server() + " " + use.time() + "\n");
  }

  /** Returns the keyspace that the directory belongs to, or empty if it stores its own links. */
  static Optional<String> keyspace(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    return Files.isRegularFile(file)
        ? Files.readString(file, StandardCharsets.UTF_8).lines().findFirst()
        : Optional.empty();
  }

  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException e) {
      System.getLogger("gotourl.cli")
          .log(System.Logger.Level.WARNING, "cannot unlock " + directory + ": " + e);
    }
  }
}
