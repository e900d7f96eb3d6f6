package gotourl.parquet;

import gotourl.parquet.ThriftReader.Struct;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

public final class RowGroup {

  private final int rows;
  private final List<ColumnChunk> chunks;

  private RowGroup(int rows, List<ColumnChunk> chunks) {
    this.rows = rows;
    this.chunks = chunks;
  }

  static RowGroup of(MemorySegment file, Struct group, List<ParquetColumn> columns) {
    int rows = group.size(3);
    List<Struct> chunks = group.structs(1);
    if (rows < 1 || chunks.size() != columns.size()) {
      throw new IllegalArgumentException(
          rows + " rows and " + chunks.size() + " columns do not form a valid row group");
    }
    List<ColumnChunk> read = new ArrayList<>();
    for (int i = 0; i < chunks.size(); i++) {
      read.add(ColumnChunk.of(file, chunks.get(i).struct(3), columns.get(i), rows));
    }
    return new RowGroup(rows, List.copyOf(read));
  }

  public int rows() {
    return rows;
  }

  public int columns() {
    return chunks.size();
  }

  public ColumnChunk column(int index) {
    return chunks.get(index);
  }

  long checksum() {
    return chunks.stream().mapToLong(ColumnChunk::checksum).reduce(rows, ColumnChunk::combine);
  }

  boolean isIntact() {
    return chunks.stream().allMatch(ColumnChunk::isIntact);
  }
}
