package gotourl.http.api.shlink;

import gotourl.memory.Footprint;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Sorts numbers by a key, and then by number. What does not fit into memory is written to a
 * temporary file in sorted runs, which are merged at the end. Not thread-safe.
 */
final class NumberSorter implements AutoCloseable {
  /** The heap for one run, which is about 20,000 entries. */
  static final int RUN_BYTES = 2 << 20;

  /** The heap for a whole sort: one run, or the read buffers of a thousand. */
  static final int MAX_BYTES = 2 * RUN_BYTES;

  /** Small, because a merge of ten million entries reads hundreds of runs at once. */
  private static final int READ_BUFFER_BYTES = 2_048;

  @SuppressWarnings("ArrayRecordComponent") // Entries are compared only with the comparator.
  private record Entry(byte[] key, long number) {}

  private record Run(long offset, int size) {}

  /** The next entry of a run that is being merged, and the number of entries after it. */
  private record Head(Entry entry, DataInputStream in, int remaining) {
    static Head read(DataInputStream in, int count) throws IOException {
      byte[] key = new byte[in.readUnsignedShort()];
      in.readFully(key);
      return new Head(new Entry(key, in.readLong()), in, count - 1);
    }
  }

  private final Comparator<Entry> order;
  private final int runBytes;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Run> runs = new ArrayList<>();
  private @Nullable SortFile file;
  private int bytes;

  NumberSorter(boolean isDescending, int runBytes) {
    Comparator<Entry> ascending =
        Comparator.comparing(Entry::key, Arrays::compareUnsigned).thenComparingLong(Entry::number);
    this.order = isDescending ? ascending.reversed() : ascending;
    this.runBytes = runBytes;
  }

  /** Adds a number with a key of less than 64 KiB. */
  void add(byte[] key, long number) {
    entries.add(new Entry(key, number));
    bytes += 2 * Footprint.OBJECT + key.length;
    if (bytes >= runBytes) {
      try {
        writeRun();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write a temporary file", e);
      }
    }
  }

  private void writeRun() throws IOException {
    SortFile to = file == null ? new SortFile() : file;
    file = to;
    runs.add(new Run(to.flush(), entries.size()));
    entries.sort(order);
    for (Entry entry : entries) {
      to.out().writeShort(entry.key().length);
      to.out().write(entry.key());
      to.out().writeLong(entry.number());
    }
    entries.clear();
    bytes = 0;
  }

  /** Returns whether {@link #finish} has to merge runs, which can take seconds. */
  boolean needsMerge() {
    return file != null;
  }

  /** Returns the sorted numbers, which the caller must close. */
  SortedNumbers finish() {
    SortFile unmerged = file;
    if (unmerged == null) {
      return new SortedNumbers.InMemory(
          entries.stream().sorted(order).mapToLong(Entry::number).toArray());
    }
    try {
      if (!entries.isEmpty()) {
        writeRun();
      }
      long _ = unmerged.flush();
      SortFile merged = new SortFile();
      try {
        merge(unmerged, merged.out());
        return new SortedNumbers.InFile(merged, merged.flush() / Long.BYTES);
      } catch (IOException e) {
        merged.close();
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary file", e);
    }
  }

  private void merge(SortFile from, DataOutputStream out) throws IOException {
    Queue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::entry, order));
    for (Run run : runs) {
      heads.add(Head.read(from.read(run.offset(), READ_BUFFER_BYTES), run.size()));
    }
    for (Head head = heads.poll(); head != null; head = heads.poll()) {
      out.writeLong(head.entry().number());
      if (head.remaining() > 0) {
        heads.add(Head.read(head.in(), head.remaining()));
      }
    }
  }

  @Override
  public void close() {
    if (file != null) {
      file.close();
    }
  }
}
