package gotourl.webhook;

/**
 * Counts clicks by link, without allocating per click. It is a hash table with linear probing,
 * whose slots are three consecutive longs: the link number plus one, its clicks, and its bot
 * clicks.
 */
final class ClickTally {
  /** The limit on links, at which the table takes 3 MiB. */
  static final int MAX_LINKS = 1 << 16;

  private static final int SLOT = 3;
  private static final int INITIAL_SLOTS = 64;

  interface Visitor {
    void visit(long link, long clicks, long bots);
  }

  private long[] table = new long[INITIAL_SLOTS * SLOT];
  private int slots = INITIAL_SLOTS;
  private int size;

  /** Counts a click. Returns false if there is no room for another link. */
  boolean tryAdd(long link, boolean isBot) {
    int at = find(link + 1);
    if (table[at] == 0) {
      if (size == MAX_LINKS) {
        return false;
      }
      if (++size > slots / 2) {
        grow();
        at = find(link + 1);
      }
      table[at] = link + 1;
    }
    table[at + 1]++;
    table[at + 2] += isBot ? 1 : 0;
    return true;
  }

  /** Returns the index of the slot that has this key, or else of the free slot for it. */
  private int find(long key) {
    int slot = (int) (key * 0x9E3779B97F4A7C15L >>> Integer.SIZE) & (slots - 1);
    while (table[slot * SLOT] != key && table[slot * SLOT] != 0) {
      slot = (slot + 1) & (slots - 1);
    }
    return slot * SLOT;
  }

  private void grow() {
    long[] old = table;
    slots *= 2;
    table = new long[slots * SLOT];
    for (int at = 0; at < old.length; at += SLOT) {
      if (old[at] != 0) {
        System.arraycopy(old, at, table, find(old[at]), SLOT);
      }
    }
  }

  int size() {
    return size;
  }

  void forEach(Visitor visitor) {
    for (int at = 0; at < table.length; at += SLOT) {
      if (table[at] != 0) {
        visitor.visit(table[at] - 1, table[at + 1], table[at + 2]);
      }
    }
  }
}
