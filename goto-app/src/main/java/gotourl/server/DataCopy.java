package gotourl.server;

import gotourl.store.audit.AuditCopy;
import gotourl.store.clicks.ClickCopy;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.StoreBackup;
import java.nio.file.Path;
import java.util.function.LongPredicate;

public final class DataCopy {

  private DataCopy() {}

  /**
   * Creates a copy, or updates an earlier one.
   *
   * @param watch receives the number of bytes copied so far, and returns whether to continue
   * @throws OpenException if copying fails, with a one-line message for the operator
   */
  public static StoreBackup create(Path source, Path target, LongPredicate watch)
      throws OpenException {
    try (ClickCopy clicks = new ClickCopy(source, target)) {
      return StoreBackup.create(
          source, target, () -> clicks.update() + AuditCopy.update(source, target), watch);
    }
  }
}
