package gotourl.server;

import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.io.EmptyDirectory;
import gotourl.journal.DirectoryLock;
import gotourl.journal.TrustedClock;
import gotourl.replica.ReplicaLocation;
import gotourl.replica.ReplicaMarker;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.StoreOpener;
import gotourl.text.Shell;
import gotourl.transfer.Transfer;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Opens the data directory, and gives hints to users of the original {@code goto} program. */
public final class DataDirectory {

  /** The names of the original program's data files. */
  private static final List<String> LEGACY_FILE_NAMES = List.of("store.gob", "store.json");

  private DataDirectory() {}

  /**
   * Opens the links in the data directory for exclusive use by a command, creating the directory if
   * needed. No history expires while they are open.
   *
   * @param isForReading whether the command saves nothing, so that the directory keeps its format
   */
  public static EmbeddedStore open(Configuration configuration, boolean isForReading)
      throws CommandException {
    return open(
        configuration,
        Retention.FOREVER,
        TrustedClock.of(configuration.store().directory()),
        isForReading);
  }

  static EmbeddedStore open(
      Configuration configuration, Retention retention, TrustedClock trusted, boolean isForReading)
      throws CommandException {
    if (configuration.cluster().isPresent()) {
      throw new CommandException(
          "the links are stored in "
              + configuration.cluster().get().address()
              + " and can only be accessed through a server; start one with the data directory "
              + configuration.store().directory());
    }
    Path directory = requireLinks(configuration);
    requireNotFile(directory);
    boolean isNew = Files.notExists(directory);
    try {
      EmbeddedStore store =
          StoreOpener.open(configuration.store().withRetention(retention), trusted, isForReading);
      if (store.hasAcceptedLoss()) {
        forgetReplicas(store, directory);
      }
      if (isNew) {
        log().log(Level.INFO, "created the data directory " + directory.toAbsolutePath());
      }
      return store;
    } catch (OpenException e) {
      throw refusal(directory, e);
    }
  }

  /** Keeps a directory that has given up data from overwriting the replicas that still have it. */
  private static void forgetReplicas(EmbeddedStore store, Path directory) throws OpenException {
    try {
      ReplicaMarker.forgetAll(directory);
    } catch (IOException e) {
      store.close();
      throw OpenException.of(directory, e);
    }
  }

  /** Returns whether opening the data directory would create a store, as a dry run must not. */
  public static boolean isUnused(Configuration configuration) {
    return configuration.cluster().isEmpty() && isUnused(configuration.store().directory());
  }

  /** Returns whether a directory is missing or empty. */
  public static boolean isUnused(Path directory) {
    String[] files = directory.toFile().list();
    return files == null
        ? Files.notExists(directory)
        : EmptyDirectory.firstOther(List.of(files), _ -> false).isEmpty();
  }

  /** Opens an empty store in a temporary directory, in place of an unused data directory. */
  public static EmbeddedStore openStandIn(Configuration configuration, Path temporary)
      throws CommandException {
    try {
      return EmbeddedStore.open(configuration.store().in(temporary));
    } catch (OpenException e) {
      throw refusal(temporary, e);
    }
  }

  /** Returns the data directory, and fails if the links are stored in a cluster. */
  public static Path requireLinks(Configuration configuration) throws CommandException {
    Path directory = configuration.store().directory();
    if (configuration.cluster().isPresent()) {
      throw new CommandException(
          "the links are stored in "
              + configuration.cluster().get().address()
              + ", but this command only works on a data directory (-store embedded)");
    }
    try {
      Optional<String> keyspace = ClusterDirectory.keyspace(directory);
      if (keyspace.isPresent()) {
        throw new CommandException(
            directory
                + " contains no links; its server stores them in the keyspace "
                + keyspace.get()
                + " (see -store)");
      }
      return directory;
    } catch (IOException e) {
      throw refusal(directory, OpenException.of(directory, e));
    }
  }

  static void requireNotFile(Path directory) throws CommandException {
    if (ReplicaLocation.ifReplica(directory).isPresent()) {
      throw new CommandException(
          "-file names a replica, not a data directory; pass it as -replica, or download it with \"goto backup DIR -file URL\"");
    }
    if (Files.isRegularFile(directory)) {
      throw new CommandException(notADirectoryMessage(directory));
    }
  }

  static CommandException refusal(Path directory, OpenException reason) {
    return new CommandException(reason.getMessage() + server(directory, reason), reason);
  }

  /**
   * Returns a hint on how to reach the server that has locked the directory. The hint is appended
   * to the message "in use by process N".
   */
  private static String server(Path directory, OpenException refusal) {
    if (!(refusal.getCause() instanceof DirectoryLock.HeldException)) {
      return "";
    }
    try {
      return ServerFile.read(directory)
          .map(running -> ", the server at " + running.endpoint().text())
          .orElse("; use -server URL to reach a running server");
    } catch (IOException unknown) {
      return "; use -server URL to reach a running server";
    }
  }

  /** Like {@link #open}, but fails if the directory does not exist. */
  public static EmbeddedStore openExisting(Configuration configuration, boolean isForReading)
      throws CommandException {
    if (configuration.cluster().isEmpty()) {
      requireExisting(configuration.store().directory());
    }
    return open(configuration, isForReading);
  }

  public static void requireExisting(Path directory) throws CommandException {
    if (!Files.isDirectory(directory)) {
      throw new CommandException(directory + " is not a directory");
    }
  }

  /** Returns the suffix that names the data directory in the output of an offline command. */
  public static String locationSuffix(Path directory) {
    return " (in " + directory + ")";
  }

  /**
   * Returns an import hint for each data file of the original {@code goto} program that is found in
   * the working directory. The result is empty if the data directory already exists.
   */
  public static List<String> hints(Path workingDirectory, Path directory) {
    List<String> hints = new ArrayList<>();
    if (Files.notExists(directory)) {
      for (String name : LEGACY_FILE_NAMES) {
        Path file = workingDirectory.resolve(name);
        if (Files.isRegularFile(file) && Transfer.recognises(file)) {
          hints.add(
              name
                  + " exists in the working directory, and "
                  + directory
                  + " is new; to import its links, stop this server and run: "
                  + importCommand(Path.of(name), directory));
        }
      }
    }
    return hints;
  }

  private static String notADirectoryMessage(Path file) {
    if (!Transfer.recognises(file)) {
      return file + " is a file, not a data directory";
    }
    return file
        + " is a file of links, not a data directory; to import its links, run: "
        + importCommand(file, Path.of(Setting.FILE.defaultValue()));
  }

  private static String importCommand(Path file, Path directory) {
    return "goto import "
        + Shell.argument(file.toString())
        + " -file "
        + Shell.argument(directory.toString());
  }

  private static Logger log() {
    return System.getLogger("gotourl.cli");
  }
}
