package gotourl.journal;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The part of a journal that a checkpoint already covers, and that is therefore not replayed.
 *
 * @param segments the segments that the checkpoint's positions refer to, some of which may no
 *     longer exist
 * @param mark the end of the covered frames
 */
public record ReplayStart(UUID journal, List<KnownSegment> segments, Mark mark) {

  /** A segment and its ordinal in the checkpoint. The salt identifies the segment's content. */
  public record KnownSegment(int ordinal, long number, long generation, long salt) {

    boolean matches(SegmentHeader header) {
      return number == header.number()
          && generation == header.generation()
          && salt == header.salt();
    }
  }

  /**
   * Thrown if the checkpoint does not match the journal, so that the whole journal must be
   * replayed. The exception is thrown while the journal is being opened, before any file is
   * changed.
   */
  public static final class RefusedException extends java.io.IOException {
    RefusedException(String reason) {
      super(reason);
    }
  }

  /**
   * Returns whether the checkpoint covers any frames of this segment. A segment that was empty may
   * have been recreated at startup.
   */
  boolean coversFramesOf(long number) {
    return number < mark.segment()
        || (number == mark.segment() && mark.offset() > SegmentHeader.BYTES);
  }

  Map<Long, KnownSegment> byNumber() {
    return segments.stream()
        .collect(Collectors.toMap(KnownSegment::number, Function.identity(), (a, b) -> b));
  }

  /**
   * Returns the segment's ordinal in the checkpoint, or null if the checkpoint does not list it.
   */
  static @Nullable Integer ordinal(Map<Long, KnownSegment> byNumber, SegmentHeader header) {
    KnownSegment remembered = byNumber.get(header.number());
    return remembered != null && remembered.matches(header) ? remembered.ordinal : null;
  }

  /**
   * The frame boundary up to which a checkpoint covers the journal.
   *
   * @param segment the segment number
   * @param check the checksum of the frame that ends there, or 0 at the start of a segment
   */
  public record Mark(long segment, long offset, int check) {}
}
