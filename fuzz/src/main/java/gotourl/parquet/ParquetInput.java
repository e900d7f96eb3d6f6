package gotourl.parquet;

import gotourl.fuzz.InputParts;
import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;

/** Converts between a Parquet file and an input with two parts: the pages and the footer. */
public final class ParquetInput {
  private static final int CHECKSUM_FIELD = 4;

  private ParquetInput() {}

  public static byte[] of(byte[] file) {
    int end = file.length - 2 * Integer.BYTES;
    int footer = end - ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(end);
    return InputParts.join(
        List.of(
            Arrays.copyOf(file, footer - Integer.BYTES), Arrays.copyOfRange(file, footer, end)));
  }

  public static byte[] toFile(byte[] input) {
    List<byte[]> parts = InputParts.split(input);
    byte[] pages = parts.getFirst();
    byte[] footer = parts.getLast();
    try {
      for (int at = ParquetWriter.MAGIC.length; at < pages.length; ) {
        at = fixChecksum(pages, at);
      }
    } catch (IllegalArgumentException
        | IndexOutOfBoundsException
        | ArithmeticException
        | MalformedRecordException _) {
      // The pages after a malformed header keep their checksums.
    }
    return ByteBuffer.allocate(pages.length + footer.length + 3 * Integer.BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(pages)
        .putInt(crc32(footer, 0, footer.length))
        .put(footer)
        .putInt(footer.length)
        .put(ParquetWriter.MAGIC)
        .array();
  }

  /** Returns the end of the page. The new checksum fits in place for about seven pages in eight. */
  private static int fixChecksum(byte[] pages, int at) {
    ThriftReader reader = new ThriftReader(MemorySegment.ofArray(pages), at);
    ThriftReader.Struct header = reader.struct();
    int start = (int) reader.position();
    int field = at + 1;
    for (int id = 1; id < CHECKSUM_FIELD; id++) {
      field += 1 + Varint.bytes(Varint.toZigzag(header.number(id)));
    }
    var _ = Varint.write(pages, field, Varint.toZigzag(crc32(pages, start, header.size(3))));
    return start + header.size(3);
  }

  private static int crc32(byte[] bytes, int from, int count) {
    CRC32 crc = new CRC32();
    crc.update(bytes, from, count);
    return (int) crc.getValue();
  }
}
