package gotourl.transfer.model;

import static gotourl.json.JsonType.POSITIVE;
import static gotourl.json.JsonType.TEXT;

import gotourl.json.JsonObject;
import java.util.List;

/**
 * How an import reads the columns of a table. It has parts of the file, so it is only for the user
 * who imports that file, and must never be stored or logged.
 *
 * @param mapping the value of {@code -columns} that reproduces the reading
 * @param fields everything that a column can become
 */
public record ColumnReading(List<Column> columns, String mapping, List<String> fields) {
  /** A column, whose position starts at 1. Its name and sample may be empty. */
  public record Column(int position, String name, String field, String sample) {}

  private static final JsonObject<Column> COLUMN =
      new JsonObject<Column>()
          .field("position", POSITIVE, Column::position)
          .field("name", TEXT, Column::name)
          .doc("Empty if the column has no name.")
          .field("field", TEXT, Column::field)
          .doc("What the column becomes. It is not imported if this is unused or ignore.")
          .field("sample", TEXT, Column::sample)
          .doc("A value from the first rows, without the parts that could be secret.");

  public static final JsonObject<ColumnReading> JSON =
      new JsonObject<ColumnReading>()
          .field("columns", COLUMN.list(), ColumnReading::columns)
          .field("mapping", TEXT, ColumnReading::mapping)
          .doc(
              "The columns parameter that reproduces this reading. To change a column, append an entry such as 3=title.")
          .field("fields", TEXT.list(), ColumnReading::fields)
          .doc("Everything that a column can become.")
          .named(
              "ColumnReading",
              "How an import reads a table. It is not stored, so only the response to the upload has it. Formats with fixed fields have none.");
}
