package gotourl.store.audit;

import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.journal.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the audit files with one suffix, and keeps them within a size limit. A file has events of
 * one day in ascending order, and is named after the first. Only the process that created a file
 * appends to it, and never after a failed write. Not thread-safe.
 */
final class AuditSeries implements Closeable {

  /** The size at which a new file starts. A backup copies a file in full when it has grown. */
  static final int FILE_BYTES = 256 << 10;

  /** The least that a file counts towards the size limit, which bounds the number of files. */
  private static final int MIN_CHARGE = FILE_BYTES / 8;

  private final Disk disk;
  private final String suffix;
  private final long maxBytes;

  private Disk.@Nullable Appender file;
  private String name = "";
  private String lastId = "";
  private long size;
  private boolean isNew;

  AuditSeries(Disk disk, String suffix, long maxBytes) {
    this.disk = disk;
    this.suffix = suffix;
    this.maxBytes = maxBytes;
  }

  void append(List<AuditEvent> events) throws IOException {
    try {
      for (AuditEvent event : events) {
        byte[] line = AuditLines.encode(event);
        fileFor(event).append(ByteBuffer.wrap(line));
        size += line.length;
        lastId = event.id();
      }
      if (!events.isEmpty()) {
        sync();
      }
    } catch (IOException e) {
      abandon(e);
      throw e;
    }
  }

  private Disk.Appender fileFor(AuditEvent event) throws IOException {
    String id = event.id();
    if (file != null
        && size < FILE_BYTES
        && id.compareTo(lastId) > 0
        && AuditIds.day(id) == AuditIds.day(lastId)) {
      return file;
    }
    sync();
    close();
    makeRoom(!event.isImported());
    file = disk.create(id + suffix);
    name = id + suffix;
    size = 0;
    isNew = true;
    return file;
  }

  private void sync() throws IOException {
    if (file != null) {
      file.sync();
      if (isNew) {
        disk.sync();
        isNew = false;
      }
    }
  }

  /**
   * Stops using the file. A new one is deleted, so that a full disk does not collect empty files.
   */
  private void abandon(IOException failure) {
    try {
      boolean isUseless = file != null && isNew;
      close();
      if (isUseless) {
        disk.delete(name);
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  /** Deletes the oldest files until another one fits. An import must not displace real events. */
  private void makeRoom(boolean mayDelete) throws IOException {
    List<String> names = names();
    if ((names.size() + 1L) * (FILE_BYTES + AuditEvent.MAX_BYTES) <= maxBytes) {
      return;
    }
    long used = FILE_BYTES;
    for (String each : names.reversed()) {
      try (Disk.Reader reader = disk.open(each)) {
        used += Math.max(MIN_CHARGE, reader.size());
      }
      if (used > maxBytes) {
        if (!mayDelete) {
          throw new IOException("the audit log has reached its size limit");
        }
        disk.delete(each);
      }
    }
  }

  void deleteBefore(int day) throws IOException {
    for (String each : names()) {
      if (AuditIds.day(each) < day) {
        if (each.equals(name)) {
          close();
        }
        disk.delete(each);
      }
    }
  }

  private List<String> names() throws IOException {
    return AuditFiles.names(disk).stream().filter(each -> each.endsWith(suffix)).sorted().toList();
  }

  @Override
  public void close() throws IOException {
    Disk.Appender open = file;
    file = null;
    if (open != null) {
      open.close();
    }
  }
}
