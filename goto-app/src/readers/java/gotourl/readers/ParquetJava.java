package gotourl.readers;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.convert.GroupRecordConverter;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.LocalInputFile;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** The reference implementation of the format. It verifies the checksums of all pages. */
public final class ParquetJava implements ParquetReader {

  private static ParquetFileReader open(Path file) throws IOException {
    return ParquetFileReader.open(
        new LocalInputFile(file),
        ParquetReadOptions.builder(new PlainParquetConfiguration())
            .usePageChecksumVerification(true)
            .build());
  }

  @Override
  public List<String> columns(Path file) throws IOException {
    try (ParquetFileReader reader = open(file)) {
      return reader.getFileMetaData().getSchema().getFields().stream()
          .map(ParquetJava::describe)
          .toList();
    }
  }

  private static String describe(Type column) {
    LogicalTypeAnnotation logical = column.getLogicalTypeAnnotation();
    return "%s %s %s%s"
        .formatted(
            column.getName(),
            column.getRepetition(),
            column.asPrimitiveType().getPrimitiveTypeName(),
            logical == null ? "" : " " + logical);
  }

  @Override
  public void read(Path file, Consumer<Object[]> row) throws IOException {
    try (ParquetFileReader reader = open(file)) {
      MessageType schema = reader.getFileMetaData().getSchema();
      for (PageReadStore group = reader.readNextRowGroup();
          group != null;
          group = reader.readNextRowGroup()) {
        RecordReader<Group> records =
            new ColumnIOFactory()
                .getColumnIO(schema)
                .getRecordReader(group, new GroupRecordConverter(schema));
        for (long i = 0; i < group.getRowCount(); i++) {
          row.accept(values(records.read(), schema));
        }
      }
    }
  }

  private static Object[] values(Group record, MessageType schema) {
    Object[] values = new Object[schema.getFieldCount()];
    for (int i = 0; i < values.length; i++) {
      values[i] =
          record.getFieldRepetitionCount(i) == 0 ? null : value(record, i, schema.getType(i));
    }
    return values;
  }

  private static @Nullable Object value(Group record, int field, Type type) {
    return switch (type.asPrimitiveType().getPrimitiveTypeName()) {
      case BOOLEAN -> record.getBoolean(field, 0);
      case BINARY -> record.getString(field, 0);
      case INT64 ->
          type.getLogicalTypeAnnotation() instanceof TimestampLogicalTypeAnnotation
              ? Instant.ofEpochMilli(record.getLong(field, 0))
              : (Object) record.getLong(field, 0);
      case INT32 ->
          type.getLogicalTypeAnnotation() == null
              ? (long) record.getInteger(field, 0)
              : Integer.toUnsignedLong(record.getInteger(field, 0));
      case FLOAT, DOUBLE, INT96, FIXED_LEN_BYTE_ARRAY ->
          throw new IllegalArgumentException(type + " is none of our types");
    };
  }

  @Override
  public String toString() {
    return "parquet-java";
  }
}
