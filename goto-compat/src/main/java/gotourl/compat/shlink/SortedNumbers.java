package gotourl.compat.shlink;

import gotourl.api.Api.Services;
import gotourl.io.TemporaryFile;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The result of a {@link NumberSorter}, in memory or in a temporary file. Thread-safe. */
sealed interface SortedNumbers extends AutoCloseable {
  long size();

  long[] read(long from, int count);

  @Override
  default void close() {}

  /** Returns the position at an index, in a listing of the items that the numbers stand for. */
  default Listing.Position position(
      long index, int batchSize, BiFunction<long[], Services, Stream<?>> toJson) {
    if (index >= size()) {
      return Listing.Position.END;
    }
    return (call, limit) -> {
      Services services = call.services();
      int count = Math.clamp(size() - index, 0, Math.min(limit, batchSize));
      return new Listing.Batch(
          count,
          () -> toJson.apply(read(index, count), services),
          position(index + count, batchSize, toJson));
    };
  }

  @SuppressWarnings("ArrayRecordComponent") // Results are never compared.
  record InMemory(long[] numbers) implements SortedNumbers {
    @Override
    public long size() {
      return numbers.length;
    }

    @Override
    public long[] read(long from, int count) {
      return Arrays.copyOfRange(numbers, Math.toIntExact(from), Math.toIntExact(from + count));
    }
  }

  record InFile(TemporaryFile file, long size) implements SortedNumbers {
    @Override
    public long[] read(long from, int count) {
      long[] numbers = new long[count];
      try {
        DataInputStream in = file.read(from * Long.BYTES, count * Long.BYTES);
        for (int i = 0; i < count; i++) {
          numbers[i] = in.readLong();
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read a temporary file", e);
      }
      return numbers;
    }

    @Override
    public void close() {
      file.close();
    }
  }
}
