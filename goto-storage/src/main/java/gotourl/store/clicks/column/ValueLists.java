package gotourl.store.clicks.column;

import gotourl.click.ClickFilter.Audience;
import gotourl.io.Varint;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Builds a list of click counts by value for each of a series of intervals, up to a size limit.
 *
 * <pre>
 * list    bytes | entry ...
 * entry   (key - previous key) &lt;&lt; 1 | has count | count, if it is more than 1
 * key     value index &lt;&lt; 1 | bot
 * </pre>
 */
public final class ValueLists {

  /** The maximum number of values of a dimension. A monthly file has no more in a string column. */
  public static final int MAX_VALUES = 1 << Character.SIZE;

  private int[] counts = {};
  private final BitSet keys = new BitSet();
  private final ByteArrayOutputStream lists = new ByteArrayOutputStream();
  private final long maxBytes;
  private boolean isTooLarge;

  public ValueLists(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Counts one or more clicks in the current list. */
  public void add(int key, int clicks) {
    if (key >= counts.length) {
      counts = Arrays.copyOf(counts, 2 * Integer.highestOneBit(key | 1));
    }
    if (counts[key] == 0) {
      keys.set(key);
    }
    counts[key] += clicks;
  }

  /** Adds the counts of the current list to the current list of a longer interval. */
  public void addTo(ValueLists other) {
    for (int key = keys.nextSetBit(0); key >= 0; key = keys.nextSetBit(key + 1)) {
      other.add(key, counts[key]);
    }
  }

  /** Ends the current list and starts the next. */
  public void endList() {
    if (keys.isEmpty() && lists.size() < maxBytes) { // Most intervals of a new month are empty.
      lists.write(0);
      return;
    }
    ByteBuffer list = ByteBuffer.allocate(keys.cardinality() * 2 * Varint.MAX_INT_BYTES);
    int previous = 0;
    for (int key = keys.nextSetBit(0); key >= 0; key = keys.nextSetBit(key + 1)) {
      Varint.write(list, (long) (key - previous) << 1 | (counts[key] > 1 ? 1 : 0));
      if (counts[key] > 1) {
        Varint.write(list, counts[key]);
      }
      counts[key] = 0;
      previous = key;
    }
    keys.clear();
    isTooLarge |= lists.size() + Varint.bytes(list.position()) + list.position() > maxBytes;
    if (!isTooLarge) {
      Varint.write(lists, list.position());
      lists.write(list.array(), 0, list.position());
    }
  }

  public boolean isTooLarge() {
    return isTooLarge;
  }

  /** Returns the lists, or an empty buffer if they exceed the size limit. */
  public ByteBuffer encode() {
    return isTooLarge ? ByteBuffer.allocate(0) : ByteBuffer.wrap(lists.toByteArray());
  }

  /** Adds the encoded lists from {@code from} up to {@code until} to the totals of each value. */
  static void sum(ByteBuffer lists, int from, int until, Audience audience, long[] totals) {
    ByteBuffer in = lists.duplicate();
    for (int list = 0; list < until; list++) {
      int bytes = Varint.readLength(in);
      int end = in.position() + bytes;
      int key = 0;
      while (list >= from && in.position() < end) {
        int head = (int) Varint.read(in);
        key += head >>> 1;
        long clicks = (head & 1) == 1 ? Varint.read(in) : 1;
        totals[key >>> 1] += audience.has((key & 1) == 1) ? clicks : 0;
      }
      in.position(end);
    }
  }
}
