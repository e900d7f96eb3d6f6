package gotourl.transfer.file;

import gotourl.memory.Footprint;
import gotourl.transfer.file.GobCursor.GobFormatException;
import gotourl.transfer.file.GobTypes.GobType.Field;
import gotourl.transfer.file.GobTypes.GobType.Mapping;
import gotourl.transfer.file.GobTypes.GobType.Opaque;
import gotourl.transfer.file.GobTypes.GobType.Sequence;
import gotourl.transfer.file.GobTypes.GobType.Struct;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The types that a gob file has defined so far.
 *
 * <p>Each run of the original program started a new stream and defined its types again, possibly
 * with different numbers. The latest definition of a number wins.
 */
final class GobTypes {

  static final long BOOL = 1;
  static final long INT = 2;
  static final long UINT = 3;
  static final long FLOAT = 4;
  static final long BYTES = 5;
  static final long STRING = 6;
  static final long COMPLEX = 7;
  static final long INTERFACE = 8;

  /** The lowest user-defined type number. Go itself starts at 65. */
  static final long MIN_DEFINED = 64;

  /**
   * The lowest possible first byte of an encoded user-defined type number. Only -64 is encoded as
   * 0x7F. All other numbers start with a byte of 0xF8 or higher, which never occurs in UTF-8, so
   * text is not mistaken for a message.
   */
  static final int MIN_DEFINED_FIRST_BYTE = 0x7F;

  /** The limit on types, far above what the original program defines. More indicate damage. */
  private static final int MAX_TYPES = 4_096;

  /** The nesting limit. No link record comes close to it, and it stops endless recursion. */
  private static final int MAX_DEPTH = 16;

  /** Limits the heap use of all type definitions, since each can hold a megabyte of names. */
  private static final int MAX_FOOTPRINT = 4 << 20;

  private final Map<Long, GobType> types = new HashMap<>();
  private int footprint;

  @Nullable GobType type(long number) {
    return types.get(number);
  }

  void define(long number, GobType type) throws GobFormatException {
    if (types.size() >= MAX_TYPES && !types.containsKey(number)) {
      throw new GobFormatException("the file defines more than " + MAX_TYPES + " types");
    }
    GobType replaced = types.get(number);
    int total = footprint + footprint(type) - (replaced == null ? 0 : footprint(replaced));
    if (total > MAX_FOOTPRINT) {
      throw new GobFormatException("type definitions exceed " + (MAX_FOOTPRINT >> 20) + " MiB");
    }
    footprint = total;
    types.put(number, type);
  }

  private static int footprint(GobType type) {
    List<Field> fields = type instanceof Struct struct ? struct.fields() : List.of();
    return Footprint.of(type.name()) + Footprint.of(fields.stream().map(Field::name).toList());
  }

  void skip(long type, GobCursor in) throws GobFormatException {
    skip(type, in, 0);
  }

  private void skip(long number, GobCursor in, int depth) throws GobFormatException {
    if (depth > MAX_DEPTH) {
      throw new GobFormatException("values are nested more than " + MAX_DEPTH + " levels deep");
    }
    if (number < MIN_DEFINED) {
      skipBuiltIn(number, in);
      return;
    }
    GobType type = types.get(number);
    if (type == null) {
      throw new GobFormatException("a value has the undefined type " + number);
    }
    switch (type) {
      case Struct struct -> {
        List<Field> fields = struct.fields();
        int field = -1;
        while ((field = in.field(field, fields.size())) >= 0) {
          skip(fields.get(field).type(), in, depth + 1);
        }
      }
      case Sequence sequence -> {
        for (int left = in.count(); left > 0; left--) {
          skip(sequence.element(), in, depth + 1);
        }
      }
      case Mapping mapping -> {
        for (int left = in.count(); left > 0; left--) {
          skip(mapping.key(), in, depth + 1);
          skip(mapping.value(), in, depth + 1);
        }
      }
      case Opaque _ -> in.skip(in.count());
    }
  }

  private static void skipBuiltIn(long number, GobCursor in) throws GobFormatException {
    if (number == BYTES || number == STRING) {
      in.skip(in.count());
    } else if (number == BOOL || number == INT || number == UINT || number == FLOAT) {
      in.unsigned();
    } else if (number == COMPLEX) {
      in.unsigned();
      in.unsigned();
    } else if (number == INTERFACE) {
      skipInterface(in);
    } else {
      throw new GobFormatException("a value has the unknown type " + number);
    }
  }

  /**
   * Skips an interface value: the name of the concrete type (empty for none), its number, a byte
   * count, and the bytes.
   */
  private static void skipInterface(GobCursor in) throws GobFormatException {
    int nameBytes = in.count();
    if (nameBytes > 0) {
      in.skip(nameBytes);
      if (in.signed() <= 0) {
        throw new GobFormatException("type definitions inside a value are not supported");
      }
      in.skip(in.count());
    }
  }

  /** A type definition of a gob stream. It refers to other types by number. */
  sealed interface GobType {

    record Struct(String name, List<Field> fields) implements GobType {}

    record Field(String name, long type) {}

    /** A slice or an array: both are encoded as a count and the elements. */
    record Sequence(String name, long element) implements GobType {}

    record Mapping(String name, long key, long value) implements GobType {}

    /** A type with its own encoding: a byte count and opaque bytes. */
    record Opaque(String name) implements GobType {}

    String name();
  }
}
