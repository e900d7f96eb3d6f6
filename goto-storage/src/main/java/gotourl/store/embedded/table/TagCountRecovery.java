package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.journal.FrameReader;
import gotourl.journal.Segments;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.record.TagTable;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts how many links have each tag during recovery. A tag's name may be replayed after the links
 * that have it, because compaction keeps only the newest name. Links are therefore counted by tag
 * number, and the {@link TagTable} receives the counts at the end.
 *
 * <p>Without a checkpoint, each new frame of a link is added and its previous frame is subtracted.
 * A checkpoint stores the counts as of its journal position, but its index may already include
 * later frames. Such a frame is simply added if it is the link's first. Otherwise, or if segments
 * have since been compacted, the link's earlier tags are unknown, and all links are counted again.
 */
final class TagCountRecovery {

  private static final Logger LOG = System.getLogger(TagCountRecovery.class.getName());

  private final TagTable tags;
  private final FrameReader reader;
  private final LinkFrame before = new LinkFrame();
  private final Map<Integer, long[]> counts = new HashMap<>();
  private boolean isResumed;
  private boolean isInDoubt;

  TagCountRecovery(TagTable tags, Segments segments) {
    this.tags = tags;
    this.reader = new FrameReader(segments);
  }

  /** Starts from the counts in a loaded checkpoint. */
  void resume(boolean hasMissingSegments) {
    tags.counts().forEach((number, links) -> counts.put(number, new long[] {links}));
    isResumed = true;
    isInDoubt = hasMissingSegments;
  }

  void add(LinkFrame frame) {
    if (!frame.isTombstone()) {
      count(frame, 1);
    }
  }

  /** Subtracts the tags in the superseded frame at this position from the counts. */
  void remove(long position) {
    if (reader.read(position)) {
      countRead(-1);
    } else {
      isInDoubt = true;
    }
  }

  /** Handles a replayed frame that the index already includes, or that a newer frame supersedes. */
  void known(LinkFrame frame, boolean isNewest) {
    if (isResumed) {
      if (isNewest && frame.isAdd()) {
        add(frame);
      } else {
        isInDoubt = true;
      }
    }
  }

  /**
   * Adds {@code more} to the count of each tag in the frame that was just read. A malformed frame
   * is skipped, because its link is not served.
   */
  private void countRead(int more) {
    try {
      count(before.of(reader), more);
    } catch (MalformedRecordException e) {
      LOG.log(Level.DEBUG, "a frame has a valid checksum but is not a valid link", e);
    }
  }

  private void count(LinkFrame frame, int more) {
    try {
      for (int number : frame.countedTags()) {
        counts.computeIfAbsent(number, _ -> new long[1])[0] += more;
      }
    } catch (MalformedRecordException e) {
      LOG.log(Level.DEBUG, "a link's tags are malformed", e);
    }
  }

  void finish(NumberIndex numbers) {
    if (isInDoubt && !tags.isEmpty()) {
      countAll(numbers);
    }
    tags.count(counts);
  }

  private void countAll(NumberIndex numbers) {
    counts.clear();
    long end = numbers.end();
    for (long number = 0; number < end; number++) {
      long entry = numbers.get(number);
      if (NumberEntry.isLink(entry)
          && reader.read(NumberEntry.position(entry))
          && (reader.kind() & RecordCodec.HAS_FIELDS) != 0) {
        countRead(1);
      }
    }
  }
}
