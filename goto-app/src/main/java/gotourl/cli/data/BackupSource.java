package gotourl.cli.data;

import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.replica.Replica;
import gotourl.replica.ReplicaDownload;
import gotourl.replica.ReplicaLocation;
import gotourl.server.ReplicaSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A backup that a command reads. If the user has named a replica, it is downloaded into a temporary
 * directory first.
 */
final class BackupSource implements AutoCloseable {

  static final CommandOption AT =
      new CommandOption(
          "at",
          "DATE",
          "read a replica as it was at the start of this day in UTC, such as 2026-12-24");

  private final Path typed;
  private final @Nullable TemporaryDirectory download;
  private final List<String> gaps;

  private BackupSource(Path typed, @Nullable TemporaryDirectory download, List<String> gaps) {
    this.gaps = gaps;
    this.typed = typed;
    this.download = download;
  }

  /** Opens a backup. With {@code onlyJournal}, its clicks and audit log may be missing. */
  static BackupSource open(
      Configuration configuration, Path typed, Optional<LocalDate> day, boolean onlyJournal)
      throws CommandException {
    Optional<ReplicaLocation> replica = replica(typed, day);
    if (replica.isEmpty()) {
      return new BackupSource(typed, null, List.of());
    }
    TemporaryDirectory download = TemporaryDirectory.create("goto-replica");
    try {
      return new BackupSource(
          typed,
          download,
          download(configuration, replica.get(), day, onlyJournal, download.path()));
    } catch (CommandException | RuntimeException e) {
      download.close();
      throw e;
    }
  }

  /** Returns the replica that the user has named, which is required for a day. */
  static Optional<ReplicaLocation> replica(Path typed, Optional<LocalDate> day)
      throws CommandException {
    Optional<ReplicaLocation> replica = ReplicaLocation.ifReplica(typed);
    if (replica.isEmpty() && day.isPresent()) {
      throw CommandException.usageError("-at applies only to a replica, and " + typed + " is none");
    }
    return replica;
  }

  /** See {@link ReplicaDownload#to}. */
  static List<String> download(
      Configuration configuration,
      ReplicaLocation location,
      Optional<LocalDate> day,
      boolean onlyJournal,
      Path directory)
      throws CommandException {
    try (Replica replica = ReplicaSetup.open(configuration, location)) {
      return ReplicaDownload.to(directory, replica, day, onlyJournal);
    } catch (IOException e) {
      throw ReplicaSetup.failure(location, e);
    }
  }

  static Optional<LocalDate> day(CommandInput input) throws CommandException {
    Optional<String> text = input.last(AT);
    try {
      return text.map(LocalDate::parse);
    } catch (DateTimeException e) {
      throw CommandException.usageError(
          "-at: \"" + text.orElseThrow() + "\" is not a date such as 2026-12-24");
    }
  }

  /** Returns a directory or URL for messages. A URL has lost a slash by being parsed as a path. */
  static String name(Path typed) {
    return ReplicaLocation.of(typed) instanceof ReplicaLocation.Bucket bucket
        ? bucket.toString()
        : typed.toString();
  }

  /** Returns a message for each part of a replica that could not be read. */
  List<String> gaps() {
    return gaps;
  }

  Path path() {
    return download == null ? typed : download.path();
  }

  @Override
  public String toString() {
    return name(typed);
  }

  @Override
  public void close() throws CommandException {
    if (download != null) {
      download.close();
    }
  }
}
