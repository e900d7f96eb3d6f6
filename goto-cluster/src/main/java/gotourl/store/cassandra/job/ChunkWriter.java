package gotourl.store.cassandra.job;

import static gotourl.store.cassandra.job.JobTables.CHUNK_BYTES;

import gotourl.store.cassandra.job.JobTables.FileKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Copies a job's file to the cluster while the job is writing it. The last chunk is written again
 * each time that it has grown. Thread-safe.
 */
final class ChunkWriter {

  /** The limit on chunks per call, so that a large file does not delay progress reports. */
  private static final int MAX_CHUNKS = 64;

  private final JobTables tables;
  private final long job;
  private final FileKind kind;
  private final Path file;
  private long uploaded;

  ChunkWriter(JobTables tables, long job, FileKind kind, Path file) {
    this.tables = tables;
    this.job = job;
    this.kind = kind;
    this.file = file;
  }

  /** Uploads new bytes. Returns whether the cluster has all that the file had at the start. */
  synchronized boolean upload() throws IOException {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      long size = channel.size();
      if (size < uploaded) {
        uploaded = 0; // An undo log is emptied when it exceeds its limit.
      }
      InputStream in = Channels.newInputStream(channel);
      for (int count = 0; count < MAX_CHUNKS && uploaded < size; count++) {
        int index = Math.toIntExact(uploaded / CHUNK_BYTES);
        long start = (long) index * CHUNK_BYTES;
        channel.position(start);
        byte[] chunk = in.readNBytes(CHUNK_BYTES);
        tables.writeChunk(job, kind, index, chunk);
        uploaded = start + chunk.length;
      }
      return uploaded >= size;
    } catch (NoSuchFileException none) {
      return true;
    }
  }
}
