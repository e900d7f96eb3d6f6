package gotourl.click;

/**
 * A hash table of click counts by link. While the thread that reads the clicks is falling behind,
 * the table grows by 24 to 48 bytes for each clicked link. This class is not thread-safe.
 */
public final class LinkCounts {

  private static final int INITIAL_SLOTS = 64;

  /** The 64-bit golden ratio, for Fibonacci hashing. */
  private static final long GAMMA = 0x9E37_79B9_7F4A_7C15L;

  private long[] links = new long[INITIAL_SLOTS];
  private int[] counts = new int[INITIAL_SLOTS];
  private int size;
  private long millis;

  public interface Visitor {
    void visit(long link, int clicks);
  }

  public void add(long link, long now) {
    if (size == 0) {
      millis = now;
    }
    if (size * 2 > links.length) {
      grow();
    }
    add(link, 1);
  }

  private void add(long link, int clicks) {
    int slot = slot(link);
    if (counts[slot] == 0) {
      links[slot] = link;
      size++;
    }
    counts[slot] += clicks;
  }

  private int slot(long link) {
    int slot = (int) ((link * GAMMA) >>> 32) & (links.length - 1);
    while (counts[slot] != 0 && links[slot] != link) {
      slot = (slot + 1) & (links.length - 1);
    }
    return slot;
  }

  private void grow() {
    LinkCounts larger = new LinkCounts();
    larger.links = new long[links.length * 2];
    larger.counts = new int[links.length * 2];
    forEach(larger::add);
    links = larger.links;
    counts = larger.counts;
  }

  public int count(long link) {
    return counts[slot(link)];
  }

  /** Returns the number of links. */
  public int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Returns the time of the first counted click, which is used for all clicks in this table. */
  public long millis() {
    return millis;
  }

  public void forEach(Visitor visitor) {
    for (int slot = 0; slot < links.length; slot++) {
      if (counts[slot] != 0) {
        visitor.visit(links[slot], counts[slot]);
      }
    }
  }
}
