package gotourl.transfer.model;

import gotourl.link.code.LinkKey;
import gotourl.memory.NativeLongs;
import java.util.OptionalLong;

/**
 * A hash table that detects duplicate short codes in a source. It stores only 64-bit hashes, in at
 * most 32 MiB of off-heap memory. Each slot holds the hash of a code (0 if the slot is free) and
 * the hash of its target. Only one thread may use the table, and that thread must close it.
 */
public final class SeenCodes implements AutoCloseable {

  /** The maximum number of codes stored. Duplicates of any further codes are not detected. */
  public static final int MAX_CODES = 1 << 20;

  private static final int MIN_CAPACITY = 1 << 10;

  private static final long PRIME = 0x100_0000_01B3L;
  private static final long OFFSET = 0xCBF2_9CE4_8422_2325L;

  private NativeLongs slots = new NativeLongs(2 * MIN_CAPACITY);
  private int count;

  /** Records a code and its target. For a duplicate code, returns the hash of its first target. */
  public OptionalLong add(LinkKey key, String target) {
    return add(hash(key), hash(target));
  }

  public void add(String shortUrl) {
    var _ = add(hash(shortUrl), hash(""));
  }

  /** Records the {@link #hash(LinkKey) hash} of a code with a number instead of a target. */
  public void putIfAbsent(long hash, long value) {
    var _ = add(hash, value);
  }

  /** Returns the number that the code was recorded with. */
  public OptionalLong get(LinkKey key) {
    int at = find(hash(key));
    return slots.get(at) == 0 ? OptionalLong.empty() : OptionalLong.of(slots.get(at + 1));
  }

  /** Records a hash with a number. For a duplicate hash, returns its first number. */
  public OptionalLong add(long hash, long value) {
    int at = find(hash);
    if (slots.get(at) == hash) {
      return OptionalLong.of(slots.get(at + 1));
    }
    if (count < MAX_CODES) {
      put(at, hash, value);
    }
    return OptionalLong.empty();
  }

  /** Returns whether the code was recorded with this target. */
  public boolean has(LinkKey key, String target) {
    long hash = hash(key);
    int at = find(hash);
    return slots.get(at) == hash && slots.get(at + 1) == hash(target);
  }

  public boolean contains(LinkKey key) {
    long hash = hash(key);
    return slots.get(find(hash)) == hash;
  }

  public boolean contains(String shortUrl) {
    return slots.get(find(hash(shortUrl))) != 0;
  }

  private void put(int at, long hash, long target) {
    slots.set(at, hash);
    slots.set(at + 1, target);
    count++;
    if (4 * count > slots.length()) {
      try (NativeLongs old = slots) {
        slots = new NativeLongs(2 * old.length());
        for (int i = 0; i < old.length(); i += 2) {
          if (old.get(i) != 0) {
            int to = find(old.get(i));
            slots.set(to, old.get(i));
            slots.set(to + 1, old.get(i + 1));
          }
        }
      }
    }
  }

  private int find(long hash) {
    int mask = slots.length() - 1;
    int at = (int) (hash >>> 20) << 1 & mask;
    while (slots.get(at) != 0 && slots.get(at) != hash) {
      at = at + 2 & mask;
    }
    return at;
  }

  @Override
  public void close() {
    slots.close();
  }

  public static long hash(LinkKey key) {
    // The domain gets a round of its own, or it would cancel out with the first character.
    return hash((OFFSET ^ key.domain()) * PRIME, key.code());
  }

  public static long hash(String text) {
    return hash(OFFSET, text);
  }

  /** Computes FNV-1a over the characters, with a final mixing step. Never returns 0. */
  private static long hash(long seed, String text) {
    long hash = seed;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * PRIME;
    }
    hash = (hash ^ hash >>> 32) * 0x9E37_79B9_7F4A_7C15L;
    hash ^= hash >>> 29;
    return hash == 0 ? 1 : hash;
  }
}
