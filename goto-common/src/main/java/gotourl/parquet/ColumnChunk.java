package gotourl.parquet;

import static gotourl.io.MalformedRecordException.tryDecoding;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import gotourl.io.Varint;
import gotourl.parquet.ParquetColumn.ColumnType;
import gotourl.parquet.ThriftReader.Struct;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The values of one column in one row group, read in place. Thread-safe.
 *
 * <p>Values are read through buffers, because a {@link MemorySegment} is slow until the JIT has
 * optimized its caller, and optimizing it takes long. Many chunks can be open, so each keeps only
 * the buffers that it needs.
 */
public final class ColumnChunk {

  /** A special bit width that marks a column whose values are all null. */
  private static final int NULLS = -1;

  /** Dictionaries up to this size are decoded eagerly, because their strings are read often. */
  private static final int MAX_DECODED_BYTES = 1 << 10;

  private static final int CHECKED_ROWS = 1 << 12;
  private static final ByteBuffer UNUSED = ByteBuffer.allocate(0);

  private final MemorySegment file;

  /** The pages, excluding their headers. */
  private final List<Page> pages;

  private final int width;
  private final PackedReader numbers;

  /** The runs of the sort column. */
  private final ByteBuffer runs;

  /** The entries of a dictionary of longs. */
  private final ByteBuffer longs;

  private final int size;
  private final boolean isText;
  private final byte @Nullable [] least;
  private final byte @Nullable [] greatest;

  /** The location, checksum and value count of a page. */
  private record Page(long start, int bytes, int crc, int count) {

    /** Reads the header at this position. */
    static Page at(MemorySegment file, long position, int kind) {
      ThriftReader reader = new ThriftReader(file, position);
      Struct header = reader.struct();
      require(header.number(1) == kind, "has an unexpected page type");
      int count = header.struct(kind == ParquetWriter.DATA_PAGE ? 5 : 7).size(1);
      Page page = new Page(reader.position(), header.size(3), (int) header.number(4), count);
      require(
          page.bytes >= 0 && page.bytes <= file.byteSize() - page.start,
          "has a page that is longer than the file");
      return page;
    }

    long end() {
      return start + bytes;
    }

    /** Returns the content from an offset in the file on. */
    ByteBuffer from(MemorySegment file, long offset) {
      return file.asSlice(offset, end() - offset).asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    }

    ByteBuffer content(MemorySegment file) {
      return from(file, start);
    }
  }

  /**
   * Creates a chunk from pages that have been checked.
   *
   * @param values the offset of the values, after the definition levels, the bit width and the run
   *     header
   * @param size the number of dictionary entries, or 0 if there is no dictionary
   */
  private ColumnChunk(
      MemorySegment file,
      ParquetColumn column,
      List<Page> pages,
      long values,
      int width,
      int size,
      Struct statistics) {
    this.file = file;
    this.pages = pages;
    this.width = width;
    boolean hasRuns = size > 0 && isSorted(column);
    this.runs = hasRuns ? pages.getLast().from(file, values) : UNUSED;
    this.numbers =
        hasRuns || size == 1 || width == NULLS
            ? PackedReader.ZEROS
            : PackedReader.of(pages.getLast().from(file, values), width);
    this.longs =
        size > 0 && entryBytes(column) == Long.BYTES ? pages.getFirst().content(file) : UNUSED;
    this.size = size;
    this.isText = size > 0 && column.type() == ColumnType.TEXT;
    this.greatest = statistics.has(5) ? statistics.binary(5) : null;
    this.least = statistics.has(6) ? statistics.binary(6) : null;
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException("a column " + problem);
    }
  }

  /**
   * Opens a column and checks that its pages are large enough for its values.
   *
   * @throws IllegalArgumentException if the layout differs from that of {@link ParquetWriter}
   * @throws IndexOutOfBoundsException if an offset points outside the file
   */
  static ColumnChunk of(MemorySegment file, Struct chunk, ParquetColumn column, int rows) {
    require(chunk.number(1) == column.type().code(), "has an unexpected type");
    require(chunk.number(4) == ParquetWriter.UNCOMPRESSED, "is compressed");
    Page data = Page.at(file, chunk.number(9), ParquetWriter.DATA_PAGE);
    require(data.count == rows, "has an unexpected number of rows");
    Struct statistics = chunk.struct(12);
    long at = data.start;
    if (column.isOptional()) {
      at += Integer.BYTES + file.get(PackedNumbers.INT, at);
      require(at > data.start && at <= data.end(), "has invalid definition levels");
      if (file.get(JAVA_BYTE, at - 1) == 0) {
        return new ColumnChunk(file, column, List.of(data), at, NULLS, 0, statistics);
      }
    }
    if (chunk.has(11)) {
      Page entries = Page.at(file, chunk.number(11), ParquetWriter.DICTIONARY_PAGE);
      return of(file, entries, data, at, statistics, column, rows);
    }
    require(
        column.type() != ColumnType.TEXT && entryBytes(column) < Long.BYTES, "has no dictionary");
    int width = column.type() == ColumnType.BOOLEAN ? 1 : Integer.SIZE;
    require(at + Math.ceilDiv((long) rows * width, Byte.SIZE) == data.end(), "is too short");
    return new ColumnChunk(file, column, List.of(data), at, width, 0, statistics);
  }

  /** Opens a dictionary-encoded column whose indexes start at the offset {@code numbers}. */
  private static ColumnChunk of(
      MemorySegment file,
      Page entries,
      Page data,
      long numbers,
      Struct statistics,
      ParquetColumn column,
      int rows) {
    int size = entries.count;
    long least = (long) size * entryBytes(column);
    boolean fits =
        column.type() == ColumnType.TEXT ? least <= entries.bytes : least == entries.bytes;
    require(size > 0 && fits, "has a dictionary of unexpected size");
    int width = isSorted(column) ? sortedWidth(size) : PackedNumbers.width(size);
    require(file.get(JAVA_BYTE, numbers) == width, "has an unexpected bit width");
    long at = numbers + 1;
    if (!isSorted(column)) {
      while (file.get(JAVA_BYTE, at++) < 0) {} // Skip the header of the page's single run.
      long bytes = size == 1 ? 1 : PackedNumbers.bytes(rows, width);
      require(at + bytes == data.end(), "has more than one run");
    }
    return new ColumnChunk(file, column, List.of(entries, data), at, width, size, statistics);
  }

  /**
   * Returns whether this is the sort column, which is the only dictionary-encoded column of type
   * LONG. It is stored as one run per dictionary entry, whereas other columns are stored as a
   * single run.
   */
  private static boolean isSorted(ParquetColumn column) {
    return column.type() == ColumnType.LONG;
  }

  /**
   * Returns the bit width of the sort column's dictionary indexes. This package writes those
   * indexes but never reads them.
   */
  static int sortedWidth(int size) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, size - 1));
  }

  /** Returns the size of a dictionary entry, or the minimum size for strings. */
  private static int entryBytes(ParquetColumn column) {
    return switch (column.type()) {
      case LONG, TIME -> Long.BYTES;
      case INTEGER, UNSIGNED, TEXT, BOOLEAN -> Integer.BYTES;
    };
  }

  public boolean isNull() {
    return width == NULLS;
  }

  /** Returns whether a column of required booleans has a true value. */
  public boolean hasTrue() {
    ByteBuffer bits = pages.getLast().content(file);
    int rest = bits.limit() - 1;
    // All bytes are 0 if the first is, and each equals the next.
    return rest >= 0 && (bits.get(0) != 0 || !bits.slice(0, rest).equals(bits.slice(1, rest)));
  }

  /**
   * Reads dictionary indexes, or the values themselves if there is no dictionary. Null values are
   * read as 0. The sort column is read with {@link #runs} instead.
   */
  public void read(int from, int count, int[] into, Scratch scratch) {
    numbers.read(from, count, into, scratch);
  }

  /** Like {@link #read}, but for the first {@code count} of these rows. */
  public void gather(int[] rows, int count, int[] into) {
    numbers.gather(rows, count, into);
  }

  public int size() {
    return size;
  }

  public long number(int entry) {
    return longs.getLong(entry * Long.BYTES);
  }

  public int integer(int entry) {
    return file.get(PackedNumbers.INT, pages.getFirst().start + (long) entry * Integer.BYTES);
  }

  /**
   * Returns the entries of a string dictionary. The list is valid while the file is mapped.
   *
   * @throws IllegalArgumentException if the entries do not exactly fill the page
   */
  public List<String> texts() {
    Page page = pages.getFirst();
    List<String> texts = new MappedStrings(page.content(file), size);
    return page.bytes <= MAX_DECODED_BYTES ? List.copyOf(texts) : texts;
  }

  /** Returns the minimum value. The column must have been written with statistics. */
  public long least() {
    return number(least);
  }

  /** Returns the maximum value. The column must have been written with statistics. */
  public long greatest() {
    return number(greatest);
  }

  private static long number(byte @Nullable [] value) {
    if (value == null || value.length != Long.BYTES) {
      throw new IllegalArgumentException("a column has no minimum or maximum value");
    }
    return ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getLong();
  }

  /** A cursor over the runs of the sort column, which has one run per dictionary entry. */
  public final class Runs implements Varint.Source<RuntimeException> {

    private final int indexBytes = Math.ceilDiv(width, Byte.SIZE);
    private int at;

    private Runs(int at) {
      this.at = at;
    }

    /** Returns the offset of the next run, for use with {@link ColumnChunk#runs(int)}. */
    public int offset() {
      return at;
    }

    /** Advances to the next run and returns its number of rows. */
    public int next() {
      long head = Varint.read(this);
      at += indexBytes;
      return (int) (head >>> 1);
    }

    @Override
    public byte nextByte() {
      return runs.get(at++);
    }
  }

  /** Returns a cursor at an offset, which must be 0 or a result of {@link Runs#offset}. */
  public Runs runs(int offset) {
    return new Runs(offset);
  }

  long checksum() {
    return pages.stream().mapToLong(Page::crc).reduce(0, ColumnChunk::combine);
  }

  /** Combines two checksums, in a way that depends on their order. */
  static long combine(long first, long second) {
    return first * 0x9E37_79B9_7F4A_7C15L + second;
  }

  /** Verifies the checksums and the dictionary, whose size no checksum covers. */
  public boolean isIntact() {
    CRC32 crc = new CRC32();
    for (Page page : pages) {
      crc.reset();
      crc.update(page.content(file));
      if ((int) crc.getValue() != page.crc) {
        return false;
      }
    }
    for (int entry = 1; entry < longs.limit() / Long.BYTES; entry++) {
      if (number(entry) <= number(entry - 1)) {
        return false;
      }
    }
    return tryDecoding(() -> (!isText || texts().size() == size) && hasValidIndexes())
        .orElse(false);
  }

  /** Returns whether each row refers to an entry between the column's minimum and maximum. */
  private boolean hasValidIndexes() {
    int low = 0;
    int high = size - 1;
    while (least != null && low <= high && number(low) < least()) {
      low++;
    }
    while (greatest != null && low <= high && number(high) > greatest()) {
      high--;
    }
    if (size == 0 || numbers instanceof PackedReader.Zeros) {
      return high - low == size - 1;
    }
    int rows = pages.getLast().count;
    int[] batch = new int[Math.min(rows, CHECKED_ROWS)];
    Scratch scratch = new Scratch();
    int signs = 0; // Unlike comparisons, this can be vectorized.
    for (int from = 0; from < rows; from += batch.length) {
      read(from, Math.min(batch.length, rows - from), batch, scratch);
      for (int index : batch) {
        signs |= (index - low) | (high - index);
      }
    }
    return signs >= 0;
  }
}
