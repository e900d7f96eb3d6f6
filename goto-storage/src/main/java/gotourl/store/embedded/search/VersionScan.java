package gotourl.store.embedded.search;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Disk;
import gotourl.journal.ReplayStart.KnownSegment;
import gotourl.journal.SegmentFrames;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.TagTable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Reads all stored versions of any number of links in one pass over the journal, where {@link
 * VersionHistory} would read a segment for each link. The store must not change meanwhile.
 */
final class VersionScan {

  private final TagTable tags;
  private final LongPredicate numbers;
  private final Consumer<Link> action;
  private final LinkFrame frame = new LinkFrame();

  VersionScan(TagTable tags, LongPredicate numbers, Consumer<Link> action) {
    this.tags = tags;
    this.numbers = numbers;
    this.action = action;
  }

  void run(Segments segments, Disk disk) throws IOException {
    for (KnownSegment segment : segments.remember()) {
      try (SegmentFrames frames = SegmentFrames.open(segments, disk, segment.number(), null)) {
        boolean hasMore = true;
        while (frames != null && hasMore) {
          hasMore = frames.read(VersionSearch.STEP_BYTES, this::visit);
        }
      }
    }
  }

  private void visit(SegmentHeader header, int kind, ByteBuffer payload) {
    try {
      if (!LinkFrame.isLink(kind) || !numbers.test(frame.number(header, kind, payload))) {
        return;
      }
      frame.of(header, kind, payload);
      Link version = frame.isTombstone() ? null : frame.linkIfValid(frame.key(), tags);
      if (version != null) {
        action.accept(version);
      }
    } catch (MalformedRecordException e) {
      VersionSearch.LOG.log(Level.DEBUG, "a frame has a valid checksum but is not a valid link", e);
    }
  }
}
