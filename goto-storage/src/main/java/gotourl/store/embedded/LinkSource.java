package gotourl.store.embedded;

import gotourl.journal.RawFrameReader;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import java.lang.foreign.MemorySegment;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The view of the store that a scan uses: frame positions by link number, raw frame bytes, and
 * decoded links. One scan thread may use it concurrently with the writer, and may or may not see
 * concurrent changes.
 */
interface LinkSource {

  /** The position reported for a link number that has no link. No frame begins at offset 0. */
  long NOWHERE = 0;

  TagTable tags();

  /** Returns an exclusive upper bound for link numbers. */
  long end();

  /** Returns a preselection for the filter, or null if no index applies to it. */
  default @Nullable Preselection preselection(LinkFilter filter) {
    return null;
  }

  /** Returns the links of a range that may have accents, relative to {@code first}. */
  default BitSet accented(long first, int count) {
    BitSet all = new BitSet(count);
    all.set(0, count);
    return all;
  }

  /**
   * Looks up the positions of {@code count} consecutive link numbers, starting at {@code first}.
   *
   * @param into receives a position or {@link #NOWHERE} for each number, starting at index 0
   */
  void positions(long first, int count, long[] into);

  /**
   * Returns the unverified bytes from the frame at {@code first} to the end of the frame at {@code
   * last}, or null if they are not available. Both positions must be in the same segment, at most
   * {@link RawFrameReader#MAX_BYTES} apart. The bytes are valid until the next call.
   */
  @Nullable MemorySegment bytes(long first, long last);

  /**
   * Returns whether the link at this position may match the filter. The position must be within the
   * last result of {@link #bytes}. No checksum is verified, so a result of false is reliable only
   * if the frame is undamaged.
   */
  boolean mayPass(long position, FrameFilter filter);

  /**
   * Returns the current link with this number after verifying its checksum, or null if it is not
   * served or the filter excludes it.
   */
  @Nullable Link link(long number, FrameFilter filter);

  /** Tests the same link as {@link #link}, but does not decode it. */
  Match match(long number, FrameFilter filter);

  /** Releases the file used by {@link #bytes}. Both methods must be called on the same thread. */
  void close();
}
