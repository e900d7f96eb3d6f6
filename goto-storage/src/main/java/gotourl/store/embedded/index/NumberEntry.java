package gotourl.store.embedded.index;

import gotourl.journal.Position;

/**
 * Encodes the entries of {@link NumberIndex}. 0 means that there is no such link, or that it was
 * damaged.
 *
 * <pre>
 *   removed, 1 bit | older frames, 23 bits | position of the newest frame, 40 bits
 * </pre>
 *
 * Older frames are earlier versions that are still on disk. While there are any, the tombstone of a
 * removed link must stay: otherwise the next recovery would serve them.
 */
public final class NumberEntry {

  public static final long NONE = 0;

  private static final int OLDER_SHIFT = Position.BITS;
  private static final long REMOVED = 1L << 63;
  private static final long POSITION_MASK = (1L << Position.BITS) - 1;

  /**
   * The count of older frames saturates at this value. The link's tombstone is then kept forever.
   */
  static final int MAX_OLDER = (1 << (63 - OLDER_SHIFT)) - 1;

  private NumberEntry() {}

  /**
   * A placeholder position for frames that recovery has not replayed yet. No real frame is at 0.
   */
  public static final long UNRESOLVED = 0;

  public static long of(long position, boolean removed, int olderFrames) {
    int older = Math.clamp(olderFrames, 0, MAX_OLDER);
    return (removed ? REMOVED : 0) | (long) older << OLDER_SHIFT | position;
  }

  public static long position(long entry) {
    return entry & POSITION_MASK;
  }

  public static boolean isRemoved(long entry) {
    return (entry & REMOVED) != 0;
  }

  /** Returns whether the entry refers to a link that has not been deleted. */
  public static boolean isLink(long entry) {
    return entry != NONE && !isRemoved(entry);
  }

  public static boolean isUnresolved(long entry) {
    return position(entry) == UNRESOLVED;
  }

  public static long at(long entry, long position) {
    return (entry & ~POSITION_MASK) | position;
  }

  /**
   * Returns the entry with its count of older frames decremented, unless the count is saturated.
   */
  public static long withOneFewerOlder(long entry) {
    int older = olderFrames(entry);
    return older == 0 || older == MAX_OLDER
        ? entry
        : of(position(entry), isRemoved(entry), older - 1);
  }

  public static long withoutOlder(long entry) {
    return of(position(entry), isRemoved(entry), 0);
  }

  public static int olderFrames(long entry) {
    return (int) ((entry & ~REMOVED) >>> OLDER_SHIFT);
  }
}
