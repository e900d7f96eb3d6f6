package gotourl.store.embedded;

import gotourl.io.MalformedRecordException;
import gotourl.journal.CompactedSegment;
import gotourl.journal.FrameReader;
import gotourl.journal.SealedSegments.SealedSegment;
import gotourl.journal.Segments;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.OffHeapLongList;
import gotourl.store.embedded.record.AuxiliaryCodec;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.AuxiliaryTables;
import gotourl.store.embedded.table.LinkTable;
import gotourl.store.embedded.table.NumberedLinks;
import gotourl.store.embedded.table.StoreTables;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Copies the live frames of a few consecutive segments to a new segment. A dead frame never becomes
 * live again, so links may change in the meantime. Not thread-safe.
 */
final class SegmentRewrite implements AutoCloseable {

  /**
   * An upper bound for the size of any payload, assuming that every varint has its maximum length.
   */
  private static final int MAX_PAYLOAD_BYTES = 1 << 17;

  /**
   * The size limit of the new segment, so that its offsets stay addressable even if frames grow.
   */
  private static final long MAX_END = (1L << 27) - 2 * MAX_PAYLOAD_BYTES;

  /**
   * The result of reading one segment.
   *
   * @param dead the size of the dropped frames
   * @param history the size of the superseded frames that are retained for now
   */
  record Usage(long dead, long history) {
    static final Usage NOTHING = new Usage(0, 0);
  }

  private final StoreTables tables;
  private final LinkTable links;
  private final Retention retention;
  private final long nowMillis;
  private final List<SealedSegment> run;
  private final CompactedSegment target;

  private final FrameReader reader;
  private final FrameReader newestReader;
  private final NumberedLinks byNumber;
  private final LinkFrame frame = new LinkFrame();
  private final LinkFrame newest = new LinkFrame();
  private final ByteBuffer payload = ByteBuffer.allocate(MAX_PAYLOAD_BYTES);
  private final DroppedFrames droppedOfRemoved = new DroppedFrames();

  private final Arena arena = Arena.ofShared();

  /** Pairs of the old position and the new offset of each link's newest frame. */
  private final OffHeapLongList moved = new OffHeapLongList(arena);

  /** The link number of each earlier version that is dropped. */
  private final OffHeapLongList droppedOlder = new OffHeapLongList(arena);

  /** The link number and position of each tombstone that is dropped. */
  private final OffHeapLongList droppedTombstones = new OffHeapLongList(arena);

  /**
   * The numbers of the purged links whose tombstones this rewrite drops. The tombstone is the last
   * frame that contains a purged link's short code.
   */
  private final Set<Long> purgedHere = new HashSet<>();

  private final Usage[] found;
  private int at;
  private long position;
  private long dead;
  private long history;
  private long totalDead;
  private long totalHistory;
  private long erasedFrames;
  private boolean isUnfit;

  SegmentRewrite(
      StoreTables tables,
      Segments segments,
      Retention retention,
      long nowMillis,
      List<SealedSegment> run,
      CompactedSegment target) {
    this.tables = tables;
    this.links = tables.links();
    this.retention = retention;
    this.nowMillis = nowMillis;
    this.run = run;
    this.target = target;
    this.reader = new FrameReader(segments);
    this.newestReader = new FrameReader(segments);
    this.byNumber = links.byNumber();
    this.found = new Usage[run.size()];
    this.position = run.getFirst().begin();
  }

  /** Processes about {@code bytes} more bytes of input, and returns whether any input remains. */
  boolean readMore(long bytes) {
    long left = bytes;
    while (left > 0 && at < run.size() && !isUnfit) {
      if (position == run.get(at).endPosition()) {
        endSegment();
      } else if (!reader.read(position) || target.end() > MAX_END) {
        isUnfit = true;
      } else {
        visit();
        left -= reader.frameBytes();
        position += reader.frameBytes();
      }
    }
    return at < run.size() && !isUnfit;
  }

  private void endSegment() {
    found[at] = new Usage(dead, history);
    totalDead += dead;
    totalHistory += history;
    dead = 0;
    history = 0;
    at++;
    if (at < run.size()) {
      position = run.get(at).begin();
    }
  }

  private void visit() {
    int kind = reader.kind();
    try {
      if (LinkFrame.isLink(kind)) {
        visitLink();
      } else if (AuxiliaryCodec.isAuxiliary(kind)) {
        visitAuxiliary();
      } else {
        switch (kind) {
          case RecordCodec.BIRTH -> keepIdentity();
          case RecordCodec.CLAIM -> visitClaim();
          case RecordCodec.PURGE -> visitPurge();
          default -> isUnfit = true;
        }
      }
    } catch (MalformedRecordException e) {
      isUnfit = true;
    }
  }

  private void visitLink() {
    frame.of(reader);
    if (!links.isIntact()) {
      var _ = frame.fields(); // Malformed fields make the segment unfit, like any other damage.
    }
    long number = frame.number();
    long entry = links.entry(number);
    if (entry == NumberEntry.NONE) {
      keep(); // The link is not in the index, so it is not safe to drop the frame.
    } else if (NumberEntry.position(entry) != position) {
      visitOlder(number, entry);
    } else if (!frame.isTombstone() || isTombstoneNeeded(number, entry)) {
      moved.add(position);
      moved.add(keepLink());
    } else {
      dropTombstone(number);
    }
  }

  private boolean isTombstoneNeeded(long number, long entry) {
    boolean isPurged = links.purging().contains(number);
    boolean isErased = isPurged || isErased(frame);
    boolean isNeeded =
        NumberEntry.olderFrames(entry) > droppedOfRemoved.of(number)
            || (!isErased && retention.keepsTombstone(frame.changedMillis(), nowMillis))
            || (!isPurged && byNumber.isInherited(number))
            || links.purgedWithClicks().contains(number)
            || !links.isIntact();
    if (isNeeded) {
      history += reader.frameBytes();
    } else if (isErased) {
      erasedFrames++;
      if (isPurged) {
        purgedHere.add(number);
      }
    }
    return isNeeded;
  }

  /** Returns whether a link's last frame ends its history. A deleted code's ends with its link. */
  private boolean isErased(LinkFrame last) {
    return last.erasesHistory()
        || (last.isTombstone()
            && last.heir().isPresent()
            && links.isIntact()
            && !byNumber.isInherited(last.number()));
  }

  private void visitOlder(long number, long entry) {
    if (links.isInDoubt(number)) {
      keep();
    } else if (links.purging().contains(number)) {
      erasedFrames++;
      dropOlder(number, true);
    } else if (!newestReader.read(NumberEntry.position(entry))) {
      keep();
    } else {
      newest.of(newestReader);
      boolean isErased = isErased(newest);
      boolean shouldKeep =
          newest.number() != number
              || newest.version() <= frame.version()
              || (!isErased
                  && retention.keeps(
                      frame.version(), newest.version(), newest.changedMillis(), nowMillis));
      boolean isRemoved = newest.isTombstone();
      if (shouldKeep) {
        keep();
      } else {
        erasedFrames += isErased ? 1 : 0;
        dropOlder(number, isRemoved);
      }
    }
  }

  private void keep() {
    history += reader.frameBytes();
    keepLink();
  }

  private void dropOlder(long number, boolean isRemoved) {
    dead += reader.frameBytes();
    droppedOlder.add(number);
    if (isRemoved) {
      droppedOfRemoved.add(number);
    }
  }

  private void dropTombstone(long number) {
    dead += reader.frameBytes();
    droppedTombstones.add(number);
    droppedTombstones.add(position);
  }

  private long keepLink() {
    payload.clear();
    return append(RecordCodec.encodeMoved(payload, target.header(), frame));
  }

  /**
   * Keeps a purge record while any other frame of its link exists, so that a restart resumes the
   * purge.
   */
  private void visitPurge() {
    JournalRecord.Purge purge = RecordCodec.purgeOf(reader);
    boolean isFinished =
        links.entry(purge.number()) == NumberEntry.NONE || purgedHere.contains(purge.number());
    if (isFinished && links.isIntact()) {
      dead += reader.frameBytes();
    } else {
      history += reader.frameBytes();
      payload.clear();
      append(RecordCodec.encodePurge(payload, target.header(), purge));
    }
  }

  /** Keeps only the newest claim record of each sequence, unless the journal is damaged. */
  private void visitClaim() {
    ByteBuffer in = in();
    JournalRecord.Claim claim = RecordCodec.decodeClaim(in.duplicate());
    if (claim.next() == tables.claimed(claim.sequence()) || !links.isIntact()) {
      payload.clear().put(in);
      append(RecordCodec.CLAIM);
    } else {
      dead += reader.frameBytes();
    }
  }

  private void visitAuxiliary() {
    long epochMillis = reader.segment().epochMillis();
    JournalRecord.Auxiliary record = AuxiliaryCodec.decode(epochMillis, reader.kind(), in());
    if (links.isIntact() && !tables.isNeeded(record)) {
      dead += reader.frameBytes();
      return;
    }
    if (AuxiliaryTables.isShortLived(record)) {
      history += reader.frameBytes();
    }
    payload.clear();
    long toEpochMillis = target.header().epochMillis();
    JournalRecord.Auxiliary shorter = tables.auxiliary().reduced(record);
    if (shorter.equals(record)) {
      AuxiliaryCodec.encodeMoved(payload, toEpochMillis, epochMillis, in());
    } else {
      AuxiliaryCodec.encode(payload, toEpochMillis, shorter);
    }
    append(reader.kind());
  }

  private void keepIdentity() {
    payload.clear();
    append(RecordCodec.encodeMovedBirth(payload, target.header(), reader.segment(), in()));
  }

  private ByteBuffer in() {
    return reader.payload();
  }

  private long append(int kind) {
    return target.append(kind, payload.array(), payload.position());
  }

  /** Returns whether the segments cannot be compacted because they are damaged. */
  boolean isUnfit() {
    return isUnfit;
  }

  List<SealedSegment> run() {
    return run;
  }

  CompactedSegment target() {
    return target;
  }

  /** Returns the dead and retained bytes found in the input segment at this index. */
  Usage found(int index) {
    return found[index];
  }

  long deadBytes() {
    return totalDead;
  }

  /** Returns the size of the superseded frames that are retained for now. */
  long historyBytes() {
    return totalHistory;
  }

  /** Returns the number of dropped frames that belonged to purged links or to an erased history. */
  long erasedFrames() {
    return erasedFrames;
  }

  long bytes() {
    return run.stream().mapToLong(SealedSegment::bytes).sum();
  }

  OffHeapLongList moved() {
    return moved;
  }

  OffHeapLongList droppedOlder() {
    return droppedOlder;
  }

  OffHeapLongList droppedTombstones() {
    return droppedTombstones;
  }

  @Override
  public void close() {
    target.close();
    arena.close();
  }
}
