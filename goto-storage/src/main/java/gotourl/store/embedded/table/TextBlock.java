package gotourl.store.embedded.table;

import static gotourl.store.embedded.table.IndexBlock.ROWS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.SearchText;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The folded texts of the links in an {@link IndexBlock}, in a reusable buffer outside the heap.
 * Not thread-safe.
 *
 * <p>A table of offsets is followed by the rows. A row has the link's {@linkplain SearchText#of
 * texts} and then its extras, which match only for some callers and filters: other codes and
 * further URLs. A {@link #SEPARATOR} is before and after each text. The row of a missing link is
 * empty, and so is one that would be too long. A change to these texts needs a new {@code
 * SearchTexts.REVISION}.
 */
public final class TextBlock {
  /** A byte that does not occur in UTF-8, so that no match spans two texts. */
  public static final byte SEPARATOR = (byte) 0xFF;

  /** Limits a block to 4 MB. A longer link is decoded by each search instead. */
  private static final int MAX_ROW_BYTES = 4096;

  static final int TABLE_BYTES = (2 * ROWS + 1) * Integer.BYTES;

  private MemorySegment memory = MemorySegment.NULL;
  private int size;

  /** Returns the table and the rows. They are valid until the block changes. */
  public MemorySegment bytes() {
    return memory.asSlice(0, size);
  }

  /** Returns the offset of a row, or the end of the block for the row {@link IndexBlock#ROWS}. */
  public int start(int row) {
    return memory.getAtIndex(JAVA_INT, 2L * row);
  }

  public int extrasStart(int row) {
    return memory.getAtIndex(JAVA_INT, 2L * row + 1);
  }

  /** Changes the size of the block, and returns its {@link #bytes}. */
  MemorySegment resize(int bytes) {
    if (bytes > memory.byteSize()) {
      memory = Arena.ofAuto().allocate(bytes + bytes / 2, Long.BYTES).copyFrom(bytes());
    }
    size = bytes;
    return bytes();
  }

  /** Reads the links of these rows, and takes all other rows from the old block if there is one. */
  void fill(long first, BitSet rows, LongFunction<@Nullable Link> links, @Nullable TextBlock old) {
    resize(TABLE_BYTES);
    for (int row = 0; row < ROWS; row++) {
      setOffsets(row, size, size);
      Link link = rows.get(row) ? links.apply(first + row) : null;
      if (link != null) {
        add(row, link);
      } else if (old != null && !rows.get(row)) {
        copy(row, old);
      }
    }
    memory.setAtIndex(JAVA_INT, 2L * ROWS, size);
  }

  private void copy(int row, TextBlock old) {
    int at = size;
    int from = old.start(row);
    int length = old.start(row + 1) - from;
    MemorySegment.copy(old.memory, from, resize(at + length), at, length);
    setOffsets(row, at, at + old.extrasStart(row) - from);
  }

  private void add(int row, Link link) {
    int start = size;
    append("");
    SearchText.of(link).forEach(this::append);
    setOffsets(row, start, size);
    extras(link).forEach(text -> append(SearchText.fold(text)));
    if (size - start > MAX_ROW_BYTES) {
      size = start;
      setOffsets(row, start, start);
    }
  }

  private static List<String> extras(Link link) {
    List<String> extras = new ArrayList<>();
    link.otherKeys().forEach(key -> extras.add(key.code()));
    for (LinkContent.Url url : link.content().urls()) {
      if (url.kind() != LinkContent.Url.Kind.TARGET) {
        extras.add(url.text());
      }
    }
    return extras;
  }

  private void append(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int at = size;
    resize(at + bytes.length + 1);
    MemorySegment.copy(bytes, 0, memory, JAVA_BYTE, at, bytes.length);
    memory.set(JAVA_BYTE, size - 1L, SEPARATOR);
  }

  private void setOffsets(int row, int start, int extrasStart) {
    memory.setAtIndex(JAVA_INT, 2L * row, start);
    memory.setAtIndex(JAVA_INT, 2L * row + 1, extrasStart);
  }
}
