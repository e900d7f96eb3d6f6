package gotourl.store.embedded;

import gotourl.link.code.Accents;
import gotourl.link.url.ReadableUrl;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;

/**
 * The raw bytes of frames that are stored close together. A frame is identified by its index in the
 * positions of a block. One instance is reused for all runs of a scan.
 */
final class FrameRun {

  /** Searching a frame on its own costs about as much as searching this many in one pass. */
  private static final int FRAMES_PER_SINGLE_SEARCH = 8;

  private final LinkSource source;
  private final long[] positions;
  private MemorySegment bytes = MemorySegment.NULL;
  private int first;
  private int last;
  private BitSet accented = new BitSet(0);

  FrameRun(LinkSource source, long[] positions) {
    this.source = source;
    this.positions = positions;
  }

  /** Reads the frames from {@code first} to {@code last}. Returns false if that is not possible. */
  boolean read(int first, int last) {
    MemorySegment read = source.bytes(positions[first], positions[last]);
    if (read == null) {
      return false;
    }
    this.bytes = read;
    this.first = first;
    this.last = last;
    return true;
  }

  /** Returns whether these frames are better searched one by one than in a pass over all frames. */
  boolean areFew(BitSet frames) {
    return frames.cardinality() <= (last - first) / FRAMES_PER_SINGLE_SEARCH;
  }

  /** Removes the frames that contain the pattern from {@code frames}. */
  void removeContaining(TextSearch pattern, BitSet frames) {
    if (!areFew(frames)) {
      removeInOnePass(pattern, frames);
      return;
    }
    for (int i = frames.nextSetBit(first); i >= 0; i = frames.nextSetBit(i + 1)) {
      if (pattern.find(bytes, offset(i), offset(following(i))) != TextSearch.NOT_FOUND) {
        frames.clear(i);
      }
    }
  }

  private void removeInOnePass(TextSearch pattern, BitSet frames) {
    int frame = frames.nextSetBit(first);
    while (frame >= 0) {
      long at = pattern.find(bytes, offset(frame), bytes.byteSize());
      if (at == TextSearch.NOT_FOUND) {
        return;
      }
      // The match belongs to the last frame that begins before it. Further matches in the same
      // frame do not matter.
      for (int next = following(frame); offset(next) <= at; next = following(next)) {
        frame = next;
      }
      frames.clear(frame);
      frame = frames.nextSetBit(frame + 1);
    }
  }

  /** Sets the frames of the current block that may have accents. */
  void setAccented(BitSet frames) {
    accented = frames;
  }

  /** Removes the frames that have accents, and contain the text once those are removed. */
  void removeContainingUnaccented(String text, BitSet frames) {
    for (int i = accented.nextSetBit(first); i >= 0 && i <= last; i = accented.nextSetBit(i + 1)) {
      if (frames.get(i)) {
        MemorySegment frame = bytes.asSlice(offset(i), offset(following(i)) - offset(i));
        String raw = new String(frame.toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8);
        if (Accents.fold(raw).contains(text)
            || (raw.indexOf('%') >= 0 && Accents.fold(ReadableUrl.decode(raw)).contains(text))) {
          frames.clear(i);
        }
      }
    }
  }

  private long offset(int frame) {
    return frame > last ? bytes.byteSize() : positions[frame] - positions[first];
  }

  private int following(int frame) {
    int next = frame + 1;
    while (next <= last && positions[next] == LinkSource.NOWHERE) {
      next++;
    }
    return next;
  }
}
