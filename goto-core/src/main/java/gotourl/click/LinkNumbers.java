package gotourl.click;

import java.util.Arrays;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.PrimitiveIterator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;

/**
 * A sorted set of link numbers or {@link Orphan} numbers.
 *
 * <p>The set must be compact, because a tag or domain can select every link. As in a Roaring
 * bitmap, numbers that differ only in their lowest 16 bits share a {@link NumberChunk}. Any subset
 * of 100 million links takes less than 13 MB.
 */
public final class LinkNumbers implements ClickFilter.Links {

  /** The upper 48 bits shared by the numbers in each chunk, in ascending order. */
  private final long[] highs;

  private final NumberChunk[] chunks;

  /** The index of each chunk's first number, followed by the total size. */
  private final int[] starts;

  private LinkNumbers(long[] highs, NumberChunk[] chunks) {
    this.highs = highs;
    this.chunks = chunks;
    this.starts = new int[highs.length + 1];
    for (int chunk = 0; chunk < chunks.length; chunk++) {
      starts[chunk + 1] = Math.addExact(starts[chunk], chunks[chunk].size());
    }
  }

  public static LinkNumbers of(long... numbers) {
    Builder builder = new Builder();
    for (long number : numbers) {
      builder.add(number);
    }
    return builder.build();
  }

  /** Collects numbers in any order. Not thread-safe. */
  public static final class Builder {

    /** The heap size of a chunk's map entry, key and object headers. */
    private static final int CHUNK_OVERHEAD = 128;

    private final Map<Long, NumberChunk> chunks = new TreeMap<>();
    private long contentBytes;

    /** The chunk of the last number, which usually has the next one too. */
    private NumberChunk chunk = new NumberChunk();

    private long high;

    public void add(long number) {
      if (chunks.isEmpty() || number >> Character.SIZE != high) {
        high = number >> Character.SIZE;
        chunk = chunks.computeIfAbsent(high, _ -> new NumberChunk());
      }
      contentBytes -= chunk.bytes();
      chunk.add((char) number);
      contentBytes += chunk.bytes();
    }

    /** Returns the heap size of this builder, which is enough for the finished set as well. */
    public long bytes() {
      return contentBytes + (long) chunks.size() * CHUNK_OVERHEAD;
    }

    /** Returns the numbers, and empties this builder. */
    public LinkNumbers build() {
      LinkNumbers numbers =
          new LinkNumbers(
              chunks.keySet().stream().mapToLong(Long::longValue).toArray(),
              chunks.values().toArray(NumberChunk[]::new));
      chunks.clear();
      contentBytes = 0;
      return numbers;
    }
  }

  public int size() {
    return starts[highs.length];
  }

  public LongStream stream() {
    int properties = Spliterator.ORDERED | Spliterator.IMMUTABLE;
    return StreamSupport.longStream(
        Spliterators.spliterator(iterator(), size(), properties), false);
  }

  /** Divides the numbers into sets of at most this size. */
  public Iterable<LinkNumbers> batches(int size) {
    return () ->
        stream()
            .boxed()
            .gather(Gatherers.windowFixed(size))
            .map(some -> of(some.stream().mapToLong(Long::longValue).toArray()))
            .iterator();
  }

  /** Returns the number at an index. This is slow in a large set, so loops should iterate. */
  public long get(int index) {
    int found = Arrays.binarySearch(starts, index);
    int chunk = found >= 0 ? found : -found - 2;
    return highs[chunk] << Character.SIZE | chunks[chunk].get(index - starts[chunk]);
  }

  @Override
  public boolean has(long link) {
    int chunk = Arrays.binarySearch(highs, link >> Character.SIZE);
    return chunk >= 0 && chunks[chunk].has((char) link);
  }

  /**
   * Returns a faster {@link #has} for a caller that tests numbers in ascending order. It remembers
   * the next number in the set, and skips whatever lies between two calls.
   */
  public LongPredicate ascendingLookup() {
    return new LongPredicate() {
      private int chunk;
      private long next = Long.MIN_VALUE;

      @Override
      public boolean test(long link) {
        if (link < next) {
          return false;
        }
        long high = link >> Character.SIZE;
        for (; chunk < highs.length; chunk++) {
          if (highs[chunk] >= high) {
            int low = chunks[chunk].ceiling(highs[chunk] == high ? (char) link : 0);
            if (low != NumberChunk.NONE) {
              next = highs[chunk] << Character.SIZE | low;
              return next == link;
            }
          }
        }
        return false;
      }
    };
  }

  public PrimitiveIterator.OfLong iterator() {
    return new PrimitiveIterator.OfLong() {
      private int chunk;
      private int index;
      private int low = NumberChunk.NONE;

      @Override
      public boolean hasNext() {
        return chunk < highs.length;
      }

      @Override
      public long nextLong() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        low = chunks[chunk].next(index++, low);
        long number = highs[chunk] << Character.SIZE | low;
        if (index == chunks[chunk].size()) {
          chunk++;
          index = 0;
          low = NumberChunk.NONE;
        }
        return number;
      }
    };
  }

  @Override
  public boolean equals(Object other) {
    if (!(other instanceof LinkNumbers numbers) || numbers.size() != size()) {
      return false;
    }
    return stream().allMatch(numbers.ascendingLookup());
  }

  @Override
  public int hashCode() {
    return Long.hashCode(stream().reduce(0, (hash, number) -> 31 * hash + number));
  }

  @Override
  public String toString() {
    return Arrays.toString(stream().toArray());
  }
}
