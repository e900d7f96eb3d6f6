package gotourl.store.clicks;

import gotourl.journal.Disk;
import gotourl.store.clicks.column.AbortCheck;
import gotourl.store.clicks.column.ClickSnapshot;
import gotourl.store.clicks.column.ClickSnapshot.Part;
import gotourl.store.clicks.column.Month;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.StoredClicks;
import gotourl.store.clicks.summary.SummaryWriter;
import java.io.IOException;
import java.util.function.LongUnaryOperator;

/** Keeps a {@code MonthSummary} next to each large monthly file. Not thread-safe. */
record SummaryFiles(ClickFiles files, AbortCheck stop) {

  /**
   * Opens the existing summaries and builds at most one, so that other work is not delayed for
   * long. Returns whether it built one.
   *
   * @param budget maps a month's number of clicks to the bytes for its dimensions, or to 0 for no
   *     summary
   */
  boolean update(LongUnaryOperator budget) throws IOException {
    try (ClickSnapshot snapshot = files.snapshot()) {
      Part newest = null;
      for (Part part : snapshot.parts()) {
        boolean isMissing =
            part.isMerged()
                && part.file().summary() == null
                && StoredClicks.totalRows(part.blocks()) > 0
                && budget.applyAsLong(StoredClicks.totalRows(part.blocks())) > 0;
        if (isMissing
            && !tryOpen(part)
            && (newest == null || part.fileId().compareTo(newest.fileId()) > 0)) {
          newest = part;
        }
      }
      if (newest != null) {
        build(newest, budget.applyAsLong(StoredClicks.totalRows(newest.blocks())));
      }
      return newest != null;
    }
  }

  private static String name(MonthFileId fileId) {
    return fileId.month() + ClickDirectories.SUMMARY_SUFFIX;
  }

  /** Opens a month's summary. A stale or damaged one is deleted. */
  private boolean tryOpen(Part part) throws IOException {
    Disk disk = files.directories().of(part.fileId());
    if (disk.list().contains(name(part.fileId()))) {
      try (Disk.Reader reader = disk.open(name(part.fileId()))) {
        if (part.file().tryOpenSummary(part.fileId(), reader, stop)) {
          return true;
        }
      }
      delete(part.fileId());
    }
    return false;
  }

  private void build(Part part, long budget) throws IOException {
    Month month = new Month(part.fileId(), part.blocks(), stop::check);
    PacedOutput.writeFile(
        files.directories().of(part.fileId()),
        name(part.fileId()),
        stop,
        out -> SummaryWriter.write(month, part.file().checksum(), budget, out::write));
    if (!tryOpen(part)) {
      throw new IOException("cannot read " + name(part.fileId()) + " after writing it");
    }
  }

  /**
   * Deletes a month's summary. It has visitor IDs and referrers, so it must not outlive the month's
   * file.
   */
  void delete(MonthFileId fileId) throws IOException {
    Disk disk = files.directories().of(fileId);
    if (disk.list().contains(name(fileId))) {
      disk.delete(name(fileId));
    }
  }
}
