package gotourl.click;

import gotourl.click.RecordedClick.OptionalField;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A lock-free ring buffer that passes clicks from one event loop to the recording thread. The event
 * loop copies the request's data and never waits. If the buffer is full, the click is still
 * {@linkplain LinkCounts counted}, but its details are lost.
 *
 * <p>Entries are contiguous. An entry that overruns the end of the ring continues in spare bytes
 * after the ring, and the next entry starts at the beginning.
 *
 * <pre>
 * entry     bytes u32 | link i64 | millis i64 | target u16
 *           | field, three times      referrer, user agent, languages
 *           | optional, any number    each {@link OptionalField} at most once
 *           | 0xff | field            IP address
 * optional  tag u8 | field
 * field     length u16 | bytes
 * </pre>
 *
 * The event loop calls the public methods, and the reader calls the package-private ones.
 */
public final class ClickRing {

  /**
   * The buffer holds 50 ms of traffic at 50,000 clicks per second and is then polled every 5 ms.
   */
  static final int BYTES = 1 << 20;

  /**
   * The maximum size of a field; longer values are truncated. Browsers limit the referrer, which is
   * the longest field, to 4,096 bytes.
   */
  static final int MAX_FIELD_BYTES = 4 * 1024;

  /** The number of headers that every entry has. */
  static final int HEADERS = 3;

  /** The tag that ends the optional fields and precedes the IP address. */
  static final byte ADDRESS_TAG = -1;

  static final int LINK_AT = Integer.BYTES;
  static final int MILLIS_AT = LINK_AT + Long.BYTES;
  static final int TARGET_AT = MILLIS_AT + Long.BYTES;
  static final int HEAD_BYTES = TARGET_AT + Short.BYTES;

  /** An upper bound for the number of clicks that the ring holds. */
  public static final int MAX_ENTRIES = BYTES / HEAD_BYTES;

  private static final int MAX_ADDRESS_BYTES = 16;
  private static final int MAX_ENTRY_BYTES = maxEntryBytes();

  static final VarHandle SHORT =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
  static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** Allocated for the first click, and published to the reader by {@link #in}. */
  private byte[] ring = {};

  /** The write position. Only the event loop changes it. */
  private final AtomicLong in = new AtomicLong();

  /** The read position. Only the reader changes it. */
  private final AtomicLong out = new AtomicLong();

  /** The event loop's cached copy of {@link #out}, which avoids an atomic read for most clicks. */
  private long outSeen;

  /** The array index of the next byte of the entry being written. */
  private int at;

  /** Counts the clicks that do not fit in the ring. Only the event loop uses it. */
  private LinkCounts overflow = new LinkCounts();

  /** The counts of clicks that did not fit in the ring, waiting for the reader to collect them. */
  private final AtomicReference<@Nullable LinkCounts> handed = new AtomicReference<>();

  private final boolean recordsGroups;

  /** Wakes the reader, or is null unless it sleeps. All rings of a reader share this. */
  private final AtomicReference<@Nullable Runnable> alarm;

  ClickRing(boolean recordsGroups, AtomicReference<@Nullable Runnable> alarm) {
    this.alarm = alarm;
    this.recordsGroups = recordsGroups;
  }

  private static int maxEntryBytes() {
    int bytes = HEAD_BYTES + HEADERS * (Short.BYTES + MAX_FIELD_BYTES);
    for (OptionalField field : OptionalField.values()) {
      bytes += Byte.BYTES + Short.BYTES + field.maxBytes;
    }
    return bytes + Byte.BYTES + Short.BYTES + MAX_ADDRESS_BYTES;
  }

  /**
   * Starts recording a click. If this returns true, the caller must call {@code field} three times,
   * may add each {@link OptionalField} once, and must then call {@link #end}. Otherwise the buffer
   * is full and the click has only been counted.
   *
   * @param link the number of a link or an {@link Orphan}
   * @param target see {@link Click#target}
   */
  public boolean begin(long link, int target, long millis) {
    long from = in.getPlain();
    if (from + MAX_ENTRY_BYTES - outSeen > BYTES) {
      outSeen = out.getAcquire();
      if (from + MAX_ENTRY_BYTES - outSeen > BYTES) {
        count(link, millis);
        return false;
      }
    }
    if (ring.length == 0) {
      ring = new byte[BYTES + MAX_ENTRY_BYTES];
    }
    int entry = index(from);
    LONG.set(ring, entry + LINK_AT, link);
    LONG.set(ring, entry + MILLIS_AT, millis);
    SHORT.set(ring, entry + TARGET_AT, (short) target);
    at = entry + HEAD_BYTES;
    return true;
  }

  /** Adds a field from raw header bytes. */
  public void field(byte[] bytes, int start, int end) {
    put(bytes, start, Math.min(end - start, MAX_FIELD_BYTES));
  }

  /** Adds a field from a string in which each char represents one byte. */
  public void field(String text) {
    put(text, 0, Math.min(text.length(), MAX_FIELD_BYTES));
  }

  /** Adds an optional field from raw header bytes, unless it is empty. */
  public void optional(OptionalField field, byte[] bytes, int start, int end) {
    if (start < end) {
      ring[at++] = (byte) field.tag();
      put(bytes, start, Math.min(end - start, field.maxBytes));
    }
  }

  /** Adds an optional field from a string in which each char is one byte, unless it is empty. */
  public void optional(OptionalField field, String text) {
    optional(field, text, 0, text.length());
  }

  /** Adds an optional field from a part of a string, unless that part is empty. */
  public void optional(OptionalField field, String text, int start, int end) {
    if (start < end) {
      ring[at++] = (byte) field.tag();
      put(text, start, Math.min(end - start, field.maxBytes));
    }
  }

  /** Adds an optional field that has no value. */
  public void flag(OptionalField field) {
    ring[at++] = (byte) field.tag();
    put("", 0, 0);
  }

  /** Returns whether the reader needs the {@link #groups} of each click. */
  public boolean recordsGroups() {
    return recordsGroups;
  }

  /**
   * Adds the optional field with the link's domain and tags.
   *
   * @param tags the tag numbers, separated by spaces
   */
  @SuppressWarnings("deprecation") // The deprecated getBytes copies without allocating.
  public void groups(int domain, String tags) {
    int bytes = Integer.BYTES + tags.length();
    if (bytes <= OptionalField.GROUPS.maxBytes) {
      ring[at++] = (byte) OptionalField.GROUPS.tag();
      SHORT.set(ring, at, (short) bytes);
      INT.set(ring, at + Short.BYTES, domain);
      tags.getBytes(0, tags.length(), ring, at + Short.BYTES + Integer.BYTES);
      at += Short.BYTES + bytes;
    }
  }

  private void put(byte[] bytes, int start, int count) {
    SHORT.set(ring, at, (short) count);
    System.arraycopy(bytes, start, ring, at + Short.BYTES, count);
    at += Short.BYTES + count;
  }

  @SuppressWarnings("deprecation") // The deprecated getBytes copies without allocating.
  private void put(String text, int start, int count) {
    SHORT.set(ring, at, (short) count);
    text.getBytes(start, start + count, ring, at + Short.BYTES);
    at += Short.BYTES + count;
  }

  /**
   * Adds the visitor's IP address, completes the entry and publishes it to the reader.
   *
   * @param address 4 or 16 bytes, or empty if it is unknown
   */
  public void end(byte[] address) {
    ring[at++] = ADDRESS_TAG;
    put(address, 0, Math.min(address.length, MAX_ADDRESS_BYTES));
    long from = in.getPlain();
    int entry = index(from);
    int bytes = at - entry;
    INT.set(ring, entry, bytes);
    in.setRelease(next(from, bytes));
    wakeReader();
    if (!overflow.isEmpty()) {
      handOver();
    }
  }

  /** Counts a click, recording only its link and approximate time. */
  public void count(long link, long millis) {
    overflow.add(link, millis);
    handOver();
  }

  /**
   * Passes the counts of clicks that did not fit in the ring to the reader, provided that the
   * reader has collected the previous counts. The event loop calls this method periodically, so
   * that pending counts are delivered even if no further click arrives.
   */
  public void handOver() {
    if (!overflow.isEmpty() && handed.get() == null) {
      handed.setRelease(overflow);
      overflow = new LinkCounts();
      wakeReader();
    }
  }

  private void wakeReader() {
    Runnable wake = alarm.get();
    if (wake != null && alarm.compareAndSet(wake, null)) {
      wake.run();
    }
  }

  private static int index(long position) {
    return (int) position & (BYTES - 1);
  }

  private static long next(long from, int bytes) {
    return index(from) + bytes >= BYTES ? (from | (BYTES - 1)) + 1 : from + bytes;
  }

  /** Points {@code into} at the oldest entry. Returns false if the ring is empty. */
  boolean read(RecordedClick into) {
    long from = out.getPlain();
    if (from == in.getAcquire()) {
      return false;
    }
    into.read(ring, index(from));
    return true;
  }

  /** Frees the entry returned by {@link #read}. */
  void release() {
    long from = out.getPlain();
    out.setRelease(next(from, (int) INT.get(ring, index(from))));
  }

  /**
   * Removes and returns the counts of clicks that did not fit in the ring. Returns null if the
   * event loop has not handed over any counts.
   */
  @Nullable LinkCounts takeCounts() {
    return handed.get() == null ? null : handed.getAndSet(null);
  }
}
