package gotourl.store.embedded.search;

import static gotourl.store.embedded.table.IndexBlock.ROWS;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.SearchRow;
import gotourl.store.embedded.search.BlockScan.Candidates;
import gotourl.store.embedded.search.ScanLoop.Search;
import gotourl.store.embedded.table.IndexBlock;
import gotourl.store.embedded.table.IndexBlock.Column;
import gotourl.store.embedded.table.LinkSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Scans blocks of link numbers to find the matching links for one page in number order. */
final class PageScan implements Search {
  /**
   * A page that most links belong on needs no index, unless it meets this many others. Decoding
   * them takes about a millisecond.
   */
  private static final int MAX_REJECTED = 512;

  private final LinkSource source;
  private final ListRequest listing;
  private final BlockScan blocks;
  private final long end;
  private final List<Link> links = new ArrayList<>();

  /** The scan position: exclusive for a newest-first scan, inclusive for an oldest-first scan. */
  private long at;

  private int bytes;
  private int rejected;
  private boolean isFull;

  PageScan(LinkSource source, ListRequest listing) {
    this.source = source;
    this.listing = listing;
    this.blocks = new BlockScan(source, listing.filter());
    this.end = source.end();
    this.at = Math.min(listing.from().number(), end);
  }

  boolean usesIndex() {
    return rejected >= MAX_REJECTED
        || listing.rows().isPresent()
        || !listing.filter().matchesMostLinks();
  }

  @Override
  public boolean step() {
    if (!isComplete()) {
      scanBlock();
    }
    return !isComplete();
  }

  @Override
  public boolean hasShortSteps() {
    return blocks.isIndexed();
  }

  @Override
  public boolean hasCursor() {
    return true;
  }

  @Override
  public Page page() {
    return new Page(
        List.copyOf(links),
        isAtEnd() ? Optional.empty() : Optional.of(new Cursor(listing.from().order(), at)));
  }

  private boolean isComplete() {
    return isFull || isAtEnd();
  }

  private boolean isAtEnd() {
    return at == (isNewestFirst() ? 0 : end);
  }

  private boolean isNewestFirst() {
    return listing.from().order() == ListRequest.Order.NEWEST;
  }

  private void scanBlock() {
    long first = IndexBlock.firstOf(isNewestFirst() ? at - 1 : at);
    long from = isNewestFirst() ? first : at;
    long to = isNewestFirst() ? at : Math.min(first + ROWS, end);
    BitSet range = new BitSet(ROWS);
    range.set((int) (from - first), (int) (to - first));
    at = isNewestFirst() ? from : to;
    if (source.skipUnused(first) >= to) {
      return;
    }
    if (usesIndex()) {
      Candidates found = blocks.candidates(first, (_, rows) -> rows.and(range));
      forEach(
          first,
          found.rows,
          listing.rows().map(visitor -> visiting(found, visitor)).orElse(row -> add(first + row)));
    } else {
      forEach(first, range, row -> add(first + row) && !usesIndex());
    }
  }

  /** Passes rows to an action in the order of the page, and stops after it returns false. */
  private void forEach(long first, BitSet rows, IntPredicate action) {
    boolean isDown = isNewestFirst();
    int row = isDown ? rows.length() - 1 : rows.nextSetBit(0);
    for (; row >= 0; row = isDown ? rows.previousSetBit(row - 1) : rows.nextSetBit(row + 1)) {
      if (!action.test(row)) {
        at = first + row + (isDown ? 0 : 1);
        return;
      }
    }
  }

  private IntPredicate visiting(Candidates found, SearchRow.Visitor visitor) {
    IndexedRow indexed = new IndexedRow(found.block, source);
    BitSet decoded = found.block.rows(Column.LACKS_A_CODE);
    if (!visitor.takesOtherCodes()) {
      decoded.or(found.block.rows(Column.IS_OTHER_CODE));
    }
    return row -> {
      if (decoded.get(row)) {
        return add(found.block.number(row));
      }
      isFull = found.passes(row) && !visitor.visit(indexed.at(row));
      return !isFull;
    };
  }

  /** Adds a link if it passes the filter, and returns whether the page has room for another. */
  private boolean add(long number) {
    Link link = blocks.link(number);
    if (link != null) {
      links.add(link);
      bytes += link.footprint();
      isFull = links.size() == listing.limit() || bytes >= listing.maxBytes();
    } else if (source.position(number) != LinkSource.NOWHERE) {
      rejected++;
    }
    return !isFull;
  }
}
