package gotourl.store.cassandra.session;

import com.datastax.oss.driver.api.core.cql.Row;
import java.nio.ByteBuffer;

/** Reads column values that the driver has no convenient accessor for. */
public final class Rows {

  private Rows() {}

  /** Returns the bytes of a blob column, which are empty if the column is null. */
  public static byte[] bytes(Row row, String column) {
    ByteBuffer value = row.getByteBuffer(column);
    if (value == null) {
      return new byte[0];
    }
    byte[] bytes = new byte[value.remaining()];
    value.get(bytes);
    return bytes;
  }
}
