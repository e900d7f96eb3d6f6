package gotourl.io;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Sorts any number of records, which are byte arrays, in limited memory. Not thread-safe.
 *
 * <p>Whenever the buffer is full, it is sorted and appended to a {@link TemporaryFile} as a run.
 * When a file has the maximum number of runs, they are merged into one run in the file of the next
 * level, so each record is written once per level. Fifty million clicks need one level.
 */
public final class ExternalSort implements AutoCloseable {

  /** The overhead of one record: the array header and the list slot. */
  private static final int RECORD_BYTES = 24;

  private static final int END_OF_RUN = 0;

  /** The runs of a merge share this memory for their buffers, so that they need few reads. */
  private static final int MERGE_BYTES = 1 << 20;

  private static final int MAX_READ_BYTES = 1 << 14;

  /** How runs are stored. This decides how many can be merged at once. */
  public enum RunFormat {
    /** Saves 80% of the disk space for similar records. Reading a run takes 60 kB of memory. */
    COMPRESSED(128, 1 << 13),

    /** Is faster. Reading a run takes at least 1 kB of memory. */
    PLAIN(2_048, 1 << 10);

    private final int maxRuns;
    private final int fileBufferBytes;

    RunFormat(int maxRuns, int fileBufferBytes) {
      this.maxRuns = maxRuns;
      this.fileBufferBytes = fileBufferBytes;
    }
  }

  public interface Records {

    byte @Nullable [] next() throws IOException;
  }

  /** A file, and the offsets of the runs in it. */
  private record Level(TemporaryFile file, List<Long> runs) {}

  private final Comparator<byte[]> order;

  /** Returns a number that never contradicts {@link #order}, and is much faster to compare. */
  private final ToLongFunction<byte[]> prefix;

  private final RunFormat format;
  private final int maxBufferBytes;
  private final List<byte[]> buffer = new ArrayList<>();
  private long bufferBytes;

  /** The levels that have runs, by how many times those have been merged. */
  private final Map<Integer, Level> levels = new HashMap<>();

  /** Creates a sort that compares records as unsigned bytes. */
  public ExternalSort(RunFormat format, int maxBufferBytes) {
    this(Arrays::compareUnsigned, ExternalSort::firstBytes, format, maxBufferBytes);
  }

  public ExternalSort(Comparator<byte[]> order, RunFormat format, int maxBufferBytes) {
    this(order, _ -> 0, format, maxBufferBytes);
  }

  private ExternalSort(
      Comparator<byte[]> order,
      ToLongFunction<byte[]> prefix,
      RunFormat format,
      int maxBufferBytes) {
    this.order = order;
    this.prefix = prefix;
    this.format = format;
    this.maxBufferBytes = maxBufferBytes;
  }

  /** Returns the first eight bytes, padded with zeros, as a signed number in the same order. */
  private static long firstBytes(byte[] record) {
    byte[] padded = record.length < Long.BYTES ? Arrays.copyOf(record, Long.BYTES) : record;
    return ByteBuffer.wrap(padded).getLong() ^ Long.MIN_VALUE;
  }

  public boolean isEmpty() {
    return buffer.isEmpty() && isInMemory();
  }

  public boolean isInMemory() {
    return levels.isEmpty();
  }

  public void add(byte[] record) throws IOException {
    buffer.add(record);
    bufferBytes += record.length + RECORD_BYTES;
    if (bufferBytes >= maxBufferBytes) {
      spill();
    }
  }

  /** Returns all records in sorted order. No records may be added afterwards. */
  public Records sorted() throws IOException {
    if (isInMemory()) {
      return ofBuffer();
    }
    if (!buffer.isEmpty()) {
      spill(); // This frees the memory that the merge needs.
    }
    return merged(levels.values());
  }

  /** Sorts the buffer by prefixes, and compares only the records whose prefixes are equal. */
  private Records ofBuffer() {
    int size = buffer.size();
    long indexMask = 2L * Integer.highestOneBit(size) - 1;
    long[] keys = new long[size];
    Arrays.setAll(keys, i -> (prefix.applyAsLong(buffer.get(i)) & ~indexMask) | i);
    Arrays.sort(keys);
    byte[][] sorted = new byte[size][];
    int from = 0;
    for (int i = 0; i < size; i++) {
      sorted[i] = buffer.get((int) (keys[i] & indexMask));
      if (i + 1 == size || (keys[i] | indexMask) != (keys[i + 1] | indexMask)) {
        Arrays.sort(sorted, from, i + 1, order);
        from = i + 1;
      }
    }
    int[] next = {0};
    return () -> next[0] < size ? sorted[next[0]++] : null;
  }

  private void spill() throws IOException {
    Level level = addRun(0, ofBuffer());
    buffer.clear();
    bufferBytes = 0;
    for (int depth = 0; level.runs.size() >= format.maxRuns; depth++) {
      level = addRun(depth + 1, merged(List.of(level)));
      Objects.requireNonNull(levels.remove(depth)).file.close();
    }
  }

  private Level addRun(int depth, Records records) throws IOException {
    Level level = levels.get(depth);
    if (level == null) {
      level = new Level(new TemporaryFile("goto-sort"), new ArrayList<>());
      levels.put(depth, level);
    }
    long offset = level.file.flush();
    if (format == RunFormat.PLAIN) {
      write(records, level.file.out());
    } else {
      try (Deflater fastest = new Deflater(Deflater.BEST_SPEED)) {
        var packed = new DeflaterOutputStream(level.file.out(), fastest, format.fileBufferBytes);
        write(
            records,
            new DataOutputStream(new BufferedOutputStream(packed, format.fileBufferBytes)));
        packed.finish();
      }
    }
    long _ = level.file.flush();
    level.runs.add(offset);
    return level;
  }

  /**
   * Writes a run. Each record is its length plus one, the length of the prefix that it shares with
   * the previous record, and its other bytes.
   */
  private static void write(Records records, DataOutputStream out) throws IOException {
    byte[] lengths = new byte[2 * Varint.MAX_INT_BYTES];
    byte[] previous = {};
    for (byte[] record = records.next(); record != null; record = records.next()) {
      int mismatch = Arrays.mismatch(previous, record);
      int shared = mismatch < 0 ? record.length : mismatch;
      out.write(
          lengths, 0, Varint.write(lengths, Varint.write(lengths, 0, record.length + 1L), shared));
      out.write(record, shared, record.length - shared);
      previous = record;
    }
    out.write(END_OF_RUN);
    out.flush();
  }

  private Records read(TemporaryFile file, long offset, int readBytes) {
    DataInputStream stored = file.read(offset, readBytes);
    DataInputStream in =
        format == RunFormat.PLAIN
            ? stored
            : new DataInputStream(
                new BufferedInputStream(new InflaterInputStream(stored), format.fileBufferBytes));
    return new Records() {
      private byte[] previous = {};

      @Override
      public byte @Nullable [] next() throws IOException {
        int head = (int) Varint.read(in::readByte);
        if (head == END_OF_RUN) {
          return null;
        }
        int shared = (int) Varint.read(in::readByte);
        previous = Arrays.copyOf(previous, head - 1);
        in.readFully(previous, shared, previous.length - shared);
        return previous;
      }
    };
  }

  /** A sorted sequence that is being merged, and its next record. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared with equals.
  private record Head(long prefix, byte[] record, Records run) {}

  private Records merged(Collection<Level> from) throws IOException {
    int runs = from.stream().mapToInt(level -> level.runs.size()).sum();
    int readBytes = Math.clamp(MERGE_BYTES / runs, format.fileBufferBytes, MAX_READ_BYTES);
    PriorityQueue<Head> heads =
        new PriorityQueue<>((a, b) ->
            a.prefix == b.prefix
                ? order.compare(a.record, b.record)
                : Long.compare(a.prefix, b.prefix));
    for (Level level : from) {
      for (long offset : level.runs) {
        advance(read(level.file, offset, readBytes), heads);
      }
    }
    return () -> {
      Head first = heads.poll();
      if (first == null) {
        return null;
      }
      advance(first.run, heads);
      return first.record;
    };
  }

  private void advance(Records run, PriorityQueue<Head> heads) throws IOException {
    byte[] next = run.next();
    if (next != null) {
      heads.add(new Head(prefix.applyAsLong(next), next, run));
    }
  }

  @Override
  public void close() {
    levels.values().forEach(level -> level.file.close());
    levels.clear();
    buffer.clear();
  }
}
