package gotourl.store.embedded.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/** The strings of auxiliary records, which are stored as {@code length varint | UTF-8}. */
final class RecordText {

  private RecordText() {}

  static void write(ByteBuffer out, String text) {
    Varint.writeText(out, text.getBytes(UTF_8));
  }

  static String read(ByteBuffer in) {
    return decode(readBytes(in));
  }

  static ByteBuffer readBytes(ByteBuffer in) {
    int length = Varint.readLength(in);
    ByteBuffer bytes = in.slice(in.position(), length);
    in.position(in.position() + length);
    return bytes;
  }

  static String decode(ByteBuffer bytes) {
    try {
      return UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      throw new MalformedRecordException("a string is not valid UTF-8");
    }
  }
}
