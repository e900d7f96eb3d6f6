package gotourl.store.embedded.search;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Disk;
import gotourl.journal.SegmentFrames;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.table.LinkTable;
import gotourl.store.embedded.table.Lookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the earlier versions of a link. Each version names the segment of the previous one. That
 * segment is scanned once for all versions in it, frame by frame, because compaction moves frames.
 * The chain ends when a version is no longer on disk. The page has the newest version first.
 *
 * <pre>
 *   newest --previous--> segment 7: versions 9, 8, 6 --previous of 6--> segment 2: versions 5, 4
 * </pre>
 */
final class VersionHistory extends VersionSearch {

  /** The newest version of a link plus the largest configurable number of earlier versions. */
  static final int MAX_VERSIONS = 1 + 1000;

  /**
   * Reads the newest frame, which is a tombstone for a deleted code. Gives null if there is none.
   */
  private final Supplier<@Nullable LinkFrame> newest;

  private long number;

  /** The lowest version on the page, or 0 before the search has begun. */
  private int oldest;

  private final TreeMap<Integer, Version> found = new TreeMap<>();

  private int foundBytes;

  VersionHistory(LinkTable table, Segments segments, Disk disk, LinkKey key) {
    super(table, segments, disk);
    this.newest =
        () -> {
          Lookup lookup = table.lookup();
          return lookup.find(table.hashed(key)) ? lookup.frame() : null;
        };
  }

  VersionHistory(LinkTable table, Segments segments, Disk disk, long deletedCode) {
    super(table, segments, disk);
    this.newest = () -> table.byNumber().tombstone(deletedCode);
  }

  /**
   * A link version and the segment that holds the previous version.
   *
   * @param link null if the version's fields are malformed
   */
  private record Version(@Nullable Link link, long previousSegment) {

    int footprint() {
      return link == null ? 0 : link.footprint();
    }
  }

  @Override
  public boolean step() {
    if (oldest == 0) {
      return loadNewest();
    }
    try {
      SegmentFrames now = open();
      if (now == null) {
        return false;
      }
      return now.read(STEP_BYTES, this::visit) || finishSegment(now);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Finds the newest version. Returns whether there is an earlier one. */
  private boolean loadNewest() {
    LinkFrame last = newest.get();
    if (last == null || table.isInDoubt(last.number())) {
      return false;
    }
    if (!last.isTombstone()) {
      Link link = version(last).link;
      if (link == null) {
        return false;
      }
      add(link);
    }
    number = last.number();
    oldest = last.version();
    segment = last.previousSegment();
    return segment != LinkFrame.NO_SEGMENT;
  }

  @Override
  void reset() {
    found.clear();
    foundBytes = 0;
  }

  private void visit(SegmentHeader header, int kind, ByteBuffer payload) {

    try {
      if (!LinkFrame.isLink(kind) || frame.number(header, kind, payload) != number) {
        return;
      }
      frame.of(header, kind, payload);
    } catch (MalformedRecordException e) {
      LOG.log(Level.DEBUG, "a frame has a valid checksum but is not a valid link", e);
      return;
    }
    if (frame.version() < oldest && !frame.isTombstone()) {
      keep(frame.version(), version(frame));
    }
  }

  /** Adds a version, and drops the oldest ones that do not fit on the page. */
  private void keep(int versionNumber, Version version) {
    Version replaced = found.put(versionNumber, version);
    foundBytes += version.footprint() - (replaced == null ? 0 : replaced.footprint());
    while (!found.isEmpty()
        && (links.size() + found.size() > MAX_VERSIONS
            || foundBytes - found.firstEntry().getValue().footprint() >= remainingBytes())) {
      foundBytes -= found.pollFirstEntry().getValue().footprint();
    }
  }

  private Version version(LinkFrame parsed) {
    return new Version(parsed.linkIfValid(parsed.key(), table.tags()), parsed.previousSegment());
  }

  /**
   * Adds the versions found in a completed segment to the page. Returns whether to read another
   * segment.
   */
  private boolean finishSegment(SegmentFrames read) {
    endSegment();
    if (found.isEmpty()) {
      return false;
    }
    oldest = found.firstKey();
    segment = found.firstEntry().getValue().previousSegment;
    for (Version each : found.descendingMap().values()) {
      if (each.link != null) {
        add(each.link);
      }
    }
    reset();
    return segment != LinkFrame.NO_SEGMENT
        && !read.covers(segment)
        && links.size() < MAX_VERSIONS
        && remainingBytes() > 0;
  }
}
