package gotourl.parquet;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.io.Varint;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads arbitrary structs in Thrift's compact protocol. */
final class ThriftReader {

  /** Parquet structs nest at most ten levels deep, but corrupt data can appear to nest deeper. */
  private static final int MAX_DEPTH = 32;

  private final MemorySegment bytes;
  private long at;

  ThriftReader(MemorySegment bytes, long at) {
    this.bytes = bytes;
    this.at = at;
  }

  long position() {
    return at;
  }

  static final class Struct {

    private final Map<Integer, Object> fields = new HashMap<>();

    boolean has(int id) {
      return fields.containsKey(id);
    }

    long number(int id) {
      return get(id, Long.class);
    }

    int size(int id) {
      return Math.toIntExact(number(id));
    }

    byte[] binary(int id) {
      return get(id, byte[].class);
    }

    String text(int id) {
      return new String(binary(id), UTF_8);
    }

    Struct struct(int id) {
      return get(id, Struct.class);
    }

    List<Struct> structs(int id) {
      List<Struct> structs = new ArrayList<>();
      for (Object element : get(id, List.class)) {
        if (!(element instanceof Struct struct)) {
          throw new IllegalArgumentException("field " + id + " is not a list of structs");
        }
        structs.add(struct);
      }
      return structs;
    }

    private <T> T get(int id, Class<T> type) {
      Object value = fields.get(id);
      if (!type.isInstance(value)) {
        throw new IllegalArgumentException("field " + id + " is missing or has the wrong type");
      }
      return type.cast(value);
    }
  }

  Struct struct() {
    return struct(0);
  }

  private Struct struct(int depth) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException("structures are nested too deeply");
    }
    Struct read = new Struct();
    int id = 0;
    for (int head = next(); head != ThriftWriter.STOP; head = next()) {
      int step = head >>> 4;
      id = step == 0 ? (int) zigzag() : id + step;
      read.fields.put(id, value(head & 0xf, depth));
    }
    return read;
  }

  private Object value(int type, int depth) {
    return switch (type) {
      case ThriftWriter.TRUE -> true;
      case ThriftWriter.FALSE -> false;
      case ThriftWriter.BYTE -> (long) next();
      case ThriftWriter.I16, ThriftWriter.I32, ThriftWriter.I64 -> zigzag();
      case ThriftWriter.BINARY -> binary();
      case ThriftWriter.LIST -> list(depth);
      case ThriftWriter.STRUCT -> struct(depth + 1);
      default -> throw new IllegalArgumentException("type " + type + " is not used in Parquet");
    };
  }

  private byte[] binary() {
    long length = varint();
    if (length < 0 || length > bytes.byteSize() - at) {
      throw new IllegalArgumentException("invalid string length " + length);
    }
    byte[] read = bytes.asSlice(at, length).toArray(JAVA_BYTE);
    at += length;
    return read;
  }

  /**
   * Reads a list element. A boolean in a list takes one byte, whereas a boolean field stores its
   * value in the field's type code.
   */
  private Object element(int type, int depth) {
    return type == ThriftWriter.TRUE || type == ThriftWriter.FALSE
        ? next() == ThriftWriter.TRUE
        : value(type, depth);
  }

  private List<Object> list(int depth) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException("lists are nested too deeply");
    }
    int head = next();
    int shortSize = head >>> 4;
    long size = shortSize == ThriftWriter.MAX_SHORT ? varint() : shortSize;
    if (size < 0 || size > bytes.byteSize() - at) {
      throw new IllegalArgumentException("invalid list size " + size);
    }
    List<Object> read = new ArrayList<>();
    for (long i = 0; i < size; i++) {
      read.add(element(head & 0xf, depth + 1));
    }
    return read;
  }

  private int next() {
    return bytes.get(JAVA_BYTE, at++) & 0xff;
  }

  private long varint() {
    return Varint.read(() -> (byte) next());
  }

  private long zigzag() {
    return Varint.fromZigzag(varint());
  }
}
