package gotourl.store.embedded;

import gotourl.journal.FrameReader;
import gotourl.journal.Position;
import gotourl.journal.SaveLoop;
import gotourl.journal.SealedSegments.SealedSegment;
import gotourl.journal.Segments;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.table.LinkTable;
import java.io.IOException;

/**
 * Updates the index after a {@link SegmentRewrite} has copied frames to a new segment. The
 * compactor prepares each step, and the save loop runs it, because only the save loop may modify
 * the link table.
 */
final class Relocation {

  /** The number of frames per step. A step takes well under a millisecond on the save loop. */
  private static final int STEP = 2_048;

  private final LinkTable table;
  private final SegmentRewrite rewrite;
  private final SealedSegment compacted;
  private final Segments segments;
  private final FrameReader reader;
  private final LinkFrame frame = new LinkFrame();

  /** The number of index updates completed, out of {@link #count}. */
  private long done;

  Relocation(LinkTable table, SegmentRewrite rewrite, SealedSegment compacted, Segments segments) {
    this.table = table;
    this.rewrite = rewrite;
    this.compacted = compacted;
    this.segments = segments;
    this.reader = new FrameReader(segments);
  }

  boolean isDone() {
    return done == count();
  }

  private long count() {
    return rewrite.moved().size() / 2
        + rewrite.droppedOlder().size()
        + rewrite.droppedTombstones().size() / 2;
  }

  /** Applies the next batch of index updates. It can be retried after a failure. */
  void step(SaveLoop saveLoop) throws IOException {
    Step step = new Step();
    long next = prepare(step);
    if (!step.run(saveLoop)) {
      throw new IOException("the save loop refused to move compacted frames");
    }
    done = next;
  }

  private long prepare(Step step) throws IOException {
    long moveCount = rewrite.moved().size() / 2;
    long olderCount = rewrite.droppedOlder().size();
    long end = Math.min(count(), done + STEP);
    for (long at = done; at < end; at++) {
      if (at < moveCount) {
        prepareMove(step, at);
      } else if (at < moveCount + olderCount) {
        step.older[step.olderSize++] = rewrite.droppedOlder().get(at - moveCount);
      } else {
        long tombstone = 2 * (at - moveCount - olderCount);
        step.tombstones[step.forgotten] = rewrite.droppedTombstones().get(tombstone);
        step.tombstonesAt[step.forgotten++] = rewrite.droppedTombstones().get(tombstone + 1);
      }
    }
    return end;
  }

  private void prepareMove(Step step, long at) throws IOException {
    long to = Position.of(compacted.ordinal(), rewrite.moved().get(2 * at + 1));
    if (!reader.read(to)) {
      throw new IOException(
          segments.describe(to) + ": cannot read the frame that was just written");
    }
    frame.of(reader);
    step.numbers[step.moves] = frame.number();
    step.hashes[step.moves] = frame.hash(table.keyHash());
    step.from[step.moves] = rewrite.moved().get(2 * at);
    step.to[step.moves++] = to;
  }

  /** One step of index updates. It appends nothing, so it succeeds even on a full disk. */
  private final class Step extends SaveLoopTask {
    private final long[] numbers = new long[STEP];
    private final long[] hashes = new long[STEP];
    private final long[] from = new long[STEP];
    private final long[] to = new long[STEP];
    private int moves;

    private final long[] older = new long[STEP];
    private int olderSize;

    private final long[] tombstones = new long[STEP];
    private final long[] tombstonesAt = new long[STEP];
    private int forgotten;

    @Override
    protected boolean needsDisk() {
      return false;
    }

    @Override
    protected void publish() {
      for (int i = 0; i < moves; i++) {
        table.relocate(numbers[i], hashes[i], from[i], to[i]);
      }
      for (int i = 0; i < olderSize; i++) {
        table.dropOlder(older[i]);
      }
      for (int i = 0; i < forgotten; i++) {
        table.forget(tombstones[i], tombstonesAt[i]);
      }
      if (forgotten > 0) {
        table.shrink();
      }
    }
  }
}
