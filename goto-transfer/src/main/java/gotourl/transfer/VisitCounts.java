package gotourl.transfer;

import gotourl.link.code.LinkKey;
import gotourl.memory.NativeLongs;
import gotourl.transfer.model.SeenCodes;

/**
 * A hash table that counts the imported visits of each link until the link's own row is read. It
 * stores 64-bit hashes of the short codes in at most 32 MiB of off-heap memory. Only one thread may
 * use it, and that thread must close it.
 */
final class VisitCounts implements AutoCloseable {

  /** The maximum number of links with pending visits. */
  static final int MAX_LINKS = 1 << 19;

  private static final int MIN_CAPACITY = 1 << 10;

  /** The short code hashes, where 0 marks a free slot. At most half of the slots are in use. */
  private NativeLongs hashes = new NativeLongs(MIN_CAPACITY);

  /**
   * The visit counts. {@link #take} resets a count to 0, and its slot is freed at the next rehash.
   */
  private NativeLongs counts = new NativeLongs(MIN_CAPACITY);

  private int used;

  /** Counts a visit. Returns false if the table is full. */
  boolean add(LinkKey key) {
    long hash = SeenCodes.hash(key);
    int at = find(hash);
    if (hashes.get(at) == 0) {
      if (2 * (used + 1) > hashes.length()) {
        if (!makeRoom()) {
          return false;
        }
        at = find(hash);
      }
      hashes.set(at, hash);
      used++;
    }
    counts.set(at, counts.get(at) + 1);
    return true;
  }

  /** Returns the link's visit count and resets it. */
  int take(LinkKey key) {
    int at = find(SeenCodes.hash(key));
    int count = (int) counts.get(at);
    counts.set(at, 0);
    return count;
  }

  private int find(long hash) {
    int mask = hashes.length() - 1;
    int at = (int) (hash >>> 20) & mask;
    while (hashes.get(at) != 0 && hashes.get(at) != hash) {
      at = at + 1 & mask;
    }
    return at;
  }

  private boolean makeRoom() {
    int waiting = 0;
    for (int i = 0; i < counts.length(); i++) {
      waiting += counts.get(i) == 0 ? 0 : 1;
    }
    if (waiting >= MAX_LINKS) {
      return false;
    }
    int capacity = 4 * waiting > hashes.length() ? 2 * hashes.length() : hashes.length();
    try (NativeLongs oldHashes = hashes;
        NativeLongs oldCounts = counts) {
      hashes = new NativeLongs(capacity);
      counts = new NativeLongs(capacity);
      used = 0;
      for (int i = 0; i < oldHashes.length(); i++) {
        if (oldCounts.get(i) != 0) {
          int at = find(oldHashes.get(i));
          hashes.set(at, oldHashes.get(i));
          counts.set(at, oldCounts.get(i));
          used++;
        }
      }
    }
    return true;
  }

  @Override
  public void close() {
    hashes.close();
    counts.close();
  }
}
