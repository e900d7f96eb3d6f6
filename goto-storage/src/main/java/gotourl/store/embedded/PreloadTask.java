package gotourl.store.embedded;

import gotourl.journal.ReplayListener.DamagedRange;
import gotourl.journal.SegmentPreloader;
import gotourl.journal.Segments;
import gotourl.store.embedded.table.LinkTable;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Reads the journal in the background after a start from a checkpoint, and reports damage. */
final class PreloadTask implements Maintenance.Task {

  private static final Logger LOG = System.getLogger(PreloadTask.class.getName());

  /**
   * The number of bytes to read per maintenance round. A round then takes tens of milliseconds, and
   * preloading 100 million links takes a minute.
   */
  private static final int TURN_BYTES = 48 << 20;

  private final LinkTable table;
  private @Nullable SegmentPreloader preloader;

  PreloadTask(Segments segments, LinkTable table) {
    this.table = table;
    this.preloader = new SegmentPreloader(segments, this::report);
  }

  @Override
  public void perform() {
    if (preloader != null && !preloader.read(TURN_BYTES)) {
      preloader = null;
    }
  }

  private void report(DamagedRange damage) {
    LOG.log(Level.ERROR, damage.toString());
    table.damage().markDamaged();
  }
}
