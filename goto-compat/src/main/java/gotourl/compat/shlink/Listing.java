package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The result of a query, which is read in batches. A listing can outlive the request that opened
 * it, and several requests can read it at once.
 *
 * @param total the number of items when the listing was opened
 * @param isResumable whether later pages should reuse the listing, because it is small in memory
 * @param release frees the listing's temporary files and reserved memory
 */
record Listing(long total, Position first, boolean isResumable, Runnable release) {
  interface Source {
    Listing open() throws ApiException;
  }

  /** A position between two items. */
  interface Position {
    /** The position after the last item. */
    Position END = new End();

    /** Advances by at most {@code limit} items. A short or empty batch need not be the last. */
    Batch read(ShlinkCall call, int limit) throws ApiException;

    /** Returns a position that continues with {@code rest} after the last item. */
    default Position followedBy(Position rest) {
      if (equals(END)) {
        return rest;
      }
      return (call, limit) -> {
        Batch batch = read(call, limit);
        return new Batch(batch.size(), batch.items(), batch.next().followedBy(rest));
      };
    }
  }

  private record End() implements Position {
    @Override
    public Batch read(ShlinkCall call, int limit) {
      return new Batch(0, Stream::empty, this);
    }
  }

  /**
   * Consecutive items.
   *
   * @param size the number of items that the batch advances by
   * @param items converts the items to JSON trees, which skipped batches never do. It leaves out
   *     the items that have been deleted or have become inaccessible.
   */
  record Batch(int size, Supplier<Stream<?>> items, Position next) {}

  /** Returns a listing of items in memory. */
  static <T> Listing of(List<T> items, Function<T, Object> toJson) {
    return new Listing(items.size(), start(items, 0, toJson), false, () -> {});
  }

  private static <T> Position start(List<T> items, int from, Function<T, Object> toJson) {
    if (from == items.size()) {
      return Position.END;
    }
    return (_, limit) -> {
      int size = Math.min(limit, items.size() - from);
      return new Batch(
          size,
          () -> items.subList(from, from + size).stream().map(toJson),
          start(items, from + size, toJson));
    };
  }

  /** Passes the next {@code count} items to a consumer, and returns the position after them. */
  static Position advance(ShlinkCall call, Position from, long count, Consumer<Batch> batches)
      throws ApiException {
    Position at = from;
    for (long left = count; left > 0 && !at.equals(Position.END); ) {
      Batch batch = at.read(call, Math.clamp(left, 1, Integer.MAX_VALUE));
      batches.accept(batch);
      left -= batch.size();
      at = batch.next();
    }
    return at;
  }
}
