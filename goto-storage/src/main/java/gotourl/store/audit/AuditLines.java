package gotourl.store.audit;

import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.journal.Disk;
import gotourl.json.JsonReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Encodes events as lines with checksums, and reads the lines of a file backwards. */
final class AuditLines implements Closeable {

  /** The length of the checksum and the space after it. */
  private static final int PREFIX = 9;

  private static final int ID_OFFSET = "{\"id\":\"".length();
  private static final int MAX_LINE = PREFIX + AuditEvent.MAX_BYTES + 1;

  /** An intact line. {@code end} is the file offset after its line feed. */
  record Line(String json, long end) {

    String id() {
      return json.substring(ID_OFFSET, Math.min(json.length(), ID_OFFSET + AuditIds.LENGTH));
    }

    /** Returns null if the line is not an event that starts with its ID. */
    @Nullable AuditEvent event() {
      try {
        AuditEvent event = AuditEvent.parse(JsonReader.object(json).orElse(null));
        return event.id().equals(id()) ? event : null;
      } catch (IllegalArgumentException e) {
        return null;
      }
    }
  }

  private final Disk.Reader file;
  private final Runnable onDamage;
  private final byte[] buffer = new byte[2 * MAX_LINE];

  /** The file offset of the buffer. */
  private long start;

  /** The number of bytes at the start of the buffer that have not been consumed. */
  private int length;

  /** Reads the lines before {@code end}, and runs {@code onDamage} for each damaged one. */
  AuditLines(Disk.Reader file, long end, Runnable onDamage) {
    this.file = file;
    this.start = end;
    this.onDamage = onDamage;
  }

  static byte[] encode(AuditEvent event) throws IOException {
    byte[] json = event.text().getBytes(StandardCharsets.UTF_8);
    if (json.length > AuditEvent.MAX_BYTES) {
      throw new IOException("the event is larger than " + AuditEvent.MAX_BYTES + " bytes");
    }
    return ByteBuffer.allocate(PREFIX + json.length + 1)
        .put(prefix(json, 0, json.length))
        .put(json)
        .put((byte) '\n')
        .array();
  }

  private static byte[] prefix(byte[] bytes, int from, int count) {
    CRC32C check = new CRC32C();
    check.update(bytes, from, count);
    return (HexFormat.of().toHexDigits((int) check.getValue()) + " ")
        .getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns the previous intact line, or null at the start of the file. */
  @Nullable Line previous() throws IOException {
    for (fill(); length > 0; fill()) {
      int end = length;
      do {
        length--;
      } while (length > 0 && buffer[length - 1] != '\n');
      if (buffer[end - 1] != '\n') {
        continue; // The write is still in progress, or a crash has interrupted it.
      }
      int json = length + PREFIX;
      int count = end - 1 - json;
      if (count > ID_OFFSET + AuditIds.LENGTH
          && Arrays.equals(buffer, length, json, prefix(buffer, json, count), 0, PREFIX)) {
        return new Line(new String(buffer, json, count, StandardCharsets.UTF_8), start + end);
      }
      onDamage.run();
    }
    return null;
  }

  /** Makes sure that the buffer holds a whole line. */
  private void fill() throws IOException {
    if (length <= MAX_LINE && start > 0) {
      long end = Math.min(start + length, file.size());
      start = Math.max(0, end - buffer.length);
      ByteBuffer into = ByteBuffer.wrap(buffer, 0, (int) (end - start));
      file.read(into, start);
      length = into.position();
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
