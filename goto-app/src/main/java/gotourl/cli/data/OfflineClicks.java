package gotourl.cli.data;

import gotourl.click.Click;
import gotourl.click.RecordedClick;
import gotourl.console.CommandException;
import gotourl.store.clicks.ClickDisks;
import gotourl.store.clicks.EmbeddedClicks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;

/** Opens the click store of a data directory that this process has locked. */
final class OfflineClicks {

  /**
   * A retention period that is so long that no click is ever aggregated. Only the server knows the
   * configured period, so offline commands leave aggregation to the server.
   */
  static final int FULL_DAYS = 36_500;

  private OfflineClicks() {}

  static EmbeddedClicks open(Path directory) throws CommandException {
    try {
      EmbeddedClicks clicks =
          EmbeddedClicks.open(
              ClickDisks.in(directory), FULL_DAYS, OfflineClicks::refuse, InstantSource.system());
      clicks.start(() -> {});
      return clicks;
    } catch (IOException e) {
      throw new CommandException(
          "the clicks in " + directory + " cannot be opened: " + e.getMessage(), e);
    }
  }

  static EmbeddedClicks openForReading(Path directory) throws CommandException {
    try {
      return EmbeddedClicks.openForReading(directory);
    } catch (IOException e) {
      throw new CommandException(
          "the clicks in " + directory + " cannot be read: " + e.getMessage(), e);
    }
  }

  static Click refuse(RecordedClick click) {
    throw new IllegalStateException("clicks cannot be recorded without a server");
  }
}
