package gotourl.readers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A program that reads Parquet files and is not ours. */
public interface ParquetReader {

  /** All of them. */
  static Stream<ParquetReader> all() {
    return Stream.of(new DuckDb(), new ParquetJava());
  }

  /** Each column as {@code NAME TYPE}, in the reader's own words. */
  List<String> columns(Path file) throws IOException;

  /**
   * Passes on the rows in the order of the file. A row has a {@link Long} for each number of any
   * type, an {@link java.time.Instant}, {@link Boolean}, {@link String} or {@code null}.
   */
  void read(Path file, Consumer<Object[]> row) throws IOException;

  /** All rows. */
  default List<List<Object>> rows(Path file) throws IOException {
    List<List<Object>> rows = new ArrayList<>();
    read(file, row -> rows.add(new ArrayList<>(Arrays.asList(row))));
    return rows;
  }
}
