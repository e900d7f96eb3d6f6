package gotourl.store.embedded.search;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Disk;
import gotourl.journal.SegmentFrames;
import gotourl.journal.SegmentHeader;
import gotourl.journal.Segments;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.table.LinkTable;
import gotourl.store.embedded.table.Lookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds one earlier version for each of many links. Unlike {@link VersionHistory}, which handles
 * one link, it reads each segment once for all links. The results are unordered.
 */
final class EarlierVersions extends VersionSearch {

  /** The search state of one link whose requested version has not been found yet. */
  private static final class Chain {
    private final LinkKey key;
    private final int wanted;

    /** The number of the next segment to search for this link. */
    private long segment;

    /** The oldest version found in {@link #segment} so far, or 0 if none has been found. */
    private int seen;

    private long beforeSeen;

    Chain(LinkKey key, int wanted, long segment) {
      this.key = key;
      this.wanted = wanted;
      this.segment = segment;
    }

    void reset() {
      seen = 0;
    }
  }

  private final Map<LinkKey, Integer> versions;

  private final Map<Long, Chain> chains = new HashMap<>();

  private final ScannedRanges ranges;

  /** The links of {@link #chains}, as {@linkplain ScannedRanges#bit bits}. */
  private final BitSet sought = new BitSet();

  private boolean hasBegun;

  EarlierVersions(
      LinkTable table,
      Segments segments,
      Disk disk,
      ScannedRanges ranges,
      Map<LinkKey, Integer> versions) {
    super(table, segments, disk);
    this.ranges = ranges;
    this.versions = Map.copyOf(versions);
  }

  @Override
  public boolean step() {
    if (!hasBegun) {
      hasBegun = true;
      begin();
      return hasNextSegment();
    }
    try {
      SegmentFrames now = open();
      if (now != null && readRange(now) && !chains.isEmpty()) {
        return true;
      }
      endSegment();
      chains.values().removeIf(chain -> !continues(chain, now));
      return hasNextSegment();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the next range that may have a sought link. Returns false at the segment's end. */
  private boolean readRange(SegmentFrames frames) throws IOException {
    ranges.skip(frames, sought);
    SegmentFrames.Position start = frames.position();
    BitSet visited = new BitSet();
    boolean hasMore =
        frames.read(STEP_BYTES, (header, kind, payload) -> visit(header, kind, payload, visited));
    ranges.add(start, frames, visited);
    return hasMore;
  }

  private void begin() {
    Lookup lookup = table.lookup();
    versions.forEach((key, wanted) -> {
      if (!lookup.find(table.hashed(key)) || table.isInDoubt(lookup.frame().number())) {
        return;
      }
      LinkFrame newest = lookup.frame();
      if (newest.version() == wanted) {
        add(newest.link(key, table.tags()));
      } else if (newest.version() > wanted && newest.previousSegment() != LinkFrame.NO_SEGMENT) {
        chains.put(newest.number(), new Chain(key, wanted, newest.previousSegment()));
        sought.set(ScannedRanges.bit(newest.number()));
      }
    });
  }

  /** Selects the newest segment that any link still needs. Returns false if the search is done. */
  private boolean hasNextSegment() {
    segment = chains.values().stream().mapToLong(chain -> chain.segment).max().orElse(0);
    return !chains.isEmpty() && remainingBytes() > 0;
  }

  @Override
  void reset() {
    chains.values().forEach(Chain::reset);
  }

  private void visit(SegmentHeader header, int kind, ByteBuffer payload, BitSet visited) {
    try {
      if (!LinkFrame.isLink(kind)) {
        return;
      }
      long number = frame.number(header, kind, payload);
      visited.set(ScannedRanges.bit(number));
      Chain chain = chains.get(number);
      if (chain == null) {
        return;
      }
      frame.of(header, kind, payload);
      if (frame.isTombstone() || frame.version() < chain.wanted) {
        return;
      }
      if (frame.version() == chain.wanted) {
        add(frame.link(chain.key, table.tags()));
        chains.remove(frame.number());
      } else if (chain.seen == 0 || frame.version() < chain.seen) {
        chain.seen = frame.version();
        chain.beforeSeen = frame.previousSegment();
      }
    } catch (MalformedRecordException e) {
      LOG.log(Level.DEBUG, "a frame has a valid checksum but is not a valid link", e);
    }
  }

  /**
   * Advances one link's search past the segment that was just read. Returns whether the requested
   * version may still be in another segment.
   */
  private boolean continues(Chain chain, @Nullable SegmentFrames read) {
    if (read == null) {
      return chain.segment != segment;
    }
    if (!read.covers(chain.segment)) {
      chain.reset();
      return true; // The segment that this link needs has not been read yet.
    }
    boolean isFurther =
        chain.seen != 0
            && chain.beforeSeen != LinkFrame.NO_SEGMENT
            && !read.covers(chain.beforeSeen);
    chain.segment = chain.beforeSeen;
    chain.reset();
    return isFurther;
  }
}
