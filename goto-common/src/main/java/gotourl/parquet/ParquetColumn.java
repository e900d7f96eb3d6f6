package gotourl.parquet;

/**
 * The definition of a column.
 *
 * @param isOptional whether a row group may omit the column. Within a row group, the column's
 *     values are either all null or all non-null
 */
public record ParquetColumn(String name, ColumnType type, boolean isOptional) {

  /** The type of a column as other Parquet readers see it. */
  public enum ColumnType {
    BOOLEAN(0),
    INTEGER(1),
    /** An unsigned 32-bit integer. */
    UNSIGNED(1),
    LONG(2),
    /** A timestamp in Unix milliseconds. */
    TIME(2),
    TEXT(6);

    /** The physical type's code in Parquet metadata. */
    private final int code;

    ColumnType(int code) {
      this.code = code;
    }

    int code() {
      return code;
    }
  }

  public ParquetColumn(String name, ColumnType type) {
    this(name, type, false);
  }

  private static final int OPTIONAL = 1;
  private static final int REQUIRED = 0;
  private static final int UTF8 = 0;
  private static final int TIMESTAMP_MILLIS = 9;
  private static final int UINT_32 = 13;

  /**
   * Writes the column's schema element, with both the legacy converted type and the logical type.
   */
  void describe(ThriftWriter out) {
    out.begin().int32(1, type.code).int32(3, isOptional ? OPTIONAL : REQUIRED).text(4, name);
    switch (type) {
      case BOOLEAN, INTEGER, LONG -> {}
      case TEXT -> out.int32(6, UTF8).begin(10).begin(1).end().end();
      case TIME ->
          out.int32(6, TIMESTAMP_MILLIS)
              .begin(10)
              .begin(8)
              .bool(1, true)
              .begin(2)
              .begin(1)
              .end()
              .end()
              .end()
              .end();
      case UNSIGNED ->
          out.int32(6, UINT_32)
              .begin(10)
              .begin(10)
              .int8(1, Integer.SIZE)
              .bool(2, false)
              .end()
              .end();
    }
    out.end();
  }
}
