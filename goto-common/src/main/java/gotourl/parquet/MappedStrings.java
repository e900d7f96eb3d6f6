package gotourl.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * A string dictionary that is read directly from a mapped file. Strings are decoded on demand, so
 * the heap holds only an index of half a byte per string. Thread-safe.
 */
final class MappedStrings extends AbstractList<String> implements RandomAccess {

  /** The index stores the offset of every eighth string. */
  private static final int STEP = 8;

  private final ByteBuffer page;
  private final int size;
  private final int[] offsets;

  /**
   * Creates a list that is backed by a dictionary page.
   *
   * @param page the length-prefixed strings, in little-endian order
   * @throws IllegalArgumentException if {@code size} strings do not exactly fill the page
   */
  MappedStrings(ByteBuffer page, int size) {
    this.page = page;
    this.size = size;
    this.offsets = new int[Math.ceilDiv(size, STEP)];
    long offset = 0;
    for (int i = 0; i < size; i++) {
      if (offset + Integer.BYTES > page.limit() || length(offset) < 0) {
        throw new IllegalArgumentException("a column has a string that is longer than its page");
      }
      if (i % STEP == 0) {
        offsets[i / STEP] = (int) offset;
      }
      offset = next(offset);
    }
    if (offset != page.limit()) {
      throw new IllegalArgumentException("a column has an unexpected number of strings");
    }
  }

  private int length(long offset) {
    return page.getInt((int) offset);
  }

  private long next(long offset) {
    return offset + Integer.BYTES + length(offset);
  }

  @Override
  public String get(int index) {
    long offset = offsets[Objects.checkIndex(index, size) / STEP];
    for (int skipped = index % STEP; skipped > 0; skipped--) {
      offset = next(offset);
    }
    int length = length(offset);
    if (length == 0) {
      return "";
    }
    byte[] text = new byte[length];
    page.get((int) offset + Integer.BYTES, text);
    return new String(text, UTF_8);
  }

  @Override
  public int size() {
    return size;
  }
}
