package gotourl.store.clicks;

import gotourl.click.ClickFilter;
import gotourl.click.Periods;
import gotourl.journal.Disk;
import gotourl.parquet.ParquetWriter;
import gotourl.store.clicks.column.AbortCheck;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.ClickSnapshot.Part;
import gotourl.store.clicks.column.MappedFile;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.RecentClicks;
import gotourl.store.clicks.column.StoredClicks;
import gotourl.store.clicks.column.StoredClicks.TotalVisitor;
import gotourl.store.clicks.merge.ClickSorter;
import gotourl.store.clicks.merge.MergeInput;
import gotourl.store.clicks.merge.MonthFileWriter;
import gotourl.store.clicks.merge.SortedClicks;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * Writes the {@link ClickFiles}. It flushes recent clicks to delta files, merges those into monthly
 * files (oldest first), and rewrites monthly files to remove deleted clicks and expired details.
 * Files are always replaced by an atomic rename, so other programs may read them at any time.
 *
 * <p>One thread may call {@link #seal} while another calls the other methods. Any thread may call
 * {@link #stop}.
 */
final class ClickMerger {

  private static final BitSet NONE = new BitSet();

  private record Loss(long link, int clicks, int bots) {}

  private final ClickFiles files;
  private final ClickDirectories directories;
  private final AbortCheck stop = new AbortCheck();
  private final ClickSorter sorter = new ClickSorter(stop::check);
  private final SummaryFiles summaries;

  ClickMerger(ClickFiles files) {
    this.files = files;
    this.directories = files.directories();
    this.summaries = new SummaryFiles(files, stop);
  }

  void cleanUp() throws IOException {
    directories.deleteLeftovers();
  }

  /**
   * Writes recent clicks to a delta file. The block must be non-empty and must no longer change.
   */
  void seal(RecentClicks clicks) throws IOException {
    RecentClicks.View view = clicks.view();
    DeltaFile delta = new DeltaFile(clicks.position(), clicks.position() + view.rows());
    Map<MonthFileId, SortedClicks> fileIds = sorter.sort(view);
    PacedOutput.writeFile(
        directories.deltas(),
        delta.name(),
        stop,
        out -> {
          ParquetWriter writer = new ParquetWriter(out::write, ClickColumn.SCHEMA);
          for (Map.Entry<MonthFileId, SortedClicks> each : fileIds.entrySet()) {
            MergeInput input = new MergeInput(each.getValue(), false, NONE, 0);
            MonthFileWriter.writeDelta(writer, each.getKey(), input, stop);
          }
          writer.finish(Map.of(ClickFiles.THROUGH, Long.toString(delta.to())));
        });
    files.seal(clicks, delta, MappedFile.open(directories.deltas(), delta.name()));
  }

  /** See {@link SummaryFiles#update}. */
  boolean summarize(LongUnaryOperator budget) throws IOException {
    return summaries.update(budget);
  }

  /**
   * Merges the delta files before a position into the monthly files. Click details are omitted from
   * the months that match {@code isAged}.
   */
  void merge(long end, Predicate<MonthFileId> isAged) throws IOException {
    List<DeltaFile> deltas = files.deltas().stream().filter(delta -> delta.to() <= end).toList();
    if (!deltas.isEmpty()) {
      long through = deltas.getLast().to();
      for (MonthFileId fileId : files.unmerged(through)) {
        rewrite(fileId, through, isAged.test(fileId), block -> NONE);
      }
      deleteMerged(deltas);
    }
  }

  /** Removes the click details from the monthly files that match {@code isAged}. */
  void age(Predicate<MonthFileId> isAged) throws IOException {
    for (Part part : files.parts()) {
      if (part.isMerged() && !isAged(part) && isAged.test(part.fileId())) {
        rewrite(part.fileId(), part.through(), true, block -> NONE);
      }
    }
  }

  private static boolean isAged(Part part) {
    return part.blocks().stream().noneMatch(block -> block.has(ClickColumn.VISITOR));
  }

  /**
   * Deletes the matching clicks before a position, up to which the delta files must have been
   * merged.
   *
   * @param periods the time range to delete
   * @param deleted receives the number of clicks deleted from each link
   */
  void purge(long end, ClickFilter filter, Periods periods, TotalVisitor deleted)
      throws IOException {
    for (Part part : files.parts()) {
      if (part.through() > end) {
        continue;
      }
      Map<ClickBlock, BitSet> rows = new HashMap<>();
      part.blocks().forEach(block -> rows.put(block, ClickExport.rows(block, filter, periods)));
      if (rows.values().stream().anyMatch(each -> !each.isEmpty())) {
        if (!part.isMerged()) {
          throw new IOException(
              ClickFiles.unreadable(part.fileId())
                  + "; restore the file from a backup or delete it");
        }
        List<Loss> losses = new ArrayList<>();
        rows.forEach((block, each) -> addLosses(block, each, losses));
        rewrite(part.fileId(), part.through(), isAged(part), rows::get);
        losses.forEach(loss -> deleted.visit(loss.link, loss.clicks, loss.bots));
      }
    }
    files.reportUnreadable();
  }

  private static void addLosses(ClickBlock block, BitSet rows, List<Loss> losses) {
    LinkCursor links = block.links();
    Batch batch = new Batch();
    for (int row = rows.nextSetBit(0); row >= 0; ) {
      int end = links.end(row);
      int clicks = 0;
      int bots = 0;
      long link = links.at(row);
      for (; row >= 0 && row < end; row = rows.nextSetBit(row + 1)) {
        clicks++;
        bots += block.value(ClickColumn.BOT, row, batch);
      }
      losses.add(new Loss(link, clicks, bots));
    }
  }

  /**
   * Rewrites a monthly file, merging in its delta files up to the position {@code through}.
   *
   * @param isAged whether to remove the click details. If false, the detail columns are written,
   *     with empty values for clicks whose details were removed earlier.
   */
  private void rewrite(
      MonthFileId fileId, long through, boolean isAged, Function<ClickBlock, BitSet> dropped)
      throws IOException {
    List<Part> old = new ArrayList<>();
    List<MergeInput> inputs = new ArrayList<>();
    long before = 0;
    for (Part part : files.parts()) {
      if (part.fileId().equals(fileId) && part.through() <= through) {
        old.add(part);
        for (StoredClicks block : part.blocks()) {
          inputs.add(new MergeInput(block, part.isMerged(), dropped.apply(block), before));
          before += block.rows();
        }
      }
    }
    summaries.delete(fileId);
    Disk disk = directories.of(fileId);
    String name = fileId.month() + ClickDirectories.SUFFIX;
    PacedOutput.writeFile(
        disk,
        name,
        stop,
        out -> {
          ParquetWriter writer = new ParquetWriter(out::write, ClickColumn.SCHEMA);
          Map<String, String> properties =
              new TreeMap<>(MonthFileWriter.write(writer, fileId, isAged, inputs, stop));
          properties.put(ClickFiles.THROUGH, Long.toString(through));
          writer.finish(properties);
        });
    MappedFile file = MappedFile.open(disk, name);
    files.replace(old, new Part(fileId, true, through, file, file.groups()));
  }

  /** Deletes the delta files whose clicks have all been merged into monthly files. */
  private void deleteMerged(List<DeltaFile> merged) throws IOException {
    for (DeltaFile delta : merged) {
      stop.check();
      boolean isNeeded =
          files.parts().stream().anyMatch(part -> !part.isMerged() && part.through() == delta.to());
      if (!isNeeded) {
        directories.deltas().delete(delta.name());
        files.remove(delta);
      }
    }
    directories.deltas().sync();
  }

  /** Throws if {@link #stop} has been called, because the files may already be closed. */
  void checkRunning() throws InterruptedIOException {
    stop.check();
  }

  /** Aborts the writes and merges running on other threads, and rejects later ones. */
  void stop() {
    stop.stop();
  }
}
