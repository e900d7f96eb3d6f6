package gotourl.store.cassandra.migration;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * A snapshot of a data directory with each link's number, fingerprint and click count, in 24 bytes
 * per link.
 */
public final class LinkFingerprints {

  /** The fingerprint of a missing link. */
  static final long NONE = -1;

  private long[] numbers = new long[1_024];
  private long[] marks = new long[1_024];
  private long[] clicks = new long[1_024];
  private int size;

  /** Adds a link. Numbers must be added in ascending order. */
  public void add(long number, long fingerprint, long clickCount) {
    if (size == numbers.length) {
      int length = size + (size >> 1);
      numbers = Arrays.copyOf(numbers, length);
      marks = Arrays.copyOf(marks, length);
      clicks = Arrays.copyOf(clicks, length);
    }
    numbers[size] = number;
    marks[size] = fingerprint;
    clicks[size++] = clickCount;
  }

  public boolean has(long number) {
    return Arrays.binarySearch(numbers, 0, size, number) >= 0;
  }

  public long fingerprint(long number) {
    int place = Arrays.binarySearch(numbers, 0, size, number);
    return place < 0 ? NONE : marks[place];
  }

  public long clicks(long number) {
    int place = Arrays.binarySearch(numbers, 0, size, number);
    return place < 0 ? 0 : clicks[place];
  }

  public LongStream numbers() {
    return Arrays.stream(numbers, 0, size);
  }
}
