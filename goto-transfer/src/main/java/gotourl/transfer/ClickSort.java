package gotourl.transfer;

import gotourl.click.Click;
import gotourl.io.ExternalSort;
import gotourl.io.ExternalSort.Records;
import gotourl.io.ExternalSort.RunFormat;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Sorts any number of clicks in limited memory, first by a key and then by a sequence number. The
 * key is the part of a click that is {@linkplain ClickGaps#comparable comparable}.
 *
 * <pre>
 * record  length of the key i32 | key | sequence number i64 | click
 * </pre>
 */
final class ClickSort implements Closeable {

  /** Replaces the gaps to sort by sequence number alone. */
  static final int NO_KEY = -1;

  /** The buffer is small because a {@link ClickMatcher} can have two dozen sorts at once. */
  private static final int BUFFER_BYTES = 1 << 19;

  private final int gaps;
  private final ExternalSort sort = new ExternalSort(RunFormat.COMPRESSED, BUFFER_BYTES);

  /** The 15-minute intervals that have clicks. All intervals since 1970 take 250 kB. */
  private final BitSet quarters = new BitSet();

  /** Writes all strings in full, because the keys of different sorts are compared. */
  private final ClickCodec codec = new ClickCodec(0);

  ClickSort(int gaps) {
    this.gaps = gaps;
  }

  void add(long sequence, Click click) throws IOException {
    byte[] key = gaps == NO_KEY ? new byte[0] : encode(ClickGaps.comparable(click, gaps));
    byte[] whole = encode(click);
    ByteBuffer record = ByteBuffer.allocate(Integer.BYTES + key.length + Long.BYTES + whole.length);
    sort.add(record.putInt(key.length).put(key).putLong(sequence).put(whole).array());
    quarters.set(Math.toIntExact(click.quarterHour()));
  }

  private byte[] encode(Click click) {
    byte[] properties = codec.encode(click);
    return ByteBuffer.allocate(2 * Long.BYTES + properties.length)
        .putLong(click.link())
        .putLong(click.time().getEpochSecond())
        .put(properties)
        .array();
  }

  /** Adds all clicks to another sort. No clicks may be added to this one afterwards. */
  void copyTo(ClickSort other) throws IOException {
    for (Cursor cursor = sorted(); cursor.hasClick(); ) {
      cursor.moveTo(other);
    }
  }

  /** Returns whether both sorts have a click in the same 15-minute interval. */
  boolean overlaps(ClickSort other) {
    return quarters.intersects(other.quarters);
  }

  /** Returns a cursor on the first click. No clicks may be added afterwards. */
  Cursor sorted() throws IOException {
    return new Cursor(sort.sorted());
  }

  @Override
  public void close() throws IOException {
    sort.close();
  }

  final class Cursor {

    private static final byte[] END = {};

    private final Records records;
    private byte[] record = END;

    private Cursor(Records records) throws IOException {
      this.records = records;
      advance();
    }

    boolean hasClick() {
      return record.length > 0;
    }

    void advance() throws IOException {
      byte[] next = records.next();
      record = next == null ? END : next;
    }

    private int keyEnd() {
      return Integer.BYTES + ByteBuffer.wrap(record).getInt();
    }

    /** Compares the keys of the current clicks in sort order. */
    int compareKeys(Cursor other) {
      return Arrays.compareUnsigned(record, 0, keyEnd(), other.record, 0, other.keyEnd());
    }

    Click click() {
      ByteBuffer in = ByteBuffer.wrap(record).position(keyEnd() + Long.BYTES);
      return codec.decode(in.getLong(), Instant.ofEpochSecond(in.getLong()), in);
    }

    /** Adds the current click to another sort, and advances. */
    void moveTo(ClickSort other) throws IOException {
      other.add(ByteBuffer.wrap(record).getLong(keyEnd()), click());
      advance();
    }
  }
}
