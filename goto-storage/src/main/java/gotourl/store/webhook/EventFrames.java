package gotourl.store.webhook;

import gotourl.journal.Disk;
import gotourl.webhook.WebhookStore;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The layout of a segment file, which is a sequence of frames.
 *
 * <pre>
 * length, u32 | CRC-32C of the record, u32 | record
 * </pre>
 */
final class EventFrames {
  private static final Logger LOG = System.getLogger(EventFrames.class.getName());
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  /** The smallest read, which is enough for most records. */
  private static final int MIN_READ_BYTES = 4 << 10;

  private EventFrames() {}

  static ByteBuffer encode(List<byte[]> records) {
    ByteBuffer frames =
        ByteBuffer.allocate(
            records.stream().mapToInt(record -> HEADER_BYTES + record.length).sum());
    for (byte[] record : records) {
      frames.putInt(record.length).putInt(checksum(record)).put(record);
    }
    return frames.flip();
  }

  /**
   * Reads the frames from an offset. A frame with a wrong checksum is skipped. After an invalid
   * length, which a crash can leave at the end, the rest of the segment is skipped.
   */
  static WebhookStore.Chunk read(
      Disk.Reader file, String segment, long from, long end, int maxBytes) throws IOException {
    ByteBuffer bytes = slice(file, from, Math.min(end - from, Math.max(maxBytes, MIN_READ_BYTES)));
    List<WebhookStore.StoredRecord> records = new ArrayList<>();
    long offset = from;
    while (offset < end && (records.isEmpty() || offset - from < maxBytes)) {
      if (bytes.remaining() < HEADER_BYTES) {
        bytes = slice(file, offset, Math.min(end - offset, HEADER_BYTES));
      }
      int length = bytes.remaining() < HEADER_BYTES ? 0 : bytes.getInt();
      if (length <= 0
          || length > WebhookStore.MAX_RECORD_BYTES
          || length > end - offset - HEADER_BYTES) {
        LOG.log(
            Level.WARNING,
            "webhook events %s: ignoring %d incomplete or damaged bytes at the end"
                .formatted(segment, end - offset));
        return new WebhookStore.Chunk(records, end);
      }
      int checksum = bytes.getInt();
      if (bytes.remaining() < length) {
        bytes = slice(file, offset + HEADER_BYTES, length);
      }
      byte[] record = new byte[length];
      bytes.get(record, 0, Math.min(length, bytes.remaining()));
      if (checksum(record) == checksum) {
        records.add(new WebhookStore.StoredRecord(offset, record));
      } else {
        LOG.log(
            Level.WARNING,
            "webhook events %s: ignoring a damaged record at offset %d".formatted(segment, offset));
      }
      offset += HEADER_BYTES + length;
    }
    return new WebhookStore.Chunk(records, offset);
  }

  private static ByteBuffer slice(Disk.Reader file, long offset, long length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate((int) length);
    file.read(bytes, offset);
    return bytes.flip();
  }

  private static int checksum(byte[] record) {
    CRC32C crc = new CRC32C();
    crc.update(record);
    return (int) crc.getValue();
  }
}
