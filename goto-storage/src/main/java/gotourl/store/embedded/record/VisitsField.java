package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import java.nio.ByteBuffer;

/**
 * The field of a link's frame that holds the visits counted before the link was imported. It is
 * part of the link's own frame, because a crash must not separate the two. All other classes treat
 * it as an unknown field and copy it, like {@link RetryField}. In later versions of the link it is
 * a lower bound.
 *
 * <pre>
 *   17 | length | count varint
 * </pre>
 */
public final class VisitsField {

  static final int TAG = 17;

  static final int MAX_BYTES = 2 + 5;

  private VisitsField() {}

  public static byte[] write(int count) {
    if (count == 0) {
      return LinkFrameCodec.NO_BYTES;
    }
    ByteBuffer out = ByteBuffer.allocate(MAX_BYTES);
    out.put((byte) TAG).put((byte) Varint.bytes(count));
    Varint.write(out, count);
    byte[] field = new byte[out.position()];
    out.get(0, field);
    return field;
  }

  /** Returns the visit count among the unknown fields, or 0 if there is none. */
  public static int find(byte[] unknown) {
    ByteBuffer in = ByteBuffer.wrap(unknown);
    while (in.hasRemaining()) {
      long tag = Varint.read(in);
      int length = (int) Varint.read(in);
      int end = in.position() + length;
      if (tag == TAG) {
        long count = Varint.read(in);
        if (count < 0 || count > Integer.MAX_VALUE || in.position() != end) {
          throw new MalformedRecordException("invalid visit count " + count);
        }
        return (int) count;
      }
      in.position(end);
    }
    return 0;
  }
}
