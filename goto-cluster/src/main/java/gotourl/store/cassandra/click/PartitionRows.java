package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.store.cassandra.session.CassandraSession;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lazily reads the rows of several partitions in turn. Row sizes vary widely, so each page is sized
 * to about a megabyte, based on the previous page.
 *
 * @param reads one statement per partition
 * @param bytes returns the size of a row
 */
record PartitionRows<T>(
    CassandraSession session,
    List<BoundStatement> reads,
    Function<Row, T> reader,
    ToIntFunction<T> bytes)
    implements Iterable<T> {

  private static final int PAGE_BYTES = 1 << 20;
  private static final int FIRST_PAGE_ROWS = 16;

  /** Limits the size of a page in case small rows are followed by large ones. */
  private static final int MAX_PAGE_ROWS = 64;

  PartitionRows {
    reads = List.copyOf(reads);
  }

  @Override
  public Iterator<T> iterator() {
    Iterator<BoundStatement> left = reads.iterator();
    return new Iterator<>() {
      private final Queue<T> page = new ArrayDeque<>();
      private int pageRows = FIRST_PAGE_ROWS;

      // The statement for the current partition's next page, or null after the last page.
      private @Nullable BoundStatement rest;

      @Override
      public boolean hasNext() {
        while (page.isEmpty() && (rest != null || left.hasNext())) {
          read(rest == null ? left.next() : rest);
        }
        return !page.isEmpty();
      }

      private void read(BoundStatement statement) {
        ResultSet result = session.run(statement.setPageSize(pageRows));
        ByteBuffer state = result.getExecutionInfo().getPagingState();
        rest = state == null ? null : statement.setPagingState(state);
        for (int rows = result.getAvailableWithoutFetching(); rows > 0; rows--) {
          page.add(reader.apply(result.one()));
        }
        page.stream()
            .mapToInt(bytes)
            .max()
            .ifPresent(
                largest -> pageRows = Math.clamp(PAGE_BYTES / (largest + 1), 1, MAX_PAGE_ROWS));
      }

      @Override
      public T next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return page.remove();
      }
    };
  }
}
