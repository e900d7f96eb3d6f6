package gotourl.transfer.file;

import gotourl.transfer.file.GobCursor.GobFormatException;
import gotourl.transfer.file.GobTypes.GobType;
import gotourl.transfer.file.GobTypes.GobType.Field;
import gotourl.transfer.file.GobTypes.GobType.Mapping;
import gotourl.transfer.file.GobTypes.GobType.Opaque;
import gotourl.transfer.file.GobTypes.GobType.Sequence;
import gotourl.transfer.file.GobTypes.GobType.Struct;
import java.util.ArrayList;
import java.util.List;

/**
 * A type definition in a gob stream: the content of a message with a negative number.
 *
 * <p>Source: "Encoding Details" of the Go package {@code encoding/gob}. The definition is itself a
 * struct value; field numbers, from 0:
 *
 * <pre>
 *   wireType    0 array {0 common, 1 element, 2 length}   1 slice {0 common, 1 element}
 *               2 struct {0 common, 1 fields}             3 map {0 common, 1 key, 2 element}
 *               4, 5, 6 types that encode themselves {0 common}
 *   common      0 name, 1 number
 *   field       0 name, 1 type
 * </pre>
 *
 * @param number the number that values of this type carry
 */
record GobDefinition(long number, GobType type) {

  private static final int KINDS = 7;
  private static final int MAX_FIELDS = 1_024;

  /** Reads a message that must contain exactly one definition. */
  static GobDefinition read(GobCursor in) throws GobFormatException {
    long number = -in.signed();
    if (number < GobTypes.MIN_DEFINED) {
      throw new GobFormatException("a definition redefines the built-in type " + number);
    }
    GobDefinition definition = new Reader(in, number).read();
    if (in.remaining() > 0) {
      throw new GobFormatException("unexpected bytes after a type definition");
    }
    return definition;
  }

  /** Parses one definition. Every kind of type starts with the common part (name and number). */
  private static final class Reader {
    private final GobCursor in;
    private final long number;
    private String name = "";
    private long first;
    private long second;
    private List<Field> fields = List.of();

    Reader(GobCursor in, long number) {
      this.in = in;
      this.number = number;
    }

    GobDefinition read() throws GobFormatException {
      int kind = in.field(-1, KINDS);
      GobType type =
          switch (kind) {
            case 0 -> {
              readParts(3);
              yield new Sequence(name, first);
            }
            case 1 -> {
              readParts(2);
              yield new Sequence(name, first);
            }
            case 2 -> {
              readStruct();
              yield new Struct(name, fields);
            }
            case 3 -> {
              readParts(3);
              yield new Mapping(name, first, second);
            }
            case 4, 5, 6 -> {
              readParts(1);
              yield new Opaque(name);
            }
            default -> throw new GobFormatException("a type definition is empty");
          };
      if (in.field(kind, KINDS) >= 0) {
        throw new GobFormatException("a type definition declares more than one kind");
      }
      return new GobDefinition(number, type);
    }

    private void readParts(int parts) throws GobFormatException {
      int part = -1;
      while ((part = in.field(part, parts)) >= 0) {
        switch (part) {
          case 0 -> readCommon();
          case 1 -> first = in.signed();
          default -> second = in.signed();
        }
      }
    }

    private void readStruct() throws GobFormatException {
      int part = -1;
      while ((part = in.field(part, 2)) >= 0) {
        if (part == 0) {
          readCommon();
        } else {
          readFields();
        }
      }
    }

    private void readCommon() throws GobFormatException {
      long declared = 0;
      int part = -1;
      while ((part = in.field(part, 2)) >= 0) {
        if (part == 0) {
          name = in.string();
        } else {
          declared = in.signed();
        }
      }
      if (declared != number) {
        throw new GobFormatException("a type definition has conflicting type numbers");
      }
    }

    private void readFields() throws GobFormatException {
      int count = in.count();
      if (count > MAX_FIELDS) {
        throw new GobFormatException("a struct has more than " + MAX_FIELDS + " fields");
      }
      fields = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        fields.add(readField());
      }
    }

    private Field readField() throws GobFormatException {
      String fieldName = "";
      long type = 0;
      int part = -1;
      while ((part = in.field(part, 2)) >= 0) {
        if (part == 0) {
          fieldName = in.string();
        } else {
          type = in.signed();
        }
      }
      return new Field(fieldName, type);
    }
  }
}
