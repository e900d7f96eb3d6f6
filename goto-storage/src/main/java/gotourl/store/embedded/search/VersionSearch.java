package gotourl.store.embedded.search;

import gotourl.journal.Disk;
import gotourl.journal.SegmentFrames;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.search.ScanLoop.Search;
import gotourl.store.embedded.table.LinkTable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A search for earlier versions of links. It reads one segment after another, from the newest to
 * the oldest, because each version names the segment of the previous one.
 */
abstract class VersionSearch implements Search {

  static final Logger LOG = System.getLogger(VersionSearch.class.getName());

  /** The number of bytes read per step. A step takes 0.25 ms, or 25 ms for damaged data. */
  static final int STEP_BYTES = 256 << 10;

  final LinkTable table;
  private final Segments segments;
  private final Disk disk;

  final LinkFrame frame = new LinkFrame();

  /** The versions found so far, in the order in which they are returned. */
  final List<Link> links = new ArrayList<>();

  private int bytes;

  long segment;

  private @Nullable SegmentFrames frames;
  private boolean isOpen;

  VersionSearch(LinkTable table, Segments segments, Disk disk) {
    this.table = table;
    this.segments = segments;
    this.disk = disk;
  }

  final void add(Link link) {
    if (remainingBytes() > 0) {
      links.add(link);
      bytes += link.footprint();
    }
  }

  /** Returns the number of bytes left on the page. Zero or less means that the page is full. */
  final int remainingBytes() {
    return LinkStore.MAX_VERSIONS_BYTES - bytes;
  }

  /** Discards the results from the current segment before it is read again. */
  abstract void reset();

  /** Opens the current segment. Returns null if the segment is no longer on disk. */
  final @Nullable SegmentFrames open() throws IOException {
    SegmentFrames before = frames;
    if (before != null && isOpen) {
      return before;
    }
    SegmentFrames now = SegmentFrames.open(segments, disk, segment, before);
    if (now == null || before == null || !now.continues(before)) {
      reset(); // The segment was compacted: read its replacement from the start.
    }
    frames = now;
    isOpen = now != null;
    return now;
  }

  final void endSegment() {
    close();
    frames = null;
  }

  /** Returns false, because a partial page would be mistaken for a complete result. */
  @Override
  public final boolean hasCursor() {
    return false;
  }

  @Override
  public final Page page() {
    return new Page(List.copyOf(links), Optional.empty());
  }

  @Override
  public final void close() {
    SegmentFrames open = frames;
    if (open != null && isOpen) {
      isOpen = false;
      try {
        open.close();
      } catch (IOException e) {
        LOG.log(Level.DEBUG, "cannot close a segment after reading it", e);
      }
    }
  }
}
