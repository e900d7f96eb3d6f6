package gotourl.store.cassandra.click;

import static gotourl.store.cassandra.click.HourCounts.HOURS;

import gotourl.click.ClickFilter.Audience;
import gotourl.io.Varint;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Estimates a day's unique visitors with a k-minimum-values sketch. It keeps the visitors with the
 * smallest hashes, whose density indicates the total. Samples from several servers can be merged
 * without counting a visitor twice.
 *
 * <p>The count is exact below {@value #MAX_SIZE} visitors. Beyond that the typical error is 2%.
 *
 * <pre>
 * sample      flags u8 | count | (visitor ID u32 | one bit per hourly slot with clicks) ...
 * version 0   (visitor ID minus the previous one | first hour &lt;&lt; 1 | bot, u8) ...
 * </pre>
 *
 * <p>Version 0 used each ID as its own hash, which is wrong for imported IDs such as 1, 2 and 3. A
 * full sample of that version has to keep this order, because its other visitors are gone.
 */
final class VisitorSample {

  static final int MAX_SIZE = 2_048;

  private static final int MAX_ENTRY_BYTES = Integer.BYTES + Varint.MAX_LONG_BYTES;

  private static final int ORDERED_BY_ID = 1;
  private static final int LACKS_LATER_HOURS = 2;

  private static final int ALL_HOURS = (1 << HOURS) - 1;

  /** The visitor IDs by rank. A report decodes a sample per day, which is slow with a tree. */
  private int[] visitors = new int[1];

  /** The {@linkplain HourCounts#slot hourly slots} of each visitor's clicks. */
  private long[] slotsOf = new long[1];

  private int size;
  private boolean isOrderedById;
  private boolean lacksLaterHours;

  private static long rank(int visitor, boolean isById) {
    return Integer.toUnsignedLong(isById ? visitor : hash(visitor));
  }

  /** The finalizer of MurmurHash3, which has no collisions. Stored samples depend on it. */
  private static int hash(int visitor) {
    int hash = (visitor ^ (visitor >>> 16)) * 0x85eb_ca6b;
    hash = (hash ^ (hash >>> 13)) * 0xc2b2_ae35;
    return hash ^ (hash >>> 16);
  }

  /** Changes the order. The sample must have the first visitors of the new order. */
  private void reorder(boolean isById) {
    int count = size;
    isOrderedById = isById;
    size = 0;
    for (int i = 0; i < count; i++) { // This is an insertion sort.
      addSlots(visitors[i], slotsOf[i]);
    }
  }

  void add(int visitor, int slot) {
    addSlots(visitor, 1L << slot);
  }

  private void addSlots(int visitor, long slots) {
    int index = countBelow(rank(visitor, isOrderedById));
    if (index < size && visitors[index] == visitor) {
      slotsOf[index] |= slots;
    } else if (index < MAX_SIZE) {
      size = Math.min(size + 1, MAX_SIZE);
      if (size > visitors.length) {
        visitors = Arrays.copyOf(visitors, 2 * visitors.length);
        slotsOf = Arrays.copyOf(slotsOf, visitors.length);
      }
      System.arraycopy(visitors, index, visitors, index + 1, size - 1 - index);
      System.arraycopy(slotsOf, index, slotsOf, index + 1, size - 1 - index);
      visitors[index] = visitor;
      slotsOf[index] = slots;
    }
  }

  private int countBelow(long rank) {
    int low = size == 0 || lastRank() < rank ? size : 0;
    for (int high = size; low < high; ) {
      int middle = (low + high) / 2;
      if (rank(visitors[middle], isOrderedById) < rank) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private long lastRank() {
    return rank(visitors[size - 1], isOrderedById);
  }

  /**
   * Merges another sample of the same day into this one.
   *
   * @return false if this is impossible, because both are full and have different orders
   */
  boolean tryAdd(VisitorSample other) {
    if (other.isFull() && other.isOrderedById != isOrderedById) {
      if (isFull()) {
        return false;
      }
      reorder(other.isOrderedById);
    }
    for (int i = 0; i < other.size; i++) {
      addSlots(other.visitors[i], other.slotsOf[i]);
    }
    lacksLaterHours |= other.lacksLaterHours;
    return true;
  }

  /** Returns whether visitors may have been dropped. */
  boolean isFull() {
    return size == MAX_SIZE;
  }

  /** Returns whether only the first hour of some visitors is known, as in version 0. */
  boolean lacksLaterHours() {
    return lacksLaterHours;
  }

  /** Returns how many visitors each sampled visitor stands for. */
  double weight() {
    if (!isFull()) {
      return 1;
    }
    double share = (lastRank() + 1.0) / (1L << Integer.SIZE);
    return (MAX_SIZE - 1) / share / MAX_SIZE;
  }

  /** Reports the hours in which each sampled visitor clicked. Bit n stands for hour n. */
  void forEach(Audience audience, IntConsumer action) {
    for (int i = 0; i < size; i++) {
      long slots = slotsOf[i];
      long hours = (audience.has(false) ? slots : 0) | (audience.has(true) ? slots >>> HOURS : 0);
      if ((hours & ALL_HOURS) != 0) {
        action.accept((int) hours & ALL_HOURS);
      }
    }
  }

  int size() {
    return size;
  }

  int maxBytes() {
    return Byte.BYTES + Varint.MAX_INT_BYTES + size * MAX_ENTRY_BYTES;
  }

  void write(ByteBuffer out) {
    int flags = (isOrderedById ? ORDERED_BY_ID : 0) | (lacksLaterHours ? LACKS_LATER_HOURS : 0);
    out.put((byte) flags);
    Varint.write(out, size);
    for (int i = 0; i < size; i++) {
      Varint.write(out.putInt(visitors[i]), slotsOf[i]);
    }
  }

  static VisitorSample read(ByteBuffer in) {
    VisitorSample sample = new VisitorSample();
    int flags = in.get();
    sample.reorder((flags & ORDERED_BY_ID) != 0);
    sample.lacksLaterHours = (flags & LACKS_LATER_HOURS) != 0;
    for (long left = Varint.read(in); left > 0; left--) {
      sample.addSlots(in.getInt(), Varint.read(in));
    }
    return sample;
  }

  static VisitorSample readVersion0(ByteBuffer in) {
    VisitorSample sample = new VisitorSample();
    sample.lacksLaterHours = in.hasRemaining();
    int visitor = 0;
    while (in.hasRemaining()) {
      visitor += (int) Varint.read(in);
      int first = in.get();
      sample.add(visitor, HourCounts.slot(first >>> 1, (first & 1) == 1));
    }
    if (sample.isFull()) {
      sample.reorder(true);
    }
    return sample;
  }
}
