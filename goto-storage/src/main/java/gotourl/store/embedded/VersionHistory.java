package gotourl.store.embedded;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Disk;
import gotourl.journal.SegmentFrames;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.TreeMap;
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

  private final LinkKey key;

  private final TreeMap<Integer, Version> found = new TreeMap<>();

  private int foundBytes;

  VersionHistory(LinkTable table, Segments segments, Disk disk, LinkKey key) {
    super(table, segments, disk);
    this.key = key;
  }

  /**
   * A link version and the segment that holds the previous version.
   *
   * @param link null if the version requires a newer release of Goto
   */
  private record Version(@Nullable Link link, long previousSegment) {

    int footprint() {
      return link == null ? 0 : link.footprint();
    }
  }

  @Override
  public boolean step() {
    if (links.isEmpty()) {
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
    Lookup lookup = table.lookup();
    if (!lookup.find(table.hashed(key)) || table.isInDoubt(lookup.frame().number())) {
      return false;
    }
    Version newest = version(lookup.frame());
    if (newest.link == null) {
      return false;
    }
    add(newest.link);
    segment = newest.previousSegment;
    return segment != LinkFrame.NO_SEGMENT;
  }

  @Override
  void reset() {
    found.clear();
    foundBytes = 0;
  }

  private void visit(SegmentHeader header, int kind, ByteBuffer payload) {
    Link oldest = links.getLast();
    try {
      if (!LinkFrame.isLink(kind) || frame.number(header, kind, payload) != oldest.number()) {
        return;
      }
      frame.of(header, kind, payload);
    } catch (MalformedRecordException e) {
      LOG.log(Level.DEBUG, "a frame has a valid checksum but is not a valid link", e);
      return;
    }
    if (frame.version() < oldest.version() && !frame.isTombstone()) {
      keep(frame.version(), version(frame));
    }
  }

  /** Adds a version, and drops the oldest ones that do not fit on the page. */
  private void keep(int number, Version version) {
    Version replaced = found.put(number, version);
    foundBytes += version.footprint() - (replaced == null ? 0 : replaced.footprint());
    while (!found.isEmpty()
        && (links.size() + found.size() > MAX_VERSIONS
            || foundBytes - found.firstEntry().getValue().footprint() >= remainingBytes())) {
      foundBytes -= found.pollFirstEntry().getValue().footprint();
    }
  }

  private Version version(LinkFrame parsed) {
    return new Version(parsed.linkIfUnderstood(key, table.tags()), parsed.previousSegment());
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
