package gotourl.parquet;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import gotourl.parquet.ThriftReader.Struct;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * A memory-mapped file written by {@link ParquetWriter}.
 *
 * @param properties the key-value metadata from the footer
 */
public record ParquetFile(List<RowGroup> groups, Map<String, String> properties) {

  /** The size of the footer length and the magic number at the end of the file. */
  private static final int TAIL_BYTES = Integer.BYTES + ParquetWriter.MAGIC.length;

  public ParquetFile {
    groups = List.copyOf(groups);
    properties = Map.copyOf(properties);
  }

  /**
   * Reads the footer, and checks that the file has the given columns, or only the first {@code
   * older} of them.
   *
   * @throws IOException if the file is damaged or was not written by {@link ParquetWriter}
   */
  public static ParquetFile read(MemorySegment file, List<ParquetColumn> newest, int older)
      throws IOException {
    try {
      long end = file.byteSize() - TAIL_BYTES;
      requireMagic(file, 0);
      requireMagic(file, end + Integer.BYTES);
      long footer = end - file.get(PackedNumbers.INT, end);
      requireFooterChecksum(file, footer, end);
      Struct read = new ThriftReader(file.asSlice(0, end), footer).struct();
      List<Struct> schema = read.structs(2);
      List<ParquetColumn> columns = schema.size() - 1 == older ? newest.subList(0, older) : newest;
      requireColumns(schema, columns);
      Map<String, String> properties = new HashMap<>();
      read.structs(5).forEach(each -> properties.put(each.text(1), each.text(2)));
      List<RowGroup> groups =
          read.structs(4).stream().map(group -> RowGroup.of(file, group, columns)).toList();
      ParquetFile whole = new ParquetFile(groups, properties);
      if (whole.rows() != read.number(3)) {
        throw new IllegalArgumentException(
            "the row groups have " + whole.rows() + " rows, but the footer has " + read.number(3));
      }
      return whole;
    } catch (RuntimeException e) { // Corrupt data can cause any runtime exception.
      throw new IOException(
          "the Parquet file is damaged or was not written by Goto: " + e.getMessage(), e);
    }
  }

  private static void requireMagic(MemorySegment file, long at) {
    for (int i = 0; i < ParquetWriter.MAGIC.length; i++) {
      if (file.get(JAVA_BYTE, at + i) != ParquetWriter.MAGIC[i]) {
        throw new IllegalArgumentException("the magic number PAR1 is missing");
      }
    }
  }

  private static void requireFooterChecksum(MemorySegment file, long footer, long end) {
    CRC32 crc = new CRC32();
    crc.update(file.asSlice(footer, end - footer).asByteBuffer());
    if ((int) crc.getValue() != file.get(PackedNumbers.INT, footer - Integer.BYTES)) {
      throw new IllegalArgumentException("the footer is damaged");
    }
  }

  private static void requireColumns(List<Struct> schema, List<ParquetColumn> columns) {
    List<String> names = schema.stream().skip(1).map(column -> column.text(4)).toList();
    if (!names.equals(columns.stream().map(ParquetColumn::name).toList())) {
      throw new IllegalArgumentException("the file has unexpected columns: " + names);
    }
  }

  public long rows() {
    return groups.stream().mapToLong(RowGroup::rows).sum();
  }

  /**
   * Returns a number that identifies the file's content, computed from the stored page checksums.
   */
  public long checksum() {
    return groups.stream().mapToLong(RowGroup::checksum).reduce(0, ColumnChunk::combine);
  }

  public boolean isIntact() {
    return groups.stream().allMatch(RowGroup::isIntact);
  }
}
