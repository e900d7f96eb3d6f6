package gotourl.store.clicks;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore.Sink;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickReader;
import gotourl.store.clicks.column.ClickSnapshot;
import gotourl.store.clicks.column.ClickSnapshot.Part;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.RecentClicks;
import gotourl.store.clicks.merge.ClickSorter;
import gotourl.store.clicks.merge.MergeCursor;
import gotourl.store.clicks.merge.MergeInput;
import gotourl.store.clicks.query.ClickScan;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Streams the clicks that match a filter, month by month and link by link. */
final class ClickExport {

  private ClickExport() {}

  static void forEach(ClickFilter filter, ClickSnapshot snapshot, Sink sink) throws IOException {
    for (List<ClickBlock> blocks : fileIds(snapshot).values()) {
      List<MergeInput> inputs = inputs(filter, blocks);
      Batch batch = new Batch();
      List<ClickReader> readers =
          inputs.stream().map(input -> new ClickReader(input.block(), batch)).toList();
      MergeCursor runs = new MergeCursor(inputs);
      while (runs.hasNext()) {
        runs.next(Integer.MAX_VALUE);
        ClickReader reader = readers.get(runs.input());
        for (int row = runs.from(); row < runs.from() + runs.count(); row++) {
          sink.accept(reader.click(row, runs.link()));
        }
      }
    }
  }

  /** Groups the snapshot's blocks by the monthly file that they belong to. */
  static Map<MonthFileId, List<ClickBlock>> fileIds(ClickSnapshot snapshot)
      throws InterruptedIOException {
    Map<MonthFileId, List<ClickBlock>> fileIds = new TreeMap<>();
    for (Part part : snapshot.parts()) {
      fileIds.computeIfAbsent(part.fileId(), none -> new ArrayList<>()).addAll(part.blocks());
    }
    for (RecentClicks.View recent : snapshot.recent()) {
      ClickSorter.sortOnce(recent)
          .forEach((fileId, clicks) ->
              fileIds.computeIfAbsent(fileId, none -> new ArrayList<>()).add(clicks));
    }
    return fileIds;
  }

  /** Returns the blocks that have selected clicks, with their other clicks marked as dropped. */
  static List<MergeInput> inputs(ClickFilter filter, List<ClickBlock> blocks) {
    List<MergeInput> selected = new ArrayList<>();
    long before = 0;
    for (ClickBlock block : blocks) {
      BitSet rows = rows(block, filter, Periods.one(filter.from(), filter.until()));
      if (!rows.isEmpty()) {
        rows.flip(0, block.rows());
        // Copying the BitSet trims it to its last set bit, so the copy takes no space if no row is
        // dropped.
        selected.add(new MergeInput(block, false, BitSet.valueOf(rows.toLongArray()), before));
        before += block.rows();
      }
    }
    return selected;
  }

  /** Returns the rows that match a filter, in a block of either link clicks or orphan visits. */
  static BitSet rows(ClickBlock block, ClickFilter filter, Periods periods) {
    BitSet rows = new BitSet();
    if (!filter.links().has(block.links().at(0)) && isWhole(filter)) {
      return rows;
    }
    ClickScan.scan(
        block,
        filter,
        periods,
        (from, selected, count, periodOf) -> {
          for (int i = 0; i < count; i++) {
            rows.set(from + selected[i]);
          }
        });
    return rows;
  }

  /**
   * Returns whether a filter selects all link clicks or all orphan visits, rather than specific
   * links. A stored block never mixes link clicks with orphan visits.
   */
  private static boolean isWhole(ClickFilter filter) {
    return !(filter.links() instanceof LinkNumbers);
  }
}
