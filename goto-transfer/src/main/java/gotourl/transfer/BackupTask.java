package gotourl.transfer;

import java.io.IOException;
import java.util.function.LongPredicate;

/** Backs up the data directory while the server is running. */
public interface BackupTask {

  /**
   * Updates the backup and waits until it is complete.
   *
   * @param watch called periodically with the number of bytes copied so far; returns false to
   *     cancel
   * @return the number of bytes copied
   */
  long copy(LongPredicate watch) throws IOException;
}
