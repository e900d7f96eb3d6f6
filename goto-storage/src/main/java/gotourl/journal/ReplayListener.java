package gotourl.journal;

import java.nio.ByteBuffer;

/** Receives the content of a journal during replay, in the order in which it was appended. */
public interface ReplayListener {

  /** Called before a segment's frames are replayed, and after any header damage is reported. */
  void segment(SegmentHeader header);

  /** Called for each valid frame. The payload is only valid during the call. */
  void frame(SegmentHeader segment, long position, int kind, ByteBuffer payload);

  /**
   * Called for a frame that the checkpoint ({@link ReplayStart}) already covers, but that
   * compaction has since moved. The listener only needs to update the frame's position.
   */
  void moved(SegmentHeader segment, long position, int kind, ByteBuffer payload);

  /** Called when durable data is damaged. Replay continues after the damage. */
  default void damage(DamagedRange damage) {}

  /**
   * Called when a file is missing or invalid. The call is made at the point in the replay where the
   * file's frames would have been, or before all frames if no frames were lost. Replay continues,
   * but the server will not start unless the operator accepts the loss.
   */
  default void lost(LostSegment loss) {}

  /**
   * Reports what a damaged frame may have contained, before any later frames. This is only a hint
   * that helps the owner identify older frames that may be outdated.
   *
   * @param isCertain whether flipping a single bit made the frame valid again
   */
  default void suspect(SegmentHeader segment, int kind, ByteBuffer payload, boolean isCertain) {}

  /**
   * Called when the last segment ends in a torn write. Under the default sync policy, none of the
   * discarded bytes were acknowledged.
   *
   * @param offset the end of the file's valid part
   * @param bytes the number of discarded bytes
   */
  default void tornTail(String file, long offset, long bytes) {}

  default void end() {}

  /**
   * A range of a file that was once durable but no longer holds what was written.
   *
   * @param file the file's name in the data directory
   * @param reason a short explanation for the operator
   */
  record DamagedRange(String file, long offset, long bytes, String reason) {

    @Override
    public String toString() {
      return "%s: offset %d (0x%x), %d bytes: %s".formatted(file, offset, offset, bytes, reason);
    }
  }

  /**
   * A file that is missing, misplaced, outdated or from another journal. The server refuses to
   * start unless the operator accepts the loss.
   *
   * @param file the file's name in the data directory
   * @param problem the problem, phrased to follow the file name, such as "is missing"
   * @param maxBytes the maximum number of frame bytes that may be lost
   */
  record LostSegment(String file, String problem, long maxBytes) {

    @Override
    public String toString() {
      return file + " " + problem;
    }
  }
}
