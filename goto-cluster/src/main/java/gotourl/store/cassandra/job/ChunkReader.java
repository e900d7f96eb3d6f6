package gotourl.store.cassandra.job;

import gotourl.store.cassandra.job.JobTables.FileKind;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Reads a job's file from the cluster, one chunk at a time. The first short chunk is the last. */
final class ChunkReader extends InputStream {

  private final JobTables tables;
  private final long job;
  private final FileKind file;
  private int index;
  private ByteBuffer chunk;

  /** Reads the first chunk, so that an outage is noticed before a response begins. */
  ChunkReader(JobTables tables, long job, FileKind file) {
    this.tables = tables;
    this.job = job;
    this.file = file;
    this.chunk = ByteBuffer.wrap(tables.readChunk(job, file, 0));
  }

  /** Returns whether any bytes are left, and fetches the next chunk if necessary. */
  boolean fill() {
    if (chunk.position() == JobTables.CHUNK_BYTES) {
      chunk = ByteBuffer.wrap(tables.readChunk(job, file, index + 1));
      index++;
    }
    return chunk.hasRemaining();
  }

  @Override
  public int read() {
    return fill() ? Byte.toUnsignedInt(chunk.get()) : -1;
  }

  @Override
  public int read(byte[] into, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, into.length);
    if (length > 0 && !fill()) {
      return -1;
    }
    int count = Math.min(length, chunk.remaining());
    chunk.get(into, offset, count);
    return count;
  }
}
