package gotourl.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.io.Varint;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Writes the subset of Thrift's compact protocol that Parquet metadata needs. The fields of a
 * struct must be written in ascending order of field ID.
 */
final class ThriftWriter {

  static final int TRUE = 1;
  static final int FALSE = 2;
  static final int BYTE = 3;
  static final int I16 = 4;
  static final int I32 = 5;
  static final int I64 = 6;
  static final int BINARY = 8;
  static final int LIST = 9;
  static final int STRUCT = 12;

  static final int STOP = 0;

  /** The limit for field ID deltas and list sizes that fit in the header byte. */
  static final int MAX_SHORT = 15;

  private static final int TYPE_BITS = 4;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** The last field ID written in each enclosing struct. */
  private final Deque<Integer> fields = new ArrayDeque<>();

  private int last;

  byte[] bytes() {
    return out.toByteArray();
  }

  private ThriftWriter zigzag(long value) {
    Varint.write(out, Varint.toZigzag(value));
    return this;
  }

  private ThriftWriter field(int id, int type) {
    int step = id - last;
    if (step > 0 && step <= MAX_SHORT) {
      out.write(step << TYPE_BITS | type);
    } else {
      out.write(type);
      zigzag(id);
    }
    last = id;
    return this;
  }

  ThriftWriter int32(int id, int value) {
    return field(id, I32).zigzag(value);
  }

  ThriftWriter int64(int id, long value) {
    return field(id, I64).zigzag(value);
  }

  ThriftWriter int8(int id, int value) {
    field(id, BYTE);
    out.write(value);
    return this;
  }

  ThriftWriter bool(int id, boolean value) {
    return field(id, value ? TRUE : FALSE);
  }

  ThriftWriter text(int id, String value) {
    return binary(id, value.getBytes(UTF_8));
  }

  ThriftWriter binary(int id, byte[] value) {
    field(id, BINARY);
    return binary(value);
  }

  private ThriftWriter binary(byte[] value) {
    Varint.write(out, value.length);
    out.writeBytes(value);
    return this;
  }

  /** Starts a struct that is a field of the current one. */
  ThriftWriter begin(int id) {
    return field(id, STRUCT).begin();
  }

  /** Starts the top-level struct or a list element. */
  ThriftWriter begin() {
    fields.push(last);
    last = 0;
    return this;
  }

  ThriftWriter end() {
    out.write(STOP);
    last = fields.pop();
    return this;
  }

  /** Starts a list. The caller must then write its elements. */
  ThriftWriter list(int id, int type, int size) {
    field(id, LIST);
    if (size < MAX_SHORT) {
      out.write(size << TYPE_BITS | type);
    } else {
      out.write(MAX_SHORT << TYPE_BITS | type);
      Varint.write(out, size);
    }
    return this;
  }

  ThriftWriter element(int value) {
    return zigzag(value);
  }

  ThriftWriter element(String value) {
    return binary(value.getBytes(UTF_8));
  }

  /** Writes an already encoded element of a {@link #STRUCT} list. */
  ThriftWriter element(byte[] structure) {
    out.writeBytes(structure);
    return this;
  }
}
