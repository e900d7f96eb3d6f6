package gotourl.store.embedded.record;

import gotourl.io.Varint;
import gotourl.link.IdempotencyKey;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The field of a link's frame that holds the {@link IdempotencyKey} that the link was created with.
 * All other classes treat it as an unknown field and copy it, so code that changes links need not
 * handle it.
 *
 * <pre>
 * 15 | 24 | high u64 | low u64 | request hash u64     (big-endian)
 * </pre>
 */
public final class RetryField {

  static final int TAG = 15;
  private static final int VALUE_BYTES = 3 * Long.BYTES;

  public static final int BYTES = 2 + VALUE_BYTES;

  private RetryField() {}

  public static byte[] write(IdempotencyKey key) {
    return ByteBuffer.allocate(BYTES)
        .put((byte) TAG)
        .put((byte) VALUE_BYTES)
        .putLong(key.high())
        .putLong(key.low())
        .putLong(key.requestHash())
        .array();
  }

  /** Returns the idempotency key among the unknown fields, or null if there is none. */
  public static @Nullable IdempotencyKey find(byte[] unknown) {
    ByteBuffer in = ByteBuffer.wrap(unknown);
    while (in.hasRemaining()) {
      long tag = Varint.read(in);
      int length = (int) Varint.read(in);
      if (tag == TAG && length == VALUE_BYTES) {
        return new IdempotencyKey(in.getLong(), in.getLong(), in.getLong());
      }
      in.position(in.position() + length);
    }
    return null;
  }

  /** Returns the unknown fields for a link's next version, dropping an expired idempotency key. */
  public static byte[] carried(byte[] unknown, Instant created, Instant now) {
    return now.isBefore(created.plus(IdempotencyKey.RETENTION))
        ? unknown
        : LinkFrameCodec.without(TAG, unknown);
  }
}
