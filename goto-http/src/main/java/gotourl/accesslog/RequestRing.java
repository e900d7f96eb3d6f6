package gotourl.accesslog;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A lock-free ring buffer that passes the requests of one event loop to the access log, with a
 * single writer and a single reader. If it is full, the request is dropped and counted.
 *
 * <pre>
 *   entry   bytes of the rest u32 | millis i64 | status u16 | body bytes u32 | field, three times
 *   field   length u16 | bytes          the request line, the referrer, the user agent
 * </pre>
 */
public final class RequestRing {

  /** The buffer size, which holds the requests of one 10 ms polling interval at full load. */
  static final int BYTES = 1 << 20;

  /**
   * The maximum field length, which is enough for the longest request line. Longer fields are
   * truncated.
   */
  static final int MAX_FIELD_BYTES = 8 * 1024;

  private static final int FIELDS = 3;
  private static final int HEAD_BYTES = Integer.BYTES + Long.BYTES + Short.BYTES + Integer.BYTES;

  static final int MAX_ENTRY_BYTES = HEAD_BYTES + FIELDS * (Short.BYTES + MAX_FIELD_BYTES);

  static final VarHandle SHORT =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final byte[] ring = new byte[BYTES];

  /** The total number of bytes written; changed by the writer only. */
  private final AtomicLong in = new AtomicLong();

  /** The total number of bytes read; changed by the reader only. */
  private final AtomicLong out = new AtomicLong();

  private final AtomicLong dropped = new AtomicLong();

  /** The entry under construction; used by the writer only. */
  private final byte[] entry = new byte[MAX_ENTRY_BYTES];

  private int entryBytes;

  RequestRing() {}

  /** Begins an entry. Three calls of {@code field} and one of {@link #end} must follow. */
  public void begin(long millis, int status, int bodyBytes) {
    LONG.set(entry, Integer.BYTES, millis);
    SHORT.set(entry, Integer.BYTES + Long.BYTES, (short) status);
    INT.set(entry, Integer.BYTES + Long.BYTES + Short.BYTES, bodyBytes);
    entryBytes = HEAD_BYTES;
  }

  /** Adds a field with the bytes as they were sent. */
  public void field(byte[] bytes, int start, int end) {
    int count = Math.min(end - start, MAX_FIELD_BYTES);
    SHORT.set(entry, entryBytes, (short) count);
    System.arraycopy(bytes, start, entry, entryBytes + Short.BYTES, count);
    entryBytes += Short.BYTES + count;
  }

  /** Adds a field from text in which each char stands for one byte. */
  public void field(CharSequence text) {
    int count = Math.min(text.length(), MAX_FIELD_BYTES);
    SHORT.set(entry, entryBytes, (short) count);
    for (int i = 0; i < count; i++) {
      entry[entryBytes + Short.BYTES + i] = (byte) text.charAt(i);
    }
    entryBytes += Short.BYTES + count;
  }

  /** Completes the entry and publishes it to the reader. */
  public void end() {
    long at = in.getPlain();
    if (at + entryBytes - out.getAcquire() > BYTES) {
      dropped.setOpaque(dropped.getPlain() + 1);
      return;
    }
    INT.set(entry, 0, entryBytes - Integer.BYTES);
    copy(entry, at);
    in.setRelease(at + entryBytes);
  }

  private void copy(byte[] from, long at) {
    int place = (int) at & (BYTES - 1);
    int first = Math.min(entryBytes, BYTES - place);
    System.arraycopy(from, 0, ring, place, first);
    System.arraycopy(from, first, ring, 0, entryBytes - first);
  }

  /**
   * Copies the oldest entry, without its length field, into an array of at least {@link
   * #MAX_ENTRY_BYTES} bytes. Returns its length, or 0 if the buffer is empty. Only the reader may
   * call this.
   */
  int take(byte[] into) {
    long at = out.getPlain();
    if (at == in.getAcquire()) {
      return 0;
    }
    read(at, into, Integer.BYTES);
    int bytes = (int) INT.get(into, 0);
    read(at + Integer.BYTES, into, bytes);
    out.setRelease(at + Integer.BYTES + bytes);
    return bytes;
  }

  private void read(long at, byte[] into, int count) {
    int place = (int) at & (BYTES - 1);
    int first = Math.min(count, BYTES - place);
    System.arraycopy(ring, place, into, 0, first);
    System.arraycopy(ring, 0, into, first, count - first);
  }

  /** Returns whether the buffer is empty. Only the reader thread may call this. */
  boolean isEmpty() {
    return out.getPlain() == in.getAcquire();
  }

  /** Returns the number of dropped requests. Thread-safe. */
  long dropped() {
    return dropped.getOpaque();
  }

  /** A decoded entry. The log's thread reuses one object for all entries. */
  static final class Entry {

    private final byte[] bytes = new byte[RequestRing.MAX_ENTRY_BYTES];

    /**
     * The offsets at which the fields begin and end: the request line, the referrer, the user
     * agent.
     */
    private final int[] starts = new int[3];

    private final int[] ends = new int[3];

    private long millis;
    private int status;
    private int bodyBytes;

    boolean next(RequestRing ring) {
      if (ring.take(bytes) == 0) {
        return false;
      }
      millis = (long) RequestRing.LONG.get(bytes, 0);
      status = (short) RequestRing.SHORT.get(bytes, Long.BYTES);
      bodyBytes = (int) RequestRing.INT.get(bytes, Long.BYTES + Short.BYTES);
      int at = Long.BYTES + Short.BYTES + Integer.BYTES;
      for (int i = 0; i < starts.length; i++) {
        int count = (short) RequestRing.SHORT.get(bytes, at) & 0xffff;
        starts[i] = at + Short.BYTES;
        ends[i] = starts[i] + count;
        at = ends[i];
      }
      return true;
    }

    long millis() {
      return millis;
    }

    int status() {
      return status;
    }

    int bodyBytes() {
      return bodyBytes;
    }

    Text line() {
      return new Text(bytes, starts[0], ends[0]);
    }

    Text referrer() {
      return new Text(bytes, starts[1], ends[1]);
    }

    Text agent() {
      return new Text(bytes, starts[2], ends[2]);
    }

    /** Untrusted bytes that a client sent. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Text(byte[] bytes, int start, int end) {

      boolean isEmpty() {
        return start == end;
      }
    }
  }
}
