package gotourl.journal;

import gotourl.journal.ContinuityCheck.SegmentEnd;
import gotourl.journal.ReplayListener.DamagedRange;
import gotourl.journal.ReplayListener.LostSegment;
import gotourl.journal.ReplayStart.Mark;
import gotourl.journal.SegmentScan.TornTail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads a whole journal in order without changing it. Used both to open and to verify a journal.
 */
final class Replayer {

  private final Disk disk;
  private final Segments segments;
  private final ReplayListener replay;
  private final SegmentChain chain;
  private final List<LostSegment> losses = new ArrayList<>();
  private final ContinuityCheck continuity = new ContinuityCheck(this::lost);

  /** The segments that the checkpoint covers, by number. They do not need to be read again. */
  private final Map<Long, ReplayStart.KnownSegment> remembered;

  private final @Nullable ReplayStart resumption;

  /**
   * Frames before this mark are skipped. If there is no {@link ReplayStart}, the mark precedes all
   * segments, so nothing is skipped.
   */
  private final Mark mark;

  /**
   * Prepares a replay of the journal.
   *
   * @throws ReplayStart.RefusedException if the {@link ReplayStart} belongs to another journal, or
   *     to a different state of this journal
   */
  Replayer(
      Disk disk,
      int content,
      Segments segments,
      ReplayListener replay,
      @Nullable ReplayStart resumption)
      throws IOException {
    this.disk = disk;
    this.segments = segments;
    this.replay = replay;
    this.chain = SegmentChain.read(disk, content);
    this.resumption = resumption;
    this.mark = resumption == null ? new Mark(0, 0, 0) : resumption.mark();
    this.remembered = resumption == null ? Map.of() : resumption.byNumber();
    if (resumption != null) {
      checkResumption(resumption);
    }
  }

  private void checkResumption(ReplayStart start) throws IOException {
    boolean reached = false;
    for (SegmentFile file : chain.live()) {
      if (!file.header().journal().equals(start.journal())) {
        throw new ReplayStart.RefusedException("it belongs to another journal");
      }
      reached |= file.number() >= start.mark().segment();
      Integer ordinal = ReplayStart.ordinal(remembered, file.header());
      if (ordinal != null) {
        segments.reserve(ordinal);
      } else if (file.header().generation() == 0 && start.coversFramesOf(file.number())) {
        throw new ReplayStart.RefusedException(
            file.name() + " has been replaced since the checkpoint was written");
      }
    }
    if (!reached || !chain.losses().isEmpty() || !chain.damages().isEmpty()) {
      throw new ReplayStart.RefusedException("segments that it covers are missing or damaged");
    }
  }

  /** Returns whether a segment listed in the checkpoint has since been compacted. */
  boolean isGone(int ordinal) {
    for (SegmentFile file : chain.live()) {
      Integer known = ReplayStart.ordinal(remembered, file.header());
      if (known != null && known == ordinal) {
        return false;
      }
    }
    return true;
  }

  /**
   * Maps all segments listed in the checkpoint up front, because the owner may look up a later
   * frame while an earlier one is being replayed.
   */
  private void mapRemembered() throws IOException {
    for (SegmentChain.Part part : chain.parts()) {
      if (part instanceof SegmentChain.Part.Live(SegmentFile file, long end)
          && isRemembered(file)) {
        map(file, end == SegmentChain.UNKNOWN ? file.bytes() : Math.min(end, file.bytes()));
      }
    }
  }

  private boolean isBeforeMark(SegmentFile file) {
    return file.number() < mark.segment();
  }

  /** Returns the offset of the first frame that the checkpoint does not cover. */
  private long start(SegmentFile file) {
    return containsMark(file) ? mark.offset() : SegmentHeader.BYTES;
  }

  private boolean containsMark(SegmentFile file) {
    return file.number() == mark.segment() && file.header().generation() == 0;
  }

  /**
   * Throws if the replay resumes from a checkpoint, because only a full replay shows the extent of
   * the damage.
   */
  private void refuseIfResumed(String reason) throws IOException {
    if (resumption != null) {
      throw new ReplayStart.RefusedException(reason);
    }
  }

  /**
   * The state of the last segment.
   *
   * @param end the end of its valid part
   * @param lastCheck the checksum of its last valid frame, or 0 if there is none
   */
  record Tail(SegmentFile file, int ordinal, long end, int lastCheck) {
    SegmentHeader header() {
      return file.header();
    }
  }

  /** Replays the journal. Returns the last segment's state, or null if the segment is missing. */
  @Nullable Tail replay() throws IOException {
    chain.damages().forEach(replay::damage);
    for (LostSegment loss : chain.losses()) {
      lost(loss);
    }
    mapRemembered();
    List<SegmentChain.Part> parts = chain.parts();
    Tail tail = null;
    for (int i = 0; i < parts.size(); i++) {
      switch (parts.get(i)) {
        case SegmentChain.Part.Gap gap -> continuity.gap(gap);
        case SegmentChain.Part.Live(SegmentFile file, long end) -> {
          replay.segment(file.header());
          continuity.begin(file);
          if (i + 1 == parts.size()) {
            tail = replayTail(file);
            continuity.ended(
                new SegmentEnd(
                    file, tail.end(), tail.end(), tail.lastCheck(), false, file.isMisnamed()));
          } else if (isBeforeMark(file) && isRemembered(file)) {
            continuity.ended(skip(file, end, parts.get(i + 1)));
          } else {
            continuity.ended(replaySealed(file, end));
          }
        }
      }
    }
    continuity.end();
    replay.end();
    return tail;
  }

  SegmentChain chain() {
    return chain;
  }

  List<LostSegment> losses() {
    return losses;
  }

  /** Returns the repair that would make the journal valid again. */
  LossRepair repair() {
    return new LossRepair(disk, chain, continuity.ranges());
  }

  private void lost(LostSegment loss) throws IOException {
    refuseIfResumed(loss.file() + " " + loss.problem());
    losses.add(loss);
    replay.lost(loss);
  }

  private SegmentEnd replaySealed(SegmentFile file, long endOrUnknown) throws IOException {
    try (Disk.Reader reader = disk.open(file.name())) {
      long size = reader.size();
      long end = endOrUnknown == SegmentChain.UNKNOWN ? size : endOrUnknown;
      long readEnd = Math.min(end, size);
      FrameDelivery delivery = new FrameDelivery(file, map(file, readEnd), reader);
      new SegmentScan(reader, file.header().salt(), readEnd).run(start(file), delivery);
      if (size < end) {
        lost(
            new LostSegment(
                file.name(),
                "ends at offset %d, %d bytes too early; the file is outdated or truncated"
                    .formatted(size, end - size),
                end - size));
      }
      boolean isInvalid = size < end || file.isMisnamed();
      SegmentHeader.Compacted compacted = file.header().compacted();
      if (compacted != null) {
        long continuedEnd = compacted.continuedEnd();
        return new SegmentEnd(
            file, readEnd, continuedEnd, compacted.continuedCheck(), false, isInvalid);
      }
      boolean hasExtraFrames = delivery.hasFrameAcross(end, size);
      return new SegmentEnd(
          file, readEnd, delivery.lastEnd, delivery.lastCheck, hasExtraFrames, isInvalid);
    }
  }

  private boolean isRemembered(SegmentFile file) {
    return ReplayStart.ordinal(remembered, file.header()) != null;
  }

  /** Skips a segment that the checkpoint covers, after checking that the file is complete. */
  private SegmentEnd skip(SegmentFile file, long end, SegmentChain.Part next) throws IOException {
    if (file.bytes() < end
        || !(next instanceof SegmentChain.Part.Live(SegmentFile after, long e))) {
      throw new ReplayStart.RefusedException(file.name() + " has been truncated");
    }
    return new SegmentEnd(
        file,
        end,
        after.header().previousEnd(),
        after.header().previousCheck(),
        false,
        file.isMisnamed());
  }

  /** Makes the segment readable, because the owner may look up replayed frames immediately. */
  private int map(SegmentFile file, long end) throws IOException {
    Integer known = ReplayStart.ordinal(remembered, file.header());
    if (known != null && segments.view(known) != null) {
      return known;
    }
    int ordinal = known == null ? segments.allocate(0) : known;
    segments.setSealed(disk, ordinal, file.header(), file.name(), end);
    return ordinal;
  }

  private Tail replayTail(SegmentFile file) throws IOException {
    try (Disk.Reader reader = disk.open(file.name())) {
      long size = file.bytes();
      TornTail torn = new TornTail();
      if (size < start(file)) {
        refuseIfResumed(file.name() + " has been truncated");
        throw new BrokenJournalException(
            file.name() + " is truncated within its header; restore it from a backup");
      }
      new SegmentScan(reader, file.header().salt(), size).run(start(file), torn);
      long end = torn.end(size);
      FrameDelivery delivery = new FrameDelivery(file, map(file, end), reader);
      new SegmentScan(reader, file.header().salt(), end).run(start(file), delivery);
      if (end < size) {
        replay.tornTail(file.name(), end, size - end);
      }
      return new Tail(file, delivery.ordinal, end, delivery.lastCheck);
    }
  }

  /** Forwards valid frames to the listener, and reports the ranges between them as damage. */
  private final class FrameDelivery implements SegmentScan.Visitor {
    private final SegmentFile file;
    private final int ordinal;
    private final Disk.Reader reader;

    long lastEnd = SegmentHeader.BYTES;

    int lastCheck;

    FrameDelivery(SegmentFile file, int ordinal, Disk.Reader reader) {
      this.file = file;
      this.ordinal = ordinal;
      this.reader = reader;
      if (containsMark(file)) {
        lastEnd = mark.offset();
        lastCheck = mark.check();
      }
    }

    @Override
    public void frame(ByteBuffer buffer, int at, int bytes, long offset) {
      lastEnd = offset + bytes;
      lastCheck = Frame.check(buffer, at);
      long position = Position.of(ordinal, offset);
      int kind = Frame.kind(buffer, at);
      if (isBeforeMark(file)) {
        replay.moved(file.header(), position, kind, Frame.payload(buffer, at, bytes));
      } else {
        replay.frame(file.header(), position, kind, Frame.payload(buffer, at, bytes));
      }
    }

    @Override
    public void damage(long from, long to) throws IOException {
      refuseIfResumed(file.name() + " is damaged");
      replay.damage(new DamagedRange(file.name(), from, to - from, "checksum mismatch"));
      new DamagedFrameGuess(read(from, to), file.header().salt(), from)
          .report((kind, payload, isCertain) ->
              replay.suspect(file.header(), kind, payload, isCertain));
    }

    /** Returns whether a valid frame starts before {@code end} and ends after it. */
    boolean hasFrameAcross(long end, long size) throws IOException {
      if (lastEnd >= end || size <= end) {
        return false;
      }
      int mask = Frame.mask(file.header().salt(), lastEnd);
      return Frame.validBytes(read(lastEnd, size), 0, mask, new CRC32C()) != 0;
    }

    private ByteBuffer read(long from, long to) throws IOException {
      ByteBuffer bytes =
          ByteBuffer.allocate((int) Math.min(to - from, Frame.MAX_BYTES))
              .order(ByteOrder.LITTLE_ENDIAN);
      reader.read(bytes, from);
      return bytes.flip();
    }
  }
}
