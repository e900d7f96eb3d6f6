package gotourl.transfer.workbook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A map of strings whose entries are in a {@link ScratchFile}. The heap holds only the position of
 * each bucket's newest entry, and each entry points to the one before it.
 */
final class DiskMap implements Closeable {

  /**
   * The size of an entry's header, which holds the position of the previous entry, the hash, and
   * the lengths of the key and the value.
   */
  private static final int HEADER_BYTES = 4 * Integer.BYTES;

  private static final int NONE = -1;

  private final ScratchFile entries = new ScratchFile();
  private final int[] buckets;

  /** This value is random, so that a crafted file cannot force all keys into one bucket. */
  private final long multiplier = ThreadLocalRandom.current().nextLong() | 1;

  private DiskMap(int bucketCount) {
    buckets = new int[bucketCount];
    Arrays.fill(buckets, NONE);
  }

  /** Creates a map that is fast for thousands of entries. */
  static DiskMap small() {
    return new DiskMap(1 << 12);
  }

  /** Creates a map that is fast for millions of entries. Its buckets take 1 MiB. */
  static DiskMap large() {
    return new DiskMap(1 << 18);
  }

  void put(String key, String value) throws IOException {
    byte[] keyBytes = key.getBytes(UTF_8);
    byte[] valueBytes = value.getBytes(UTF_8);
    int hash = hash(keyBytes);
    int position = entries.size();
    entries.append(
        ByteBuffer.allocate(HEADER_BYTES + keyBytes.length + valueBytes.length)
            .putInt(buckets[hash % buckets.length])
            .putInt(hash)
            .putInt(keyBytes.length)
            .putInt(valueBytes.length)
            .put(keyBytes)
            .put(valueBytes)
            .array());
    buckets[hash % buckets.length] = position;
  }

  @Nullable String get(String key) throws IOException {
    byte[] keyBytes = key.getBytes(UTF_8);
    int hash = hash(keyBytes);
    for (int position = buckets[hash % buckets.length]; position != NONE; ) {
      ByteBuffer header = entries.read(position, HEADER_BYTES);
      int keyAt = position + HEADER_BYTES;
      position = header.getInt();
      if (header.getInt() == hash
          && Arrays.equals(entries.read(keyAt, header.getInt()).array(), keyBytes)) {
        return new String(entries.read(keyAt + keyBytes.length, header.getInt()).array(), UTF_8);
      }
    }
    return null;
  }

  boolean isEmpty() {
    return entries.size() == 0;
  }

  private int hash(byte[] key) {
    long hash = 1;
    for (byte each : key) {
      hash = (hash ^ (hash >>> 32) ^ each) * multiplier;
    }
    return (int) (hash >>> 33);
  }

  @Override
  public void close() throws IOException {
    entries.close();
  }
}
