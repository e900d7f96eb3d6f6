package gotourl.cli.data;

import gotourl.json.Timestamp;
import gotourl.server.CopyStatus;
import gotourl.server.CopyStatusFiles;
import gotourl.store.embedded.StoreStandby;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Reports the state of a standby, both in the log and to the source server through a {@link
 * CopyStatus}.
 */
final class StandbyFollower implements StoreStandby.Watcher {

  /**
   * The lag at which the standby counts as stale. The normal lag is one second, plus a few seconds
   * until the status file is updated.
   */
  private static final Duration STALE_AFTER = Duration.ofMinutes(1);

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private final Path copy;
  private final CopyStatusFiles notes;

  StandbyFollower(Path source, Path copy) {
    this.copy = copy;
    this.notes = new CopyStatusFiles(source, this::failing);
  }

  @Override
  public void changed(String line) {
    LOG.log(Level.INFO, copy + ": " + line);
  }

  @Override
  public void failing(String line) {
    LOG.log(Level.WARNING, copy + ": " + line);
  }

  @Override
  public void upToDate(Instant time) {
    note(time, time.plus(STALE_AFTER));
  }

  /** Records that the standby was stopped normally. */
  void stopped(Instant reached) {
    note(reached, null);
    changed("the backup contains all writes acknowledged before " + Timestamp.of(reached));
  }

  private void note(Instant time, @Nullable Instant staleAfter) {
    notes.write(
        new CopyStatus(
            copy.toAbsolutePath().normalize(), CopyStatus.Kind.STANDBY, time, staleAfter));
  }
}
