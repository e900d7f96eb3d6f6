package gotourl.journal;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Guesses which frames a damaged range contained. If a frame has a single flipped bit, flipping
 * that bit back makes the checksum match. The odds of an accidental match are one in billions. Such
 * a frame is identified, but never served. If no bit flip helps, the bytes are taken at face value
 * as long as the length fields are plausible.
 */
final class DamagedFrameGuess {

  /**
   * The size of the largest frame on which single-bit repairs are attempted. Every link fits within
   * this size, and the search, which takes quadratic time, stays below 0.25 seconds.
   */
  private static final int MAX_FLIPS_BYTES = 16 << 10;

  interface Suspect {
    /** Receives a guessed frame. {@code isCertain} is true if flipping one bit made it valid. */
    void frame(int kind, ByteBuffer payload, boolean isCertain);
  }

  private final ByteBuffer range;
  private final long salt;
  private final long offset;
  private final CRC32C crc = new CRC32C();

  /**
   * Prepares to analyze a damaged range.
   *
   * @param range the damaged bytes, little-endian
   * @param offset the offset of the range in the segment
   */
  DamagedFrameGuess(ByteBuffer range, long salt, long offset) {
    this.range = range;
    this.salt = salt;
    this.offset = offset;
  }

  void report(Suspect suspect) {
    int at = 0;
    int bytes;
    do {
      bytes = correctOneBit(at, suspect);
      if (bytes == 0) {
        bytes = reportUnverified(at, suspect);
      }
      at += bytes;
    } while (bytes > 0);
  }

  /** Reports the frame and returns its length if one bit flip repairs it. Otherwise returns 0. */
  private int correctOneBit(int at, Suspect suspect) {
    // The damaged bit may be in the length field itself.
    int claimed = Math.max(Frame.claimedBytes(range, at), Frame.MAX_OVERHEAD);
    int end = Math.min(at + claimed, range.limit());
    if (end > MAX_FLIPS_BYTES) {
      return 0;
    }
    int mask = Frame.mask(salt, offset + at);
    for (int bit = at * 8; bit < end * 8; bit++) {
      flip(bit);
      int bytes = Frame.validBytes(range, at, mask, crc);
      if (bytes != 0) {
        report(at, bytes, suspect, true);
        return bytes;
      }
      flip(bit);
    }
    return 0;
  }

  private void flip(int bit) {
    range.put(bit / 8, (byte) (range.get(bit / 8) ^ (1 << (bit % 8))));
  }

  private int reportUnverified(int at, Suspect suspect) {
    int bytes = Frame.claimedBytes(range, at);
    if (bytes != 0) {
      report(at, bytes, suspect, false);
    }
    return bytes;
  }

  private void report(int at, int bytes, Suspect suspect, boolean isCertain) {
    suspect.frame(Frame.kind(range, at), Frame.payload(range, at, bytes), isCertain);
  }
}
