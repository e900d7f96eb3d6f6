package gotourl.store.embedded;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.store.embedded.ScanLoop.Search;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Scans blocks of link numbers to find the matching links for one page in number order. */
final class PageScan implements Search {

  private final LinkSource source;
  private final ListRequest listing;
  private final BlockScan blocks;
  private final FrameFilter frameFilter;
  private final long end;
  private final List<Link> links = new ArrayList<>();

  /** The scan position: exclusive for a newest-first scan, inclusive for an oldest-first scan. */
  private long at;

  private int bytes;

  PageScan(LinkSource source, ListRequest listing) {
    this.source = source;
    this.listing = listing;
    this.frameFilter = FrameFilter.of(listing.filter(), source.tags());
    this.blocks = new BlockScan(source, listing.filter());
    this.end = source.end();
    this.at = frameFilter.isNever() ? last() : Math.min(listing.from().number(), end);
  }

  @Override
  public boolean step() {
    if (isComplete()) {
      return false;
    }
    if (isNewestFirst()) {
      scanDown();
    } else {
      scanUp();
    }
    return !isComplete();
  }

  @Override
  public boolean hasShortSteps() {
    return blocks.hasPreselection();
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

  @Override
  public void close() {
    source.close();
  }

  private boolean isComplete() {
    return isFull() || isAtEnd();
  }

  private boolean isFull() {
    return links.size() == listing.limit() || bytes >= listing.maxBytes();
  }

  private boolean isAtEnd() {
    return at == last();
  }

  private long last() {
    return isNewestFirst() ? 0 : end;
  }

  private boolean isNewestFirst() {
    return listing.from().order() == ListRequest.Order.NEWEST;
  }

  private void scanDown() {
    long first = (at - 1) & -BlockScan.NUMBERS;
    BitSet candidates = blocks.candidates(first, (int) (at - first), frameFilter);
    int i = candidates.length();
    while ((i = candidates.previousSetBit(i - 1)) >= 0) {
      at = first + i;
      if (addAndCheckFull(at)) {
        return;
      }
    }
    at = first;
  }

  private void scanUp() {
    long first = at;
    long next = Math.min((first & -BlockScan.NUMBERS) + BlockScan.NUMBERS, end);
    BitSet candidates = blocks.candidates(first, (int) (next - first), frameFilter);
    for (int i = candidates.nextSetBit(0); i >= 0; i = candidates.nextSetBit(i + 1)) {
      at = first + i + 1;
      if (addAndCheckFull(first + i)) {
        return;
      }
    }
    at = next;
  }

  private boolean addAndCheckFull(long number) {
    Link link = listing.filter().canPass(number) ? source.link(number, frameFilter) : null;
    if (link != null && listing.filter().passes(link)) {
      links.add(link);
      bytes += link.footprint();
    }
    return isFull();
  }
}
