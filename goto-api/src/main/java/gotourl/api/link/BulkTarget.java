package gotourl.api.link;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.link.Link;
import gotourl.link.service.UrlGuard;
import gotourl.transfer.dryrun.OverlayStore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Where the rows of one bulk request go. A dry run saves them in a store that it throws away, so
 * that each row meets the effects of the earlier ones. Not thread-safe.
 */
final class BulkTarget implements AutoCloseable {

  /** The number of rows that a dry run remembers, which limits its temporary file. */
  static final int MAX_REMEMBERED = 20_000;

  private final @Nullable OverlayStore overlay;
  private final CallerAccess access;
  private long rows;

  BulkTarget(RoutedCall call, Supplier<OverlayStore> overlays) throws ApiException {
    overlay = CreationQuery.isDryRun(call) ? overlays.get() : null;
    access = overlay == null ? call.access() : call.access().on(overlay);
  }

  boolean isDryRun() {
    return overlay != null;
  }

  /** Returns whether a link exists only in this dry run. Thread-safe. */
  boolean hasCreated(Link link) {
    return overlay != null && overlay.hasWritten(link.key());
  }

  CallerAccess access() {
    return access;
  }

  /** Counts the next row, and returns the source of a guard for each attempt to save it. */
  Supplier<UrlGuard> nextRow() {
    boolean onlyChecks = isDryRun() && ++rows > MAX_REMEMBERED;
    return () -> access.guard(onlyChecks);
  }

  @Override
  public void close() {
    if (overlay != null) {
      overlay.close();
    }
  }
}
