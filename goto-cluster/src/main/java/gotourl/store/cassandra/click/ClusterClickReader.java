package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore.Sink;
import gotourl.click.LinkNumbers;
import gotourl.click.QueryBudget;
import gotourl.journal.Disk;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.clicks.ClickBuffer;
import gotourl.store.clicks.ParquetExport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Exports the clicks of selected links from the cluster, block by block. */
record ClusterClickReader(BlockStore store, Disk temporary) {

  private static final long DAY_QUARTERS = Duration.ofDays(1).toSeconds() / Click.QUARTER_HOUR;

  /** Passes the selected clicks to the sink, link by link. */
  void forEach(ClickFilter filter, LinkNumbers links, QueryBudget budget, Sink sink)
      throws IOException {
    long from = LinkBlock.quarter(filter.from().getEpochSecond());
    long until = LinkBlock.quarter(filter.until().getEpochSecond()) + 1;
    for (LinkNumbers some : links.batches(BlockStore.LINKS_AT_ONCE)) {
      for (Iterable<Block> ofLink : store.blocks(some, from, until).values()) {
        for (Block block : ofLink) {
          budget.advance(0);
          write(filter, block, sink);
        }
      }
      budget.advance(some.size());
    }
  }

  private static void write(ClickFilter filter, Block block, Sink sink) throws IOException {
    for (Click click : clicks(block)) {
      if (filter.has(click)) {
        sink.accept(click);
      }
    }
  }

  /**
   * Writes the selected clicks in batches of whole days, earliest first. A Parquet file flags each
   * visitor's first click of a day, so a day cannot be split. Large days are spilled to disk.
   */
  void export(ClickFilter filter, LinkNumbers links, QueryBudget budget, ParquetExport file)
      throws IOException {
    long from = LinkBlock.quarter(filter.from().getEpochSecond());
    long until = LinkBlock.quarter(filter.until().getEpochSecond()) + 1;
    Set<Long> days = new TreeSet<>();
    store.forEachQuarter(links, from, until, each -> days.add(each.quarter() / DAY_QUARTERS));
    Iterator<Long> remaining = days.iterator();
    while (remaining.hasNext()) {
      try (ClickBuffer part = new ClickBuffer(temporary, budget.bytes() / 4)) {
        do {
          long start = remaining.next() * DAY_QUARTERS;
          read(links, Math.max(from, start), Math.min(until, start + DAY_QUARTERS), budget, part);
        } while (remaining.hasNext() && !part.isHalfFull());
        file.write(part.snapshot());
      }
    }
  }

  private void read(LinkNumbers links, long from, long until, QueryBudget budget, ClickBuffer into)
      throws IOException {
    for (int i = 0; i < links.size(); i++) {
      for (Block block : store.blocks(links.get(i), from, until, false)) {
        budget.checkCancelled();
        into.addAll(clicks(block));
      }
    }
  }

  private static List<Click> clicks(Block block) {
    List<Click> clicks = new ArrayList<>();
    LinkBlock.read(block, clicks::add);
    return clicks;
  }

  /** Deletes temporary files left by a crash. This must be called before the first export. */
  void deleteLeftovers() throws IOException {
    for (String name : temporary.list()) {
      temporary.delete(name);
    }
  }
}
