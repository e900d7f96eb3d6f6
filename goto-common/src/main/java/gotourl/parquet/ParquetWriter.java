package gotourl.parquet;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.io.Varint;
import gotourl.parquet.ParquetColumn.ColumnType;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Writes an uncompressed Parquet file, one row group and one column at a time. A column chunk has
 * at most one dictionary page and one data page:
 *
 * <pre>
 * "PAR1" | row group ... | footer CRC-32 u32 | footer | footer length u32 | "PAR1"
 *
 * column   [header | dictionary, PLAIN] header | [levels] | values
 * levels   optional columns only: one run that marks all values as present, or all as null
 * values   with a dictionary: width u8 | one bit-packed or RLE run
 *          without one: PLAIN
 * </pre>
 *
 * Each page header has a CRC-32 of the page. Other readers ignore the footer's CRC-32.
 */
public final class ParquetWriter {

  static final byte[] MAGIC = "PAR1".getBytes(US_ASCII);

  /** The Parquet specification asks writers to declare version 1, whatever features they use. */
  private static final int VERSION = 1;

  /**
   * The writer's name in the file metadata. Parquet readers require the form {@code NAME version X
   * (build Y)}.
   */
  private static final String CREATED_BY = "goto version 1 (build 1)";

  static final int DATA_PAGE = 0;
  static final int DICTIONARY_PAGE = 2;

  /** The only compression codec that this package supports. */
  static final int UNCOMPRESSED = 0;

  private static final int PLAIN = 0;
  private static final int RLE = 3;
  private static final int RLE_DICTIONARY = 8;

  private static final int MAX_VARINT_BYTES = 5;

  /** The space reserved before a page's values for the levels, bit width and run header. */
  private static final int MAX_PAGE_HEAD_BYTES = 32;

  private static final int INITIAL_PAGE_BYTES = 1 << 10;

  private static final int MAX_UTF8 = 3;

  /** The number of rows that are requested from {@link Numbers} at a time. */
  public static final int BATCH_ROWS = 1 << 15;

  /** Supplies a column in batches, so that it need not be on the heap as a whole. */
  public interface Numbers {
    /** Returns an array that starts with the numbers of these rows. The writer overwrites it. */
    int[] read(int from, int count) throws IOException;
  }

  public interface Output {
    void append(ByteBuffer bytes) throws IOException;
  }

  private final Output out;
  private final List<ParquetColumn> columns;
  private final CRC32 crc = new CRC32();
  private final List<byte[]> groups = new ArrayList<>();
  private ByteBuffer page = buffer(INITIAL_PAGE_BYTES);
  private long position;
  private long allRows;

  /** The metadata of the current row group's column chunks. */
  private final List<byte[]> chunks = new ArrayList<>();

  private int rows;
  private long groupStart;

  private record Range(long least, long greatest) {

    /** Encodes a value for the column statistics. */
    static byte[] bytes(long value) {
      return ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(value).array();
    }
  }

  public ParquetWriter(Output out, List<ParquetColumn> columns) throws IOException {
    this.out = out;
    this.columns = List.copyOf(columns);
    append(ByteBuffer.wrap(MAGIC));
  }

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  private void append(ByteBuffer bytes) throws IOException {
    position += bytes.remaining();
    out.append(bytes);
  }

  /** Starts a row group. The caller must then write each column in order. */
  public void beginGroup(int rowsOfGroup) {
    rows = rowsOfGroup;
    groupStart = position;
    chunks.clear();
  }

  private ParquetColumn column() {
    return columns.get(chunks.size());
  }

  /**
   * Writes the sort column as one run per distinct value.
   *
   * @param values the distinct values in ascending order
   * @param counts the number of rows with each value
   */
  public void sorted(long[] values, int[] counts, int size) throws IOException {
    long start = position;
    append(DICTIONARY_PAGE, size, PLAIN, List.of(Dictionary.longs(values, size).page()));
    int width = ColumnChunk.sortedWidth(size);
    int bytes = Math.ceilDiv(width, Byte.SIZE);
    beginPage(size * (MAX_VARINT_BYTES + bytes));
    page.put((byte) width);
    putRuns(counts, size, bytes);
    endChunk(start, true, false, new Range(values[0], values[size - 1]));
  }

  private void putRuns(int[] counts, int size, int indexBytes) {
    for (int i = 0; i < size; i++) {
      Varint.write(page, (long) counts[i] << 1);
      // The next run overwrites the unused high bytes of the index.
      page.putInt(page.position(), i).position(page.position() + indexBytes);
    }
  }

  private static Numbers batches(int[] numbers) {
    return (from, count) -> Arrays.copyOfRange(numbers, from, from + count);
  }

  public void numbers(int[] numbers, Dictionary dictionary) throws IOException {
    numbers(batches(numbers), dictionary);
  }

  /** Writes a dictionary-encoded column. The numbers are not read if there is only one entry. */
  public void numbers(Numbers numbers, Dictionary dictionary) throws IOException {
    numbers(numbers, dictionary, null);
  }

  /** Writes a dictionary-encoded column with its minimum and maximum values. */
  public void numbers(Numbers numbers, Dictionary dictionary, long least, long greatest)
      throws IOException {
    numbers(numbers, dictionary, new Range(least, greatest));
  }

  private void numbers(Numbers numbers, Dictionary dictionary, @Nullable Range range)
      throws IOException {
    long start = position;
    append(DICTIONARY_PAGE, dictionary.size(), PLAIN, List.of(dictionary.page()));
    int width = PackedNumbers.width(dictionary.size());
    beginPage(0);
    levels(true);
    page.put((byte) width);
    if (dictionary.size() == 1) {
      // Write one RLE run. A bit width of 0 would be valid, but several readers fail on it.
      Varint.write(page, (long) rows << 1);
      page.put((byte) 0);
      endChunk(start, true, false, range);
    } else {
      Varint.write(page, (long) Math.ceilDiv(rows, PackedNumbers.GROUP) << 1 | 1);
      try (Arena arena = Arena.ofConfined()) {
        endChunk(start, pack(numbers, width, arena), true, false, range);
      }
    }
  }

  /** Writes a PLAIN column of integers, or of booleans given as 0 and 1. */
  public void plain(Numbers values) throws IOException {
    long start = position;
    int width = column().type() == ColumnType.BOOLEAN ? 1 : Integer.SIZE;
    beginPage(0);
    levels(true);
    try (Arena arena = Arena.ofConfined()) {
      List<ByteBuffer> pieces = pack(values, width, arena);
      int padding = Math.floorMod(-rows, PackedNumbers.GROUP) * width / Byte.SIZE;
      pieces.getLast().limit(pieces.getLast().limit() - padding);
      endChunk(start, pieces, false, false, null);
    }
  }

  /**
   * Returns the content of {@link #page}, followed by the packed numbers. A page's header has its
   * checksum, so the whole page must exist before any of it is written.
   */
  private List<ByteBuffer> pack(Numbers numbers, int width, Arena arena) throws IOException {
    List<ByteBuffer> pieces = new ArrayList<>(List.of(page.flip()));
    for (int from = 0; from < rows; from += BATCH_ROWS) {
      int count = Math.min(BATCH_ROWS, rows - from);
      pieces.add(PackedNumbers.pack(numbers.read(from, count), count, width, arena));
    }
    return pieces;
  }

  public void plain(long[] values) throws IOException {
    long start = position;
    beginPage(rows * Long.BYTES);
    levels(true);
    for (int i = 0; i < rows; i++) {
      page.putLong(values[i]);
    }
    endChunk(start, false, false, null);
  }

  /** Writes a PLAIN column of strings, which suits strings that rarely repeat. */
  public void plain(List<String> texts) throws IOException {
    long start = position;
    beginPage(texts.stream().mapToInt(text -> Integer.BYTES + MAX_UTF8 * text.length()).sum());
    levels(true);
    for (String text : texts) {
      byte[] bytes = text.getBytes(UTF_8);
      page.putInt(bytes.length).put(bytes);
    }
    endChunk(start, false, false, null);
  }

  public void nulls() throws IOException {
    long start = position;
    beginPage(0);
    levels(false);
    endChunk(start, false, true, null);
  }

  private void beginPage(int bytes) {
    int needed = bytes + MAX_PAGE_HEAD_BYTES;
    if (page.capacity() < needed) {
      page = buffer(needed);
    }
    page.clear();
  }

  /** Writes the definition levels of an optional column as a single length-prefixed run. */
  private void levels(boolean arePresent) {
    if (column().isOptional()) {
      int start = page.position();
      page.putInt(0);
      Varint.write(page, (long) rows << 1);
      page.put((byte) (arePresent ? 1 : 0));
      page.putInt(start, page.position() - start - Integer.BYTES);
    }
  }

  private void append(int kind, int values, int encoding, List<ByteBuffer> content)
      throws IOException {
    int bytes = updateChecksum(content);
    ThriftWriter header =
        new ThriftWriter()
            .begin()
            .int32(1, kind)
            .int32(2, bytes)
            .int32(3, bytes)
            .int32(4, (int) crc.getValue());
    if (kind == DICTIONARY_PAGE) {
      header.begin(7).int32(1, values).int32(2, encoding).end();
    } else {
      header.begin(5).int32(1, values).int32(2, encoding).int32(3, RLE).int32(4, RLE).end();
    }
    append(ByteBuffer.wrap(header.end().bytes()));
    appendAll(content);
  }

  /** Computes the checksum of a page, and returns its size. */
  private int updateChecksum(List<ByteBuffer> content) {
    crc.reset();
    int bytes = 0;
    for (ByteBuffer piece : content) {
      bytes += piece.remaining();
      crc.update(piece.duplicate());
    }
    return bytes;
  }

  private void appendAll(List<ByteBuffer> content) throws IOException {
    for (ByteBuffer piece : content) {
      append(piece);
    }
  }

  private void endChunk(long start, boolean hasDictionary, boolean isNull, @Nullable Range range)
      throws IOException {
    endChunk(start, List.of(page.flip()), hasDictionary, isNull, range);
  }

  /** Writes the data page and records the column chunk's metadata. */
  private void endChunk(
      long start,
      List<ByteBuffer> content,
      boolean hasDictionary,
      boolean isNull,
      @Nullable Range range)
      throws IOException {
    ParquetColumn column = column();
    long data = position;
    append(DATA_PAGE, rows, hasDictionary ? RLE_DICTIONARY : PLAIN, content);
    long bytes = position - start;
    ThriftWriter chunk = new ThriftWriter().begin().int64(2, 0).begin(3);
    chunk.int32(1, column.type().code());
    chunk.list(2, ThriftWriter.I32, hasDictionary ? 3 : 2).element(PLAIN).element(RLE);
    if (hasDictionary) {
      chunk.element(RLE_DICTIONARY);
    }
    chunk.list(3, ThriftWriter.BINARY, 1).element(column.name());
    chunk.int32(4, UNCOMPRESSED).int64(5, rows).int64(6, bytes).int64(7, bytes).int64(9, data);
    if (hasDictionary) {
      chunk.int64(11, start);
    }
    chunk.begin(12).int64(3, isNull ? rows : 0);
    if (range != null) {
      chunk
          .binary(5, Range.bytes(range.greatest))
          .binary(6, Range.bytes(range.least))
          .bool(7, true)
          .bool(8, true);
    }
    chunk.end();
    if (hasDictionary) {
      chunk
          .list(13, ThriftWriter.STRUCT, 2)
          .begin()
          .int32(1, DICTIONARY_PAGE)
          .int32(2, PLAIN)
          .int32(3, 1)
          .end()
          .begin()
          .int32(1, DATA_PAGE)
          .int32(2, RLE_DICTIONARY)
          .int32(3, 1)
          .end();
    }
    chunks.add(chunk.end().end().bytes());
  }

  /**
   * Ends a row group.
   *
   * @param isSorted whether its rows are sorted by the first column
   */
  public void endGroup(boolean isSorted) {
    long bytes = position - groupStart;
    ThriftWriter group = new ThriftWriter().begin().list(1, ThriftWriter.STRUCT, chunks.size());
    chunks.forEach(group::element);
    group.int64(2, bytes).int64(3, rows);
    if (isSorted) {
      group.list(4, ThriftWriter.STRUCT, 1).begin().int32(1, 0).bool(2, false).bool(3, false).end();
    }
    group.int64(5, groupStart).int64(6, bytes);
    groups.add(group.end().bytes());
    allRows += rows;
  }

  public void finish(Map<String, String> properties) throws IOException {
    ThriftWriter footer =
        new ThriftWriter()
            .begin()
            .int32(1, VERSION)
            .list(2, ThriftWriter.STRUCT, columns.size() + 1)
            .begin()
            .text(4, "schema")
            .int32(5, columns.size())
            .end();
    columns.forEach(column -> column.describe(footer));
    footer.int64(3, allRows).list(4, ThriftWriter.STRUCT, groups.size());
    groups.forEach(footer::element);
    footer.list(5, ThriftWriter.STRUCT, properties.size());
    properties.forEach((name, value) -> footer.begin().text(1, name).text(2, value).end());
    footer.text(6, CREATED_BY).list(7, ThriftWriter.STRUCT, columns.size());
    // Declare the default column order, because readers otherwise ignore the min/max statistics.
    columns.forEach(column -> footer.begin().begin(1).end().end());
    byte[] bytes = footer.end().bytes();
    crc.reset();
    crc.update(bytes);
    append(buffer(Integer.BYTES).putInt((int) crc.getValue()).flip());
    append(ByteBuffer.wrap(bytes));
    append(buffer(Integer.BYTES + MAGIC.length).putInt(bytes.length).put(MAGIC).flip());
  }
}
