package gotourl.journal;

/**
 * Encodes the position of a frame in 40 bits of a long, so that an index can use the other bits.
 *
 * <pre>
 * segment ordinal, 13 bits | offset, 27 bits
 * </pre>
 *
 * An ordinal identifies a segment while it is open for reading (see {@link Segments}), and is
 * reused after the segment is dropped. With 64 MiB segments, this addresses half a TiB.
 */
public final class Position {

  public static final int BITS = 40;

  private static final int OFFSET_BITS = 27;

  public static final int MAX_ORDINALS = 1 << (BITS - OFFSET_BITS);

  static final int MAX_OFFSET = (1 << OFFSET_BITS) - 1;

  private Position() {}

  public static long of(int ordinal, long offset) {
    return (long) ordinal << OFFSET_BITS | offset;
  }

  public static int ordinal(long position) {
    return (int) (position >>> OFFSET_BITS);
  }

  public static int offset(long position) {
    return (int) position & MAX_OFFSET;
  }
}
