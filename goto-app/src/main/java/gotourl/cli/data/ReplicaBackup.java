package gotourl.cli.data;

import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.journal.TrustedClock;
import gotourl.replica.Replica;
import gotourl.replica.ReplicaLocation;
import gotourl.replica.Replicator;
import gotourl.server.AuditSetup;
import gotourl.server.DataDirectory;
import gotourl.server.ReplicaSetup;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.StoreBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** {@code goto backup} with a replica as its source or its target. */
final class ReplicaBackup {

  private ReplicaBackup() {}

  /** Makes an ordinary backup from a replica. */
  static StoreBackup download(
      Configuration configuration, Path source, Optional<LocalDate> day, Path target)
      throws CommandException, OpenException {
    if (DataDirectory.isUnused(target)) {
      List<String> gaps =
          BackupSource.download(configuration, ReplicaLocation.of(source), day, false, target);
      if (!gaps.isEmpty()) {
        throw new CommandException(
            "the replica is damaged, and %s has all that is readable; run \"goto verify %<s\", start a server on it with a new URL as -replica, and import the missing links from any older copy"
                .formatted(target),
            gaps);
      }
      return StoreBackup.of(target);
    }
    try (BackupSource backup = BackupSource.open(configuration, source, day, false)) {
      if (!backup.gaps().isEmpty()) {
        throw new CommandException(
            "the replica is damaged, so "
                + target
                + " was not changed; use a new directory to rescue all that is readable",
            backup.gaps());
      }
      return StoreBackup.create(backup.path(), target, _ -> true);
    }
  }

  /** Brings a replica up to date. */
  static StoreBackup upload(Configuration configuration, Path source, ReplicaLocation target)
      throws CommandException, OpenException {
    try (Replica replica = ReplicaSetup.open(configuration, target)) {
      StoreBackup.requireLinks(source);
      AuditSetup.recordBackup(source, target.toString());
      TrustedClock trusted = TrustedClock.forScheduledCommand(source);
      int days = ReplicaSetup.daysForCommand(configuration, source);
      try (Replicator replicator = Replicator.open(source, replica, days, trusted)) {
        return replicator.copyOnce();
      }
    } catch (IOException e) {
      throw ReplicaSetup.failure(target, e);
    }
  }
}
