package gotourl.store.cassandra;

import gotourl.journal.DiskFiles;
import gotourl.journal.FileDisk;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Stores a {@link RedirectSnapshot} in a file that only its owner can read. The file consists of a
 * format number, the snapshot, and a checksum of both. Not thread-safe.
 */
final class RedirectSnapshotFile {

  static final String NAME = "redirect-snapshot";

  /** The size limit, which is well above the largest snapshot that a server creates. */
  private static final int MAX_BYTES = 64 << 20;

  private final Path directory;

  /** The checksum of the last write, or -1. */
  private long written = -1;

  RedirectSnapshotFile(Path directory) {
    this.directory = directory;
  }

  /**
   * Reads the snapshot, or returns empty if there is none.
   *
   * @throws IOException if the file is unreadable, damaged or in another format
   */
  Optional<RedirectSnapshot> read() throws IOException {
    Path file = directory.resolve(NAME);
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    if (Files.size(file) > MAX_BYTES) {
      throw new IOException("it is too large");
    }
    byte[] bytes = Files.readAllBytes(file);
    int end = bytes.length - Long.BYTES;
    if (end < Integer.BYTES || ByteBuffer.wrap(bytes).getLong(end) != checksum(bytes, end)) {
      throw new IOException("it is damaged");
    }
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, 0, end));
    if (in.readInt() != SnapshotFormat.VERSION) {
      throw new IOException("it was written by another version of Goto");
    }
    try {
      return Optional.of(SnapshotFormat.read(in));
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new IOException("it contains an invalid value: " + e.getMessage(), e);
    }
  }

  /** Replaces the file atomically, unless it already has this content. */
  void write(RedirectSnapshot snapshot) throws IOException {
    ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(buffer);
    out.writeInt(SnapshotFormat.VERSION);
    SnapshotFormat.write(out, snapshot);
    byte[] bytes = buffer.toByteArray();
    long checksum = checksum(bytes, bytes.length);
    if (checksum == written && Files.exists(directory.resolve(NAME))) {
      return;
    }
    try (FileDisk disk = FileDisk.open(directory)) {
      DiskFiles.write(
          disk,
          NAME,
          file -> {
            file.append(ByteBuffer.wrap(bytes));
            file.append(ByteBuffer.allocate(Long.BYTES).putLong(0, checksum));
          });
    }
    written = checksum;
  }

  private static long checksum(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return crc.getValue();
  }
}
