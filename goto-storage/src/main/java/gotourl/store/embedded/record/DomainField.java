package gotourl.store.embedded.record;

import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.link.code.DomainKey;
import java.nio.ByteBuffer;

/**
 * The field of a link that holds the number of its domain. It is always the first field, so that it
 * can be read without the others. Links of the default domain do not have it.
 *
 * <pre>
 *   tag 1 | length | number varint
 * </pre>
 */
public final class DomainField {

  static final int TAG = 1;

  private static final int MAX_BYTES = 2 + 5;

  private DomainField() {}

  /** Prepends the field of this domain to a block of fields. */
  public static byte[] before(int domain, byte[] fields) {
    if (domain == DomainKey.DEFAULT_NUMBER) {
      return fields;
    }
    ByteBuffer out = ByteBuffer.allocate(MAX_BYTES + fields.length);
    out.put((byte) TAG);
    out.put((byte) Varint.bytes(domain));
    Varint.write(out, domain);
    out.put(fields);
    byte[] block = new byte[out.position()];
    out.get(0, block);
    return block;
  }

  /**
   * Reads the domain at the beginning of a block of fields.
   *
   * @throws MalformedRecordException if the number is invalid
   */
  static int read(byte[] bytes, int from, int count) {
    return count > 0 && bytes[from] == TAG
        ? number(ByteBuffer.wrap(bytes, from + 1, count - 1))
        : 0;
  }

  private static int number(ByteBuffer in) {
    int length = Varint.readLength(in);
    long number = Varint.read(in.slice(in.position(), length));
    if (number <= DomainKey.DEFAULT_NUMBER || number > DomainTable.MAX_NUMBER) {
      throw new MalformedRecordException("invalid domain number " + number);
    }
    if (Varint.bytes(number) != length) {
      throw new MalformedRecordException("a field has trailing bytes");
    }
    return (int) number;
  }
}
