package gotourl.compat.shlink;

import gotourl.io.ExternalSort;
import gotourl.io.ExternalSort.Records;
import gotourl.io.ExternalSort.RunFormat;
import gotourl.io.TemporaryFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;

/** Sorts any amount of numbers by a key, and then by number. Not thread-safe. */
final class NumberSorter implements AutoCloseable {
  /** The heap for one run, which is about 25,000 entries. */
  static final int RUN_BYTES = 1 << 20;

  /** The heap for a whole sort: one run, or the read buffers of all runs. */
  static final int MAX_BYTES = 4 << 20;

  private final ExternalSort sort;

  private long size;

  NumberSorter(boolean isDescending, int runBytes) {
    sort = new ExternalSort(order(isDescending), RunFormat.PLAIN, runBytes);
  }

  /** Returns an entry for a sort, which consists of the key, followed by the number. */
  static byte[] entry(byte[] key, long number) {
    return ByteBuffer.allocate(key.length + Long.BYTES).put(key).putLong(number).array();
  }

  static Comparator<byte[]> order(boolean isDescending) {
    return isDescending ? (a, b) -> compare(b, a) : NumberSorter::compare;
  }

  private static int compare(byte[] a, byte[] b) {
    int byKey = Arrays.compareUnsigned(a, 0, a.length - Long.BYTES, b, 0, b.length - Long.BYTES);
    return byKey != 0 ? byKey : Long.compare(number(a), number(b));
  }

  static long number(byte[] entry) {
    return ByteBuffer.wrap(entry).getLong(entry.length - Long.BYTES);
  }

  void add(byte[] entry) {
    try {
      sort.add(entry);
      size++;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary file", e);
    }
  }

  /** Returns whether {@link #finish} has to merge runs, which can take seconds. */
  boolean needsMerge() {
    return !sort.isInMemory();
  }

  /** Returns the sorted numbers, which the caller must close. */
  SortedNumbers finish() {
    try {
      return needsMerge() ? toFile(sort.sorted()) : toArray(sort.sorted());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary file", e);
    }
  }

  private SortedNumbers toArray(Records sorted) throws IOException {
    long[] numbers = new long[Math.toIntExact(size)];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = number(Objects.requireNonNull(sorted.next()));
    }
    return new SortedNumbers.InMemory(numbers);
  }

  private static SortedNumbers toFile(Records sorted) throws IOException {
    TemporaryFile file = new TemporaryFile("goto-sort");
    try {
      for (byte[] record = sorted.next(); record != null; record = sorted.next()) {
        file.out().write(record, record.length - Long.BYTES, Long.BYTES);
      }
      return new SortedNumbers.InFile(file, file.flush() / Long.BYTES);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  @Override
  public void close() {
    sort.close();
  }
}
